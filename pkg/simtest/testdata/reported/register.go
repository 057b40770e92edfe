package reported

import (
	"errors"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/simtest"
)

type Stamped struct{ Time, Value int }

// Register writes once after each boot, and gossips. The last writer wins.
type Register struct {
	bug string
	now Stamped
}

func (r *Register) Start(env sim.Env) {
	env.SetTimer("write", time.Duration(env.Rand().IntN(2000))*ms)
	env.SetTimer("gossip", 200*ms)
}

func (r *Register) Timer(env sim.Env, name string) {
	if name == "write" {
		r.now = Stamped{r.now.Time + 1, env.Rand().IntN(1000)}
	}
	sendToAll(env, r.now)
	env.SetTimer("gossip", 200*ms)
}

func (r *Register) Receive(_ sim.Env, _ sim.ID, message any) {
	m := message.(Stamped)
	winsTie := r.bug != "tie" && m.Time == r.now.Time && m.Value > r.now.Value
	if m.Time > r.now.Time || winsTie {
		r.now = m
	}
}

// registerSpec checks that the replicas converge.
func registerSpec(bug string, nodes int) simtest.Spec {
	return simtest.Spec{
		Nodes: nodes, New: func(sim.ID) sim.Node { return &Register{bug: bug} }, Faults: everything,
		Eventually: func(s simtest.State) error {
			for id := range sim.ID(nodes) {
				if !s.Up(id) || s.Node(id).(*Register).now != s.Node(0).(*Register).now {
					return errors.New("the replicas differ")
				}
			}
			return nil
		},
	}
}
