package failuredetector

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/sim"
)

// This file has what the cluster at the end of the notebook needs.

// Accurate returns an error if a running process suspects another running process.
func Accurate(w *sim.World) error {
	for id := range sim.ID(w.Schedule().Nodes) {
		suspects := suspectsOf(w, id)
		if i := slices.IndexFunc(suspects, w.Up); i >= 0 && w.Up(id) {
			return fmt.Errorf("%s wrongly suspects %s", exercise.NameOf(w, id), exercise.NameOf(w, suspects[i]))
		}
	}
	return nil
}

// Caption lists the processes that a process suspects.
func Caption(w *sim.World, id sim.ID) string {
	names := ""
	for _, peer := range suspectsOf(w, id) {
		names += " " + exercise.NameOf(w, peer)
	}
	return "suspects" + cmp.Or(names, " nobody")
}

// suspectsOf returns the processes that a process has suspected since its latest crash, and
// has not trusted again.
func suspectsOf(w *sim.World, id sim.ID) (suspects []sim.ID) {
	crashed := time.Duration(-1)
	for _, f := range w.Schedule().Faults {
		if f.Kind == sim.FaultCrash && f.At <= w.Now() && f.Node == id {
			crashed = max(crashed, f.At)
		}
	}
	suspected := map[sim.ID]bool{}
	for _, out := range w.Outputs() {
		if out.Node != id || out.At <= crashed {
			continue
		}
		switch opinion := out.Value.(type) {
		case Suspect:
			suspected[opinion.Who] = true
		case Trust:
			suspected[opinion.Who] = false
		}
	}
	for peer := range sim.ID(w.Schedule().Nodes) {
		if suspected[peer] {
			suspects = append(suspects, peer)
		}
	}
	return suspects
}
