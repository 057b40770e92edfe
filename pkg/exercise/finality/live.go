package finality

import (
	"errors"
	"fmt"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/sim"
)

// This file has what the cluster at the end of the notebook needs.

// NobodyConvicted returns an error if a validator has output Evidence.
func NobodyConvicted(w *sim.World) error {
	for _, out := range w.Outputs() {
		if e, ok := out.Value.(Evidence); ok {
			return errors.New(Label(e))
		}
	}
	return nil
}

// Advances returns an error if the latest finalised checkpoint is more than four epochs old.
func Advances(w *sim.World) error {
	epoch := 0
	for _, out := range w.Outputs() {
		if status, ok := out.Value.(Status); ok {
			epoch = max(epoch, status.Finalised.Epoch)
		}
	}
	if int(w.Now()/Length) > epoch+4 {
		return fmt.Errorf("no checkpoint after epoch %d has been finalised", epoch)
	}
	return nil
}

// Caption shows a validator's stake and its latest Status.
func Caption(w *sim.World, id sim.ID) string {
	return fmt.Sprintf("stake %d: %s", Stake()[id], Label(exercise.Latest[Status](w, id)))
}
