package simtest_test

import (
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
	for name, c := range map[string]struct {
		node   teller
		passes bool
	}{
		"it reaches its last value in the first run": {node: teller{start: keep, sent: ignore, credit: deduplicate}},
		"each run resets it":                         {node: teller{start: reset, sent: ignore, credit: deduplicate}},
		"it stands in for a message":                 {node: teller{start: reset, sent: func(n int) { shared = n }, credit: func(int) int { return shared }}},
		"it only counts":                             {node: teller{start: keep, sent: func(int) { shared++ }, credit: func(n int) int { return n }}, passes: true},
		"it is a cache":                              {node: teller{start: keep, sent: ignore, credit: cached}, passes: true},
	} {
		t.Run(name, func(t *testing.T) {
			shared = 0
			spec := simtest.Spec{Nodes: 2, Runs: 20, Invariant: func(simtest.State) error { return nil }}
			spec.New = func(sim.ID) sim.Node { return new(c.node) }
			if c.passes {
				expect(t, spec, "")
			} else {
				expectError(t, spec, "share a variable: two copies of one run, made side by side, differ in the field balance")
			}
		})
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
