package raftelection

import (
	"slices"

	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// conversation is a run in which actors talk to the student's server.
type conversation struct {
	*play.Stage
	index, last uint64   // where the server's log ends at the start
	current     uint64   // its term, as far as the actors know
	told        uint64   // the term of their latest message
	stands      []uint64 // the terms in which it has asked for votes
}

// termOf is 0 for a message that is not of the task, such as a pre-vote.
func termOf(message any) uint64 {
	switch m := message.(type) {
	case RequestVote:
		return m.Term
	case Vote:
		return m.Term
	case Heartbeat:
		return m.Term
	}
	return 0
}

// startFollower gives the student's server a log of a few entries. The others are actors,
// and the term is one of which it has not heard.
func startFollower(s *play.Stage) (c *conversation, actors []sim.ID, term uint64) {
	c = &conversation{Stage: s, stands: []uint64{0}}
	s.Talk("Server", &play.Cast{
		Understudy: s.Nodes["Server"],
		Knows:      func(message any) bool { return termOf(message) > 0 },
		Answers: func(_, _ sim.ID, message any) []play.Line {
			if message != (Vote{Term: c.told}) { // such a refusal may only echo the request's term
				c.current = termOf(message)
			}
			if m, ok := message.(RequestVote); ok && m.Term != c.candidacy() {
				c.stands = append(c.stands, m.Term)
			}
			return nil
		},
	})
	c.index, c.last = 3+s.Rand.Uint64N(3), 2+s.Rand.Uint64N(3)
	for i := range c.index {
		s.Request(s.Student, Entry{min(1+2*i, c.last), int(i) + 1})
		s.Run(ms)
	}
	return c, s.Others(), 6 + s.Rand.Uint64N(20)
}

func (c *conversation) candidacy() uint64 { return c.stands[len(c.stands)-1] }

// request is that of a candidate whose log ends as the server's did at the start.
func (c *conversation) request(term uint64) RequestVote { return RequestVote{term, c.index, c.last} }

// tell has the actors send the server a message, one after the other.
func (c *conversation) tell(message any, from ...sim.ID) {
	for _, id := range from {
		c.told = termOf(message)
		c.current = max(c.current, c.told)
		c.Say(id, c.Student, message)
		c.Run(4 * ms)
	}
}

// awaitCandidacy gives the server the time to start an election, and returns its term.
func (c *conversation) awaitCandidacy() uint64 {
	for n, i := len(c.stands), 0; i < 32 && len(c.stands) == n; i++ {
		c.Run(10 * ms)
	}
	return c.current
}

// reboot crashes the server so many times. Then a very old request invites it to say its term.
func (c *conversation) reboot(times int) {
	for range times {
		c.Reboot(c.Student)
	}
	c.tell(RequestVote{Term: 1}, c.Other(1))
}

// improvise sends the server messages of earlier, equal and later terms, with repeats and
// pauses. As among real servers, a candidate's log stays the same within a term,
// and no term is won both by it and by an actor.
func (c *conversation) improvise(crashes bool) {
	requests, first, logTerm := map[ballot]RequestVote{}, c.current, c.last
	wins := func(term uint64) bool { return term <= first || term%5 < 3 }
	actor := func() sim.ID { return c.Other(1 + c.Rand.IntN(servers-1)) }
	from := actor()
	for range 250 {
		if c.Rand.Bool(0.6) {
			from = actor()
		}
		term := max(c.current, 6) - 2 + []uint64{0, 1, 1, 2, 2, 2, 2, 2, 2, 2, 3, 4}[c.Rand.IntN(12)]
		switch n := c.Rand.IntN(20); {
		case n < 8:
			if b := (ballot{term, from}); requests[b].Term == 0 {
				index := c.Rand.Uint64N(8)
				requests[b] = RequestVote{term, index, min(index, 1) * min(term-1, logTerm-1+c.Rand.Uint64N(3))}
			}
			c.tell(requests[ballot{term, from}], from)
		case n < 12 && !wins(term):
			c.tell(Heartbeat{term}, c.Other(1+int(term%4)))
		case n < 13 && wins(term) && slices.Contains(c.stands, term):
			c.tell(Vote{term, true}, from)
		case n < 15:
			c.tell(Vote{term, false}, from)
		case n < 17 && crashes:
			c.reboot(1 + c.Rand.IntN(2))
		case n < 18:
			c.Run(c.Between(0, least))
		case c.Rand.Bool(0.1):
			logTerm = max(logTerm, term-2)
			c.Request(c.Student, Entry{Term: logTerm})
		default:
			term = c.awaitCandidacy()
			c.Run(c.Between(0, least))
			if wins(term) {
				c.tell(Vote{term, true}, from, actor())
			} else if c.Rand.Bool(0.7) {
				c.tell(Heartbeat{term}, c.Other(1+int(term%4)))
				c.Run(c.Between(0, most))
			}
		}
	}
}
