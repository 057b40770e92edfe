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
	hop    = 400 * ms
	begin  = time.Second
	rest   = 6 * time.Second // time for the last block to reach all miners
)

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
		Nodes: miners, Graph: sim.Graph{Kind: sim.Grid, Size: 3},
		Link: sim.Link{Latency: sim.Uniform(hop/2, hop)}, Budget: sim.Budget{Events: 100_000},
	},
	Runs: 12,
	Scenarios: []play.Scenario{
		{Name: "grow", Points: 20, Play: task{blocks: 10, gap: 4 * time.Second, steady: true}.play,
			Expect: "If blocks spread faster than they are found, each block extends the previous one, and all miners have the same chain."},
		{Name: "forks", Points: 20, Play: task{blocks: 25, gap: 1200 * ms}.play,
			Expect: "If blocks spread slowly, miners switch only to longer chains, and all end up with the longest."},
		{Name: "loss", Points: 20, Play: task{blocks: 25, gap: 2500 * ms, trouble: .3}.play,
			Expect: "The same holds when blocks are lost, or arrive before their parents."},
		{Name: "partition", Points: 15, Play: task{blocks: 24, gap: 2 * time.Second, cut: 48 * time.Second}.play,
			Expect: "The same holds after a partition in which both sides have found many blocks."},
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

// placed is a block that was the end of some miner's chain, and the length of that chain.
type placed struct {
	Block
	height int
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
				return play.Wrong(r.At, "silent", "miner %d has found block %d, but does not output it as the tip of its chain.", r.To, f.ID)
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
			return play.Wrong(out.At, "invented", "miner %d says that its chain ends with %+v, which no miner has created.", out.Node, b)
		}
		end, next := ends[out.Node], placed{b, parent.height + 1}
		if next.height <= end.height {
			explain(s, out.Node, end.ID, next.ID)
			return play.Wrong(out.At, "not longer", "miner %d switches from a chain of %d blocks (tip %d) to a chain of %d blocks (tip %d).",
				out.Node, end.height, end.ID, next.height, b.ID)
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
		if at, ok := complete(s, sim.ID(id), next, blocks); ok {
			explain(s, sim.ID(id), next.ID, end.ID)
			return play.Wrong(at, "behind", "miner %d has block %d and all its ancestors, but does not switch to that chain of %d blocks. Its own chain has only %d blocks (tip %d).",
				id, next.ID, next.height, end.height, end.ID)
		}
		explain(s, sim.ID(id), longest.ID, end.ID)
		return play.Wrong(last, "behind", "the longest chain has %d blocks (tip %d), but miner %d is still on a chain of %d blocks (tip %d).",
			longest.height, longest.ID, id, end.height, end.ID)
	}
	if t.steady && longest.height < found {
		return play.Wrong(last, "beside", "%d blocks were found one after the other, but the longest chain has only %d.", found, longest.height)
	}
	return t.judgePayments(last, blocks, longest)
}

// complete returns the time at which a miner had received all blocks of a chain, or
// false if it never did.
func complete(s *play.Stage, miner sim.ID, end placed, blocks map[int]placed) (at time.Duration, ok bool) {
	got := map[int]time.Duration{}
	for _, e := range s.Events() {
		id := 0
		switch m := e.Value.(type) {
		case Block:
			id = m.ID
		case Found:
			id = m.ID
		}
		if _, known := got[id]; e.Kind == sim.EventDeliver && e.Node == miner && !known {
			got[id] = e.At
		}
	}
	for b := end; b.height > 0; b = blocks[b.Parent] {
		when, ok := got[b.ID]
		if !ok {
			return 0, false
		}
		at = max(at, when)
	}
	return at, true
}

// judgePayments counts the payments in the chain with that end.
func (t task) judgePayments(last time.Duration, blocks map[int]placed, end placed) *play.Problem {
	var paid []int
	for b := end; b.height > 0; b = blocks[b.Parent] {
		paid = append(paid, b.Payments...)
	}
	slices.Sort(paid)
	for n := range t.payments {
		if !slices.Contains(paid, 9000+n) {
			symptom := "lost"
			if len(paid) == 0 {
				symptom = "none"
			}
			return play.Wrong(last, symptom, "payment %d is not in the chain.", 9000+n)
		}
	}
	if len(paid) > t.payments {
		return play.Wrong(last, "twice", "%d payments were made, but %d are in the chain: %v.", t.payments, len(paid), paid)
	}
	return nil
}
