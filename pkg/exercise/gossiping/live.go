package gossiping

import (
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/sim"
)

// This file has what the cluster at the end of the notebook needs.

// HeardEverywhere returns an error if a site has not heard a value five seconds after its broadcast.
func HeardEverywhere(w *sim.World) error {
	config := w.Schedule()
	for _, r := range config.Requests {
		broadcast, ok := r.Message.(Broadcast)
		if !ok || w.Now() <= r.At+5*time.Second {
			continue
		}
		for id := range sim.ID(config.Nodes) {
			if !slices.Contains(exercise.Outputs[Heard](w, id), Heard(broadcast)) {
				return fmt.Errorf("%s has not heard %d", exercise.NameOf(w, id), broadcast.Value)
			}
		}
	}
	return nil
}

// Caption says how many values a site has heard.
func Caption(w *sim.World, id sim.ID) string {
	return fmt.Sprint(len(exercise.Outputs[Heard](w, id)), " heard")
}
