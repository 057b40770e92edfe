package simtest_test

import (
	"errors"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/simtest"
)

type pulse struct{}

// unforgiving is a store on node 0, which gets heartbeats from node 1. Its bug is that it
// drops node 1 for good after a silence.
type unforgiving struct {
	patience time.Duration
	dropped  bool
	store    consensus.Store
	last     map[sim.ID]consensus.Reply
}

func (n *unforgiving) Start(env sim.Env) {
	n.last = map[sim.ID]consensus.Reply{}
	if env.ID() == 1 {
		n.Timer(env, "beat")
	} else {
		env.SetTimer("drop", n.patience)
	}
}

func (n *unforgiving) Timer(env sim.Env, name string) {
	if name == "drop" {
		n.dropped = true
		return
	}
	env.Send(0, pulse{})
	env.SetTimer("beat", 100*time.Millisecond)
}

func (n *unforgiving) Receive(env sim.Env, from sim.ID, message any) {
	if message == (pulse{}) {
		env.SetTimer("drop", n.patience)
	}
	if r, ok := message.(consensus.Request); ok && env.ID() == 0 {
		if r.Op > n.last[from].Op {
			n.last[from] = consensus.Reply{Op: r.Op, Answer: n.store.Apply(r.Command)}
		}
		env.Send(from, n.last[from])
	}
}

func keepsItsMember(s simtest.State) error {
	if s.Up(0) && s.Node(0).(*unforgiving).dropped {
		return errors.New("node 1 is not a member")
	}
	return nil
}

func TestClientsDoNotShortenOutages(t *testing.T) {
	for _, faults := range []simtest.Faults{{Crashes: 1, Exempt: sim.Group{0}}, {Pauses: 1}, {Partitions: 1}} {
		for _, patience := range []time.Duration{2 * time.Second, 3 * time.Second} {
			for seed := range uint64(10) {
				found, err := simtest.FindsFailure(t.Context(), simtest.Spec{
					Nodes: 2, Seed: seed, Faults: faults, Eventually: keepsItsMember,
					Clients: &simtest.Clients{Properties: []string{"termination"}},
					New:     func(sim.ID) sim.Node { return &unforgiving{patience: patience} },
				})
				if err != nil || !found {
					t.Errorf("%+v, seed %d: no outage lasted %v (error: %v)", faults, seed, patience, err)
				}
			}
		}
	}
}
