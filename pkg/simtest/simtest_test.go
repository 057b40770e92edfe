package simtest_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/simtest"
	"github.com/faultline-go/faultline/pkg/simtest/testdata/chord"
	"github.com/faultline-go/faultline/pkg/simtest/testdata/kafka"
)

// expect searches, and requires a text in the result or the error. An empty text requires a pass.
func expect(t *testing.T, spec simtest.Spec, want string) simtest.Result {
	t.Helper()
	r, err := simtest.Search(t.Context(), spec)
	if passed := err == nil && r.Err == nil; passed != (want == "") || !strings.Contains(fmt.Sprint(r, err), want) {
		t.Errorf("got %v (%v), want %q", r, err, want)
	}
	return r
}

// expectOfBoth requires the same of random runs and of an exhaustive search.
func expectOfBoth(t *testing.T, spec simtest.Spec, bounds simtest.Bounds, want string) {
	t.Helper()
	expect(t, spec, want)
	spec.Exhaustive = &bounds
	expect(t, spec, want)
}

// script is a node whose handlers are functions.
type script struct {
	start   func(sim.Env)
	timer   func(sim.Env)
	started bool
}

func (s *script) Start(env sim.Env) {
	s.started = true
	s.start(env)
}
func (s *script) Timer(env sim.Env, _ string) { s.timer(env) }
func (*script) Receive(sim.Env, sim.ID, any)  {}

// once returns a Spec whose two nodes each do something once, after a millisecond.
func once(act func(sim.Env)) simtest.Spec {
	return simtest.Spec{
		Nodes: 2, Runs: 50, Invariant: func(simtest.State) error { return nil },
		New: func(sim.ID) sim.Node {
			return &script{start: func(env sim.Env) { env.SetTimer("act", time.Millisecond) }, timer: act}
		},
	}
}

func TestAPassSaysWhatWasTried(t *testing.T) {
	spec := ring(chord.None)
	spec.Faults = simtest.Faults{Partitions: 1, Pauses: 1, Loss: 0.1, Duplication: 0.1, Reordering: 0.1}
	spec.Invariant, spec.Runs = nil, 4
	r := expect(t, spec, "")
	for _, kind := range []string{"4 runs passed", " partitions", " pauses", " lost messages", " duplicated messages", " reordered messages"} {
		if !strings.Contains(r.String(), kind) || strings.Contains(r.String(), "crashes") {
			t.Errorf("%v: want %q, and no crashes", r, kind)
		}
	}
	if again := expect(t, spec, ""); again.String() != r.String() {
		t.Errorf("the same Spec gives %v and %v", r, again)
	}
	if spec.Seed = 1; expect(t, spec, "").String() == r.String() {
		t.Errorf("another seed also gives %v", r)
	}
}

func TestAZeroMeansNoFaults(t *testing.T) {
	spec := partition(3, kafka.KIP101)
	spec.Faults, spec.Runs = simtest.Faults{}, 5
	if r := expect(t, spec, ""); !strings.Contains(r.String(), "with no faults; 60 operations were answered") {
		t.Error(r)
	}
}

