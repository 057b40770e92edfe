package explore_test

import (
	"errors"
	"fmt"
	"reflect"
	"strconv"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/explore"
	"github.com/faultline-go/faultline/pkg/sim"
)

func TestAimKeepsItsBounds(t *testing.T) {
	s, most := contest, map[sim.FaultKind]int{}
	s.Pauses, s.Cuts, s.Most = 1, 1, 1
	s.Run = func(w *sim.World) error {
		stop := w.RunUntil(func(w *sim.World) bool { return !w.Up(0) && !w.Up(1) || !w.Up(2) && w.Up(0) != w.Up(1) })
		if stop.Why == sim.Met {
			return errors.New("two servers are down")
		}
		count := map[sim.FaultKind]int{}
		for _, f := range w.Schedule().Faults {
			if count[f.Kind]++; f.At >= s.Calm {
				return errors.New("a fault in the calm")
			}
			most[f.Kind] = max(most[f.Kind], count[f.Kind])
		}
		return nil
	}
	found, err := explore.Search(t.Context(), explore.Options{Runs: 500, Aim: true}, s)
	if err != nil || len(found.Failures) > 0 || most[sim.FaultRestart] != 2 || most[sim.FaultResume] != 1 || most[sim.FaultHeal] != 1 {
		t.Error(found, err, most)
	}
}

// ticker outputs every 100 ms. Server 0 takes a status when it first does.
type ticker struct{}

func (ticker) Start(env sim.Env)            { env.SetTimer("tick", 100*time.Millisecond) }
func (ticker) Receive(sim.Env, sim.ID, any) {}
func (n ticker) Timer(env sim.Env, _ string) {
	if env.ID() == 0 {
		env.Status("ticking")
	}
	env.Output("tick")
	n.Start(env)
}

func TestStrikes(t *testing.T) {
	for _, c := range []struct {
		strike                explore.Strike
		crashes, pauses, cuts int
		want                  string // the faults of the first half second, with their tenth of a second
	}{
		{explore.Isolate, 3, 1, 1, "cut 0 at 1; heal 0 at 4; "}, // after three more outputs
		{explore.Pause, 3, 1, 1, "pause 0 at 1; resume 0 at 4; "},
		{explore.Crash, 3, 1, 1, "crash 0 at 1; "},
		{explore.Reboot, 1, 0, 0, "crash 0 at 1; restart 0 at 1; "},
		{explore.RebootOthers, 3, 1, 1, "crash 1 at 1; crash 2 at 1; restart 1 at 1; restart 2 at 1; "},
		{explore.Isolate | explore.RebootOthers, 1, 0, 1, "cut 0 at 1; crash 1 at 1; restart 1 at 1; heal 0 at 4; "},
		{explore.Reboot, 0, 1, 0, "pause 0 at 1; resume 0 at 4; "},
	} {
		names := map[sim.FaultKind]string{sim.FaultPartition: "cut", sim.FaultHeal: "heal", sim.FaultPause: "pause",
			sim.FaultResume: "resume", sim.FaultCrash: "crash", sim.FaultRestart: "restart"}
		got := ""
		s := explore.System{Crashes: c.crashes, Pauses: c.pauses, Cuts: c.cuts, Calm: 3 * time.Second,
			Tactics: []explore.Tactic{{}, {After: explore.OnStatus, Chance: 1, Strikes: []explore.Strike{c.strike}, Length: time.Second}},
			Config:  func(seed uint64) sim.Config { return sim.Config{Nodes: 3, Seed: seed} },
			New:     func(sim.ID) sim.Node { return ticker{} },
			Run: func(w *sim.World) error {
				stop := w.Run(500 * time.Millisecond)
				for _, f := range w.Trace().Faults {
					if len(f.A) > 0 {
						f.Node = f.A[0]
					}
					got += fmt.Sprintf("%s %d at %d; ", names[f.Kind], f.Node, f.At.Milliseconds()/100)
				}
				return stop.Err
			}}
		if found, err := explore.Search(t.Context(), explore.Options{Runs: 2, Aim: true}, s); err != nil || len(found.Failures) > 0 || got != c.want {
			t.Errorf("%+v: got %q, %v, %v", c, got, found.Result, err)
		}
	}
}

