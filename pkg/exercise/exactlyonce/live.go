package exactlyonce

import (
	"fmt"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/sim"
)

// This file has what the cluster at the end of the notebook needs.

// CountsOnce returns an error if the ledger has more entries than deposits were requested,
// or fewer than were reported as done.
func CountsOnce(w *sim.World) error {
	requested, done := 0, 0
	for _, r := range w.Schedule().Requests {
		if r.At <= w.Now() {
			requested++
		}
	}
	for _, out := range w.Outputs() {
		if _, ok := out.Value.(Done); ok {
			done++
		}
	}
	if entries := ledgerLength(w); entries > requested || entries < done {
		return fmt.Errorf("deposits requested: %d, done: %d, in the ledger: %d", requested, done, entries)
	}
	return nil
}

// Caption shows the length of the bank's ledger, or how many of a client's deposits are done.
func Caption(w *sim.World, id sim.ID) string {
	if id == Bank {
		return fmt.Sprint(ledgerLength(w), " in the ledger")
	}
	return fmt.Sprint(len(exercise.Outputs[Done](w, id)), " done")
}

func ledgerLength(w *sim.World) int {
	_, end := w.Disk(Bank).Bounds(Ledger)
	return end
}
