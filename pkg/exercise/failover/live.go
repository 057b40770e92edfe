package failover

import (
	"fmt"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/sim"
)

// This file has what the cluster at the end of the notebook needs.

// Master returns a node that sends each View that it receives to the view's members.
func Master() sim.Node { return new(clusterMaster) }

// Caption shows the number of a server's field View, and the length of its field Log.
func Caption(w *sim.World, id sim.ID) string {
	if _, isMaster := w.Node(id).(*clusterMaster); isMaster {
		return "you"
	}
	return fmt.Sprintf("view %d, log %d", exercise.Field[View](w, id, "View").Number, len(exercise.Field[[]Update](w, id, "Log")))
}
