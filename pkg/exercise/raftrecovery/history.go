package raftrecovery

import (
	"fmt"
	"slices"

	"github.com/faultline-go/faultline/pkg/exercise/internal/backtrack"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// history is a succession of leaders that the student's server follows, and the log that it has
// confirmed to them.
type history struct {
	*play.Stage
	scene  string   // the symptom of what goes wrong now
	actors []sim.ID // they lead in turn

	term      uint64
	log       []Entry   // of the current leader, from entry 1
	earlier   [][]Entry // of those before it
	committed int
	payments  int

	has      []Entry // the log that the server must have, including what its snapshot replaces
	promised uint64  // the latest term in which it has said yes
	votedFor sim.ID  // in this term
	rebooted bool    // in this term
	outputs  int     // how many have been checked
	reached  int     // the last entry that it has ever applied or got in a snapshot
}

// startFollower makes the student's server one among actors.
func startFollower(s *play.Stage) *history {
	s.Talk("Server", &play.Cast{})
	return &history{Stage: s, actors: s.Others(), term: 5 + s.Rand.Uint64N(20), votedFor: Nobody}
}

// summary is the snapshot of a whole log.
func summary(log []Entry) (s Snapshot) {
	for _, e := range log {
		s = Snapshot{s.Index + 1, e.Term, s.Balance + e.Command}
	}
	return s
}

// actor returns the leader of a term.
func (h *history) actor(term uint64) sim.ID { return h.actors[term%uint64(len(h.actors))] }

// elect begins a term whose leader has this log.
func (h *history) elect(log []Entry) {
	h.earlier = append(h.earlier, h.log)
	h.term, h.log = h.term+1, log
	h.votedFor, h.rebooted = Nobody, false
}

// pay gives the leader n more entries.
func (h *history) pay(n int) {
	for range n {
		h.payments++
		h.log = append(slices.Clip(h.log), Entry{Term: h.term, Command: h.payments})
	}
}

func (h *history) reboot() {
	h.Reboot(h.Student)
	h.rebooted = true
}

// deliver sends the server a message, and once more if it crashes before it answers. It returns
// the answer, and whether the server has crashed.
func (h *history) deliver(from sim.ID, message any) (answer any, crashed bool) {
	answer = h.Ask(from, message)
	h.readOutputs()
	if h.Failed() || h.Up(h.Student) {
		return answer, false
	}
	if h.reboot(); answer == nil {
		answer, _ = h.deliver(from, message)
	}
	return answer, true
}

// readOutputs compares what the server has applied with the leader's log.
func (h *history) readOutputs() {
	for _, out := range h.Outputs()[h.outputs:] {
		h.outputs++
		a, _ := out.Value.(Applied)
		h.reached = max(h.reached, int(a.Index))
		if i := int(a.Index); i > 0 && i <= h.committed && a.Command != h.log[i-1].Command {
			p := h.Accuse(out.At, h.scene, "applied the wrong payment at index %d. Expected Command: %d. Yours: %d.", i, h.log[i-1].Command, a.Command)
			h.Report(p.Blame(h.Student, h.storedBefore(out.Step)))
		}
	}
}

// confirmed describes the log that the server must have.
func (h *history) confirmed() string {
	return fmt.Sprintf("it has confirmed a log that ends with entry %d of term %d", len(h.has), summary(h.has).Term)
}

// bring sends a message after which the server's log matches the leader's up to end. It reports
// whether the server has crashed meanwhile.
func (h *history) bring(message any, end int) bool {
	answer, crashed := h.deliver(h.actor(h.term), message)
	if want := (Appended{Term: h.term, Success: true, Index: uint64(end)}); answer != want {
		h.reject(message, answer, want)
	}
	if h.promised = h.term; end > play.CommonPrefix(h.log, h.has) {
		h.has = h.log[:end]
	}
	return crashed
}

// replicate sends the leader's entries up to end, from where the two logs differ.
func (h *history) replicate(end int) {
	last, due := summary(h.log[:min(end, play.CommonPrefix(h.log, h.has))]), min(end, h.committed)
	m := AppendEntries{Term: h.term, PrevIndex: last.Index, PrevTerm: last.Term, Entries: h.log[last.Index:end], Commit: uint64(h.committed)}
	if crashed := h.bring(m, end); !crashed && h.reached < due {
		p := h.Accuse(h.Now(), h.scene, "has not applied entry %d, although it is committed.", due)
		h.Report(p.Blame(h.Student, h.storedBefore(backtrack.Received[any](h.Events(), h.Student))))
	}
}

// offer sends a snapshot of the first end entries.
func (h *history) offer(end int) {
	h.committed, h.reached = max(h.committed, end), max(h.reached, end)
	h.bring(InstallSnapshot{h.term, summary(h.log[:end])}, end)
}

// solicit asks for a vote, for a candidate whose log is the server's without the last missing
// entries. After a restart, the server may have saved a vote that it never sent.
func (h *history) solicit(from sim.ID, missing int) {
	last := summary(h.has[:max(0, len(h.has)-missing)])
	request, upToDate := RequestVote{Term: h.term, LastIndex: last.Index, LastTerm: last.Term}, int(last.Index) == len(h.has)
	answer, _ := h.deliver(from, request)
	switch granted := agrees(answer); {
	case granted && (upToDate || h.votedFor == from):
		h.votedFor, h.promised = from, h.term
	case granted || upToDate && h.votedFor == Nobody && !h.rebooted:
		h.reject(request, answer, Vote{Term: h.term, Granted: upToDate})
	}
}

// stale sends a heartbeat or a snapshot of a term that the server knows to be over.
func (h *history) stale(snapshot bool) {
	var m any = AppendEntries{Term: h.promised - 1}
	if snapshot {
		m = InstallSnapshot{h.promised - 1, summary(h.log[:1+h.Rand.IntN(h.committed)])}
	}
	h.deliver(h.actor(h.promised-1), m)
}

// improvise mixes elections, entries, votes and crashes at random, with commits if
// there was one before. Each leader has all committed entries, as elections ensure.
func (h *history) improvise(snapshots bool) *play.Problem {
	h.ApplyRules()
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
			h.solicit(h.actor(h.Rand.Uint64()), h.Rand.IntN(2))
		case n < 17:
			h.stale(snapshots)
		case n < 18:
			h.Apply(sim.CrashAfter(0, h.Student, 1+h.Rand.IntN(6)))
		default:
			h.reboot()
		}
	}
	return h.Problem
}
