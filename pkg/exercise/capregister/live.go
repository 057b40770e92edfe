package capregister

import (
	"fmt"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/sim"
)

// This file has what the cluster at the end of the notebook needs.

// Verdicts judges whether the history so far is linearizable.
func Verdicts(w *sim.World) []check.Verdict {
	return []check.Verdict{check.Linearizable(check.Registers(0), History(w))}
}

// NthRead returns the reader's n-th request as a Get. Operation 1 is left for the cluster's first write.
func NthRead(n int) any { return Get{Op: uint64(n + 1)} }

// NthWrite returns the reader's n-th request as a Put of a new value.
func NthWrite(n int) any { return Put{Op: uint64(n + 1), Value: n + 1} }

// Caption shows the value in a server's field Copy.
func Caption(w *sim.World, id sim.ID) string {
	return fmt.Sprint("value ", exercise.Field[Version](w, id, "Copy").Value)
}
