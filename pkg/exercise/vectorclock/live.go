package vectorclock

import (
	"fmt"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/sim"
)

// This file has what the cluster at the end of the notebook needs.

// Exact returns a property that holds while compare puts the vector of one event before that
// of another exactly if the first event happened before the second. The world must record everything.
func Exact(compare func(Pair) string) func(*sim.World) error {
	return func(w *sim.World) error {
		happenedBefore := exercise.HappenedBefore(w)
		for _, a := range w.Outputs() {
			for _, b := range w.Outputs() {
				first, firstOK := a.Value.(Stamped)
				second, secondOK := b.Value.(Stamped)
				if !firstOK || !secondOK {
					continue
				}
				switch order := compare(Pair{A: first.Vector, B: second.Vector}); {
				case happenedBefore(a, b) && order != Before:
					return fmt.Errorf("%v happened before %v, but Compare says %q", first.Vector, second.Vector, order)
				case !happenedBefore(a, b) && order == Before:
					return fmt.Errorf("%v did not happen before %v, but Compare says that it did", first.Vector, second.Vector)
				}
			}
		}
		return nil
	}
}

// Caption shows the vector of a process's latest event.
func Caption(w *sim.World, id sim.ID) string {
	return fmt.Sprint(exercise.Latest[Stamped](w, id).Vector)
}

// Label describes an event by its vector. It returns "" for any other value.
func Label(value any) string {
	if event, ok := value.(Stamped); ok {
		return fmt.Sprint(event.Vector)
	}
	return ""
}