func TestNoPassIsEmpty(t *testing.T) {
	silent := once(func(sim.Env) {})
	silent.Faults = simtest.Faults{Loss: 0.5, Partitions: 1}
	expect(t, silent, "Faults.Partitions has had no effect on any run (raise it or Spec.Runs, or leave it out); Faults.Loss has had no effect")

	unreached := once(func(sim.Env) {})
	unreached.Sometimes = map[string]func(simtest.State) bool{
		"an output": func(s simtest.State) bool { return len(s.Outputs()) > 0 },
		"anything":  func(simtest.State) bool { return true },
	}
	expectOfBoth(t, unreached, simtest.Bounds{}, `incomplete: no state satisfies "an output"`+"\n")

	idle := once(nil)
	idle.New = func(sim.ID) sim.Node { return &script{start: func(sim.Env) {}} }
	idle.Faults.Crashes = 1
	expect(t, idle, "nothing happens")

	mute := idle
	mute.Clients, mute.Runs = &simtest.Clients{Properties: []string{"linearizability"}}, 3
	expectOfBoth(t, mute, simtest.Bounds{Timers: 1}, "no client gets an answer")

	logless := simtest.Spec{Nodes: 2, Runs: 3, New: func(sim.ID) sim.Node { return &echo{} }}
	logless.Clients = &simtest.Clients{Properties: []string{"agreement"}}
	expectOfBoth(t, logless, simtest.Bounds{Timers: 1}, "a server outputs a consensus.Delivered")

	// These nodes forget every write, which the default commands show only in a client's fourth operation.
	logless.Clients = &simtest.Clients{Count: 1}
	expectOfBoth(t, logless, simtest.Bounds{Timers: 1}, "linearizability: violated")
	logless.Clients.Operations = 2
	expectOfBoth(t, logless, simtest.Bounds{Timers: 1}, "only in its fourth operation")

	large := ring(chord.None)
	large.Exhaustive = &simtest.Bounds{States: 100}
	expect(t, large, "(set Bounds.Timers, for example to 3)")
}

func TestAPanicFailsTheRun(t *testing.T) {
	spec := once(func(sim.Env) { panic("out of order") })
	expectOfBoth(t, spec, simtest.Bounds{}, "out of order")
	if r := expect(t, spec, "out of order"); strings.Contains(r.String(), "seed") {
		t.Errorf("no seed repeats this run: %v", r)
	}
}

func TestSettingsWithoutEffectAreRefused(t *testing.T) {
	for want, change := range map[string]func(*simtest.Spec){
		"nothing to check":         func(s *simtest.Spec) { s.Invariant = nil },
		"Spec.Nodes is 0":          func(s *simtest.Spec) { s.Nodes = 0 },
		"1 names for 2 nodes":      func(s *simtest.Spec) { s.Names = []string{"a"} },
		"without crashes":          func(s *simtest.Spec) { s.Faults.Permanent = true },
		"all nodes are exempt":     func(s *simtest.Spec) { s.Faults = simtest.Faults{Crashes: 1, Exempt: sim.Group{1, 0}} },
		"on a single node":         func(s *simtest.Spec) { s.Nodes, s.Faults.Partitions = 1, 1 },
		"probability from 0 to 1":  func(s *simtest.Spec) { s.Faults.Loss = 10 },
		"after the faults":         func(s *simtest.Spec) { s.Requests = []sim.Request{{When: sim.When{At: time.Hour}}} },
		"give the unit":            func(s *simtest.Spec) { s.Duration = 30 },
		"by which no run is judge": func(s *simtest.Spec) { s.Clients = &simtest.Clients{Properties: []string{"linearisability"}} },
		"Bounds.Duplicates has no": func(s *simtest.Spec) { s.Exhaustive = &simtest.Bounds{Duplicates: 1} },
		"Spec.Timed is set":        func(s *simtest.Spec) { s.Timed, s.Exhaustive = true, &simtest.Bounds{} },
		"call State.Up first": func(s *simtest.Spec) {
			s.Faults.Crashes = 1
			s.Invariant = func(state simtest.State) error { _ = state.Node(0).(*script); return nil }
		},
	} {
		spec := once(func(sim.Env) {})
		change(&spec)
		if r, err := simtest.Search(t.Context(), spec); !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("got %v (%v), want the error %q", r, err, want)
		}
	}
}

func TestNodesThatAreNotDeterministicAreReported(t *testing.T) {
	looks, hasPanicked := 0, false
	spec := once(func(sim.Env) {
		if looks > 60 && !hasPanicked { // in a run that is not audited
			hasPanicked = true
			panic("only once")
		}
	})
	spec.Invariant = func(simtest.State) error {
		looks++
		return nil
	}
	expect(t, spec, "not deterministic")
}

