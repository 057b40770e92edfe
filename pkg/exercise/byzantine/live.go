package byzantine

import (
	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/sim"
)

// This file has what the cluster at the end of the notebook needs.

// Command is a request that makes the commander of [WithTraitor] send an order to one lieutenant.
type Command struct {
	To     sim.ID
	Attack bool
}

func init() { sim.Messages(Command{}) }

// WithTraitor returns the node as it is, unless the process is the commander. The commander
// obeys each Command. He sends a Letter if signed is true, and otherwise an Order.
func WithTraitor(id sim.ID, node sim.Node, signed bool) sim.Node {
	if id != Commander {
		return node
	}
	return exercise.NodeFunc(func(env sim.Env, _ sim.ID, message any) {
		switch c, ok := message.(Command); {
		case ok && signed:
			env.Send(c.To, Letter{Attack: c.Attack, Signers: []sim.ID{Commander}})
		case ok:
			env.Send(c.To, Order{Attack: c.Attack})
		}
	})
}

// Agreement returns an error if two lieutenants obey different orders.
func Agreement(w *sim.World) error {
	return exercise.Agreement(func(_ sim.ID, o Obey) (string, any) { return "the order", Label(o) })(w)
}

// Caption shows the order that a lieutenant obeys.
func Caption(w *sim.World, id sim.ID) string {
	if id == Commander {
		return "you"
	}
	if obeyed := exercise.Outputs[Obey](w, id); len(obeyed) > 0 {
		return Label(obeyed[0])
	}
	return "undecided"
}
