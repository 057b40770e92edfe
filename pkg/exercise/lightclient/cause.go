package lightclient

import (
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster"
	"github.com/faultline-go/faultline/pkg/sim"
)

// explain gives the debugger the fork tree, with the tip that the client should have.
func explain(s *play.Stage, expected Hash) {
	cluster.Explain(s.Nodes, func() cluster.Cause {
		actual := Genesis
		blocks := []cluster.Block{{ID: string(Genesis)}}
		for _, e := range s.Events() {
			switch m := e.Value.(type) {
			case Tip:
				if e.Kind == sim.EventOutput {
					actual = m.Block
				}
			case Chain:
				for _, h := range m.Headers {
					blocks = append(blocks, cluster.Block{ID: string(h.Hash()), Parent: string(h.Previous), Work: cluster.WorkOf(h.Difficulty)})
				}
			}
		}
		tips := []cluster.Tip{{ID: string(expected), Mark: cluster.Expected}, {ID: string(actual), Mark: cluster.Actual}}
		return cluster.Cause{Process: s.Student, Blocks: blocks, Tips: tips}
	})
}
