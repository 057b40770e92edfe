package simtest_test

import (
	"cmp"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/simtest"
)

// teller sends its peer a number five times a second, and adds up what credit makes of those that it gets.
type teller struct {
	start         func()
	sent          func(number int)
	credit        func(number int) int
	last, balance int
}

func (t *teller) Start(env sim.Env) {
	t.start()
	env.SetTimer("pay", 200*time.Millisecond)
}

func (t *teller) Timer(env sim.Env, _ string) {
	if t.last++; t.last <= 10 {
		t.sent(t.last)
		sim.Broadcast(env, Beat(t.last))
		env.SetTimer("pay", 200*time.Millisecond)
	}
}

func (t *teller) Receive(_ sim.Env, _ sim.ID, message any) {
	t.balance += t.credit(int(message.(Beat)))
}

func TestAVariableOutsideTheNodesDoesNotPass(t *testing.T) {
	var shared int
	keep, reset := func() {}, func() { shared = 0 }
	ignore := func(int) {}
	deduplicate := func(number int) int {
		if number <= shared {
			return 0
		}
		shared = number
		return number
	}
	squares := map[int]int{}
	cached := func(number int) int {
		if squares[number] == 0 {
			squares[number] = number * number
		}
		return squares[number]
	}
	raise := func(number int) { shared = max(shared, number/5) }
	count := func(int) { shared++ }
	read := func(int) int { return shared }
	const repeated, sideBySide = "the first run and a repetition of it", "two copies of one run, made side by side,"
	for name, c := range map[string]struct {
		node teller
		runs string // that differ, if any
	}{
		"it reaches its last value in the first run": {teller{start: keep, sent: ignore, credit: deduplicate}, repeated},
		"all copies raise it at the same event":      {teller{start: keep, sent: raise, credit: read}, repeated},
		"each run resets it":                         {teller{start: reset, sent: ignore, credit: deduplicate}, sideBySide},
		"it stands in for a message":                 {teller{start: reset, sent: func(n int) { shared = n }, credit: read}, sideBySide},
		"it only counts":                             {teller{start: keep, sent: count, credit: func(n int) int { return n }}, ""},
		"it is a cache":                              {teller{start: keep, sent: ignore, credit: cached}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			shared = 0
			spec := simtest.Spec{Nodes: 2, Runs: 20, Invariant: func(simtest.State) error { return nil }}
			spec.New = func(sim.ID) sim.Node { return new(c.node) }
			if c.runs == "" {
				says(t, expect(t, spec, ""), "this result assumes that the nodes share no package variable, which the search cannot always detect")
			} else {
				expectError(t, spec, "share a variable: "+c.runs+` differ in the field "balance" of node`)
			}
		})
	}
}

// poller looks at a flag ten times a second. Node 0 sets it after a second, or when it restarts.
type poller struct {
	onRestart bool
	isSet     bool
}

var polled bool

func (p *poller) Start(env sim.Env) {
	if p.onRestart && env.Now() > 0 {
		polled = true
	}
	p.Timer(env, "poll")
}

func (p *poller) Timer(env sim.Env, _ string) {
	if !p.onRestart && env.ID() == 0 && env.Now() >= time.Second {
		polled = true
	}
	p.isSet = polled
	env.SetTimer("poll", 100*time.Millisecond)
}

func (*poller) Receive(sim.Env, sim.ID, any) {}

func TestAVariableThatIsSetOnceDoesNotPass(t *testing.T) {
	for name, c := range map[string]struct {
		onRestart  bool
		exhaustive *simtest.Bounds
	}{
		"in every run":            {},
		"only after a crash":      {onRestart: true},
		"in an exhaustive search": {exhaustive: &simtest.Bounds{Timers: 2}},
	} {
		t.Run(name, func(t *testing.T) {
			polled = false
			spec := simtest.Spec{Nodes: 2, Faults: simtest.Faults{Crashes: 1}, Exhaustive: c.exhaustive}
			spec.Invariant = func(simtest.State) error { return nil }
			spec.New = func(sim.ID) sim.Node { return &poller{onRestart: c.onRestart} }
			expectError(t, spec, `share a variable: the first run and a repetition of it differ in the field "isSet" of node`)
		})
	}
}

// drawer agrees on a number without sending it: node 0 draws one, and the others read it a little later.
type drawer struct{ decision uint64 }

var drawn uint64

func (d *drawer) Start(env sim.Env) {
	if env.ID() == 0 {
		drawn = env.Rand().Uint64()
		sim.Broadcast(env, Beat(0))
	}
}

func (d *drawer) Receive(sim.Env, sim.ID, any) { d.decision = drawn }
func (*drawer) Timer(sim.Env, string)          {}

