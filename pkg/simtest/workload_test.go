package simtest

import (
	"fmt"
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/sim"
)

// clerk answers each operation of a single client after a delay.
type clerk struct {
	delay  time.Duration
	client sim.ID
	op     uint64
}

func (*clerk) Start(sim.Env) {}

func (n *clerk) Receive(env sim.Env, from sim.ID, message any) {
	if op := message.(consensus.Request).Op; op > n.op {
		n.client, n.op = from, op
		env.SetTimer("answer", n.delay)
	}
}

func (n *clerk) Timer(env sim.Env, _ string) {
	env.Send(n.client, consensus.Reply{Op: n.op, Answer: consensus.Value{}})
}

// clerks returns a Spec with enough runs for a few long workloads. It fails if an operation's number exceeds a limit.
func clerks(delay time.Duration, limit uint64) Spec {
	return Spec{
		Nodes: 1, Runs: 260, New: func(sim.ID) sim.Node { return &clerk{delay: delay} },
		Clients: &Clients{Count: 1, Properties: []string{check.Termination}},
		Invariant: func(s State) error {
			if op := s.Node(0).(*clerk).op; op > limit {
				return fmt.Errorf("operation %d has begun", op)
			}
			return nil
		},
	}
}

// workloads returns the different numbers of operations in the runs of a Spec, which must pass.
func workloads(t *testing.T, spec Spec) []uint64 {
	t.Helper()
	last := map[*sim.World]uint64{}
	spec.Invariant = func(s State) error {
		last[s.(started).World] = s.Node(0).(*clerk).op
		return nil
	}
	if r, err := Search(t.Context(), spec); err != nil || r.Err != nil {
		t.Fatal(r, err)
	}
	return slices.Compact(slices.Sorted(maps.Values(last)))
}

func TestOnlyTheDefaultWorkloadIsLengthened(t *testing.T) {
	for name, c := range map[string]struct {
		change func(*Clients)
		want   []uint64
	}{
		"default":    {func(*Clients) {}, []uint64{4, 16}},
		"Operations": {func(c *Clients) { c.Operations = 4 }, []uint64{4}},
		"Command":    {func(c *Clients) { c.Command = func(int, uint64) any { return consensus.Get{} } }, []uint64{4}},
	} {
		spec := clerks(time.Millisecond, 0)
		c.change(spec.Clients)
		if got := workloads(t, spec); !slices.Equal(got, c.want) {
			t.Errorf("%s: the runs have %v operations, want %v", name, got, c.want)
		}
	}
}

// Sixteen of these operations take longer than the clients wait after the faults have ended.
func TestASlowServiceHasTimeForALongWorkload(t *testing.T) {
	if got := workloads(t, clerks(2900*time.Millisecond, 0)); !slices.Contains(got, 16) {
		t.Errorf("the runs have %v operations, want some with 16", got)
	}
}

func TestAFailureOfALongWorkloadIsSaved(t *testing.T) {
	for _, duration := range []time.Duration{0, time.Minute} {
		spec := clerks(time.Millisecond, 10)
		spec.Duration = duration
		file := saveFailure(t, spec)
		if file == "" {
			t.Fatalf("with a Duration of %v, no run fails", duration)
		}
		spec.Clients.Operations = 10
		if r, _, err := spec.replayFile(file); err != nil || r.err != nil {
			t.Errorf("with a Duration of %v, the replay does not keep to Clients.Operations (%v)", duration, err)
		}
	}
}

func TestALongWorkloadThatGetsStuckIsSaved(t *testing.T) {
	spec := clerks(time.Millisecond, 16)
	spec.New = func(sim.ID) sim.Node { return &tiring{} }
	spec.Invariant = nil
	if saveFailure(t, spec) == "" {
		t.Error("no run fails")
	}
}

// tiring is a clerk that answers only ten operations.
type tiring struct{ clerk }

func (n *tiring) Timer(env sim.Env, name string) {
	if n.op <= 10 {
		n.clerk.Timer(env, name)
	}
}
