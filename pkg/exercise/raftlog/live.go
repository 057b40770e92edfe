package raftlog

import (
	"fmt"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/sim"
)

// This file has what the cluster at the end of the notebook needs.

// Agreement returns an error if two different commands have been applied at the same index.
func Agreement(w *sim.World) error {
	return exercise.Agreement(func(_ sim.ID, a Applied) (string, any) { return fmt.Sprint("entry ", a.Index), a.Command })(w)
}