func TestAVariableThatEachRunSetsOnceDoesNotPass(t *testing.T) {
	spec := simtest.Spec{Nodes: 3, New: func(sim.ID) sim.Node { return &drawer{} }}
	spec.Names = []string{"ann", "ben", "cat"}
	spec.Invariant = func(simtest.State) error { return nil }
	expectError(t, spec, `share a variable: the first run and a repetition of it differ in the field "decision" of cat`)
}

// adopter proposes its ID, and all adopters decide on the first proposal that any of them receives.
type adopter struct{ decision Beat }

var adopted Beat

func (*adopter) Start(env sim.Env) {
	env.Send(env.ID(), Beat(1+env.ID()))
	sim.Broadcast(env, Beat(1+env.ID()))
}

func (a *adopter) Receive(_ sim.Env, _ sim.ID, message any) {
	adopted = cmp.Or(adopted, message.(Beat))
	a.decision = adopted
}

func (*adopter) Timer(sim.Env, string) {}

func TestAVariableThatSpecNewResetsDoesNotPass(t *testing.T) {
	for nodes := 3; nodes <= 7; nodes++ {
		spec := simtest.Spec{Nodes: nodes, Runs: 20, Invariant: func(simtest.State) error { return nil }}
		spec.New = func(sim.ID) sim.Node {
			adopted = 0
			return &adopter{}
		}
		expectError(t, spec, "share a variable")
	}
}

// suspecter suspects its peer after a silence, which it measures with its clock.
type suspecter struct {
	patience, heard time.Duration
	suspects        bool
}

func (s *suspecter) Start(env sim.Env) { s.Timer(env, "beat") }

func (s *suspecter) Timer(env sim.Env, _ string) {
	s.suspects = env.Now()-s.heard > s.patience
	sim.Broadcast(env, Beat(0))
	env.SetTimer("beat", 500*time.Millisecond)
}

func (s *suspecter) Receive(env sim.Env, _ sim.ID, _ any) { s.heard = env.Now() }

func TestADeadlineOnTheClockIsReachedOrNamed(t *testing.T) {
	spec := func(patience time.Duration, invariant func(simtest.State) error) simtest.Spec {
		newNode := func(sim.ID) sim.Node { return &suspecter{patience: patience} }
		return simtest.Spec{Nodes: 2, Runs: 50, New: newNode, Faults: simtest.Faults{Pauses: 2}, Invariant: invariant}
	}
	anything := func(simtest.State) error { return nil }
	accurate := func(s simtest.State) error {
		if s.Node(0).(*suspecter).suspects {
			return errors.New("a running node is suspected")
		}
		return nil
	}
	expect(t, spec(10*time.Second, accurate), "a running node is suspected")
	says(t, expect(t, spec(10*time.Second, anything), ""), "a Duration of 48s, because the nodes compare their clocks with a deadline of up to 12s")
	says(t, expect(t, spec(30*time.Minute, accurate), ""), `^50 runs passed`, "never reached: the nodes compare their clocks with a deadline of up to 51m12s")
	if r := expect(t, spec(time.Second, anything), ""); strings.Contains(r.String(), "deadline") {
		t.Errorf("the ordinary runs reach a deadline of a second, but the result is: %v", r)
	}
}

// evicter evicts its peer after a long silence. It reads its clock only once it has missed two beats.
type evicter struct {
	missed  int
	since   time.Duration
	evicted bool
}

func (e *evicter) Start(env sim.Env) { e.Timer(env, "beat") }

func (e *evicter) Timer(env sim.Env, _ string) {
	e.missed++
	if e.missed == 3 {
		e.since = env.Now()
	} else if e.missed > 3 && env.Now()-e.since > 10*time.Second {
		e.evicted = true
	}
	sim.Broadcast(env, Beat(0))
	env.SetTimer("beat", 100*time.Millisecond)
}

func (e *evicter) Receive(sim.Env, sim.ID, any) { e.missed = 0 }

func TestADeadlineThatIsReadOnlyUnderFaultsIsReached(t *testing.T) {
	for name, faults := range map[string]simtest.Faults{"crashes": {Crashes: 1}, "pauses": {Pauses: 1}, "partitions": {Partitions: 1}} {
		t.Run(name, func(t *testing.T) {
			spec := simtest.Spec{Nodes: 2, Runs: 50, Faults: faults, New: func(sim.ID) sim.Node { return &evicter{} }}
			spec.Invariant = func(s simtest.State) error {
				if s.Up(0) && s.Node(0).(*evicter).evicted {
					return errors.New("the peer is evicted")
				}
				return nil
			}
			expect(t, spec, "the peer is evicted")
		})
	}
}
