package failureclasses

import (
	"fmt"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/sim"
)

// This file has what the cluster at the end of the notebook needs.

// liar is the Byzantine process of the cluster.
const liar sim.ID = 3

// WithLiar returns the node as it is, unless the process is n3. That process becomes
// Byzantine: in its own broadcasts, it sends n0 a different value.
func WithLiar(id sim.ID, node sim.Node) sim.Node {
	if id != liar {
		return node
	}
	return sim.Equivocate(node, sim.Group{0}, func(_ sim.Env, message any) any {
		if data, ok := message.(Data); ok && data.Origin == liar {
			data.Value = "lie"
			return data
		}
		return message
	})
}

// Agreement returns an error if two processes other than n3 have delivered different values for one broadcast.
func Agreement(w *sim.World) error {
	return exercise.Agreement(func(by sim.ID, d Delivered) (string, any) {
		if by == liar {
			return "", nil
		}
		return fmt.Sprintf("broadcast %d of %s", d.Number, exercise.NameOf(w, d.Origin)), d.Value
	})(w)
}

// Caption lists the values that a process has delivered.
func Caption(w *sim.World, id sim.ID) string {
	var values []string
	for _, d := range exercise.Outputs[Delivered](w, id) {
		values = append(values, d.Value)
	}
	return fmt.Sprint("delivered ", values)
}
