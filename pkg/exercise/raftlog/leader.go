package raftlog

import (
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/internal/backtrack"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// cluster is a cluster that the student's server leads. Its followers are actors.
type cluster struct {
	*play.Stage
	followers []sim.ID
	term      uint64          // of the latest AppendEntries; 0 until the election is over
	agree     [servers]uint64 // up to here a follower's log matches the leader's
	refusals  []play.Line
	silent    bool        // the followers say only what they are told to
	held      []play.Line // the answers that silent followers have not sent
}

// startLeader gives the student's server a log from an earlier leader, with the given number of
// entries committed, and has it elected. Its followers lack so many entries at the end of that log.
func startLeader(s *play.Stage, log []Entry, committed int, lacking ...int) *cluster {
	c := &cluster{Stage: s, followers: s.Others()}
	for i, n := range lacking {
		c.agree[c.followers[i]] = uint64(len(log) - n)
	}
	s.Talk("Server", &play.Cast{Answers: c.answer})
	term, predecessor := 5+s.Rand.Uint64N(20), s.Others()[0]
	s.Ask(predecessor, message(term, log, 0, len(log), committed))
	if committed > 1 {
		s.Ask(predecessor, message(term, log, 0, 1, 1)) // this message was slow
	}
	c.awaitElection()
	return c
}

// answer returns what a follower says to the leader.
func (c *cluster) answer(me, from sim.ID, message any) []play.Line {
	line := play.Line{From: me, To: from, After: ms}
	switch m := message.(type) {
	case RequestVote:
		line.Message = Vote{Term: m.Term, Granted: true}
		return []play.Line{line}
	case AppendEntries:
		c.term = m.Term
		if m.PrevIndex > c.agree[me] {
			line.Message = Appended{m.Term, false, m.PrevIndex}
			c.refusals = append(c.refusals, line)
		} else {
			line.Message = Appended{m.Term, true, end(m)}
			c.agree[me] = max(c.agree[me], end(m))
		}
		if !c.silent {
			return []play.Line{line}
		}
		c.held = append(c.held, line)
	}
	return nil
}

func (c *cluster) awaitElection() {
	if !c.Within(2*time.Second, func() bool { return c.term > 0 }) {
		c.Report(c.Accuse(c.Now(), "unelected", "has the votes of all servers, but has sent no AppendEntries as a leader within 2 seconds."))
	}
}

// propose gives the leader a command, and lets some time pass.
func (c *cluster) propose(command int, wait time.Duration) {
	c.Request(c.Student, Propose{command})
	c.Run(wait)
}

// repair gives each follower a log that differs from the leader's from some entry on. With every
// other seed, the leader is cut off at first, and then messages get lost for a second. With the
// others, the logs are longer, and either commands keep coming or late refusals follow the repair.
func repair(s *play.Stage) *play.Problem {
	lossy, loaded := s.Config.Seed%2 == 0, s.Config.Seed%4 == 3
	log := entries(10, 1, 1, 2, 4, 4, 4, 4, 4, 4)
	if lossy {
		log = log[:5]
	}
	c := startLeader(s, log, 2, len(log), 1, s.Rand.IntN(len(log)), s.Rand.IntN(len(log)))
	if lossy {
		s.Cut(s.Student)
		s.Run(s.Between(0, 2*time.Second))
		s.Heal()
		s.SetLinks(sim.Link{Latency: sim.Constant(ms), Loss: 0.2, Duplicate: 0.1})
	}
	deadline, kind, load := s.Now()+1500*ms, "unrepaired", ""
	c.propose(50, ms)
	last := uint64(len(observe(s).log))
	isBehind := func(id sim.ID) bool { return c.agree[id] < last }
	repaired := func() bool { return !slices.ContainsFunc(c.followers, isBehind) }
	for loaded && !repaired() && s.Now() < deadline-100*ms && !s.Failed() {
		kind, load = "unrepaired under load", " with a new command every 2 ms"
		c.propose(52, 2*ms)
	}
	if lossy && !s.Within(time.Second, repaired) {
		s.SetLinks(sim.Link{Latency: sim.Constant(ms)})
	}
	if s.Within(max(0, deadline-s.Now()), repaired); !repaired() {
		behind := c.followers[slices.IndexFunc(c.followers, isBehind)]
		heard := backtrack.Last(s.Events(), func(e sim.Event) bool { return e.Kind == sim.EventDeliver && e.Peer == behind })
		p := s.Accuse(s.Now(), kind, "has led for 1.5 seconds%s, but has not brought the log of S%d up to date. Expected matching entries: %d. Yours: %d.",
			load, behind+1, last, c.agree[behind])
		s.Report(p.Blame(s.Student, heard.Step))
	}
	if !lossy && !loaded {
		c.refuseLate()
	}
	return s.Problem
}

// refuseLate repeats a refusal after all logs are repaired, and gives the leader a command much
// later. Then a follower refuses many messages of an earlier term, in this term and in the next.
func (c *cluster) refuseLate() {
	c.Run(5 * ms)
	if len(c.refusals) > 0 {
		no := c.refusals[c.Rand.IntN(len(c.refusals))]
		c.Say(no.From, no.To, no.Message)
	}
	c.Run(shortWhile + 60*ms)
	c.propose(51, 60*ms)
	c.ApplyRules()
	refuse := func() {
		for range 12 { // more than it has entries
			c.Say(c.followers[0], c.Student, Appended{Term: c.term})
		}
		c.Run(60 * ms)
	}
	refuse()
	c.reelect()
	refuse()
}

// commit has one follower confirm a command at once, and another one late. What the
// others say in between must not count. Then an old answer comes after a newer one.
func commit(s *play.Stage) *play.Problem {
	c := startLeader(s, nil, 0)
	s.Run(60 * ms) // the leader must survive a heartbeat after its followers have confirmed an empty log
	c.silent = true
	c.propose(7, ms)
	p, first := c.followers, uint64(len(observe(s).log))
	s.Ask(p[0], Appended{c.term, true, first})
	s.Ask(p[0], Appended{c.term, true, first})
	s.Ask(p[1], Appended{c.term - 1, true, first})
	s.Ask(p[2], Appended{c.term, true, first - 1})
	s.Ask(p[3], Appended{c.term, true, first})
	s.Run(60 * ms)
	c.propose(8, ms)
	s.Ask(p[0], Appended{c.term, true, first + 1})
	s.Ask(p[0], Appended{c.term, true, first}) // this answer was slow
	s.Ask(p[3], Appended{c.term, true, first + 1})
	s.Ask(p[0], Appended{c.term, true, first + 1})
	s.Ask(p[1], Appended{c.term - 1, false, 1})
	c.improvise(false)
	return s.Problem
}

// improvise gives the leader commands, and its followers' answers late, twice or never. With
// elections, it loses and regains its office.
func (c *cluster) improvise(elections bool) {
	c.ApplyRules()
	c.silent = true
	for i := 0; i < 120 && !c.Failed(); i++ {
		switch n := c.Rand.IntN(16); {
		case n == 0 && elections:
			c.reelect()
		case n < 4 || len(c.held) == 0:
			c.propose(1+c.Rand.IntN(3), 3*ms)
		default:
			line := c.held[len(c.held)-1-c.Rand.IntN(min(16, len(c.held)))]
			c.Say(line.From, line.To, line.Message)
			c.Run(3 * ms)
		}
	}
}

// reelect lets another leader take over, and waits until the student's server leads again. If the
// followers were silent, the other leader may replace entries that are not committed.
func (c *cluster) reelect() {
	w, others := observe(c.Stage), c.Others()
	term, log, kept := c.term+1, w.log, len(w.log)
	if c.silent && c.Rand.Bool(0.5) {
		kept -= c.Rand.IntN(kept - min(kept, int(w.allowed)) + 1)
		log = slices.Concat(log[:kept], entries(12, term))
	}
	c.Say(others[0], c.Student, message(term, log, kept, len(log), 0))
	c.Ask(others[1], Appended{term, false, uint64(kept)})
	c.term, c.silent = 0, true
	for id := range c.agree {
		c.agree[id] = uint64(max(0, len(log)-c.Rand.IntN(3)))
	}
	c.awaitElection()
}

// oldTerms is the paper's Figure 8: all servers have the leader's entries of earlier terms.
func oldTerms(s *play.Stage) *play.Problem {
	c := startLeader(s, entries(10, 1, 2, 2+s.Rand.Uint64N(3)), s.Rand.IntN(3), 0, 0, 0, 0)
	s.Run(s.Between(150*ms, 300*ms))
	c.commitAll()
	c.improvise(true)
	return thenLarge(s, longLeader)
}

// longLeader has the leader commit many entries of an earlier term together with one of its own.
func longLeader(s *play.Stage) {
	startLeader(s, longLog(1000, 1), 0, 0, 0, 0, 0).commitAll()
}

// commitAll gives the leader a command, which its followers confirm as soon as they get it.
func (c *cluster) commitAll() {
	c.propose(50, 200*ms)
	if w := observe(c.Stage); w.applied < w.last() {
		c.Report(c.Accuse(c.Now(), "stuck", "has not applied entry %d, although its followers confirm every entry that they get.", w.last()))
	}
}
