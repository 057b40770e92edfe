package certificate

import (
	"cmp"
	"fmt"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/sim"
)

// This file has what the cluster at the end of the notebook needs.

// liar is the Byzantine replica of the cluster.
const liar sim.ID = 0

// WithLiar returns the node as it is, unless the process is R0. That replica becomes
// Byzantine: it says "blue" in every proposal and vote that it sends to R3.
func WithLiar(id sim.ID, node sim.Node) sim.Node {
	if id != liar {
		return node
	}
	return sim.Equivocate(node, sim.Group{3}, func(_ sim.Env, message any) any {
		switch m := message.(type) {
		case PrePrepare:
			return PrePrepare{Value: "blue"}
		case Prepare:
			return Prepare{View: m.View, Value: "blue"}
		case Commit:
			return Commit{View: m.View, Value: "blue"}
		}
		return message
	})
}

// Agreement returns an error if two replicas have decided different values.
func Agreement(w *sim.World) error {
	return exercise.Agreement(func(_ sim.ID, d Decided) (string, any) { return "the decision", d.Value })(w)
}

// Caption shows a replica's field View, and its decision or else its field Agreed.
func Caption(w *sim.World, id sim.ID) string {
	if id == liar {
		return "Byzantine"
	}
	view := exercise.Field[uint64](w, id, "View")
	if decided := exercise.Outputs[Decided](w, id); len(decided) > 0 {
		return fmt.Sprintf("view %d, decided %s", view, decided[0].Value)
	}
	return fmt.Sprintf("view %d, agrees to %s", view, cmp.Or(exercise.Field[string](w, id, "Agreed"), "nothing"))
}
