package simtest_test

import (
	"errors"
	"fmt"
	"math/rand"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/simtest"
	"github.com/faultline-go/faultline/pkg/simtest/testdata/ibft"
	"github.com/faultline-go/faultline/pkg/simtest/testdata/redlock"
)

type Chain struct{ Blocks []string }

// Miner 0 announces its chain, and later replaces the tip, but forgets to announce that.
type miner struct {
	copies bool
	chain  []string
}

func (m *miner) Start(env sim.Env) {
	if env.ID() == 0 {
		m.chain = []string{"genesis", "a"}
		sim.Broadcast(env, Chain{m.chain})
		env.SetTimer("reorganise", time.Second)
	}
}
func (m *miner) Timer(sim.Env, string) { m.chain[1] = "b" }
func (m *miner) Receive(_ sim.Env, _ sim.ID, message any) {
	if m.chain = message.(Chain).Blocks; m.copies {
		m.chain = slices.Clone(m.chain)
	}
}

func miners(copies bool) simtest.Spec {
	return simtest.Spec{
		Nodes: 2,
		New:   func(sim.ID) sim.Node { return &miner{copies: copies} },
		Eventually: func(s simtest.State) error {
			if a, b := s.Node(0).(*miner).chain, s.Node(1).(*miner).chain; !slices.Equal(a, b) {
				return fmt.Errorf("%v and %v differ", a, b)
			}
			return nil
		},
	}
}

type Beat int

// ticker calls a function five times a second.
type ticker struct {
	each func(sim.Env)
	term int
}

func (t *ticker) Start(env sim.Env) { env.SetTimer("tick", 200*time.Millisecond) }
func (t *ticker) Timer(env sim.Env, _ string) {
	t.term++
	t.each(env)
	t.Start(env)
}
func (*ticker) Receive(sim.Env, sim.ID, any) {}

func tickers(each func(sim.Env)) simtest.Spec {
	return simtest.Spec{
		Nodes:     3,
		New:       func(sim.ID) sim.Node { return &ticker{each: each} },
		Invariant: func(simtest.State) error { return nil },
	}
}

// slot greets its peers, and panics in its first slot.
type slot struct{}

func (slot) Start(env sim.Env) {
	sim.Broadcast(env, Beat(0))
	env.SetTimer("slot", 12*time.Second)
}
func (slot) Timer(sim.Env, string)        { panic("not written yet") }
func (slot) Receive(sim.Env, sim.ID, any) {}

// blocks is a correct echo service that answers in a block every 12 s.
type blocks struct{ waiting []sim.Received }

func (b *blocks) Start(env sim.Env) { env.SetTimer("block", 12*time.Second) }
func (b *blocks) Receive(_ sim.Env, from sim.ID, m any) {
	b.waiting = append(b.waiting, sim.Received{From: from, Message: m})
}
func (b *blocks) Timer(env sim.Env, _ string) {
	for _, w := range b.waiting {
		r := w.Message.(consensus.Request)
		env.Send(w.From, consensus.Reply{Op: r.Op, Answer: r.Command})
	}
	b.waiting = nil
	b.Start(env)
}

func expectError(t *testing.T, spec simtest.Spec, want string) {
	t.Helper()
	if r, err := simtest.Search(t.Context(), spec); err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("want the error %q, got %v and the result %v", want, err, r)
	}
}

func says(t *testing.T, r simtest.Result, patterns ...string) {
	t.Helper()
	for _, pattern := range patterns {
		if !regexp.MustCompile(pattern).MatchString(r.String()) {
			t.Errorf("nothing matches %s in:\n%v", pattern, r)
		}
	}
}

func TestSharedMemoryDoesNotPass(t *testing.T) {
	expectError(t, miners(false), "the nodes share memory")
	expect(t, miners(true), "differ")
}

// owner changes the chain that it receives, which nobody else has.
type owner struct{ chain []string }

func (*owner) Start(env sim.Env)     { env.Send(env.Peers()[0], Chain{[]string{"b", "a"}}) }
func (*owner) Timer(sim.Env, string) {}
func (o *owner) Receive(_ sim.Env, _ sim.ID, message any) {
	o.chain = message.(Chain).Blocks
	slices.Sort(o.chain)
}

func TestAChangedMessageThatIsNotSharedStillPasses(t *testing.T) {
	spec := once(nil)
	spec.New = func(sim.ID) sim.Node { return &owner{} }
	says(t, expect(t, spec, ""), "was changed")
}

func TestNondeterminismDoesNotPass(t *testing.T) {
	expectError(t, tickers(func(env sim.Env) { sim.Broadcast(env, Beat(rand.Int())) }), "not deterministic")
	expectError(t, tickers(func(env sim.Env) {
		for id := range map[sim.ID]bool{0: true, 1: true, 2: true} {
			env.Send(id, Beat(0))
		}
	}), "not deterministic")
}

