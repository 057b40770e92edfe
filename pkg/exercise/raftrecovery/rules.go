package raftrecovery

import (
	"cmp"

	"github.com/faultline-go/faultline/pkg/exercise/internal/turns"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Which entries a server must have after an interrupted write depends on logs that a run does not
// show. That demand is therefore judged by history, which knows the logs of all leaders.
var rules = []play.Rule{
	{From: "promise", Until: "own", Watch: keepsItsWord(false),
		Says: "Whatever a server has told another must still hold after a restart, including its term and its vote."},
	{From: "own", Watch: keepsItsWord(true),
		Says: "Whatever a server has told another must still hold, including its term and its vote. A candidate's vote for itself counts too."},
	{From: "promise", Watch: appliesWhatIsCommitted,
		Says: "A server applies the committed entries in order, and never undoes them. After a restart, it resumes from its snapshot's index and balance."},
	{From: "power", Watch: play.SameEntries(func(a Applied) uint64 { return a.Index }),
		Says: "No applied entry is lost, even if all five servers crash, and all agree on every balance."},
	{From: "compact", Watch: compacts,
		Says: "Once s.Log holds 16 applied entries, a new snapshot must replace them."},
	{From: "lagging", Watch: offersItsSnapshot,
		Says: "A leader sends its snapshot to a follower that lacks entries which it has discarded."},
}

func accuse(s *play.Stage, t turns.Turn, kind, format string, args ...any) *play.Problem {
	return s.Accuse(t.At, kind, format, args...).Blame(t.Node, t.Step)
}

// consent returns the term of a request to which the server has said yes in this turn, or 0.
func consent(t turns.Turn) uint64 {
	if reply, _ := turns.Reply[any](t); !agrees(reply) {
		return 0
	}
	switch m := t.Value.(type) {
	case RequestVote:
		return m.Term
	case AppendEntries:
		return m.Term
	case InstallSnapshot:
		return m.Term
	}
	return 0
}

// vote is a vote that the server has cast, and the likeliest reason for forgetting it.
type vote struct {
	term      uint64
	candidate sim.ID
	occasion  string
	step      uint64 // to blame
}

// keepsItsWord returns a Watch for a server's term and vote. With own, its elections count too.
func keepsItsWord(own bool) func(*play.Stage) *play.Problem {
	return func(s *play.Stage) *play.Problem {
		var promised uint64 // the latest term in which it has said yes or stood for election
		var cast vote
		for t := range turns.Of(s.Events(), s.Student) {
			if _, installs := t.Value.(InstallSnapshot); installs && cast.occasion == "" {
				cast.occasion, cast.step = " after an InstallSnapshot", t.Step
			} else if t.Kind == sim.EventStart && cast.occasion == "" {
				cast.occasion = " after a restart"
			}
			term, candidate := consent(t), Nobody
			if _, asks := t.Value.(RequestVote); asks && term > 0 {
				candidate = t.Peer
			}
			for _, m := range turns.Sent[RequestVote](t) {
				if own {
					term, candidate = m.Term, t.Node
				}
			}
			switch {
			case candidate != Nobody && term == cast.term && candidate != cast.candidate:
				p := accuse(s, t, "double vote", "voted twice in term %d: for S%d, and%s for S%d.", term, cast.candidate+1, cast.occasion, candidate+1)
				return p.Blame(t.Node, cast.step)
			case consent(t) > 0 && term < promised:
				return accuse(s, t, "old term", "said yes to a request of term %d, although it had already taken part in term %d.", term, promised)
			case candidate != Nobody:
				cast = vote{term: term, candidate: candidate, step: t.Step}
			}
			promised = max(promised, term)
		}
		return nil
	}
}

// balances are those after each index, as far as the server has applied it or got a snapshot of it.
type balances map[uint64]int

func (b balances) learn(t turns.Turn) {
	if m, ok := t.Value.(InstallSnapshot); ok {
		b[m.Snapshot.Index] = m.Snapshot.Balance
	}
	for a := range turns.Outputs[Applied](t) {
		b[a.Index] = a.Balance
	}
}

func appliesWhatIsCommitted(s *play.Stage) *play.Problem {
	var committed, applied uint64 // applied counts since the last start
	var reset uint64              // the last step that may have set the balance
	known := balances{0: 0}
	for t := range turns.Of(s.Events(), s.Student) {
		_, leads := t.Value.(Appended)
		if m, ok := t.Value.(AppendEntries); ok {
			committed = max(committed, m.Commit)
		} else if m, ok := t.Value.(InstallSnapshot); ok {
			committed, reset = max(committed, m.Snapshot.Index), t.Step
		} else if t.Kind == sim.EventStart {
			applied, reset = 0, t.Step
		}
		known.learn(t)
		for a := range turns.Outputs[Applied](t) {
			var p *play.Problem
			switch before, isKnown := known[a.Index-1]; {
			case a.Index > committed && !leads:
				p = accuse(s, t, "hasty", "applied entry %d, but the log is committed only up to index %d.", a.Index, committed)
			case a.Index <= applied:
				p = accuse(s, t, "again", "has applied entry %d after entry %d, with no crash in between.", a.Index, applied)
			case !isKnown:
				p = accuse(s, t, "gap", "applied entry %d, but has never applied the entry before it or received it in a snapshot.", a.Index)
			case a.Balance != before+a.Command:
				p = accuse(s, t, "balance", "has the wrong balance after entry %d. Expected balance: %d. Yours: %d.", a.Index, before+a.Command, a.Balance)
			}
			if p != nil {
				return p.Blame(t.Node, reset)
			}
			applied, committed, reset = a.Index, max(committed, a.Index), t.Step
		}
	}
	return nil
}

// compacts sees a server's snapshot only after a restart, by the entry with which it resumes.
// The snapshot need not be on the disk until the server has confirmed or sent a new entry.
func compacts(s *play.Stage) *play.Problem {
	var applied, appliedIn uint64 // since the last start, in a turn that calls compact
	var saved, savedIn uint64     // their values when the server last had to write its log
	var longest uint64            // no log has ever reached further
	for t := range turns.Of(s.Events(), s.Student) {
		if m, ok := t.Value.(AppendEntries); ok && end(m) > longest {
			if longest = end(m); consent(t) > 0 && applied > saved {
				saved, savedIn = applied, appliedIn
			}
		}
		for _, m := range turns.Sent[AppendEntries](t) {
			if _, proposes := t.Value.(Propose); proposes && applied > saved {
				saved, savedIn = applied, appliedIn
			}
			longest = max(longest, end(m))
		}
		if t.Kind == sim.EventStart {
			applied = 0
		}
		for a := range turns.Outputs[Applied](t) {
			if a.Index-1+Most <= saved {
				p := accuse(s, t, "bloated", "had applied %d entries before its crash, but starts again at entry %d, which a snapshot should have replaced.", saved, a.Index)
				return p.Blame(t.Node, savedIn)
			}
			if _, installs := t.Value.(InstallSnapshot); !installs {
				applied, appliedIn = a.Index, t.Step
			}
		}
	}
	return nil
}

// end returns the index of the last entry that a message covers.
func end(m AppendEntries) uint64 { return m.PrevIndex + uint64(len(m.Entries)) }

func offersItsSnapshot(s *play.Stage) *play.Problem {
	var led uint64
	known, terms := balances{}, map[uint64]uint64{} // the terms of the entries that it has sent as this term's leader
	for t := range turns.Of(s.Events(), s.Student) {
		known.learn(t)
		for l := range turns.Outputs[Leader](t) {
			led = l.Term
			clear(terms)
		}
		for _, m := range turns.Sent[AppendEntries](t) {
			for i, e := range m.Entries {
				terms[m.PrevIndex+1+uint64(i)] = e.Term
			}
		}
		for _, m := range turns.Sent[InstallSnapshot](t) {
			n := m.Snapshot
			if want := (Snapshot{n.Index, cmp.Or(terms[n.Index], n.Term), known[n.Index]}); m != (InstallSnapshot{led, want}) {
				return accuse(s, t, "parted", "offered the wrong snapshot. Expected in term %d: %s. Yours, in term %d: %s.", led, sim.Show(want), m.Term, sim.Show(n))
			}
		}
	}
	return nil
}
