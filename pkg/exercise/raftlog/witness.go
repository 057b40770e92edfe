package raftlog

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/internal/turns"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// witness is what the messages of a run show about a server.
type witness struct {
	tenure
	log      []Entry
	sure     uint64 // it may have dropped later entries, when it refused a message that conflicts with them
	storedIn uint64 // the last step in which it accepted entries
	overlaps bool   // it has accepted a message that begins before the end of its log
	tolerant bool   // it has accepted a message from a leader although it had voted for another server
	heard    uint64 // the highest Commit that it has received
	allowed  uint64 // how far it can know its log to be committed
	due      uint64 // how far the latest turn obliges it to apply its log
	applied  uint64
}

// tenure is the part of a witness that holds for one term.
type tenure struct {
	term      uint64
	leads     bool
	leader    sim.ID // whose AppendEntries it has received, or Nobody
	votedFor  sim.ID
	matched   uint64 // as a follower, how far it knows its log to match the leader's
	decided   uint64 // the last entry that it has applied as the leader
	followers [servers]progress
	confirmer map[uint64]sim.ID // who has last confirmed exactly this index
}

// progress is what a follower has told the leader.
type progress struct {
	match, latest uint64         // its highest confirmation, and the one that arrived last
	timely        []confirmation // since the last reply that was late or a refusal
}

type confirmation struct {
	at    time.Duration
	index uint64
}

// moment is one turn of a server that runs the student's code, with what was known before it and is known after it.
type moment struct {
	turns.Turn
	before, after *witness
}

// accuse returns a problem that blames this turn. Its sentence begins with the server's name.
func (m moment) accuse(kind, format string, args ...any) *play.Problem {
	return play.Wrong(m.At, kind, "S%d %s", m.Node+1, fmt.Sprintf(format, args...)).Blame(m.Node, m.Step)
}

// eachTurn makes a rule's Watch from a function that judges one turn.
func eachTurn(judge func(moment) *play.Problem) func(*play.Stage) *play.Problem {
	return func(s *play.Stage) *play.Problem {
		for _, m := range play.Once(s, moments) {
			if p := judge(m); p != nil {
				return p
			}
		}
		return nil
	}
}

// moments returns those of the run, in order.
func moments(s *play.Stage) (list []moment) {
	for id := range sim.ID(servers) {
		if s.Trial.Role(id) != "Server" {
			continue
		}
		before := &witness{}
		for t := range turns.Of(s.Events(), id) {
			after := new(*before)
			after.learn(t)
			list = append(list, moment{t, before, after})
			before = after
		}
	}
	slices.SortStableFunc(list, func(a, b moment) int { return cmp.Compare(a.Step, b.Step) })
	return list
}

// observe returns what the run has shown about the student's server so far.
func observe(s *play.Stage) (w witness) {
	for t := range turns.Of(s.Events(), s.Student) {
		w.learn(t)
	}
	return w
}

func (w *witness) last() uint64 { return uint64(len(w.log)) }

// holds reports whether the log has an entry of that term at the index.
func (w *witness) holds(index, term uint64) bool {
	return index <= w.last() && termAt(w.log, index) == term
}

// opposed reports whether the server has voted for somebody other than the leader of its term.
func (w *witness) opposed(leader sim.ID) bool { return w.votedFor != Nobody && w.votedFor != leader }

func termAt(log []Entry, index uint64) uint64 {
	if index == 0 {
		return 0
	}
	return log[index-1].Term
}

// end returns the index of the last entry that a message covers.
func end(m AppendEntries) uint64 { return m.PrevIndex + uint64(len(m.Entries)) }

func (w *witness) enter(term uint64) {
	if term > w.term {
		w.tenure = tenure{term: term, leader: Nobody, votedFor: Nobody}
	}
}