func TestAPropertyThatRemembersIsNamed(t *testing.T) {
	spec, last := tickers(func(sim.Env) {}), 0
	spec.Invariant = func(s simtest.State) error {
		term := s.Node(0).(*ticker).term
		if term < last {
			return fmt.Errorf("the term fell from %d to %d", last, term)
		}
		last = term
		return nil
	}
	expectError(t, spec, "a property remembers")
}

func TestRedlockFailsUnderLongFaults(t *testing.T) {
	sample.Slow(t)
	for _, c := range []struct {
		options  redlock.Options
		faults   simtest.Faults
		duration time.Duration
		want     string
	}{
		{redlock.Options{TTL: 2 * time.Second}, simtest.Faults{Pauses: 2}, 0, `(Ann|Ben) pauses for`},
		{redlock.Options{TTL: 10 * time.Second}, simtest.Faults{Pauses: 2}, time.Minute, `(?s)pauses for.*‖ pauses`},
		{redlock.Options{TTL: time.Second, Checks: true}, simtest.Faults{Reordering: 0.1}, 0, `holds back .*Write`},
		{redlock.Options{TTL: time.Second}, simtest.Faults{ClockJumps: 3}, 0, `clock of r. jumps .* ahead`},
	} {
		spec := redlock.Spec(c.options, c.faults)
		spec.Duration, spec.Runs = c.duration, 4000 // the right clock jumps are rare
		says(t, expect(t, spec, "the counter is"), c.want)
	}
	fenced := redlock.Spec(redlock.Options{TTL: time.Second, Fenced: true}, simtest.Faults{Pauses: 2, ClockJumps: 2})
	fenced.Runs = 200
	says(t, expect(t, fenced, ""), `\d+ clock jumps`, `longest outage lasted (3\.\d+|4)s`)
}

func TestLongTimersAreReachedOrNamed(t *testing.T) {
	spec := once(nil)
	spec.New = func(sim.ID) sim.Node { return slot{} }
	expect(t, spec, "not written yet")
	spec.Duration = time.Second
	says(t, expect(t, spec, ""), `timer "slot" was set for 12s, and no run lasted until it fired`)

	busy := tickers(func(env sim.Env) { env.SetTimer("compact", 24*time.Hour) })
	busy.Runs = 20
	says(t, expect(t, busy, ""), `^20 runs passed`, `never reached: the timer "compact"`)
}

func TestASlowServiceIsGivenTime(t *testing.T) {
	spec := simtest.Spec{Nodes: 1, Runs: 22, New: func(sim.ID) sim.Node { return &blocks{} }, Clients: &simtest.Clients{
		Command: func(_ int, op uint64) any { return op },
		Model:   check.Model{Initial: 0, Apply: func(state, input any) (any, any) { return state, input }},
	}}
	says(t, expect(t, spec, ""), "a Duration of 48s")
	spec.Duration, spec.Faults = 2*time.Minute, simtest.Faults{Crashes: 2, Pauses: 2, Loss: 0.1}
	says(t, expect(t, spec, ""), `longest outage lasted 1m`)
	spec.Duration = time.Second
	expect(t, spec, "termination")
}

func TestALivenessFailureShowsWhereProgressStops(t *testing.T) {
	faults := simtest.Faults{Crashes: 1, Permanent: true, Partitions: 3, Loss: 0.2, Reordering: 0.2}
	r := expect(t, ibft.Spec(false, faults), "has no block")
	t.Log(r)
	says(t, r, `crashes.*, and it stays down`, `n0 +n1 +n2 +n3`, `(?s)✗ crashes.*progress stops here.*events are left out`)
	fixed := ibft.Spec(true, faults)
	fixed.Runs = 200
	expect(t, fixed, "")
}

// scribbler keeps a table, and may write to it.
type scribbler struct {
	sim.Node
	table  map[int]int
	writes bool
}

func (s *scribbler) Timer(sim.Env, string) {
	if s.writes {
		s.table[0]++
	} else {
		s.table = nil
	}
}

func TestASharedFieldThatChangesIsNamed(t *testing.T) {
	for _, writes := range []bool{false, true} {
		spec, table := once(nil), map[int]int{0: 1}
		plain := spec.New
		spec.New = func(id sim.ID) sim.Node { return &scribbler{plain(id), table, writes} }
		if r := expect(t, spec, ""); strings.Contains(r.String(), "their field table") != writes {
			t.Errorf("writes is %v: %v", writes, r)
		}
	}
}

func TestTheNetworkIsNotBlamedForABusyNode(t *testing.T) {
	spec := once(func(env sim.Env) {
		sim.Broadcast(env, Beat(0))
		env.Busy(time.Second)
	})
	spec.Eventually = func(simtest.State) error { return errors.New("never") }
	says(t, expect(t, spec, "never"), "needs no fault")
}

func TestProgressInTheNodesFieldsCounts(t *testing.T) {
	spec := tickers(func(sim.Env) {})
	spec.Eventually = func(s simtest.State) error { return fmt.Errorf("only %d", min(s.Node(0).(*ticker).term, 10)) }
	says(t, expect(t, spec, "only 10"), "Progress stops at 2s")
}
