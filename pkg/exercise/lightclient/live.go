package lightclient

import (
	"fmt"
	"slices"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/sim"
)

// This file has what the cluster at the end of the notebook needs.

// Reversed reports whether the client, which is process 0, has answered with at least two
// confirmations, and later with none.
func Reversed(w *sim.World) bool {
	answers := exercise.Outputs[Answer](w, 0)
	confirmed := slices.IndexFunc(answers, func(a Answer) bool { return a.Confirmations >= 2 })
	return confirmed >= 0 && slices.Contains(answers[confirmed:], Answer{})
}

// Caption shows a client's latest answer. It returns "" if the process has given none.
func Caption(w *sim.World, id sim.ID) string {
	if answers := exercise.Outputs[Answer](w, id); len(answers) > 0 {
		return fmt.Sprint("last answer: ", answers[len(answers)-1].Confirmations)
	}
	return ""
}

// Label describes a Chain by its length. It returns "" for any other value.
func Label(value any) string {
	if chain, ok := value.(Chain); ok {
		return fmt.Sprint("chain of ", len(chain.Headers))
	}
	return ""
}