func (w *witness) learn(t turns.Turn) {
	w.due = 0
	switch m := t.Value.(type) {
	case RequestVote:
		w.enter(m.Term)
		if reply, _ := turns.Reply[Vote](t); reply.Granted {
			w.votedFor = t.Peer
		}
	case Vote:
		w.enter(m.Term)
	case AppendEntries:
		w.enter(m.Term)
		w.follow(t, m)
	case Appended:
		w.enter(m.Term)
		w.hearReply(t, m)
	case Propose:
		if w.leads {
			w.log = append(w.log, Entry{Term: w.term, Command: m.Command})
			w.sure = w.last()
		}
	}
	for _, m := range turns.Sent[RequestVote](t) {
		w.enter(m.Term)
		w.votedFor = t.Node
		w.log = slices.Clip(w.log[:min(w.last(), max(w.sure, m.LastIndex))])
	}
	for range turns.Outputs[Leader](t) {
		w.lead(t)
	}
	for a := range turns.Outputs[Applied](t) {
		w.applied = a.Index
		if w.leads {
			w.decided = a.Index
		}
	}
}

func (w *witness) follow(t turns.Turn, m AppendEntries) {
	w.heard = max(w.heard, m.Commit)
	if m.Term < w.term {
		return
	}
	w.leader = t.Peer
	if !w.holds(m.PrevIndex, m.PrevTerm) {
		w.sure = min(w.sure, m.PrevIndex-1)
	} else if reply, _ := turns.Reply[Appended](t); reply.Success {
		w.store(t.Step, m)
		w.tolerant = w.tolerant || w.opposed(t.Peer)
		w.matched = max(w.matched, end(m))
		w.due = min(m.Commit, end(m))
	}
	w.allowed = max(w.allowed, min(w.heard, w.matched))
}

func (w *witness) store(step uint64, m AppendEntries) {
	w.overlaps = w.overlaps || m.PrevIndex < w.last()
	if len(m.Entries) > 0 {
		w.storedIn = step
	}
	if play.CommonPrefix(w.log[m.PrevIndex:], m.Entries) < len(m.Entries) {
		w.log = slices.Concat(w.log[:m.PrevIndex], m.Entries)
	}
	w.sure = min(w.last(), max(w.sure, end(m)))
}

// lead notes an election. A leader may begin its term with an empty entry (§8 of the paper).
func (w *witness) lead(t turns.Turn) {
	w.leads, w.confirmer = true, map[uint64]sim.ID{}
	w.allowed = max(w.allowed, min(w.heard, w.last()))
	for _, m := range turns.Sent[AppendEntries](t) {
		if end(m) == w.last()+1 {
			w.log = append(w.log, Entry{Term: w.term})
			break
		}
	}
	w.sure = w.last()
}

// hearReply notes a follower's reply. The lesson's leader counts equal replies, and a late reply
// may lower a leader's Match. An entry is therefore due only once two followers have confirmed
// exactly its index, with no lower confirmation from the first in between.
func (w *witness) hearReply(t turns.Turn, m Appended) {
	if !w.leads || m.Term != w.term {
		return
	}
	f := &w.followers[t.Peer]
	if !m.Success || m.Index < f.match {
		f.timely = nil
	} else {
		f.timely = append(f.timely, confirmation{t.At, m.Index})
	}
	if !m.Success {
		return
	}
	f.match, f.latest = max(f.match, m.Index), m.Index
	if n := w.copied(); w.holds(n, w.term) {
		w.allowed = max(w.allowed, n)
	}
	other, known := w.confirmer[m.Index]
	if known && other != t.Peer && w.followers[other].latest >= m.Index && w.holds(m.Index, w.term) {
		w.due = m.Index
	}
	w.confirmer[m.Index] = t.Peer
}

// copied returns the last entry that two followers have confirmed, so that three servers have it.
func (w *witness) copied() uint64 {
	var best, second uint64
	for _, f := range w.followers {
		best, second = max(best, f.match), max(second, min(best, f.match))
	}
	return second
}

// confirmedBy returns the last entry that the follower had confirmed at a time. It is 0 if
// a late reply or a refusal has arrived since.
func (f progress) confirmedBy(at time.Duration) uint64 {
	for _, c := range slices.Backward(f.timely) {
		if c.at <= at {
			return c.index
		}
	}
	return 0
}
