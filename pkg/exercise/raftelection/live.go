package raftelection

import (
	"fmt"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/sim"
)

// This file has what the cluster at the end of the notebook needs.

// OneLeader returns an error if two servers have become the leader of the same term.
func OneLeader(w *sim.World) error {
	return exercise.Agreement(func(by sim.ID, l Leader) (string, any) {
		return fmt.Sprint("the leader of term ", l.Term), exercise.NameOf(w, by)
	})(w)
}
