package fullnode

import (
	"slices"

	"github.com/faultline-go/faultline/pkg/exercise/coin"
	"github.com/faultline-go/faultline/pkg/exercise/internal/turns"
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
	for t := range turns.Of(s.Events(), sim.Any) {
		for _, e := range slices.Backward(t.Effects) {
			if e.Kind == sim.EventSync {
				break
			}
			if _, isBlock := e.Value.(coin.Block); isBlock && e.Kind == sim.EventWrite && !t.Has(sim.EventCrash) {
				return t.Wrong("not synced", "the node wrote a block to its disk, but did not sync before the event ended, so a crash could lose that block.")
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
	for t := range turns.Of(s.Events(), sim.Any) {
		writes := t.Has(sim.EventWrite)
		if t.Kind == sim.EventStart && writes && len(saved) > 0 {
			return t.Wrong("saves on restart", "the node wrote to its disk while it restored its blocks. Its log would grow with every restart.")
		}
		if _, isMine := t.Value.(coin.Mine); isMine {
			for _, e := range t.Effects {
				if b, ok := e.Value.(coin.Block); ok {
					arrived[copyAt{t.Node, b.Hash()}] = true
					arrived[copyAt{t.Node, b.Previous}] = true
				}
			}
		}
		b, ok := t.Value.(coin.Block)
		if !ok {
			continue
		}
		const reason = "A peer could fill the disk with such blocks."
		block := copyAt{t.Node, b.Hash()}
		switch _, isValid := (coin.StandIn{}).Apply(nil, b); {
		case !writes:
		case b.Previous != coin.Genesis && !arrived[copyAt{t.Node, b.Previous}]:
			return t.Wrong("saves held", "the node wrote to its disk when it received a block that it cannot validate yet, because the parent is missing. "+reason)
		case !isValid:
			return t.Wrong("saves invalid", "the node wrote to its disk when it received an invalid block. "+reason)
		case saved[block]:
			return t.Wrong("saves again", "the node wrote to its disk when it received a block that it had already saved. "+reason)
		default:
			saved[block] = t.Has(sim.EventSync) && !t.Has(sim.EventCrash)
		}
		arrived[block] = true
	}
	return nil
}
