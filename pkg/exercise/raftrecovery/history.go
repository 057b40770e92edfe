package raftrecovery

import (
	"fmt"
	"slices"

	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// history is a succession of leaders that n0 follows, and all that n0 has promised them.
type history struct {
	*play.Stage
	scene   string // the symptom of what goes wrong now
	bounded bool   // n0 must compact its log

	term      uint64
	log       []Entry   // of the current leader, from entry 1
	earlier   [][]Entry // of those before it
	committed int
	payments  int

	has      []Entry // the log that n0 must have, including what its snapshot replaces
	promised uint64  // the latest term in which it has said yes
	voted    sim.ID  // in the current term; 0: not yet
	boots    int
	outputs  int // how many have been checked
	applied  int // its last entry since it started
	reached  int // the last entry that it has ever applied or got in a snapshot
	saved    int // applied, when it last had to write its log
}

// startFollower makes n0 a server among actors.
func startFollower(s *play.Stage) *history {
	s.Talk("Server", &play.Cast{})
	return &history{Stage: s, term: 5 + s.Rand.Uint64N(20)}
}

// summary is the snapshot of a whole log.
func summary(log []Entry) (s Snapshot) {
	for _, e := range log {
		s = Snapshot{s.Index + 1, e.Term, s.Balance + e.Command}
	}
	return s
}

func leaderOf(term uint64) sim.ID { return sim.ID(1 + term%4) }

// elect begins a term whose leader has this log.
func (h *history) elect(log []Entry) {
	h.earlier = append(h.earlier, h.log)
	h.term, h.log, h.voted = h.term+1, log, 0
}

// pay gives the leader n more entries.
func (h *history) pay(n int) {
	for range n {
		h.payments++
		h.log = append(slices.Clip(h.log), Entry{Term: h.term, Command: h.payments})
	}
}

func (h *history) reboot() {
	h.Reboot(0)
	h.applied, h.boots = 0, h.boots+1
}

// expect sends n0 a message, once more if it crashes before it answers, and judges the
// answer and the outputs. A refusal may have any Index, and a later Term than want.
func (h *history) expect(from sim.ID, message, want any, reason string) {
	answer := h.Ask(from, message)
	h.readOutputs()
	if !h.Failed() && !h.Up(0) {
		if h.reboot(); answer == nil {
			h.expect(from, message, want, reason)
			return
		}
	}
	got, isAppended := answer.(Appended)
	right, _ := want.(Appended)
	switch {
	case answer == nil:
		h.Fail(h.Now(), "mute", "%s from n%d was not answered.", sim.Show(message), from)
	case answer != want && (!isAppended || got.Success || right.Success || got.Term < right.Term):
		if got.Success && h.scene != "history" {
			h.scene += ", yes"
		}
		h.Fail(h.Now(), h.scene, "n0 received %s from n%d and answered %s, although %s.", sim.Show(message), from, sim.Show(answer), reason)
	}
}

// readOutputs checks that n0 applies only committed entries, each once between two
// crashes, and none that a snapshot on its disk must have replaced.
func (h *history) readOutputs() {
	for _, out := range h.Outputs()[h.outputs:] {
		h.outputs++
		a, ok := out.Value.(Applied)
		switch i := int(a.Index); {
		case !ok:
		case i > h.committed || i < 1:
			h.Fail(out.At, h.scene, "server n0 has output %s, but only %d entries are committed.", sim.Show(a), h.committed)
		case a != Applied{a.Index, h.log[i-1].Command, summary(h.log[:i]).Balance}:
			h.Fail(out.At, h.scene, "server n0 has output %s, but that payment is %d, and the balance after it is %d.", sim.Show(a), h.log[i-1].Command, summary(h.log[:i]).Balance)
		case i <= h.applied:
			h.Fail(out.At, h.scene, "server n0 has applied entry %d after entry %d, with no crash in between.", i, h.applied)
		case h.bounded && i-1+Most <= h.saved:
			h.Fail(out.At, "bloated", "server n0 had applied %d entries, and after its crash it applies entry %d again, so %d or more applied entries were not in its snapshot.", h.saved, i, Most)
		default:
			h.applied, h.reached = i, max(h.reached, i)
		}
	}
}

// confirmed describes the log that n0 must have.
func (h *history) confirmed() string {
	return fmt.Sprintf("given what it has confirmed, its log must end with entry %d, from term %d", len(h.has), summary(h.has).Term)
}

// bring sends a message after which n0's log matches the leader's up to end.
func (h *history) bring(message any, end int) {
	before, boots := h.applied, h.boots
	h.expect(leaderOf(h.term), message, Appended{Term: h.term, Success: true, Index: uint64(end)},
		fmt.Sprintf("it should report success up to entry %d: %s", end, h.confirmed()))
	if h.promised = h.term; end > play.CommonPrefix(h.log, h.has) {
		h.has = h.log[:end]
		if h.boots == boots {
			h.saved = max(h.saved, before)
		}
	}
}

// replicate sends n0 the leader's entries up to end, from where their logs differ.
func (h *history) replicate(end int) {
	last, boots, due := summary(h.log[:min(end, play.CommonPrefix(h.log, h.has))]), h.boots, min(end, h.committed)
	h.bring(AppendEntries{Term: h.term, PrevIndex: last.Index, PrevTerm: last.Term, Entries: h.log[last.Index:end], Commit: uint64(h.committed)}, end)
	if h.boots == boots && h.reached < due {
		h.Fail(h.Now(), h.scene, "entry %d is committed, but n0 has not applied it.", due)
	}
}

// offer sends n0 a snapshot of the first end entries.
func (h *history) offer(end int) {
	h.committed, h.reached = max(h.committed, end), max(h.reached, end)
	h.bring(InstallSnapshot{h.term, summary(h.log[:end])}, end)
}

// solicit asks for n0's vote, for a candidate whose log is n0's without the last
// missing entries.
func (h *history) solicit(from sim.ID, missing int) {
	last, reason := summary(h.has[:max(0, len(h.has)-missing)]), h.confirmed()
	yes := int(last.Index) == len(h.has)
	if h.voted == from && !yes {
		return // either answer is safe
	}
	if h.voted != 0 && h.voted != from {
		yes, reason = false, fmt.Sprintf("it has voted for n%d in this term", h.voted)
	}
	h.expect(from, RequestVote{Term: h.term, LastIndex: last.Index, LastTerm: last.Term}, Vote{Term: h.term, Granted: yes}, reason)
	if yes {
		h.voted, h.promised = from, h.term
	}
}

// stale sends n0 a heartbeat or a snapshot of a term that it knows to be over.
func (h *history) stale(snapshot bool) {
	var m any = AppendEntries{Term: h.promised - 1}
	if snapshot {
		m = InstallSnapshot{h.promised - 1, summary(h.log[:1+h.Rand.IntN(h.committed)])}
	}
	h.expect(leaderOf(h.promised-1), m, Appended{Term: h.promised}, fmt.Sprintf("it has already accepted a request in term %d", h.promised))
}

// improvise mixes elections, entries, votes and crashes at random, with commits if
// there was one before. Each leader has all committed entries, as elections ensure.
func (h *history) improvise(snapshots bool) *play.Problem {
	h.scene = "history"
	for i := 0; i < 300 && h.Problem == nil; i++ {
		switch n := h.Rand.IntN(20); {
		case n < 3:
			log := h.earlier[max(0, len(h.earlier)-1-h.Rand.IntN(3))]
			if play.CommonPrefix(log, h.log) < h.committed {
				log = h.log
			}
			h.elect(log[:max(h.committed, len(log)-h.Rand.IntN(4))])
			h.pay(h.Rand.IntN(8))
		case n < 5 && h.committed > 0:
			h.pay(1 + h.Rand.IntN(3))
			h.committed += h.Rand.IntN(len(h.log) - h.committed + 1)
		case n < 8 && snapshots:
			h.offer(max(1, h.committed-h.Rand.IntN(4)))
		case n < 12:
			h.replicate(max(0, len(h.log)-h.Rand.IntN(4)))
		case n < 15:
			h.solicit(leaderOf(h.Rand.Uint64()), h.Rand.IntN(2))
		case n < 17:
			h.stale(snapshots)
		case n < 18:
			h.Apply(sim.CrashAfter(0, 0, 1+h.Rand.IntN(6)))
		default:
			h.reboot()
		}
	}
	return h.Problem
}
