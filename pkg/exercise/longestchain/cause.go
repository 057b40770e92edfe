package longestchain

import (
	"strconv"

	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster"
	"github.com/faultline-go/faultline/pkg/sim"
)

// explain gives the debugger the fork tree of a miner that has the wrong tip. Every block
// counts as one unit of work.
func explain(s *play.Stage, miner sim.ID, expected, actual int) {
	cluster.Explain(s.Nodes, func() cluster.Cause {
		blocks := []cluster.Block{{ID: "0"}}
		for _, e := range s.Events() {
			if b, ok := e.Value.(Block); ok {
				blocks = append(blocks, cluster.Block{ID: strconv.Itoa(b.ID), Parent: strconv.Itoa(b.Parent), Work: 1})
			}
		}
		tips := []cluster.Tip{{ID: strconv.Itoa(expected), Mark: cluster.Expected}, {ID: strconv.Itoa(actual), Mark: cluster.Actual}}
		return cluster.Cause{Process: miner, Blocks: blocks, Tips: tips}
	})
}
