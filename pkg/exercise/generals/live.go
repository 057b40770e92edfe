package generals

import (
	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/sim"
)

// This file has what the cluster at the end of the notebook needs.

// Agreement returns an error if one general has decided to attack and the other to stay.
func Agreement(w *sim.World) error {
	return exercise.Agreement(func(_ sim.ID, d Decision) (string, any) {
		if d.Attack {
			return "the decision", "attack"
		}
		return "the decision", "stay"
	})(w)
}
