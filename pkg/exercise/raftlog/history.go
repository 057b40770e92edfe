package raftlog

import (
	"slices"

	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// history is a succession of leaders that the student's server follows. Each begins with a part
// of an earlier leader's log that has all committed entries, as elections ensure.
type history struct {
	*play.Stage
	actors    []sim.ID // they lead in turn
	term      uint64
	log       []Entry   // of the current leader
	earlier   [][]Entry // of those before it
	committed int
	has       []Entry // the log that the follower must have
}

// startFollower makes the student's server a follower of actors.
func startFollower(s *play.Stage) *history {
	s.Talk("Server", &play.Cast{})
	h := &history{Stage: s, actors: s.Others(), term: 4 + s.Rand.Uint64N(20)}
	h.nextTerm()
	return h
}

// actor returns the leader of a term.
func (h *history) actor(term uint64) sim.ID { return h.actors[term%uint64(len(h.actors))] }

func (h *history) tell(m AppendEntries) { h.Ask(h.actor(m.Term), m) }

// askVote sends a request from a candidate that has every entry of earlier terms.
func (h *history) askVote(from sim.ID, term uint64) {
	h.Ask(from, RequestVote{Term: term, LastIndex: 999, LastTerm: term - 1})
}

// nextTerm begins a term in which the follower votes for the leader, a loser, itself or nobody.
func (h *history) nextTerm() {
	h.term++
	switch h.Rand.IntN(4) {
	case 0:
		h.askVote(h.actor(h.term), h.term)
	case 1:
		h.askVote(h.actor(h.term+1), h.term)
	case 2:
		h.Ask(h.actor(h.term+1), Vote{Term: h.term - 1})
		h.Apply(sim.Fire(0, h.Student, "election"))
		h.Run(ms)
	}
}

// solicit delivers the late request of yet another candidate of the current term.
func (h *history) solicit() { h.askVote(h.actor(h.term+2), h.term) }

// improvise continues at random with a follower that has the leader's log. If no entry is
// committed yet, none will be.
func (h *history) improvise() *play.Problem {
	h.ApplyRules()
	h.has = h.log
	for range 180 {
		switch n := h.Rand.IntN(10); {
		case n < 2:
			h.elect()
		case n < 5:
			for range 1 + h.Rand.IntN(3) {
				h.log = append(slices.Clip(h.log), Entry{Term: h.term, Command: h.Rand.IntN(2)})
			}
		case n < 6 && h.committed > 0 && h.log[len(h.log)-1].Term == h.term:
			h.committed = max(h.committed, len(h.log)-h.Rand.IntN(4))
		default:
			previous := min(len(h.log), max(0, play.CommonPrefix(h.log, h.has)-3+h.Rand.IntN(7)))
			h.send(previous, min(len(h.log), previous+h.Rand.IntN(8)))
		}
	}
	return h.Problem
}

func (h *history) elect() {
	h.earlier = slices.DeleteFunc(append(h.earlier, h.log), func(log []Entry) bool { return play.CommonPrefix(log, h.log) < h.committed })
	log := h.earlier[max(0, len(h.earlier)-1-h.Rand.IntN(4))]
	h.log = log[:max(h.committed, len(log)-h.Rand.IntN(4))]
	if h.Rand.Bool(0.8) {
		h.term++
		return
	}
	h.nextTerm()
	h.send(max(0, len(h.log)-h.Rand.IntN(4)), len(h.log))
	h.solicit()
}

// send brings the follower the leader's entries after previous, up to end. The message may be a
// slow one, with an older Commit, and one of the last leader may follow it.
func (h *history) send(previous, end int) {
	agree := play.CommonPrefix(h.log, h.has)
	h.tell(message(h.term, h.log, previous, end, max(0, h.committed-h.Rand.IntN(3))))
	if previous > agree {
		h.send(max(0, agree-h.Rand.IntN(3)), end)
		return
	}
	if end > agree {
		h.has = h.log[:end]
	}
	if n := len(h.earlier); n > 0 && h.Rand.Bool(0.2) {
		log := h.earlier[n-1]
		h.tell(message(h.term-1, log, max(0, len(log)-h.Rand.IntN(4)), len(log), play.CommonPrefix(log, h.log[:h.committed])))
	}
}

// message returns the AppendEntries with the entries of a log after previous, up to end.
func message(term uint64, log []Entry, previous, end, commit int) AppendEntries {
	return AppendEntries{term, uint64(previous), termAt(log, uint64(previous)), log[previous:end], uint64(commit)}
}