// An invariant must never see a node that has not started, in any kind of search.
func TestOneInvariantWorksEverywhere(t *testing.T) {
	spec := once(func(sim.Env) {})
	spec.Faults.Crashes = 2
	spec.Invariant = func(s simtest.State) error {
		for id := range sim.ID(2) {
			if s.Up(id) && !s.Node(id).(*script).started {
				return errors.New("a node has not started")
			}
		}
		return nil
	}
	expectOfBoth(t, spec, simtest.Bounds{}, "")

	spec.Faults.Crashes = 0
	spec.Invariant = func(s simtest.State) error {
		_, _ = s.Node(0).(*script).started, s.Node(1).(*script).started
		return nil
	}
	expectOfBoth(t, spec, simtest.Bounds{}, "")
}

// In these runs, the invariant is violated only between two events that have the same time.
func TestABriefViolationIsFoundAndShrunk(t *testing.T) {
	spec := once(func(env sim.Env) { env.Output("acted") })
	spec.Faults.Crashes = 1
	spec.Invariant = func(s simtest.State) error {
		if len(s.Outputs()) == 1 {
			return errors.New("only one has acted")
		}
		return nil
	}
	expectOfBoth(t, spec, simtest.Bounds{}, "only one has acted")

	service := partition(3, kafka.None)
	service.Invariant = func(s simtest.State) error {
		if n := len(s.Outputs()); n == 2 {
			return errors.New("two outputs")
		}
		return nil
	}
	expectOfBoth(t, service, simtest.Bounds{Timers: 2}, "the invariant is violated: two outputs")
}

// Whatever else is set, every search must respect Exempt, Permanent and MaxDown.
func TestCrashesKeepTheirLimits(t *testing.T) {
	for seed := range uint64(24) {
		r := sim.NewRand(seed)
		exempt := sim.ID(r.IntN(3))
		f := simtest.Faults{Crashes: 1 + r.IntN(3), Exempt: sim.Group{exempt}, Permanent: r.Bool(0.5), MaxDown: r.IntN(2), Pauses: r.IntN(2)}
		spec := simtest.Spec{Nodes: 3, Faults: f, Runs: 20, Seed: seed, New: func(sim.ID) sim.Node { return &echo{} }}
		spec.Requests = []sim.Request{{When: sim.When{At: time.Millisecond}, Message: consensus.Request{}}}
		spec.Invariant = func(s simtest.State) error {
			down := 0
			for id := range sim.ID(3) {
				if !s.Up(id) {
					down++
				} else if f.Permanent && s.Node(id).(*echo).restarted {
					return errors.New("a node has restarted")
				}
			}
			if !s.Up(exempt) || f.MaxDown > 0 && down > f.MaxDown {
				return fmt.Errorf("%d nodes are down, and the exempt one is up: %v", down, s.Up(exempt))
			}
			return nil
		}
		spec.Sometimes = map[string]func(simtest.State) bool{"a crash": func(s simtest.State) bool { return !s.Up(0) || !s.Up(1) || !s.Up(2) }}
		if seed%2 == 0 {
			spec.Clients = &simtest.Clients{Command: func(int, uint64) any { return consensus.Get{Key: "x"} }}
		}
		t.Logf("seed %d: %+v", seed, f)
		expectOfBoth(t, spec, simtest.Bounds{Timers: 1}, "")
	}
}

// echo answers every read with 0, and knows whether it has run before.
type echo struct{ restarted bool }

func (e *echo) Start(env sim.Env) {
	env.Disk().Get("booted", &e.restarted)
	env.Disk().Put("booted", true)
	env.Disk().Sync()
}
func (*echo) Timer(sim.Env, string) {}
func (*echo) Receive(env sim.Env, from sim.ID, message any) {
	if from != sim.Outside {
		env.Send(from, consensus.Reply{Op: message.(consensus.Request).Op, Answer: consensus.Value{}})
	}
}

func TestEventuallyIsJudgedAfterTheFaults(t *testing.T) {
	spec := election(true)
	spec.Faults, spec.Runs = simtest.Faults{}, 200
	spec.Eventually = func(s simtest.State) error {
		if len(s.Outputs()) == 0 {
			return errors.New("nobody leads")
		}
		return nil
	}
	expectOfBoth(t, spec, simtest.Bounds{}, "")
	spec.Faults.Loss = 0.5
	expectOfBoth(t, spec, simtest.Bounds{}, "Eventually never holds: nobody leads")

	// These nodes poll forever, so no run of the exhaustive search comes to rest.
	polls := once(func(env sim.Env) { env.SetTimer("act", 100*time.Millisecond) })
	polls.Eventually = spec.Eventually
	expectOfBoth(t, polls, simtest.Bounds{Timers: 3}, "Eventually never holds: nobody leads")

	service := partition(3, kafka.None)
	service.Eventually = func(simtest.State) error { return errors.New("never") }
	expect(t, service, "Eventually never holds: never")
}

