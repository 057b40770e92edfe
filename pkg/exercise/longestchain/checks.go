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

// task is what happens in a run.
type task struct {
	blocks   int           // found before the faults are over
	gap      time.Duration // between them, on average
	steady   bool          // a block is everywhere before the next is found
	trouble  float64       // the share of messages that are lost, and of those that others overtake
	cut      time.Duration // how long two miners are cut off, from begin on
	payments int           // one every gap
}

var repertoire = play.Repertoire{
	Config: sim.Config{
		Nodes: miners, Names: names, Graph: sim.Graph{Kind: sim.Grid, Size: width},
		Link: sim.Link{Latency: sim.Uniform(hop/2, hop)}, Budget: sim.Budget{Events: 100_000},
	},
	Runs: 12,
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
	if t.cut > 0 {
		s.AddFaults(sim.Partition(begin, sim.Group{0, 3}, sim.Group{1, 2, 4, 5}), sim.Heal(begin+t.cut))
	}
	for n := range t.payments {
		s.RequestAt(begin+time.Duration(n)*t.gap, sim.ID(s.Rand.IntN(miners)), Pay{9000 + n})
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
	if s.Trial.Broken() != nil {
		return nil // the breakdown is reported instead
	}
	return t.judgeChains(s)
}

// These sentences serve both the runs of all miners and the conversations with one.
const (
	notLonger = "%s output block %d as its new tip, although that chain is not longer. Height before: %d. Now: %d."
	stayed    = "%s stayed on a shorter chain, although it had block %d and all its ancestors. Expected height: %d. Yours: %d."
)

// placed is a block that was the end of some miner's chain, and the length of that chain.
type placed struct {
	Block
	height int
	origin sim.Out // the first output of the block, by the miner that found it
}

// judgeChains follows every miner's chain from end to end.
func (t task) judgeChains(s *play.Stage) *play.Problem {
	found := map[int]time.Duration{}
	for _, r := range s.Config.Requests {
		if f, ok := r.Message.(Found); ok {
			found[f.ID] = r.At
			if !slices.ContainsFunc(s.Outputs(), func(out sim.Out) bool {
				b, ok := out.Value.(Block)
				return ok && b.ID == f.ID && out.Node == r.To
			}) {
				return play.Wrong(r.At, "silent", "%s found block %d, but did not output it as its tip.", names[r.To], f.ID).Blame(r.To, play.LastStep)
			}
		}
	}
	blocks, ends := map[int]placed{0: {}}, [miners]placed{}
	for _, out := range s.Outputs() {
		b, ok := out.Value.(Block)
		if !ok {
			continue
		}
		at, isFound := found[b.ID]
		parent, isPlaced := blocks[b.Parent]
		old, seen := blocks[b.ID]
		if !isFound || !isPlaced || at > out.At || seen && !same(b, old.Block) {
			return play.Wrong(out.At, "invented", "%s output a block %d with the parent %d, which is not a block that any miner found.",
				names[out.Node], b.ID, b.Parent).Blame(out.Node, out.Step)
		}
		end, next := ends[out.Node], placed{b, parent.height + 1, out}
		if seen {
			next = old
		}
		if next.height <= end.height {
			explain(s, out.Node, end.ID, next.ID)
			return play.Wrong(out.At, "not longer", notLonger, names[out.Node], b.ID, end.height, next.height).Blame(out.Node, out.Step)
		}
		blocks[b.ID], ends[out.Node] = next, next
	}
	return t.judgeEnds(s, len(found), blocks, ends)
}

// judgeEnds expects all chains to end as the longest does.
func (t task) judgeEnds(s *play.Stage, found int, blocks map[int]placed, ends [miners]placed) *play.Problem {
	last, longest := s.Now(), slices.MaxFunc(ends[:], func(a, b placed) int { return a.height - b.height })
	for id, end := range ends {
		if end.height == longest.height {
			continue
		}
		next := longest // the first block that should have become the end of this miner's chain
		for next.height > end.height+1 {
			next = blocks[next.Parent]
		}
		if e, ok := complete(s, sim.ID(id), next, blocks); ok {
			explain(s, e.Node, next.ID, end.ID)
			return play.Wrong(e.At, "behind", stayed, names[id], next.ID, next.height, end.height).Blame(e.Node, e.Step)
		}
	}
	if slices.ContainsFunc(ends[:], func(end placed) bool { return end.height < longest.height }) {
		return whyBehind(s, blocks, ends, longest)
	}
	if t.steady && longest.height < found {
		return play.Wrong(last, "beside", "the chain forked, although each block had time to reach every miner. Expected height: %d. Yours: %d.",
			found, longest.height).Blame(firstFork(s))
	}
	return t.judgePayments(s, blocks, longest)
}

// complete returns the event in which a miner had received all blocks of a chain, or
// false if it never did.
func complete(s *play.Stage, miner sim.ID, end placed, blocks map[int]placed) (last sim.Event, ok bool) {
	got := arrivals(s, miner)
	for b := end; b.height > 0; b = blocks[b.Parent] {
		e, ok := got[b.ID]
		if !ok {
			return last, false
		}
		if e.Step > last.Step {
			last = e
		}
	}
	return last, true
}

// paidIn returns the payments in the chain with that end.
func paidIn(blocks map[int]placed, end placed) (paid []int) {
	for b := end; b.height > 0; b = blocks[b.Parent] {
		paid = append(paid, b.Payments...)
	}
	return paid
}

// judgePayments expects each payment once in the chain with that end.
func (t task) judgePayments(s *play.Stage, blocks map[int]placed, end placed) *play.Problem {
	paid := paidIn(blocks, end)
	for n := range t.payments {
		if !slices.Contains(paid, 9000+n) {
			symptom := "lost"
			if len(paid) == 0 {
				symptom = "none"
			}
			return whyUnpaid(s, blocks, 9000+n, symptom)
		}
	}
	var oldest *play.Problem
	for b := end; b.height > 0 && len(paid) > t.payments; b = blocks[b.Parent] {
		by, before := b.origin, paidIn(blocks, blocks[b.Parent])
		for _, p := range b.Payments {
			if slices.Contains(before, p) {
				oldest = play.Wrong(by.At, "twice", "%s put payment %d into its chain a second time, in block %d.", names[by.Node], p, b.ID).Blame(by.Node, by.Step)
			} else if p < 9000 || p >= 9000+t.payments {
				oldest = play.Wrong(by.At, "twice", "%s put payment %d into block %d, although nobody made that payment.", names[by.Node], p, b.ID).Blame(by.Node, by.Step)
			}
			before = append(before, p)
		}
	}
	return oldest
}
