package raftrecovery

import (
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/internal/backtrack"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// followers are actors that elect the student's server. Two of them confirm all entries. The
// laggard has none, and every snapshot for it gets lost.
type followers struct {
	*play.Stage
	helpers    []sim.ID
	laggard    sim.ID
	voting     bool
	stood, led uint64 // the latest terms in which the server was a candidate, and the leader
	offered    bool
}

func startCandidate(s *play.Stage) *followers {
	others := s.Others()
	f := &followers{Stage: s, helpers: others[:2], laggard: others[2]}
	s.Talk("Server", &play.Cast{Answers: f.answer})
	return f
}

func (f *followers) answer(me, from sim.ID, message any) []play.Line {
	say := func(answer any) []play.Line { return []play.Line{{From: me, To: from, After: ms, Message: answer}} }
	switch m := message.(type) {
	case RequestVote:
		if f.stood = m.Term; f.voting {
			return say(Vote{Term: m.Term, Granted: true})
		}
	case AppendEntries:
		if f.led = m.Term; slices.Contains(f.helpers, me) {
			return say(Appended{Term: m.Term, Success: true, Index: end(m)})
		} else if me == f.laggard && m.PrevIndex > 0 {
			return say(Appended{Term: m.Term, Index: 1})
		}
	case InstallSnapshot:
		f.offered = f.offered || me == f.laggard
	}
	return nil
}

// commit elects the server, gives it n commands, and returns how many entries it has applied.
func (f *followers) commit(n int) (applied uint64) {
	f.voting = true
	f.Within(2*time.Second, func() bool { return f.led > 0 })
	for command := range n {
		f.Request(f.Student, Propose{Command: command + 1})
		f.Run(5 * ms)
	}
	f.Run(200 * ms)
	for range play.Outputs[Applied](f.Stage) {
		applied++
	}
	if applied < uint64(n) {
		const text = "did not apply all its commands, although a majority grants it every vote and confirms every entry. Expected number: %d. Yours: %d."
		f.Report(f.Accuse(f.Now(), "other", text, n, applied))
	}
	return applied
}

// own crashes the server at each point while it starts an election, and then as a leader that
// has applied a few commands.
func own(s *play.Stage) *play.Problem {
	f := startCandidate(s)
	tempt := func() {
		s.Reboot(s.Student)
		if f.stood > 0 {
			s.Ask(s.Others()[0], RequestVote{Term: f.stood, LastIndex: 9, LastTerm: f.stood})
		}
	}
	s.Run(ms)
	for effects := range 6 {
		s.Apply(sim.CrashAfter(0, s.Student, 1+effects))
		s.Run(310 * ms)
		tempt()
	}
	last := f.commit(1 + s.Rand.IntN(5))
	tempt()
	probe := AppendEntries{Term: f.led + 1, PrevIndex: last, PrevTerm: f.led}
	if s.Ask(f.helpers[0], probe) != (Appended{Term: probe.Term, Success: true, Index: last}) {
		p := s.Accuse(s.Now(), "unowned", "did not confirm entry %d after its restart, although it had applied that entry as the leader.", last)
		s.Report(p.Blame(s.Student, backtrack.Received[Propose](s.Events(), s.Student)))
	}
	return s.Problem
}

// offerAgain checks that a leader keeps offering its snapshot to a follower that needs
// it. With every eighth seed, commands keep coming meanwhile.
func offerAgain(s *play.Stage) *play.Problem {
	f := startCandidate(s)
	f.commit(Most + s.Rand.IntN(6))
	s.Ask(f.laggard, Appended{Term: f.led, Index: 1}) // an old refusal comes again
	f.offered = false
	kind, load := "stuck", ""
	for i := 0; i < 200 && !f.offered; i++ {
		if s.Config.Seed%8 == 0 {
			kind, load = "stuck under load", " with a new command every 5 ms"
			s.Request(s.Student, Propose{Command: 1})
		}
		s.Run(5 * ms)
	}
	if !f.offered {
		p := s.Accuse(s.Now(), kind, "has led for a second%s, but has sent S%d no snapshot, although S%[2]d has confirmed none of its entries.", load, f.laggard+1)
		s.Report(p.Blame(s.Student, backtrack.Sent[InstallSnapshot](s.Events(), s.Student)))
	}
	return s.Problem
}