type Copy struct{ N int }
type Ack struct{ N int }

// mirror keeps a counter in the memory of two nodes, so that it survives one crash. The backup
// may have room for only five bits.
type mirror struct {
	narrow bool
	n      int
}

func (m *mirror) Start(env sim.Env) {
	if env.Disk().Get("booted", new(bool)) {
		return
	}
	env.Disk().Put("booted", true)
	env.Disk().Sync()
	if env.ID() == 0 {
		m.Timer(env, "count")
	}
}

func (m *mirror) Timer(env sim.Env, _ string) {
	m.n++
	env.Send(1, Copy{m.n})
}

func (m *mirror) Receive(env sim.Env, from sim.ID, message any) {
	switch message := message.(type) {
	case Copy:
		if m.n = max(m.n, message.N); m.narrow {
			m.n %= 32
		}
		env.Send(from, Ack(message))
	case Ack:
		env.Output(message.N)
		env.SetTimer("count", time.Millisecond)
	}
}

// This bug needs a crash after 31 updates. Two crashes would also break the correct nodes, so
// the shrunk run must not have them.
func TestLateFaultsAreTriedAndKept(t *testing.T) {
	spec := simtest.Spec{Nodes: 2, Faults: simtest.Faults{Crashes: 1}, Duration: time.Second, Runs: 60}
	spec.Invariant = func(s simtest.State) error {
		outputs := s.Outputs()
		if !s.Up(0) || !s.Up(1) || len(outputs) == 0 {
			return nil
		}
		if acked := outputs[len(outputs)-1].Value.(int); max(s.Node(0).(*mirror).n, s.Node(1).(*mirror).n) < acked {
			return fmt.Errorf("the update %d is lost", acked)
		}
		return nil
	}
	spec.New = func(sim.ID) sim.Node { return &mirror{} }
	expect(t, spec, "")
	spec.New = func(sim.ID) sim.Node { return &mirror{narrow: true} }
	expect(t, spec, "the update 31 is lost")
}

func ring(bug chord.Bug) simtest.Spec {
	base := []sim.ID{0, 1, 3, 4}
	return simtest.Spec{
		Nodes: 5, New: chord.New(bug, base...), Faults: simtest.Faults{Crashes: 1}, Duration: time.Second, Runs: 200,
		Invariant: chord.Valid(5, base...), Eventually: chord.Ideal(5),
	}
}

func partition(brokers int, bug kafka.Bug) simtest.Spec {
	return simtest.Spec{
		Nodes: brokers + 1, New: kafka.New(brokers, bug), Clients: &simtest.Clients{Servers: brokers},
		Faults: simtest.Faults{Crashes: 3, Partitions: 2, Loss: 0.1},
	}
}

func TestPublishedBugsOfChord(t *testing.T) {
	expectOfBoth(t, ring(chord.Join), simtest.Bounds{Timers: 3}, "the invariant is violated")
	expectOfBoth(t, ring(chord.Adopt), simtest.Bounds{Timers: 3}, "the invariant is violated")
	expectOfBoth(t, ring(chord.None), simtest.Bounds{Timers: 2}, "")
}

func TestKafkaWithoutBugsPasses(t *testing.T) {
	spec := partition(3, kafka.None)
	spec.Runs = 30
	expect(t, spec, "")
}

func TestKIP101IsFoundExhaustively(t *testing.T) {
	spec := partition(2, kafka.KIP101)
	spec.Faults, spec.Exhaustive = simtest.Faults{Crashes: 1}, &simtest.Bounds{Timers: 2}
	expect(t, spec, "log removes record 0")
}
