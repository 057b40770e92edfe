package lamportclock

import (
	"fmt"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/sim"
)

// This file has what the cluster at the end of the notebook needs.

// ClockCondition returns an error if an event happened before another, but its timestamp
// is not smaller. The world must record everything.
func ClockCondition(w *sim.World) error {
	happenedBefore := exercise.HappenedBefore(w)
	for _, a := range w.Outputs() {
		for _, b := range w.Outputs() {
			first, firstOK := a.Value.(Stamped)
			second, secondOK := b.Value.(Stamped)
			if firstOK && secondOK && happenedBefore(a, b) && first.Time >= second.Time {
				return fmt.Errorf("event %d of %s happened before event %d of %s", first.Time, exercise.NameOf(w, a.Node), second.Time, exercise.NameOf(w, b.Node))
			}
		}
	}
	return nil
}

// Caption shows the timestamp of a process's latest event.
func Caption(w *sim.World, id sim.ID) string {
	return fmt.Sprint("time ", exercise.Latest[Stamped](w, id).Time)
}

// Label describes an event by its timestamp. It returns "" for any other value.
func Label(value any) string {
	if event, ok := value.(Stamped); ok {
		return fmt.Sprint("event ", event.Time)
	}
	return ""
}
