package raftelection

import (
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// random names the scene that improvise plays.
const random = "random"

// conversation is a run in which actors talk to S1. A referee judges it afterwards.
type conversation struct {
	*play.Stage
	current uint64   // the term of S1, as far as the actors know
	told    uint64   // the term of their latest message
	stands  []uint64 // the terms in which it has asked for votes
	scenes  []scene
}

// scene is a part of a conversation. Its name goes into the symptoms.
type scene struct {
	name string
	from time.Duration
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

// startFollower makes S1 a server with three entries, the last two of term 2. The
// others are actors, and the term is one of which S1 has not heard.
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
	for i, term := range []uint64{1, 2, 2} {
		s.Request(0, Entry{term, i + 1})
		s.Run(ms)
	}
	return c, s.Others(), 5 + s.Rand.Uint64N(20)
}

func (c *conversation) candidacy() uint64 { return c.stands[len(c.stands)-1] }

func (c *conversation) begin(name string) { c.scenes = append(c.scenes, scene{name, c.Now()}) }

func (c *conversation) sceneAt(at time.Duration) (name string) {
	for _, s := range c.scenes {
		if s.from <= at {
			name = s.name
		}
	}
	return name
}

// tell has the actors send S1 a message, one after the other.
func (c *conversation) tell(message any, from ...sim.ID) {
	for _, id := range from {
		c.told = termOf(message)
		c.current = max(c.current, c.told)
		c.Say(id, 0, message)
		c.Run(4 * ms)
	}
}

// awaitCandidacy gives S1 the time to start an election, and returns its term.
func (c *conversation) awaitCandidacy() uint64 {
	for n, i := len(c.stands), 0; i < 32 && len(c.stands) == n; i++ {
		c.Run(10 * ms)
	}
	return c.current
}

// reboot crashes S1 so many times. Then a very old request invites it to say its term.
func (c *conversation) reboot(times int) {
	for range times {
		c.Reboot(0)
	}
	c.tell(RequestVote{Term: 1}, 1)
}

// improvise sends S1 messages of earlier, equal and later terms, with repeats and
// pauses. As among real servers, a candidate's log stays the same within a term,
// and no term is won both by S1 and by another server.
func (c *conversation) improvise(crashes bool) {
	c.begin(random)
	requests, first, logTerm := map[ballot]RequestVote{}, c.current, uint64(2)
	wins := func(term uint64) bool { return term <= first || term%5 < 3 }
	actor := func() sim.ID { return sim.ID(1 + c.Rand.IntN(servers-1)) }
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
			c.tell(Heartbeat{term}, sim.ID(1+term%4))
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
			c.Request(0, Entry{Term: logTerm})
		default:
			term = c.awaitCandidacy()
			c.Run(c.Between(0, least))
			if wins(term) {
				c.tell(Vote{term, true}, from, actor())
			} else if c.Rand.Bool(0.7) {
				c.tell(Heartbeat{term}, sim.ID(1+term%4))
				c.Run(c.Between(0, most))
			}
		}
	}
}

// judge ends the conversation. Ignoring a refusal is the same as losing it, so S1 passes if
// it keeps the rules under one assumption about when it does that. Otherwise the problem
// comes from the assumption that fitted longest.
func (c *conversation) judge() *play.Problem {
	var problem *play.Problem
	events, longest := c.Events(), -1
	for _, roles := range [][]role{nil, {follower}, {leader}, {follower, leader}, {follower, candidate, leader}} {
		r := referee{conversation: c, ignoresIn: roles}
		n := r.readAll(events)
		if r.violation == nil {
			return c.Problem
		}
		if n > longest {
			problem, longest = r.violation, n
		}
	}
	c.Report(problem)
	return c.Problem
}
