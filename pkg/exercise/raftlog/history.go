package raftlog

import (
	"fmt"
	"slices"

	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// history is a random succession of leaders that S1 follows. Each begins with a part
// of an earlier leader's log that has all committed entries, as elections ensure.
type history struct {
	*play.Stage
	term      uint64
	log       []Entry   // of the current leader
	earlier   [][]Entry // of those before it
	committed int
	has       []Entry // the log that S1 must have
	told      int     // how many entries it must have applied
}

func commands(log []Entry) (list []int) {
	for _, e := range log {
		if e.Command != 0 {
			list = append(list, e.Command)
		}
	}
	return list
}

// followLeaders continues with a follower that has this log and has applied the first
// committed entries. If committed is 0, nothing gets committed.
func followLeaders(s *play.Stage, term uint64, log []Entry, committed int) {
	h := &history{Stage: s, term: term + 1, log: log, has: log, committed: committed, told: committed}
	for range 200 {
		switch n := h.Rand.IntN(10); {
		case n < 2:
			h.elect()
		case n < 5:
			for range 1 + h.Rand.IntN(3) {
				h.log = append(slices.Clip(h.log), Entry{Term: h.term, Command: 1 + h.Rand.IntN(2)})
			}
		case n < 6 && committed > 0 && h.log[len(h.log)-1].Term == h.term:
			h.committed = max(h.committed, len(h.log)-h.Rand.IntN(4))
		default:
			previous := min(len(h.log), max(0, play.CommonPrefix(h.log, h.has)-3+h.Rand.IntN(7)))
			h.send(previous, min(len(h.log), previous+h.Rand.IntN(8)))
		}
	}
}

func (h *history) elect() {
	h.earlier = slices.DeleteFunc(append(h.earlier, h.log), func(log []Entry) bool { return play.CommonPrefix(log, h.log) < h.committed })
	log := h.earlier[max(0, len(h.earlier)-1-h.Rand.IntN(4))]
	h.term, h.log = h.term+1, log[:max(h.committed, len(log)-h.Rand.IntN(4))]
}

// send brings S1 the leader's entries after previous, up to end. The message may be a
// slow one, with an older Commit, and one of the last leader may follow it.
func (h *history) send(previous, end int) {
	agree := play.CommonPrefix(h.log, h.has)
	m := message(h.term, h.log, previous, end, max(0, h.committed-h.Rand.IntN(3)))
	if previous > agree {
		h.expect(m, refusal(h.term, m.PrevIndex))
		h.expectTold()
		h.send(max(0, agree-h.Rand.IntN(3)), end) // at once, since S1 may or may not have dropped the entry that differs
		return
	}
	var others []any
	if end < len(h.has) && h.has[len(h.has)-1].Term == h.term { // a later message has overtaken this one
		others = []any{nil, Appended{h.term, true, uint64(len(h.has))}}
	}
	if h.expect(m, Appended{h.term, true, uint64(end)}, others...) != nil {
		h.told = max(h.told, min(end, int(m.Commit)))
	}
	if end > agree {
		h.has = h.log[:end]
	}
	if n := len(h.earlier); n > 0 && h.Rand.Bool(0.2) {
		log := h.earlier[n-1]
		stale := message(h.term-1, log, max(0, len(log)-h.Rand.IntN(4)), len(log), play.CommonPrefix(log, h.log[:h.committed]))
		h.expect(stale, refusal(h.term, 0))
	}
	h.expectTold()
}

// expect sends the message from the leader of its term, and judges the answer.
func (h *history) expect(m AppendEntries, want Appended, others ...any) any {
	reason := "every log matches at index 0"
	switch {
	case m.Term < h.term:
		reason = fmt.Sprintf("term %d has begun", h.term)
	case m.PrevIndex > uint64(len(h.has)):
		reason = fmt.Sprintf("its log should end at index %d", len(h.has))
	case m.PrevIndex > 0:
		reason = fmt.Sprintf("the entry that it last confirmed at that index has term %d", h.has[m.PrevIndex-1].Term)
	}
	return expect(h.Stage, sim.ID(1+m.Term%4), m, want, "history", reason, others...)
}

func message(term uint64, log []Entry, previous, end, commit int) AppendEntries {
	m := AppendEntries{term, uint64(previous), 0, log[previous:end], uint64(commit)}
	if previous > 0 {
		m.PrevTerm = log[previous-1].Term
	}
	return m
}

// expectTold checks that S1 has applied what it was told to. It may have worked out
// from several messages that more is committed.
func (h *history) expectTold() {
	if h.committed == 0 {
		return
	}
	n := max(h.told, min(len(applied(h.Stage)), h.committed))
	expectApplied(h.Stage, "history", fmt.Sprintf("its log is known to be committed up to index %d", n), commands(h.log[:n])...)
}
