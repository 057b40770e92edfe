package longestchain

import (
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

const (
	relayWithin = 200 * ms        // the text's limit for passing on a block
	reactWithin = 2 * time.Second // for all other reactions, which may also come from a timer
	pause       = reactWithin + time.Second
)

// Of two problems in one event, the first rule's counts, so the more specific rules come first.
var rules = []play.Rule{
	{From: "loss", Watch: fetchesAncestors,
		Says: "A miner asks a block's sender for what is missing, takes only a tip whose ancestors it has, and answers every Want for a block of its chain."},
	{From: "grow", Watch: followsLongest,
		Says: "Every miner follows the longest chain that it knows, keeps its own in a tie, and outputs and passes on each new tip."},
	{From: "payments", Watch: losesNoPayment,
		Says: "A new block holds every payment that its miner has seen and its chain lacks. No payment may be in a chain twice."},
}

func followsLongest(s *play.Stage) *play.Problem {
	r := newReplay(s)
	var level [miners][miners]int // the greatest height that a miner has sent to a neighbour, or received from it
	var source [miners]sim.ID     // of the miner's latest block
	for e, v := range r.events() {
		me, tip := e.Node, r.tips[e.Node]
		switch m := e.Value.(type) {
		case Found:
			source[me] = sim.Outside
			if v != nil && v.parent != tip {
				r.accuse(e, "beside", "did not build its new block %d on its tip. Expected Parent: %d. Yours: %d.", m.ID, tip.ID, v.Parent)
			}
			r.after(e, reactWithin, func() {
				if v == nil || r.tips[me].height < v.height {
					r.accuse(e, "silent", "found block %d, but did not output it as its tip.", m.ID)
				}
			})
		case Block:
			for _, whole := range r.gained {
				r.expectTip(e, whole)
			}
			switch {
			case v == nil:
				r.accuse(e, "empty", "announced a block %d with the parent %d, but has never had such a block.", m.ID, m.Parent)
				return r.problem
			case e.Kind == sim.EventDeliver:
				source[me] = e.Peer
				fallthrough
			case e.Kind == sim.EventSend:
				level[me][e.Peer] = max(level[me][e.Peer], v.height)
			case e.Kind != sim.EventOutput:
			case v.height <= tip.height:
				const notLonger = "output block %d as its new tip, although that chain is not longer. Height before: %d. Now: %d."
				if r.accuse(e, "not longer", notLonger, v.ID, tip.height, v.height) {
					explain(s, me, tip.ID, v.ID)
				}
			default:
				from := source[me]
				r.after(e, relayWithin, func() {
					for _, to := range neighbours[me] {
						if to != from && level[me][to] < v.height && r.sentOwn[me] < e.At && !r.gotOwn[me] {
							r.accuse(e, "kept", "made block %d its tip, but did not send it to its neighbour %s within %v.", v.ID, names[to], relayWithin)
						}
					}
				})
			}
		}
	}
	return r.problem
}

// expectTip expects a chain at least as long as that of a block which an event has made whole.
func (r *replay) expectTip(e sim.Event, v *vertex) {
	const stayed = "stayed on a shorter chain, although it had block %d and all its ancestors. Expected height: %d. Yours: %d."
	r.after(e, reactWithin, func() {
		if tip := r.tips[e.Node]; tip.height < v.height && r.accuse(e, "behind", stayed, v.ID, v.height, tip.height) {
			explain(r.Stage, e.Node, v.ID, tip.ID)
		}
	})
}

func fetchesAncestors(s *play.Stage) *play.Problem {
	r, usesWant := newReplay(s), false
	for e, v := range r.events() {
		if v == nil {
			continue
		}
		me, mine := e.Node, &v.at[e.Node]
		_, isWant := e.Value.(Want)
		switch {
		case isWant && e.Kind == sim.EventSend:
			usesWant = true
			if mine.holders[e.Peer] {
				mine.asked = e.At
			}
		case isWant:
			if e.Kind == sim.EventDeliver && usesWant && v.leadsTo(r.tips[me]) {
				r.after(e, reactWithin, func() {
					if max(mine.sent[e.Peer], r.sentOwn[me]) < e.At {
						r.accuse(e, "unanswered", "has block %d in its chain, but did not send it when %s asked for it.", v.ID, names[e.Peer])
					}
				})
			}
		case e.Kind == sim.EventSend:
			mine.sent[e.Peer] = e.At
		case mine.whole || r.gotOwn[me] || e.Peer == sim.Outside && e.Kind == sim.EventDeliver:
		case e.Kind == sim.EventOutput:
			r.accuse(e, "early", "output block %d as its tip, although it lacked the ancestor %d.", v.ID, v.gap(me))
		case e.Kind == sim.EventDeliver:
			if mine.arrived == e.At {
				r.after(e, reactWithin, func() { r.expectWant(e, v) })
			}
			if mine.asked > 0 {
				mine.asked, mine.answered = 0, e.At
			}
			for a := range v.parent.chain {
				a.at[me].holders[e.Peer] = true
			}
		}
	}
	return r.problem
}

// expectWant expects that a miner has tried to close the gap before a new block. It may ask its way
// back through the waiting blocks, so an open request for any ancestor will do, as will a recent answer.
func (r *replay) expectWant(e sim.Event, v *vertex) {
	for a := range v.parent.chain {
		if mine := &a.at[e.Node]; max(mine.asked, mine.arrived, mine.answered-reactWithin/2) >= e.At {
			return
		}
	}
	if !v.at[e.Node].whole && r.sentOwn[e.Node] < e.At && !r.gotOwn[e.Node] {
		const unasked = "received block %d from %s, but did not ask %[2]s for its missing ancestor %d. An earlier Want may have been lost."
		r.accuse(e, "unasked", unasked, v.ID, names[e.Peer], v.gap(e.Node))
	}
}

func losesNoPayment(s *play.Stage) *play.Problem {
	r := newReplay(s)
	var seen [miners][]int
	made := map[int]bool{}
	for e, v := range r.events() {
		switch m := e.Value.(type) {
		case Pay:
			if e.Peer == sim.Outside {
				made[m.Payment] = true
				seen[e.Node] = append(seen[e.Node], m.Payment)
			}
		case Block:
			for _, p := range m.Payments {
				made[p] = made[p] || e.Kind == sim.EventDeliver
			}
		case Found:
			if v != nil {
				r.judgePayments(e, v, seen[e.Node], made)
			}
		}
		for _, whole := range r.gained {
			seen[e.Node] = append(seen[e.Node], whole.Payments...)
		}
	}
	return r.problem
}

// judgePayments judges a block that a miner has just found.
func (r *replay) judgePayments(e sim.Event, v *vertex, seen []int, made map[int]bool) {
	paid := map[int]bool{}
	for a := range v.parent.chain {
		for _, p := range a.Payments {
			paid[p] = true
		}
	}
	for _, p := range v.Payments {
		if paid[p] {
			r.accuse(e, "twice", "put payment %d into its chain a second time, in block %d.", p, v.ID)
		} else if !made[p] {
			r.accuse(e, "invented", "put payment %d into block %d, although nobody made that payment.", p, v.ID)
		}
		paid[p] = true
	}
	if i := slices.IndexFunc(seen, func(p int) bool { return !paid[p] }); i >= 0 {
		r.accuse(e, "lost", "left payment %d out of its new block %d, although it had seen that payment and its chain lacked it.", seen[i], v.ID)
	}
}
