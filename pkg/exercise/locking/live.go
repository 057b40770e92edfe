package locking

import (
	"fmt"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/sim"
)

// This file has what the cluster at the end of the notebook needs.

// Agreement returns an error if two validators have decided different values.
func Agreement(w *sim.World) error {
	return exercise.Agreement(func(_ sim.ID, d Decided) (string, any) { return "the decision", d.Value })(w)
}

// Caption shows a validator's fields Locked and LockedRound.
func Caption(w *sim.World, id sim.ID) string {
	if round := exercise.Field[int](w, id, "LockedRound"); round > 0 {
		return fmt.Sprintf("locked: %s, round %d", exercise.Field[string](w, id, "Locked"), round)
	}
	return "not locked"
}
