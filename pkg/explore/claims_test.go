package explore_test

import (
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/explore"
	"github.com/faultline-go/faultline/pkg/sim"
)

// beating sets its timer again forever.
type beating struct{ does }

func (b *beating) Start(env sim.Env)         { b.Timer(env, "") }
func (*beating) Timer(env sim.Env, _ string) { env.SetTimer("beat", 1e9) }

func TestLivenessThatIsNotJudgedIsVacuous(t *testing.T) {
	owed := func(s explore.State) error {
		if s.Up(0) {
			return errors.New("never done")
		}
		return nil
	}
	for crashes := range 2 {
		expect(t, sim.Config{Nodes: 1}, func(sim.ID) sim.Node { return &beating{} }, explore.Space{Owed: owed, Timers: 3, Crashes: crashes}, "vacuous")
	}
}

// dithering either finishes or tries again.
type dithering struct{ does }

func (d *dithering) Start(env sim.Env) { d.Timer(env, "") }
func (*dithering) Timer(env sim.Env, _ string) {
	if env.Choose(2) == 0 {
		env.SetTimer("again", time.Second)
	}
}

func TestLivenessSaysThatEndlessRunsAreNotJudged(t *testing.T) {
	v, err := explore.States(t.Context(), sim.Config{Nodes: 1}, func(sim.ID) sim.Node { return &dithering{} }, explore.Space{Owed: anything, Timers: 3})
	if err != nil || !strings.Contains(v.String(), "has not judged runs that go on forever") {
		t.Error(v, err)
	}
}

// looping has two chains, each of which ends in a link that points to itself.
type looping struct {
	does
	a, b *chainLink
}

type chainLink struct{ next *chainLink }

func (l *looping) Start(env sim.Env) {
	l.a, l.b = &chainLink{}, &chainLink{}
	l.a.next, l.b.next = l.a, l.b
	if env.Choose(2) == 0 {
		l.a = &chainLink{l.a}
	} else {
		l.b = &chainLink{l.b}
	}
}

func TestCyclesHaveTheirOwnFingerprints(t *testing.T) {
	expect(t, sim.Config{Nodes: 1}, func(sim.ID) sim.Node { return &looping{} }, explore.Space{Holds: anything}, "holds in all 2 states")
}

// TestIntervalsAreJudged compares the times at which two processes are in a critical section.
func TestIntervalsAreJudged(t *testing.T) {
	exclusive := func(s explore.State) error {
		at := map[any][2]time.Duration{}
		for _, o := range s.Outputs() {
			times := at[o.Value]
			times[o.Node] = o.At
			at[o.Value] = times
		}
		if enter, leave := at["enter"], at["leave"]; enter[0] < leave[1] && enter[1] < leave[0] && min(leave[0], leave[1]) > 0 {
			return errors.New("both were inside")
		}
		return nil
	}
	for token, want := range map[bool]string{false: "broken at event 4", true: "holds in all"} {
		expect(t, sim.Config{Nodes: 2}, func(sim.ID) sim.Node { return visitor{token} }, explore.Space{Holds: exclusive}, want)
	}
}

// TestDurationsAreRefused: a World can break these properties, but the times of a search do not.
func TestDurationsAreRefused(t *testing.T) {
	for _, wrong := range []func(time.Duration) bool{
		func(d time.Duration) bool { return d > time.Minute },
		func(d time.Duration) bool { return d > 0 && d < time.Microsecond },
		func(d time.Duration) bool { return d == 0 },
	} {
		expect(t, sim.Config{Nodes: 2}, func(sim.ID) sim.Node { return visitor{true} }, explore.Space{Holds: func(s explore.State) error {
			if outs := s.Outputs(); len(outs) > 2 && wrong(outs[2].At-outs[1].At) {
				return errors.New("the handover took the wrong time")
			}
			return nil
		}}, "error: explore.States: a property depends on how much time passes")
	}
}

func TestComparedDurationsAreRefused(t *testing.T) {
	for _, wrong := range []func(first, second time.Duration) bool{
		func(first, second time.Duration) bool { return second > 2*first },
		func(first, second time.Duration) bool { return first > 2*second },
	} {
		expect(t, sim.Config{Nodes: 2}, func(sim.ID) sim.Node { return visitor{true} }, explore.Space{Holds: func(s explore.State) error {
			if outs := s.Outputs(); len(outs) > 2 && wrong(outs[1].At-outs[0].At, outs[2].At-outs[1].At) {
				return errors.New("one step took more than twice as long as another")
			}
			return nil
		}}, "error: explore.States: a property depends on how much time passes")
	}
}

// lateWorker confirms that a job is cancelled, and runs it anyway.
type lateWorker struct{}

func (lateWorker) Start(sim.Env)               {}
func (lateWorker) Timer(env sim.Env, _ string) { env.Output("ran") }
func (lateWorker) Receive(env sim.Env, from sim.ID, _ any) {
	env.Send(from, Response{})
	env.SetTimer("run", time.Second)
}

func TestOtherOutputsAreOrderedAmongOperations(t *testing.T) {
	newNode := func(id sim.ID) sim.Node {
		return []sim.Node{lateWorker{}, &scripted{requests: []sim.Envelope{readAt(0)}}}[id]
	}
	expect(t, sim.Config{Nodes: 1, Clients: 1}, newNode, explore.Space{Holds: func(s explore.State) error {
		if outs := s.Outputs(); len(outs) == 3 && outs[2].Value == "ran" {
			return errors.New("the job ran after the answer")
		}
		return nil
	}}, "broken at event 3")
}
