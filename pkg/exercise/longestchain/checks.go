package longestchain

import (
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

const (
	ms     = time.Millisecond
	miners = 6
	width  = 3 // of their grid
	hop    = 400 * ms
	begin  = time.Second
	rest   = 6 * time.Second // time for the last block to reach all miners
)

var names = []string{"M1", "M2", "M3", "M4", "M5", "M6"}

var neighbours = [miners][]sim.ID{{1, 3}, {0, 2, 4}, {1, 5}, {0, 4}, {1, 3, 5}, {2, 4}}

// task is what happens in a run.
type task struct {
	blocks   int           // found before the faults are over
	gap      time.Duration // between them, on average
	steady   bool          // a block is everywhere before the next is found
	trouble  float64       // the share of messages that are lost, and of those that others overtake
	cut      time.Duration // the longest time for which two miners are cut off, from begin on
	payments int           // one every gap
}

var repertoire = play.Repertoire{
	Config: sim.Config{
		Nodes: miners, Names: names, Graph: sim.Graph{Kind: sim.Grid, Size: width},
		Link: sim.Link{Latency: sim.Uniform(hop/2, hop)}, Budget: sim.Budget{Events: 100_000},
	},
	Runs:  12,
	Rules: rules,
	Scenarios: []play.Scenario{
		{Name: "grow", Points: 20, Play: task{blocks: 10, gap: 4 * time.Second, steady: true}.play,
			Expect: "If blocks spread faster than they are found, each block extends the previous one, and all miners have the same chain."},
		{Name: "forks", Points: 20, Play: task{blocks: 25, gap: 1200 * ms}.play,
			Expect: "If blocks spread slowly, miners switch only to longer chains, and all end up with the longest."},
		{Name: "loss", Points: 20, Play: task{blocks: 25, gap: 2500 * ms, trouble: .3}.play,
			Expect: "All miners end up with the longest chain, even if blocks are lost, or arrive before their parents."},
		{Name: "partition", Points: 15, Play: task{blocks: 24, gap: 2 * time.Second, cut: 48 * time.Second}.play,
			Expect: "All miners end up with the longest chain after a partition in which both sides have found many blocks."},
		{Name: "payments", Points: 25, Play: task{blocks: 30, gap: 1200 * ms, payments: 25}.play,
			Expect: "Eventually, every payment is in the chain exactly once."},
	},
}

// play has blocks found at random. Once the faults are over, every miner finds one
// more, so that each payment can get into a block without being told to others.
// Every fourth seed plays a conversation instead.
func (t task) play(s *play.Stage) *play.Problem {
	if s.Config.Seed%4 == 3 {
		return t.converse(s)
	}
	well, everybody := s.Config.Link, sim.Group{0, 1, 2, 3, 4, 5}
	s.Config.Link.Loss, s.Config.Link.Reorder, s.Config.Link.HoldBack = t.trouble, t.trouble, sim.Uniform(hop, 8*hop)
	s.Stagger(hop)
	if t.cut > 0 {
		t.cut = s.Between(t.cut/2, t.cut)
		side := sim.ID(s.Rand.IntN(2) * (width - 1))
		s.AddFaults(sim.Partition(begin, sim.Group{side, side + width}, sim.Group{1, 1 + width, 2 - side, 2 - side + width}), sim.Heal(begin+t.cut))
	}
	for n, payment := range s.Rand.Perm(t.payments) {
		s.RequestAt(begin+time.Duration(n)*t.gap, sim.ID(s.Rand.IntN(miners)), Pay{payment})
	}
	ids, at := s.Rand.Perm(t.blocks+miners), begin // IDs tell nothing about the order
	for _, id := range ids[:t.blocks] {
		if t.steady {
			at += t.gap
		} else {
			at += s.Rand.Duration(sim.Exponential(t.gap))
		}
		s.RequestAt(at, sim.ID(s.Rand.IntN(miners)), Found{100 + id})
	}
	at = max(at, begin+t.cut) + 10*time.Second
	s.AddFaults(sim.SetLink(at-time.Second, everybody, everybody, well))
	for i, miner := range s.Rand.Perm(miners) {
		s.RequestAt(at, sim.ID(miner), Found{100 + ids[t.blocks+i]})
		at += 4 * time.Second
	}
	s.Open(nil, func(sim.ID) string { return "Miner" })
	s.Run(at + rest)
	return t.agreed(s)
}

// agreed expects all chains to be equally long in the end. The rules usually find an earlier cause,
// but cannot read messages of the student's own.
func (t task) agreed(s *play.Stage) *play.Problem {
	heights, tips := map[int]int{}, make([]int, miners)
	for out, b := range play.Outputs[Block](s) {
		heights[b.ID] = heights[b.Parent] + 1
		tips[out.Node] = heights[b.ID]
	}
	least, most := slices.Min(tips), slices.Max(tips)
	if behind := sim.ID(slices.Index(tips, least)); least < most {
		return play.Wrong(s.Now(), "apart", "%s never got the longest chain. Expected height: %d. Yours: %d.", names[behind], most, least).Blame(behind, play.LastStep)
	}
	if found := t.blocks + miners; t.steady && most < found {
		return play.Wrong(s.Now(), "forked", "the chain forked, although each block had time to reach every miner. Expected height: %d. Yours: %d.", found, most)
	}
	return nil
}
