package experiment

import (
	"fmt"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus/nakamoto"
	"github.com/faultline-go/faultline/pkg/sim"
)

var blockTimes = &Experiment{
	Name:  "block-times",
	About: "Miners with different hash power find blocks: how long is the wait for the next block?",
	Runs:  100,
	Params: []Param{
		{Name: "interval", Unit: "s", Default: 600, Min: .001, Max: 1_000_000, About: "The mean time between blocks, for all miners together."},
		{Name: "miners", Kind: Integer, Default: 2, Min: 1, Max: 100, About: "How many miners there are; the second has twice the power of the first, the third three times, and so on."},
		{Name: "blocks", Kind: Integer, Default: 1000, Min: 1, Max: 1_000_000, About: "How many blocks are found in one run."},
		{Name: "limit", Unit: "s", Default: 3600, Max: 10_000_000, About: "A wait counts as long if it exceeds this."},
	},
	Metrics: []Metric{
		{Name: "wait", Unit: "s", About: "The mean time from one block to the next."},
		{Name: "long", share: true, About: "The share of the waits that are longer than limit."},
		{Name: "first", share: true, About: "The share of the blocks that the weakest miner finds."},
	},
	Perform: performBlockTimes,
}

func performBlockTimes(t *Trial) error {
	miners, blocks := t.Int("miners"), t.Int("blocks")
	total := power * miners * (miners + 1) / 2
	w := Must(t.World(sim.Config{Nodes: miners, Budget: sim.Budget{Events: 1 << 40}}, func(id sim.ID) sim.Node {
		return nakamoto.New(nakamoto.Config{Power: power * uint64(id+1), Difficulty: max(1, uint64(t.Number("interval")*float64(total)))}, nil)
	}))
	if stop := w.RunUntil(func(w *sim.World) bool { return len(w.Outputs()) >= blocks }); stop.Why != sim.Met {
		return fmt.Errorf("the run ended after %d blocks: %v %v", len(w.Outputs()), stop.Why, stop.Err)
	}
	last, long, first := time.Duration(0), 0, 0
	for _, found := range w.Outputs()[:blocks] {
		if found.At-last > t.Time("limit") {
			long++
		}
		if found.Node == 0 {
			first++
		}
		last = found.At
	}
	t.Measure("wait", last.Seconds()/float64(blocks))
	t.Measure("long", float64(long)/float64(blocks))
	t.Measure("first", float64(first)/float64(blocks))
	return nil
}
