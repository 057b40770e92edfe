package totalorder

import (
	"fmt"
	"slices"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/sim"
)

// This file has what the cluster at the end of the notebook needs.

// SameOrder returns an error if two processes have delivered different texts at the same position.
func SameOrder(w *sim.World) error {
	for a := range sim.ID(w.Schedule().Nodes) {
		for b := range a {
			x, y := deliveredBy(w, a), deliveredBy(w, b)
			if n := min(len(x), len(y)); !slices.Equal(x[:n], y[:n]) {
				return fmt.Errorf("%s has delivered %v, and %s %v", exercise.NameOf(w, a), x, exercise.NameOf(w, b), y)
			}
		}
	}
	return nil
}

// Caption lists the texts that a process has delivered.
func Caption(w *sim.World, id sim.ID) string { return fmt.Sprint("delivered ", deliveredBy(w, id)) }

func deliveredBy(w *sim.World, id sim.ID) (texts []string) {
	for _, d := range exercise.Outputs[Deliver](w, id) {
		texts = append(texts, d.Text)
	}
	return texts
}
