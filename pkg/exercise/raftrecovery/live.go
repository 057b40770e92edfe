package raftrecovery

import (
	"fmt"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/sim"
)

// This file has what the cluster at the end of the notebook needs.

// Agreement returns an error if two servers have different balances after the same entry.
func Agreement(w *sim.World) error {
	return exercise.Agreement(func(_ sim.ID, a Applied) (string, any) {
		return fmt.Sprint("the balance after entry ", a.Index), a.Balance
	})(w)
}