// latecomer has one event after its start, in which it takes a status.
type latecomer struct{ status string }

func (latecomer) Start(env sim.Env)             { env.SetTimer("wake", time.Second) }
func (latecomer) Receive(sim.Env, sim.ID, any)  {}
func (n latecomer) Timer(env sim.Env, _ string) { env.Status(n.status) }

func TestAimFollowsNewStates(t *testing.T) {
	run, crashed := 0, map[bool]int{}
	novel := func() bool { return run > 100 }
	s := explore.System{Crashes: 1, Calm: 3 * time.Second,
		Tactics: []explore.Tactic{{Strikes: []explore.Strike{explore.Crash}}}, // with no trigger of its own
		Config:  func(seed uint64) sim.Config { run++; return sim.Config{Nodes: 1, Seed: seed} },
		New: func(sim.ID) sim.Node {
			if novel() {
				return latecomer{strconv.Itoa(run)}
			}
			return latecomer{"as ever"}
		},
		Run: func(w *sim.World) error {
			stop := w.Run(3 * time.Second)
			crashed[novel()] += min(len(w.Schedule().Faults), 1)
			return stop.Err
		}}
	if _, err := explore.Search(t.Context(), explore.Options{Runs: 200, Aim: true}, s); err != nil || crashed[true] != 100 || crashed[false] > 0 {
		t.Errorf("of 100 runs each, %d crashed in a new state and %d in a known one: %v", crashed[true], crashed[false], err)
	}
}

func TestReached(t *testing.T) {
	s := explore.System{New: newNode, Run: func(w *sim.World) error { return w.Run(time.Minute).Err }, Config: func(seed uint64) sim.Config {
		return sim.Config{Nodes: 1, Clients: 1, Seed: seed, Link: sim.Link{Loss: float64(seed % 2)}}
	}}
	found, err := explore.Search(t.Context(), explore.Options{Runs: 5}, s)
	if r := found.Reached; err != nil || r.Begun != 10 || r.Answered != 4 || r.Stuck != 3 {
		t.Error(found, err)
	}
}

func TestStoryNamesTheLostMessage(t *testing.T) {
	c := sim.Config{Nodes: 1, Clients: 5, Seed: 1, Link: sim.Link{Latency: sim.Constant(time.Millisecond), Loss: 0.5}, Budget: sim.Budget{Time: time.Minute}}
	got, err := explore.Story(c, newNode, func(w *sim.World) error {
		if w.Stats().Lost > 0 {
			return errors.New("lost")
		}
		return nil
	})
	want := []sim.Decision{{Message: sim.MessageName{From: 1, To: 0, N: 1}}}
	if err != nil || got.Link.Loss != 0 || got.Clients != 1 || got.Budget.Time != 1 || !reflect.DeepEqual(got.Decisions, want) {
		t.Errorf("%v: %+v", err, got)
	}
}

func TestSearchAndStoryRefuse(t *testing.T) {
	endless, negative, unlikely := contest, contest, contest
	unlikely.Tactics = []explore.Tactic{{Chance: 2}}
	endless.Calm, negative.Cuts = 0, -1
	for i, s := range []explore.System{{}, endless, negative, unlikely} {
		if _, err := explore.Search(t.Context(), explore.Options{Runs: 1}, s); err == nil {
			t.Errorf("system %d is accepted", i)
		}
	}
	for _, length := range []time.Duration{0, time.Minute} {
		c := contest.Config(1)
		c.Budget.Time = length
		if _, err := explore.Story(c, contest.New, oneLeader); err == nil {
			t.Errorf("a right run of %v has a story", length)
		}
	}
}
