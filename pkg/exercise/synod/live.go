package synod

import (
	"cmp"
	"fmt"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/sim"
)

// This file has what the cluster at the end of the notebook needs.

// Agreement returns an error if two proposers report different values as chosen.
func Agreement(w *sim.World) error {
	return exercise.Agreement(func(_ sim.ID, c Chosen) (string, any) { return "the chosen value", c.Value })(w)
}

// Caption shows the value that a proposer reports as chosen, or the fields Promised and Value of an acceptor.
func Caption(w *sim.World, id sim.ID) string {
	if id >= Acceptors {
		return cmp.Or(exercise.Latest[Chosen](w, id).Value, "no result")
	}
	value := cmp.Or(exercise.Field[string](w, id, "Value"), "no value")
	return fmt.Sprintf("promised %d, %s", exercise.Field[uint64](w, id, "Promised"), value)
}
