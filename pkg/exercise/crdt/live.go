package crdt

import (
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/sim"
)

// This file has what the cluster at the end of the notebook needs.

// Converged returns an error if two replicas show different lists a second or more after the last change.
func Converged(w *sim.World) error {
	config := w.Schedule()
	isRecent := func(r sim.Request) bool { return r.At <= w.Now() && w.Now() < r.At+time.Second }
	if slices.ContainsFunc(config.Requests, isRecent) {
		return nil
	}
	for id := range sim.ID(config.Nodes) {
		if first, other := Caption(w, 0), Caption(w, id); first != other {
			return fmt.Errorf("%s shows %s, but %s shows %s", exercise.NameOf(w, 0), first, exercise.NameOf(w, id), other)
		}
	}
	return nil
}

// Caption shows the list that a replica has output last.
func Caption(w *sim.World, id sim.ID) string { return Label(exercise.Latest[Shown](w, id)) }

// Label describes a Shown by its elements. It returns "" for any other value.
func Label(value any) string {
	if shown, ok := value.(Shown); ok {
		return fmt.Sprint(shown.Elements)
	}
	return ""
}
