package simtest_test

import (
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/consensus/pbft"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lesson"
	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/simtest"
	"github.com/faultline-go/faultline/pkg/simtest/testdata/kafka"
)

type Rumour struct{}
type Denial struct{}

// gossiper changes its status at random, so even late runs reach new abstract states. It also sends a
// rare type of message, which some strikes follow, and rarely reaches its rule.
type gossiper struct {
	lesson.Without
	heard int
}

func (g *gossiper) Start(env sim.Env) {
	env.SetTimer("talk", env.Rand().Duration(sim.Uniform(50*time.Millisecond, 150*time.Millisecond))) // audits note the longest
}

func (g *gossiper) Timer(env sim.Env, _ string) {
	g.Start(env)
	sim.Broadcast(env, Rumour{})
	if env.Rand().Bool(0.1) {
		env.Status([]string{"calm", "curious", "angry"}[env.Rand().IntN(3)])
		sim.Broadcast(env, Denial{})
	}
	if env.Rand().Bool(0.0002) {
		g.Require(env, "be fair", true)
	}
}

func (g *gossiper) Receive(sim.Env, sim.ID, any) { g.heard++ }

// rareOwner changes a message in some runs, but not in the first two, which are audited.
type rareOwner struct{ owner }

func (o *rareOwner) Start(env sim.Env) {
	env.SetTimer("idle", time.Millisecond)
	if env.ID() == 0 && env.Rand().Bool(0.3) {
		o.owner.Start(env)
	}
}

func gossipers(change func(*simtest.Spec)) simtest.Spec {
	spec := simtest.Spec{
		Nodes: 4, New: func(sim.ID) sim.Node { return &gossiper{} }, Duration: time.Second, Runs: 400,
		Faults:    simtest.Faults{Crashes: 2, Partitions: 2, Pauses: 1, Loss: 0.2, Duplication: 0.1},
		Invariant: func(simtest.State) error { return nil },
	}
	change(&spec)
	return spec
}

// inRun reports whether a state belongs to the run with this number, counted from 1.
func inRun(s simtest.State, run uint64) bool {
	return s.(interface{ Schedule() sim.Config }).Schedule().Seed == run
}

func TestASearchIsTheSameWithAnyNumberOfCopies(t *testing.T) {
	service := partition(3, kafka.None)
	service.Runs = 30
	for name, c := range map[string]struct {
		spec simtest.Spec
		want string
	}{
		"a pass": {gossipers(func(*simtest.Spec) {}), "400 runs passed"},
		"a late failure": {gossipers(func(s *simtest.Spec) {
			s.Invariant = func(s simtest.State) error { return lesson.If(inRun(s, 150), errors.New("too late"), nil) }
		}), "too late"},
		"a late panic": {gossipers(func(s *simtest.Spec) {
			s.Eventually = func(s simtest.State) error { return []error{nil}[lesson.If(inRun(s, 150), 1, 0)] }
		}), "Eventually panicked"},
		"a rare condition": {gossipers(func(s *simtest.Spec) {
			s.Sometimes = map[string]func(simtest.State) bool{"rare": func(s simtest.State) bool { return inRun(s, 150) }}
		}), "400 runs passed"},
		"a rare rule": {gossipers(func(s *simtest.Spec) {
			s.New = func(sim.ID) sim.Node { return &gossiper{Without: "be fair"} }
		}), "400 runs passed"},
		"a late complaint of an audit": {gossipers(func(s *simtest.Spec) {
			s.New = func(sim.ID) sim.Node { return &rareOwner{} }
			s.Faults = simtest.Faults{}
		}), "was changed"},
		"a service": {service, "30 runs passed"},
		"twins": {simtest.Spec{
			Nodes: 4, Runs: 30, Clients: &simtest.Clients{Replies: 2},
			Faults: simtest.Faults{Byzantine: sim.Group{0}, Partitions: 2, Loss: 0.1},
			New: func(sim.ID) sim.Node {
				return consensus.NewServer(&consensus.Store{}, false, func(app consensus.ReadApplication) consensus.Log { return pbft.New(pbft.Config{}, app) })
			},
		}, "30 runs passed"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			want, alone := simtest.SearchWithCopies(t.Context(), c.spec, c.spec, 0)
			if !strings.Contains(want, c.want) {
				t.Fatalf("without copies, want %q, got %s", c.want, want)
			}
			for _, copies := range sample.Of(t, []int{1, 2, 3}) {
				got, nodes := simtest.SearchWithCopies(t.Context(), c.spec, c.spec, copies)
				if got != want {
					t.Errorf("with %d copies:\n%s\nwithout:\n%s", copies, got, want)
				}
				if nodes >= alone {
					t.Errorf("%d copies have saved no run", copies)
				}
			}
		})
	}
}

func TestACopyWithAnotherSpecIsIgnored(t *testing.T) {
	spec := gossipers(func(s *simtest.Spec) { s.Runs = 100 })
	other := spec
	other.Seed = 1
	want, _ := simtest.SearchWithCopies(t.Context(), spec, spec, 0)
	if got, _ := simtest.SearchWithCopies(t.Context(), spec, other, 1); got != want {
		t.Errorf("with a copy:\n%s\nwithout:\n%s", got, want)
	}
}
