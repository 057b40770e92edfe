package experiment

import (
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus/nakamoto"
	"github.com/faultline-go/faultline/pkg/sim"
)

var forks = &Experiment{
	Name:  "forks",
	About: "Miners find blocks and flood them through a network: how many blocks are wasted because another block was still on its way (Decker and Wattenhofer 2013)?",
	Runs:  20,
	Params: slices.Concat([]Param{
		{Name: "blocks", Kind: Integer, Default: 100, Min: 1, Max: 10_000_000, About: "How many heights are measured in one run; the chain grows by six more, which are not counted."},
		{Name: "interval", Unit: "s", Default: 600, Min: .001, Max: 1_000_000, About: "The mean time between blocks, for all miners together."},
		{Name: "topology", Kind: Choice, Choices: []string{"random", "small-world", "ring", "complete", "uniform"},
			About: "How the nodes are connected. With uniform there is no network: there are very many small miners, and a block reaches all of them after the same delay."},
		{Name: "nodes", Kind: Integer, Default: 20, Min: 1, Max: 10_000, About: "How many nodes there are; it has no effect with topology=uniform."},
		{Name: "miners", Kind: Integer, Same: "nodes", Min: 1, Max: 10_000, About: "How many of them mine, all with the same hash power; the others only relay blocks."},
		{Name: "neighbours", Kind: Integer, Default: 4, Min: 2, Max: 100, About: "How many neighbours a node has, unless the topology fixes that."},
		{Name: "size", Unit: "kB", Max: 1_000_000, About: "How large a block is."},
		{Name: "bandwidth", Unit: "kB/s", Max: 1e9, About: "The bandwidth of a link. 0: unlimited."},
		{Name: "rule", Kind: Choice, Choices: []string{"most-work", "ghost"}, About: "Which branch a node follows. most-work: the one with the most work; ghost: at each fork, the block whose subtree has the most work."},
		{Name: "depth", Kind: Integer, Unit: "blocks", Default: 2, Min: 1, Max: 1000, About: "How deep a block must be to count as settled; the tip of the chain has depth 1."},
	}, delaysLike("exponential", 0, 2000)),
	Metrics: []Metric{
		{Name: "forked", share: true, About: "The share of heights at which there is more than one block."},
		{Name: "stale", share: true, About: "The share of blocks that are not in the chain."},
		{Name: "growth", About: "How many blocks the chain grows by per interval."},
		{Name: "threshold", share: true, About: "The share of the total hash power above which an attacker who wastes no blocks outruns these miners."},
		{Name: "delay", Unit: "s", About: "The mean time from when a block is found until it reaches a node."},
		{Name: "unsettled", About: "How many blocks a node reverts after counting them as settled, as a share of the chain's length."},
	},
	Perform: performForks,
}

// power is the hash power of one miner; any number that divides well would do.
const power = 1000

// unfinished is the number of heights at the end of the chain where a race may
// still be going on.
const unfinished = 6

func performForks(t *Trial) error {
	c := forksWorld(t)
	replicas := make([]*nakamoto.Replica, c.Nodes)
	w := Must(t.World(c, func(id sim.ID) sim.Node {
		replicas[id] = nakamoto.New(forksMiner(t, id), nil)
		return replicas[id]
	}))
	stop := w.RunUntil(func(*sim.World) bool { return replicas[0].Height() >= t.Int("blocks")+unfinished })
	if stop.Why != sim.Met {
		return fmt.Errorf("the run ended at height %d: %v %v", replicas[0].Height(), stop.Why, stop.Err)
	}
	measureForks(t, w, replicas)
	return nil
}

// forksMiner configures one node.
func forksMiner(t *Trial, id sim.ID) nakamoto.Config {
	miners := t.Int("miners")
	c := nakamoto.Config{Quiet: true, Depth: uint32(t.Int("depth")), Filler: uint32(1000 * t.Number("size"))}
	if t.Choice("rule") == "ghost" {
		c.Rule = nakamoto.GHOST
	}
	if t.Choice("topology") == "uniform" {
		c.Crowd, c.Mirror, miners = true, true, 1
	}
	c.Difficulty = max(1, uint64(t.Number("interval")*float64(power*miners)))
	if int(id) < miners {
		c.Power = power
	}
	return c
}

// forksWorld is the network.
func forksWorld(t *Trial) sim.Config {
	nodes := t.Int("nodes")
	c := sim.Config{Nodes: nodes, Budget: sim.Budget{Events: 1 << 40}, Link: sim.Link{Latency: delayOf(t), Bandwidth: int64(1000 * t.Number("bandwidth"))}}
	switch topology := t.Choice("topology"); {
	case t.Int("miners") > nodes:
		must(fmt.Errorf("there are %d miners but only %d nodes: set miners to at most nodes", t.Int("miners"), nodes))
	case topology == "uniform": // blocks go to a mirror, which takes no time, and come back after the delay
		c.Nodes = 2
		c.Links = []sim.LinkRule{{From: 0, To: 1}}
	case topology == "complete" || t.Int("neighbours") >= nodes-1:
	case topology == "ring":
		c.Graph = sim.Graph{Kind: sim.Ring, Size: max(t.Int("neighbours")/2, 1)}
	case topology == "small-world":
		c.Graph = sim.Graph{Kind: sim.SmallWorld, Size: t.Int("neighbours") &^ 1, Chance: .1}
	default:
		c.Graph = sim.Graph{Kind: sim.RandomRegular, Size: t.Int("neighbours")}
	}
	return c
}

func measureForks(t *Trial, w *sim.World, replicas []*nakamoto.Replica) {
	if t.Choice("topology") == "uniform" {
		replicas = replicas[:1] // all but the mirror
	}
	seen := replicas[0].Census(unfinished)
	heights := float64(seen.Heights)
	counts := float64(seen.Counted) / float64(seen.Blocks)
	t.Measure("forked", float64(seen.Forked)/heights)
	t.Measure("stale", float64(seen.Stale())/float64(seen.Blocks))
	t.Measure("growth", (heights-1)/seen.Span.Seconds()*t.Number("interval"))
	t.Measure("threshold", counts/(1+counts))
	var delay time.Duration
	for _, r := range replicas {
		delay += r.Delay() / time.Duration(len(replicas))
	}
	t.Measure("delay", delay.Seconds())
	undone := 0
	for _, out := range w.Outputs() {
		if broken, ok := out.Value.(nakamoto.Broken); ok {
			undone += broken.Undone
		}
	}
	t.Measure("unsettled", float64(undone)/heights/float64(len(replicas)))
}
