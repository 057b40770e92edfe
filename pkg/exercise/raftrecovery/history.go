package raftrecovery

import (
	"fmt"
	"slices"

	"github.com/faultline-go/faultline/pkg/exercise/internal/backtrack"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// history is a succession of leaders that S1 follows, and all that S1 has promised them.
type history struct {
	*play.Stage
	scene   string // the symptom of what goes wrong now
	bounded bool   // S1 must compact its log

	term      uint64
	log       []Entry   // of the current leader, from entry 1
	earlier   [][]Entry // of those before it
	committed int
	payments  int

	has      []Entry // the log that S1 must have, including what its snapshot replaces
	promised uint64  // the latest term in which it has said yes
	voted    sim.ID  // in the current term; 0: not yet
	bootedIn uint64  // the term of its last restart, in which it may refuse every candidate
	boots    int
	outputs  int // how many have been checked
	applied  int // its last entry since it started
	reached  int // the last entry that it has ever applied or got in a snapshot
	saved    int // applied, when it last had to write its log
}

// startFollower makes S1 a server among actors.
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
	h.applied, h.boots, h.bootedIn = 0, h.boots+1, h.term
}

// expect sends S1 a message, once more if it crashes before it answers, and judges the
// answer, which it returns, and the outputs. Silence is as good as a refusal.
func (h *history) expect(from sim.ID, message, want any, reason string) any {
	answer := h.Ask(from, message)
	h.readOutputs()
	if !h.Failed() && !h.Up(0) {
		if h.reboot(); answer == nil {
			return h.expect(from, message, want, reason)
		}
	}
	_, vote := want.(Vote) // it need not repeat a vote, and may have saved one that it never sent
	mayRefuse := !agrees(want) || vote && (h.voted == from || h.bootedIn == h.term)
	if h.Problem != nil || answer == want || mayRefuse && !agrees(answer) {
		return answer
	}
	kind, what := h.scene, describe(message)
	if got, _ := answer.(Appended); got.Success && kind != "history" {
		kind += ", yes"
	}
	step := backtrack.Received[any](h.Events(), 0)
	var text string
	switch {
	case answer == nil:
		kind, text = "mute", fmt.Sprintf("S1 did not answer %s.", what)
	case agrees(answer) == agrees(want):
		text = fmt.Sprintf("S1 gave the wrong reply to %s. Expected reply: %s. Yours: %s.", what, sim.Show(want), sim.Show(answer))
	case agrees(answer):
		text, step = fmt.Sprintf("S1 said yes to %s, although %s.", what, reason), h.boundIn(from, message, step)
	default:
		text, step = fmt.Sprintf("S1 refused %s, although %s.", what, reason), h.boundIn(from, message, step)
	}
	h.Report(play.Wrong(h.Now(), kind, "%s", text).Blame(0, step))
	return answer
}

// readOutputs checks that S1 applies only committed entries, each once between two
// crashes, and none that a snapshot on its disk must have replaced.
func (h *history) readOutputs() {
	for _, out := range h.Outputs()[h.outputs:] {
		h.outputs++
		a, ok := out.Value.(Applied)
		switch i := int(a.Index); {
		case !ok:
		case i > h.committed || i < 1:
			wrong := play.Wrong(out.At, h.scene, "S1 applied entry %d, but the log is committed only up to index %d.", a.Index, h.committed)
			h.Report(wrong.Blame(0, h.resetIn(out.Step)))
		case a.Command != h.log[i-1].Command:
			wrong := play.Wrong(out.At, h.scene, "S1 applied the wrong payment at index %d. Expected Command: %d. Yours: %d.", i, h.log[i-1].Command, a.Command)
			h.Report(wrong.Blame(0, h.resetIn(out.Step)))
		case a.Balance != summary(h.log[:i]).Balance:
			wrong := play.Wrong(out.At, h.scene, "S1 has the wrong balance after entry %d. Expected balance: %d. Yours: %d.", i, summary(h.log[:i]).Balance, a.Balance)
			h.Report(wrong.Blame(0, h.resetIn(out.Step)))
		case i <= h.applied:
			wrong := play.Wrong(out.At, h.scene, "S1 has applied entry %d after entry %d, with no crash in between.", i, h.applied)
			h.Report(wrong.Blame(0, h.resetIn(out.Step)))
		case h.bounded && i-1+Most <= h.saved:
			wrong := play.Wrong(out.At, "bloated", "S1 had applied %d entries before its crash, but starts again at entry %d, which a snapshot should have replaced.", h.saved, i)
			h.Report(wrong.Blame(0, h.appliedIn(h.saved, out.Step)))
		default:
			h.applied, h.reached = i, max(h.reached, i)
		}
	}
}

// confirmed describes the log that S1 must have.
func (h *history) confirmed() string {
	return fmt.Sprintf("it has confirmed a log that ends with entry %d of term %d", len(h.has), summary(h.has).Term)
}

// bring sends a message after which S1's log matches the leader's up to end.
func (h *history) bring(message any, end int) {
	before, boots, reason := h.applied, h.boots, h.confirmed()
	if _, ok := message.(InstallSnapshot); ok {
		reason = "it comes from the current leader"
	}
	h.expect(leaderOf(h.term), message, Appended{Term: h.term, Success: true, Index: uint64(end)}, reason)
	if h.promised = h.term; end > play.CommonPrefix(h.log, h.has) {
		h.has = h.log[:end]
		if h.boots == boots {
			h.saved = max(h.saved, before)
		}
	}
}

// replicate sends S1 the leader's entries up to end, from where their logs differ.
func (h *history) replicate(end int) {
	last, boots, due := summary(h.log[:min(end, play.CommonPrefix(h.log, h.has))]), h.boots, min(end, h.committed)
	h.bring(AppendEntries{Term: h.term, PrevIndex: last.Index, PrevTerm: last.Term, Entries: h.log[last.Index:end], Commit: uint64(h.committed)}, end)
	if h.boots == boots && h.reached < due {
		wrong := play.Wrong(h.Now(), h.scene, "S1 has not applied entry %d, although it is committed.", due)
		h.Report(wrong.Blame(0, h.resetIn(backtrack.Received[any](h.Events(), 0))))
	}
}

// offer sends S1 a snapshot of the first end entries.
func (h *history) offer(end int) {
	h.committed, h.reached = max(h.committed, end), max(h.reached, end)
	h.bring(InstallSnapshot{h.term, summary(h.log[:end])}, end)
}

// solicit asks for S1's vote, for a candidate whose log is S1's without the last
// missing entries.
func (h *history) solicit(from sim.ID, missing int) {
	last, reason := summary(h.has[:max(0, len(h.has)-missing)]), h.confirmed()
	yes := int(last.Index) == len(h.has)
	if h.voted == from && !yes {
		return // either answer is safe
	}
	if h.voted != 0 && h.voted != from {
		yes, reason = false, fmt.Sprintf("it has voted for S%d in this term", h.voted+1)
	}
	request := RequestVote{Term: h.term, LastIndex: last.Index, LastTerm: last.Term}
	if agrees(h.expect(from, request, Vote{Term: h.term, Granted: yes}, reason)) {
		h.voted, h.promised = from, h.term
	}
}

// stale sends S1 a heartbeat or a snapshot of a term that it knows to be over.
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
