package council

import (
	"time"

	"github.com/faultline-go/faultline/pkg/consensus/pbft"
	"github.com/faultline-go/faultline/pkg/sim"
)

const ms = time.Millisecond

// Witness is a scene in which R3 alone sees a quorum prepare red, and is then cut
// off. R0, the primary, is a liar and conceals red when R1 takes over, to which
// clients have meanwhile sent blue.
//
// Deprecated: Notebook 11 shows the need for commits with a replica of its own.
func Witness() Scene {
	return Scene{
		Asks:  []Ask{{What: "red"}, {At: 30 * ms, What: "blue"}},
		Liars: map[sim.ID]pbft.Attack{0: pbft.Conceals},
		Faults: []sim.Fault{
			sim.Partition(15*ms, sim.Group{1}, sim.Group{2}), sim.OneWay(15*ms, sim.Group{3}, sim.Group{1, 2}),
			sim.Heal(25 * ms), sim.Partition(25*ms, sim.Group{3}, sim.Group{0, 1, 2}),
		},
	}
}

// Handover is a scene in which R0, the primary, is the only one to execute red,
// and crashes. Then clients ask for blue.
//
// Deprecated: Notebook 11 shows a view change with a replica of its own.
func Handover() Scene {
	return Scene{
		Asks: []Ask{{What: "red"}, {At: 36 * ms, What: "blue"}},
		Faults: []sim.Fault{
			sim.Partition(25*ms, sim.Group{1}, sim.Group{2, 3}), sim.Partition(25*ms, sim.Group{2}, sim.Group{3}),
			sim.Crash(35*ms, 0), sim.Heal(35 * ms),
		},
	}
}
