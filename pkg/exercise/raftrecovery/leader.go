package raftrecovery

import (
	"fmt"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// followers are actors that elect n0. n1 and n2 confirm all entries; n3 has none, and
// every snapshot for it gets lost.
type followers struct {
	*play.Stage
	voting     bool
	stood, led uint64 // the latest terms in which n0 was a candidate, and the leader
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

// commit elects n0, gives it n commands, and returns the log that it has applied.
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
		f.Fail(f.Now(), "other", "server n0 has the votes of all servers and received %d commands, which two other servers have confirmed, but it has applied only %d.", n, len(log))
	}
	return log
}

// own crashes n0 at each point while it starts an election, and then as a leader that
// has applied three commands.
func own(s *play.Stage) *play.Problem {
	f := startCandidate(s)
	expectOwnVote := func() {
		s.Reboot(0)
		if t := f.stood; t > 0 {
			refused := func(answer any) bool { v, ok := answer.(Vote); return ok && !v.Granted }
			s.Expect(3, RequestVote{Term: t, LastIndex: 9, LastTerm: t}, refused, "amnesia", fmt.Sprintf("before its crash it had voted for itself in term %d", t))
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
	s.Expect(1, AppendEntries{Term: f.led + 1, PrevIndex: last.Index, PrevTerm: last.Term}, Appended{Term: f.led + 1, Success: true, Index: last.Index},
		"unowned", "before its crash it was the leader and had applied that entry")
	return s.Problem
}

// offerAgain checks that a leader keeps offering its snapshot to a follower that needs
// it.
func offerAgain(s *play.Stage) *play.Problem {
	f := startCandidate(s)
	log := f.commit(Most + 3)
	s.Ask(3, Appended{Term: f.led, Index: 1}) // an old refusal comes again
	f.offered = nil
	if !s.Within(time.Second, func() bool { return f.offered != nil }) {
		s.Fail(s.Now(), "stuck", "server n0 is the leader and has applied %d entries. n3 has confirmed nothing, but n0 has not sent it a snapshot for a second.", len(log))
	} else if want := (InstallSnapshot{f.led, summary(log[:min(f.offered.Snapshot.Index, uint64(len(log)))])}); *f.offered != want {
		s.Fail(s.Now(), "parted", "server n0 has sent %s instead of %s.", sim.Show(*f.offered), sim.Show(want))
	}
	return s.Problem
}
