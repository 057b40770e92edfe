package fullnode

import (
	"slices"

	"github.com/faultline-go/faultline/pkg/exercise/coin"
	"github.com/faultline-go/faultline/pkg/exercise/coin/internal/script"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// A rule that could compute a node's tip or pool would be the solution. So the session, which
// has made each message, judges those after every event.
var rules = []play.Rule{
	{From: "restart", Watch: syncsBlocks, Says: "The node saves each block that it has connected, and calls Sync before the event ends."},
	{From: "restart", Watch: savesOnlyNew, Says: "The node writes nothing for a block that is invalid, already connected or only held, and load does not write."},
}

func syncsBlocks(s *play.Stage) *play.Problem {
	for step := range script.Steps(s) {
		for _, e := range slices.Backward(step.Effects) {
			if e.Kind == sim.EventSync || step.Crashed {
				break
			}
			if _, isBlock := e.Value.(coin.Block); isBlock && e.Kind == sim.EventWrite {
				return step.Wrong("not synced", "the node wrote a block to its disk, but did not sync before the event ended, so a crash could lose that block.")
			}
		}
	}
	return nil
}

func savesOnlyNew(s *play.Stage) *play.Problem {
	type copyAt struct {
		node  sim.ID
		block coin.Hash
	}
	arrived, saved := map[copyAt]bool{}, map[copyAt]bool{}
	for step := range script.Steps(s) {
		writes := step.Has(sim.EventWrite)
		if step.Kind == sim.EventStart && writes && len(saved) > 0 {
			return step.Wrong("saves on restart", "the node wrote to its disk while it restored its blocks. Its log would grow with every restart.")
		}
		if _, isMine := step.Value.(coin.Mine); isMine {
			for _, e := range step.Effects {
				if b, ok := e.Value.(coin.Block); ok {
					arrived[copyAt{step.Node, b.Hash()}] = true
					arrived[copyAt{step.Node, b.Previous}] = true
				}
			}
		}
		b, ok := step.Value.(coin.Block)
		if !ok {
			continue
		}
		const reason = "A peer could fill the disk with such blocks."
		block := copyAt{step.Node, b.Hash()}
		switch _, isValid := (coin.StandIn{}).Apply(nil, b); {
		case !writes:
		case b.Previous != coin.Genesis && !arrived[copyAt{step.Node, b.Previous}]:
			return step.Wrong("saves held", "the node wrote to its disk when it received a block that it cannot validate yet, because the parent is missing. "+reason)
		case !isValid:
			return step.Wrong("saves invalid", "the node wrote to its disk when it received an invalid block. "+reason)
		case saved[block]:
			return step.Wrong("saves again", "the node wrote to its disk when it received a block that it had already saved. "+reason)
		default:
			saved[block] = step.Has(sim.EventSync) && !step.Crashed
		}
		arrived[block] = true
	}
	return nil
}
