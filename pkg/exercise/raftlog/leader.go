package raftlog

import (
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/internal/backtrack"
	"github.com/faultline-go/faultline/pkg/exercise/internal/largecase"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// cluster is a cluster that S1 leads; its followers are actors.
type cluster struct {
	*play.Stage
	term     uint64 // 0: S1 does not lead yet
	commit   uint64 // as S1 tells it
	log      []Entry
	agree    [servers]uint64 // up to here a follower's log matches S1's; at most len(log)
	silent   bool            // the followers say only what they are told to
	no       play.Line       // the latest refusal
	empty    uint64          // 1 if S1 has begun its term with an empty entry (§8), else 0
	withheld bool            // the followers do not confirm that entry before a command comes
	held     []play.Line     // the answers that silent followers have not sent
	match    [servers]uint64 // what a follower has confirmed to S1 in this term, during improvise
	latest   [servers]uint64 // the confirmation that arrived last, which may be lower
}

// startLeader gives S1 a log from an earlier leader, with the given number of entries
// committed, and has it elected. The logs of S2 to S5 match that log up to the indices
// in agree.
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
	c.awaitElection()
	return c
}

// answer is what a follower says to S1. It notes a problem if S1 has sent something
// that is not in its log.
func (c *cluster) answer(me, _ sim.ID, message any) []play.Line {
	line := play.Line{From: me, After: ms}
	switch m := message.(type) {
	case RequestVote:
		line.Message = Vote{Term: m.Term, Granted: true}
		return []play.Line{line}
	case AppendEntries:
		end := m.PrevIndex + uint64(len(m.Entries))
		if c.term == 0 && end == uint64(len(c.log))+1 {
			c.log, c.empty = append(slices.Clip(c.log), Entry{Term: m.Term}), 1
		}
		c.term, c.commit = m.Term, m.Commit
		all := append([]Entry{{}}, c.log...)
		if end >= uint64(len(all)) || all[m.PrevIndex].Term != m.PrevTerm || !slices.Equal(all[m.PrevIndex+1:end+1], m.Entries) {
			wrong := play.Wrong(c.Now(), "garbled", "S1 sent S%d an AppendEntries with PrevIndex %d that does not fit its own log. %s", me+1, m.PrevIndex, garbled(m, all))
			c.Report(wrong.Blame(0, backtrack.Sent[AppendEntries](c.Events(), 0)))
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
	if line.Message == nil {
		return nil
	}
	if c.silent {
		c.held = append(c.held, line)
		return nil
	}
	return []play.Line{line}
}

// garbled says how a message differs from a log that begins with an empty entry at index 0.
func garbled(m AppendEntries, log []Entry) string {
	switch {
	case m.PrevIndex >= uint64(len(log)):
		return fmt.Sprintf("Its log ends at index %d.", len(log)-1)
	case log[m.PrevIndex].Term != m.PrevTerm:
		return fmt.Sprintf("Expected PrevTerm: %d. Yours: %d.", log[m.PrevIndex].Term, m.PrevTerm)
	}
	return "Entries must be the ones that follow that index."
}

// heardIn returns the last step in which S1 received a message from a follower.
func (c *cluster) heardIn(from sim.ID) uint64 {
	return backtrack.Last(c.Events(), func(e sim.Event) bool {
		return e.Kind == sim.EventDeliver && e.Node == 0 && e.Peer == from
	}).Step
}

// propose gives S1 a command.
func (c *cluster) propose(command int) {
	c.log = append(slices.Clip(c.log), Entry{Term: c.term, Command: command})
	c.withheld = false
	c.Request(0, Propose{command})
}

// repair gives each follower a log that differs from S1's from some entry on. With
// every other seed messages get lost until shortly before the end. With the others, either
// commands keep coming, or another one follows the repair and a refusal comes once more.
func repair(s *play.Stage) *play.Problem {
	agree := []uint64{0, 2, 2, 3, 4}
	s.Rand.Shuffle(len(agree), func(i, j int) { agree[i], agree[j] = agree[j], agree[i] })
	c := startLeader(s, entries(10, 1, 1, 2, 4, 4), 2, agree[1:]...)
	if s.Config.Seed%2 == 0 {
		s.SetLinks(sim.Link{Latency: sim.Constant(ms), Loss: 0.2})
	}
	c.propose(50)
	last := uint64(len(c.log))
	repaired := func() bool { return slices.Min(c.agree[1:]) >= last }
	end, kind, load := s.Now()+1400*ms, "unrepaired", ""
	for s.Config.Seed%4 == 3 && !repaired() && s.Now() < end && !s.Failed() {
		kind, load = "unrepaired under load", " with a new command every 2 ms"
		c.propose(52)
		s.Run(2 * ms)
	}
	if !s.Within(end-s.Now(), repaired) {
		s.SetLinks(sim.Link{Latency: sim.Constant(ms)})
	}
	if !s.Within(100*ms, repaired) {
		behind := sim.ID(1 + slices.Index(c.agree[1:], slices.Min(c.agree[1:])))
		wrong := play.Wrong(s.Now(), kind, "S1 has led for 1.5 seconds%s, but has not brought the log of S%d up to date. Expected matching entries: %d. Yours: %d.", load, behind+1, last, c.agree[behind])
		s.Report(wrong.Blame(0, c.heardIn(behind)))
	}
	if s.Config.Seed%4 == 1 && !s.Failed() {
		c.expectOnlyNew()
	}
	if s.Config.Seed%4 == 1 && c.no.Message != nil {
		c.refuseLate()
	}
	return s.Problem
}

// expectOnlyNew gives S1 a command long after all followers have confirmed its log. Of the
// confirmed entries, S1 may send only the last one again.
func (c *cluster) expectOnlyNew() {
	confirmed := uint64(len(c.log))
	c.Run(500 * ms)
	c.News()
	c.propose(51)
	c.Run(120 * ms)
	for _, e := range c.News() {
		m, _ := e.Value.(AppendEntries)
		if e.Kind == sim.EventSend && e.Peer != 0 && len(m.Entries) > 0 && m.PrevIndex+1 < confirmed {
			wrong := play.Wrong(e.At, "wasteful", "S1 sent S%d entries that S%[1]d had confirmed long before. Expected PrevIndex: %d. Yours: %d.", e.Peer+1, confirmed, m.PrevIndex)
			c.Report(wrong.Blame(0, e.Step))
			return
		}
	}
}

// refuseLate repeats a refusal after all logs are repaired. S1 may go back, but then it must
// stop at the start of its log, even if a follower refuses many messages of an earlier term.
func (c *cluster) refuseLate() {
	c.Run(5 * ms)
	c.News()
	c.Say(c.no.From, 0, c.no.Message)
	c.Run(60 * ms)
	wentBack := slices.ContainsFunc(c.News(), func(e sim.Event) bool {
		m, ok := e.Value.(AppendEntries)
		return ok && e.Peer == c.no.From && m.PrevIndex < uint64(len(c.log))
	})
	if !wentBack {
		return
	}
	follower := c.no.From
	refuse := func() {
		for range len(c.log) + 1 {
			c.Say(follower, 0, refusal(c.term, 0))
		}
		c.Run(60 * ms)
	}
	if refuse(); !c.Failed() {
		c.reelect(len(c.log)) // in the new term, the follower has confirmed nothing
		refuse()
	}
}

// commit has one follower confirm a command at once, and another one late. What the
// others say in between must not count. Then an old answer comes after a newer one.
func commit(s *play.Stage) *play.Problem {
	c, p := startLeader(s, nil, 0), s.Others()
	// S1 must survive a heartbeat after its followers have confirmed an empty log.
	s.Run(60 * ms)
	first := c.empty + 1 // the index of the command
	c.silent = true
	c.propose(7)
	s.Run(ms)
	expectApplied(s, "alone", "no other server has it yet")
	const reason = "only one other server has confirmed it in this term"
	s.Ask(p[0], Appended{c.term, true, first})
	expectApplied(s, "half", reason)
	s.Ask(p[0], Appended{c.term, true, first})
	expectApplied(s, "repeatedly", reason)
	s.Ask(p[1], Appended{c.term - 1, true, first})
	expectApplied(s, "outdated", reason)
	s.Ask(p[2], Appended{c.term, true, first - 1})
	expectApplied(s, "partial", reason)
	s.Ask(p[3], Appended{c.term, true, first})
	expectApplied(s, "again", "three of five servers have its first command", 7)
	s.Run(150 * ms)
	if c.commit != first {
		wrong := play.Wrong(s.Now(), "secret", "S1 does not tell its followers what it has committed. Expected Commit: %d. Yours: %d.", first, c.commit)
		s.Report(wrong.Blame(0, backtrack.Sent[AppendEntries](c.Events(), 0)))
	}
	c.propose(8)
	s.Run(ms)
	s.Ask(p[0], Appended{c.term, true, first + 1})
	s.Ask(p[0], Appended{c.term, true, first}) // this answer was slow
	s.Ask(p[3], Appended{c.term, true, first + 1})
	if len(applied(s)) < 2 { // S1 may wait for the reply to its next heartbeat
		s.Ask(p[0], Appended{c.term, true, first + 1})
	}
	if len(applied(s)) < 2 {
		wrong := play.Wrong(s.Now(), "forgotten", "S1 has not applied a command that S%d and S%d have confirmed, after an older reply from S%[1]d arrived late.", p[0]+1, p[3]+1)
		s.Report(wrong.Blame(0, c.heardIn(p[0])))
	}
	if s.Ask(p[1], Appended{c.term - 1, false, 1}) != nil {
		wrong := play.Wrong(s.Now(), "outdated", "S1 acted on a refusal from an earlier term.")
		s.Report(wrong.Blame(0, c.heardIn(p[1])))
	}
	c.improvise(false)
	return s.Problem
}

// improvise goes on from a leader whose whole log is committed. It gets commands, and
// answers come late, twice or never. With elections, it loses and regains its office.
// It may apply what a majority has, and must once two followers have sent the same reply,
// unless an older one has arrived in between.
func (c *cluster) improvise(elections bool) {
	committed, due := len(c.log), len(c.log)
	confirmer := map[Appended]sim.ID{}
	c.silent = true
	for i := 0; i < 120 && c.Problem == nil; i++ {
		switch n := c.Rand.IntN(16); {
		case n == 0 && elections:
			c.reelect(committed)
		case n < 4 || len(c.held) == 0:
			c.propose(1 + c.Rand.IntN(3))
			c.Run(3 * ms)
		default:
			line := c.held[len(c.held)-1-c.Rand.IntN(min(16, len(c.held)))]
			c.Say(line.From, 0, line.Message)
			c.Run(3 * ms)
			if m := line.Message.(Appended); m.Success && m.Term == c.term {
				c.match[line.From] = max(c.match[line.From], m.Index)
				c.latest[line.From] = m.Index
				other := confirmer[m]
				if other != line.From && c.latest[other] >= m.Index && int(m.Index) > due && c.log[m.Index-1].Term == c.term {
					due = int(m.Index)
				}
				confirmer[m] = line.From
			}
		}
		if n := int(slices.Sorted(slices.Values(c.match[:]))[servers-2]); n > committed && c.log[n-1].Term == c.term {
			committed = n
		}
		reason := fmt.Sprintf("its followers' replies commit the log exactly up to index %d", committed)
		allowed := commands(c.log[:committed])
		count := max(len(commands(c.log[:due])), min(len(applied(c.Stage)), len(allowed)))
		expectApplied(c.Stage, "history", reason, allowed[:count]...)
		if int(c.commit) > committed {
			wrong := play.Wrong(c.Now(), "history", "S1 sends Commit %d, although %s.", c.commit, reason)
			c.Report(wrong.Blame(0, backtrack.Sent[AppendEntries](c.Events(), 0)))
		}
	}
}

// reelect lets another leader take over, which may replace entries that are not
// committed, and waits until S1 leads again.
func (c *cluster) reelect(committed int) {
	term, log, kept := c.term+1, c.log, len(c.log)
	if c.Rand.Bool(0.5) {
		kept = committed + c.Rand.IntN(kept-committed+1)
		log = slices.Concat(log[:kept], entries(12, term))
	}
	c.Say(1, 0, message(term, log, kept, len(log), 0))
	c.Say(2, 0, Appended{term, false, uint64(kept)})
	if c.Run(5 * ms); c.term == term {
		wrong := play.Wrong(c.Now(), "history", "S1 is not the leader of term %d, but has sent an AppendEntries.", term)
		c.Report(wrong.Blame(0, backtrack.Sent[AppendEntries](c.Events(), 0)))
	}
	*c = cluster{Stage: c.Stage, log: log, silent: true, held: c.held}
	for id := range c.agree {
		c.agree[id] = uint64(len(log) - c.Rand.IntN(3))
	}
	c.awaitElection()
}

func (c *cluster) awaitElection() {
	if !c.Within(2*time.Second, func() bool { return c.term > 0 }) {
		wrong := play.Wrong(c.Now(), "unelected", "S1 has the votes of all servers, but has sent no AppendEntries as a leader within 2 seconds.")
		c.Report(wrong.Blame(0, play.LastStep))
	}
}

// oldTerms is the paper's Figure 8: S1 leads, and all have entries of earlier terms.
func oldTerms(s *play.Stage) *play.Problem {
	c := startLeader(s, entries(10, 1, 2, 2+s.Rand.Uint64N(3)), 0, 3, 3, 3, 3)
	expectApplied(s, "hasty", "no leader has reported its entries as committed")
	s.Run(s.Between(150*ms, 300*ms))
	expectApplied(s, "counted", "no entry of its own term has reached a majority")
	c.propose(50)
	s.Run(200 * ms)
	expectApplied(s, "again", "all servers have the last entry, which is from S1's own term", 10, 11, 12, 50)
	c.improvise(true)
	large(s, longLeader)
	return s.Problem
}

// longLeader has S1 commit many entries of an earlier term together with one of its own.
func longLeader(s *play.Stage) {
	c := startLeader(s, longLog(1000, 1), 0, largecase.Size, largecase.Size, largecase.Size, largecase.Size)
	c.propose(50)
	s.Run(200 * ms)
	expectAllApplied(s, c.log)
}

// together runs five servers under one of three kinds of fault.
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
	case 0: // messages get lost, duplicated and delayed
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
	case 2: // two leaders crash for good while their commands are in flight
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
