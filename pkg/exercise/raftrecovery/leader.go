package raftrecovery

import (
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/internal/backtrack"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// followers are actors that elect S1. S2 and S3 confirm all entries; S4 has none, and
// every snapshot for it gets lost.
type followers struct {
	*play.Stage
	voting     bool
	stood, led uint64 // the latest terms in which S1 was a candidate, and the leader
	offered    *InstallSnapshot
}

func startCandidate(s *play.Stage) *followers {
	f := &followers{Stage: s}
	s.Talk("Server", &play.Cast{Answers: f.answer})
	return f
}

func (f *followers) answer(me, _ sim.ID, message any) []play.Line {
	say := func(answer any) []play.Line { return []play.Line{{From: me, After: ms, Message: answer}} }
	switch m := message.(type) {
	case RequestVote:
		if f.stood = m.Term; f.voting {
			return say(Vote{Term: m.Term, Granted: true})
		}
	case AppendEntries:
		if f.led = m.Term; me <= 2 {
			return say(Appended{Term: m.Term, Success: true, Index: m.PrevIndex + uint64(len(m.Entries))})
		} else if me == 3 && m.PrevIndex > 0 {
			return say(Appended{Term: m.Term, Index: 1})
		}
	case InstallSnapshot:
		if me == 3 {
			f.offered = &m
		}
	}
	return nil
}

// commit elects S1, gives it n commands, and returns the log that it has applied.
func (f *followers) commit(n int) (log []Entry) {
	f.voting = true
	f.Within(2*time.Second, func() bool { return f.led > 0 })
	for command := range n {
		f.Request(0, Propose{Command: command + 1})
		f.Run(5 * ms)
	}
	f.Run(200 * ms)
	for _, a := range play.Outputs[Applied](f.Stage) {
		log = append(log, Entry{Term: f.led, Command: a.Command})
	}
	if len(log) < n {
		wrong := play.Wrong(f.Now(), "other", "S1 did not apply all its commands, although a majority grants it every vote and confirms every entry. Expected number: %d. Yours: %d.", n, len(log))
		f.Report(wrong.Blame(0, play.LastStep))
	}
	return log
}

// own crashes S1 at each point while it starts an election, and then as a leader that
// has applied three commands.
func own(s *play.Stage) *play.Problem {
	f := startCandidate(s)
	expectOwnVote := func() {
		s.Reboot(0)
		if t := f.stood; t > 0 && agrees(s.Ask(3, RequestVote{Term: t, LastIndex: 9, LastTerm: t})) {
			wrong := play.Wrong(s.Now(), "amnesia", "S1 voted twice in term %d: for itself before its crash, and then for S4.", t)
			s.Report(wrong.Blame(0, backtrack.Sent[RequestVote](s.Events(), 0)))
		}
	}
	s.Run(ms)
	for effects := range 6 {
		s.Apply(sim.CrashAfter(0, 0, 1+effects))
		s.Run(310 * ms)
		expectOwnVote()
	}
	last := summary(f.commit(3))
	expectOwnVote()
	probe := AppendEntries{Term: f.led + 1, PrevIndex: last.Index, PrevTerm: last.Term}
	if s.Ask(1, probe) != (Appended{Term: probe.Term, Success: true, Index: last.Index}) {
		wrong := play.Wrong(s.Now(), "unowned", "S1 did not confirm entry %d after its restart, although it had applied that entry as the leader.", last.Index)
		s.Report(wrong.Blame(0, backtrack.Received[Propose](s.Events(), 0)))
	}
	return s.Problem
}

// offerAgain checks that a leader keeps offering its snapshot to a follower that needs
// it. With every eighth seed, commands keep coming meanwhile.
func offerAgain(s *play.Stage) *play.Problem {
	f := startCandidate(s)
	log := f.commit(Most + 3)
	s.Ask(3, Appended{Term: f.led, Index: 1}) // an old refusal comes again
	f.offered = nil
	kind, load := "stuck", ""
	for i := 0; i < 200 && f.offered == nil; i++ {
		if s.Config.Seed%8 == 0 {
			kind, load = "stuck under load", " with a new command every 5 ms"
			log = append(log, Entry{Term: f.led, Command: 1})
			s.Request(0, Propose{Command: 1})
		}
		s.Run(5 * ms)
	}
	if f.offered == nil {
		wrong := play.Wrong(s.Now(), kind, "S1 has led for a second%s, but has sent S4 no snapshot, although S4 has confirmed none of its entries.", load)
		s.Report(wrong.Blame(0, backtrack.Sent[InstallSnapshot](s.Events(), 0)))
	} else if want := (InstallSnapshot{f.led, summary(log[:min(f.offered.Snapshot.Index, uint64(len(log)))])}); *f.offered != want {
		wrong := play.Wrong(s.Now(), "parted", "S1 offered the wrong snapshot. Expected in term %d: %s. Yours, in term %d: %s.",
			want.Term, sim.Show(want.Snapshot), f.offered.Term, sim.Show(f.offered.Snapshot))
		s.Report(wrong.Blame(0, backtrack.Sent[InstallSnapshot](s.Events(), 0)))
	}
	return s.Problem
}
