package longestchain

import (
	"slices"
	"strconv"
	"time"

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

// arrivals returns the event in which a miner first received or found each block.
func arrivals(s *play.Stage, miner sim.ID) map[int]sim.Event {
	got := map[int]sim.Event{}
	for _, e := range slices.Backward(s.Events()) {
		if e.Kind != sim.EventDeliver || e.Node != miner {
			continue
		}
		switch m := e.Value.(type) {
		case Block:
			got[m.ID] = e
		case Found:
			got[m.ID] = e
		}
	}
	return got
}

// whyBehind finds where the longest chain stopped spreading, given that some miner lacks a part of it.
func whyBehind(s *play.Stage, blocks map[int]placed, ends [miners]placed, longest placed) (p *play.Problem) {
	for behind := range sim.ID(miners) {
		if ends[behind].height == longest.height {
			continue
		}
		if _, hasTip := arrivals(s, behind)[longest.ID]; hasTip {
			return whyIncomplete(s, behind, blocks, longest)
		}
		for out, b := range play.Outputs[Block](s) {
			if b.ID == ends[out.Node].ID && ends[out.Node].height == longest.height && areNeighbours(out.Node, behind) {
				p = play.Wrong(s.Now(), "behind", "%s had block %d as its tip, but its neighbour %s never got that chain.",
					names[out.Node], b.ID, names[behind]).Blame(out.Node, out.Step)
			}
		}
	}
	return p
}

func areNeighbours(a, b sim.ID) bool {
	distance := max(a, b) - min(a, b)
	return distance == width || distance == 1 && a/width == b/width
}

// whyIncomplete finds out why a miner that has received a tip lacks one of its ancestors.
func whyIncomplete(s *play.Stage, miner sim.ID, blocks map[int]placed, tip placed) *play.Problem {
	got, child := arrivals(s, miner), tip
	for child.height > 1 && got[child.Parent].Value != nil {
		child = blocks[child.Parent]
	}
	missing := child.Parent
	for _, e := range slices.Backward(s.Events()) {
		if e.Value != (Want{missing}) {
			if e.Kind == sim.EventSend && e.Node == miner && includes([]any{e.Value}, Want{missing}) { // its own type may also carry blocks
				return play.Wrong(s.Now(), "behind", "%s received block %d and sent messages of its own, but stayed on a shorter chain.",
					names[miner], tip.ID).Blame(miner, got[tip.ID].Step)
			}
			continue
		}
		if e.Kind == sim.EventDeliver && e.Peer == miner && e.At >= got[tip.ID].At {
			return play.Wrong(s.Now(), "behind", "%s was asked for block %d, but never sent it to %s.", names[e.Node], missing, names[miner]).Blame(e.Node, e.Step)
		}
		if e.Kind == sim.EventSend && e.Node == miner {
			return play.Wrong(s.Now(), "behind", "%s received block %d, but did not ask again for its missing ancestor %d.",
				names[miner], tip.ID, missing).Blame(miner, got[tip.ID].Step)
		}
	}
	return play.Wrong(s.Now(), "behind", "%s received block %d, but never asked for its missing parent %d.",
		names[miner], child.ID, missing).Blame(miner, got[child.ID].Step)
}

// firstFork returns the first event in which a miner gave a block a second child.
func firstFork(s *play.Stage) (miner sim.ID, step uint64) {
	children := map[int]int{}
	for out, b := range play.Outputs[Block](s) {
		if child, ok := children[b.Parent]; ok && child != b.ID {
			return out.Node, out.Step
		}
		children[b.Parent] = b.ID
	}
	return 0, play.LastStep
}

// whyUnpaid finds the first block in which the miner that was given a payment should have included it.
func whyUnpaid(s *play.Stage, blocks map[int]placed, payment int, symptom string) *play.Problem {
	given := s.Config.Requests[slices.IndexFunc(s.Config.Requests, func(r sim.Request) bool { return r.Message == Pay{payment} })]
	for out, b := range play.Outputs[Block](s) {
		isOwn := out.Node == given.To && blocks[b.ID].origin.Node == given.To
		if isOwn && out.At > given.At && !slices.Contains(paidIn(blocks, blocks[b.ID]), payment) {
			return play.Wrong(out.At, symptom, "%s was given payment %d, but left it out of block %d, although its chain lacked it.",
				names[out.Node], payment, b.ID).Blame(out.Node, out.Step)
		}
	}
	return play.Wrong(s.Now(), symptom, "%s was given payment %d, which is not in the final chain.", names[given.To], payment).Blame(given.To, play.LastStep)
}

// fail notes a problem of the student's miner in a step.
func (c *conversation) fail(at time.Duration, step uint64, symptom, format string, args ...any) {
	c.Report(play.Wrong(at, symptom, format, args...).Blame(1, step))
}

// arrival returns the step in which the student's miner first had a block.
func (c *conversation) arrival(id int) uint64 { return arrivals(c.Stage, 1)[id].Step }
