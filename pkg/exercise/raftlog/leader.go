package raftlog

import (
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// cluster is one that n0 leads; its followers are actors.
type cluster struct {
	*play.Stage
	term     uint64 // 0: n0 does not lead yet
	commit   uint64 // as n0 tells it
	log      []Entry
	agree    [servers]uint64 // up to here a follower's log is like n0's; at most len(log)
	silent   bool            // the followers say only what they are told to
	no       play.Line       // the latest refusal
	empty    uint64          // 1 if n0 has begun its term with an empty entry (§8), else 0
	withheld bool            // the followers do not confirm that entry before a command comes
}

// startLeader gives n0 a log from an earlier leader, with so many entries committed,
// and has it elected. The logs of n1 to n4 are like it up to the entries agree.
func startLeader(s *play.Stage, log []Entry, committed uint64, agree ...uint64) *cluster {
	c := &cluster{Stage: s, log: log, withheld: true}
	copy(c.agree[1:], agree)
	s.Talk("Server", &play.Cast{Answers: c.answer})
	term := 5 + s.Rand.Uint64N(20)
	s.Say(1, 0, AppendEntries{term, 0, 0, log, committed})
	if committed > 1 {
		s.Run(5 * ms)
		s.Say(1, 0, AppendEntries{term, 0, 0, log[:1], 1}) // this message was slow
	}
	if !s.Within(2*time.Second, func() bool { return c.term > 0 }) {
		s.Fail(s.Now(), "unelected", "server n0 has everybody's vote, and has sent no AppendEntries as a leader within 2 seconds.")
	}
	if 0 < c.commit && c.commit < committed {
		s.Fail(s.Now(), "lowered", "server n0 knew that %d entries are committed, and says Commit %d when it leads.", committed, c.commit)
	}
	return c
}

// answer is what a follower says to n0. It notes a problem if n0 has sent something
// that is not in its log.
func (c *cluster) answer(me, _ sim.ID, message any) []play.Line {
	line := play.Line{From: me, After: ms}
	switch m := message.(type) {
	case RequestVote:
		line.Message = Vote{Term: m.Term, Granted: true}
	case AppendEntries:
		end := m.PrevIndex + uint64(len(m.Entries))
		if c.term == 0 && end == uint64(len(c.log))+1 {
			c.log, c.empty = append(slices.Clip(c.log), Entry{Term: m.Term}), 1
		}
		c.term, c.commit = m.Term, m.Commit
		all := append([]Entry{{}}, c.log...)
		if end >= uint64(len(all)) || all[m.PrevIndex].Term != m.PrevTerm || !slices.Equal(all[m.PrevIndex+1:end+1], m.Entries) {
			c.Fail(c.Now(), "garbled", "server n0 has sent n%d %s, and its log is %v.", me, sim.Show(m), c.log)
		} else if m.PrevIndex > c.agree[me] {
			line.Message = Appended{m.Term, false, m.PrevIndex}
			c.no = line
		} else {
			if c.withheld && all[end].Term == m.Term {
				end--
			}
			c.agree[me] = max(c.agree[me], end)
			line.Message = Appended{m.Term, true, end}
		}
	}
	if line.Message == nil || c.silent {
		return nil
	}
	return []play.Line{line}
}

// propose gives n0 a command.
func (c *cluster) propose(command int) {
	c.log = append(slices.Clip(c.log), Entry{Term: c.term, Command: command})
	c.withheld = false
	c.Request(0, Propose{command})
}

// repair gives each follower a log that differs from n0's from some entry on. With
// every other seed messages get lost until shortly before the end; with the others a
// refusal comes once more.
func repair(s *play.Stage) *play.Problem {
	agree := []uint64{0, 2, 2, 3, 4}
	s.Rand.Shuffle(len(agree), func(i, j int) { agree[i], agree[j] = agree[j], agree[i] })
	c := startLeader(s, entries(10, 1, 1, 2, 4, 4), 2, agree[1:]...)
	if s.Config.Seed%2 == 0 {
		s.SetLinks(sim.Link{Latency: sim.Constant(ms), Loss: 0.2})
	}
	c.propose(50)
	last := uint64(len(c.log))
	repaired := func() bool { return slices.Min(c.agree[1:]) == last }
	if !s.Within(1400*ms, repaired) {
		s.SetLinks(sim.Link{Latency: sim.Constant(ms)})
	}
	if !s.Within(100*ms, repaired) {
		s.Fail(s.Now(), "unrepaired", "server n0 leads with %d entries. The followers' logs were like its own up to the entries %v, and after 1.5 seconds they are up to %v.", last, agree[1:], c.agree[1:])
	}
	if s.Config.Seed%2 == 1 && c.no.Message != nil {
		s.Run(5 * ms)
		s.News()
		s.Say(c.no.From, 0, c.no.Message)
		s.Run(60 * ms)
		for _, e := range s.News() {
			if m, ok := e.Value.(AppendEntries); ok && e.Peer == c.no.From && m.PrevIndex < last {
				s.Fail(e.At, "behind", "n%d has confirmed %d entries. Then an old refusal came again, and server n0 has sent it %s.", c.no.From, last, sim.Show(m))
			}
		}
	}
	return s.Problem
}

// commit has one follower confirm a command at once, and another one late. What the
// others say in between must not count. Then an old answer comes after a newer one.
func commit(s *play.Stage) *play.Problem {
	c, p := startLeader(s, nil, 0), s.Others()
	s.Run(10 * ms)
	first := c.empty + 1 // the index of the command
	c.silent = true
	c.propose(7)
	s.Run(ms)
	expectApplied(s, "alone", "no other server has command 7 yet")
	const reason = "only one other server has said that it has command 7"
	s.Ask(p[0], Appended{c.term, true, first})
	expectApplied(s, "half", reason)
	kind := []string{"repeatedly", "outdated", "partial"}[s.Config.Seed%3]
	for _, from := range p[1:3] {
		switch kind {
		case "repeatedly":
			s.Ask(p[0], Appended{c.term, true, first})
		case "outdated":
			s.Ask(from, Appended{c.term - 1, true, first})
		case "partial":
			s.Ask(from, Appended{c.term, true, first - 1})
		}
	}
	expectApplied(s, kind, reason)
	s.Ask(p[3], Appended{c.term, true, first})
	expectApplied(s, "again", "three of five servers have command 7", 7)
	s.Run(150 * ms)
	if c.commit != first {
		s.Fail(s.Now(), "secret", "server n0 has applied entry %d, and 150 ms later its messages do not say Commit %d.", first, first)
	}
	c.propose(8)
	s.Run(ms)
	s.Ask(p[0], Appended{c.term, true, first + 1})
	s.Ask(p[0], Appended{c.term, true, first}) // this answer was slow
	s.Ask(p[3], Appended{c.term, true, first + 1})
	if !slices.Contains(applied(s), 8) {
		s.Fail(s.Now(), "forgotten", "two other servers have said that they have command 8, one of them before an older answer came, and server n0 has not applied it.")
	}
	c.reelect(p)
	return s.Problem
}

// reelect has one follower confirm entries that another leader then replaces. When n0
// leads again, that confirmation must not count.
func (c *cluster) reelect(p []sim.ID) {
	kept, before := len(c.log), applied(c.Stage)
	for command := 9; command <= 11; command++ {
		c.propose(command)
		c.Run(ms)
	}
	c.Ask(p[0], Appended{c.term, true, uint64(len(c.log))})
	other := entries(12, c.term+1)
	c.Ask(p[1], AppendEntries{c.term + 1, uint64(kept), c.term, other, 0})
	*c = cluster{Stage: c.Stage, log: slices.Concat(c.log[:kept], other), withheld: true}
	c.Within(2*time.Second, func() bool { return c.term > 0 })
	c.silent = true
	c.propose(13)
	c.Run(ms)
	c.Ask(p[3], Appended{c.term, true, uint64(len(c.log))})
	expectApplied(c.Stage, "outdated", "in this term only one other server has confirmed anything", before...)
}

// oldTerms is the paper's Figure 8: n0 leads, and all have entries of earlier terms.
func oldTerms(s *play.Stage) *play.Problem {
	c := startLeader(s, entries(10, 1, 2, 2+s.Rand.Uint64N(3)), 0, 3, 3, 3, 3)
	expectApplied(s, "hasty", "no leader has said that they are committed")
	s.Run(s.Between(150*ms, 300*ms))
	expectApplied(s, "counted", "they are of earlier terms: a server whose last entry is of a term in between could still be elected and replace them (Figure 8 of the paper)")
	c.propose(50)
	s.Run(200 * ms)
	expectApplied(s, "again", "everybody has the last entry, which is of n0's own term", 10, 11, 12, 50)
	return s.Problem
}

// together has one of three things go wrong among five servers.
func together(s *play.Stage) *play.Problem {
	s.Open(nil, func(sim.ID) string { return "Server" })
	c := &play.Clients{
		Stage:   s,
		Leads:   func(output any) (uint64, bool) { l, ok := output.(Leader); return l.Term, ok },
		Ask:     func(command int) any { return Propose{command} },
		Applies: func(output any) (uint64, int, bool) { a, ok := output.(Applied); return a.Index, a.Command, ok },
	}
	c.Propose(2, 20*ms)
	switch old, _ := c.Leader(); s.Config.Seed % 3 {
	case 0: // messages get lost, doubled and delayed
		s.SetLinks(sim.Link{Latency: sim.Uniform(2*ms, 30*ms), Loss: 0.15, Duplicate: 0.2})
		c.Propose(8, 120*ms)
	case 1: // two leaders are cut off, the first with commands that it cannot commit
		s.Cut(old, (old+1)%servers)
		for range 3 {
			c.Give(old)
		}
		second, _ := c.Successor(old)
		c.Propose(3, 20*ms)
		s.Run(100 * ms)
		s.Heal()
		s.Cut(second)
		c.Successor(second)
		c.Propose(1, 20*ms)
	case 2: // two leaders crash for good while their commands are under way
		for range 2 {
			c.Propose(2, 20*ms)
			leader, _ := c.Leader()
			c.Give(leader)
			s.Run(s.Between(0, 12*ms))
			s.Crash(leader)
		}
		c.Propose(2, 20*ms)
	}
	c.Finish()
	expectOrder(s)
	return s.Problem
}
