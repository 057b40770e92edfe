package lightclient

import (
	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster"
	"github.com/faultline-go/faultline/pkg/sim"
)

// explain gives the debugger the fork tree after the client has failed to output want.
func (s *session) explain(want any) {
	cluster.Explain(s.Nodes, func() cluster.Cause {
		expected, actual := s.best.tip(), Genesis
		if tip, ok := want.(Tip); ok {
			expected = tip.Block
		}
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
		return cluster.Cause{Process: s.Me, Blocks: blocks, Tips: tips}
	})
}
