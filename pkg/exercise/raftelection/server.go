package raftelection

import (
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

const (
	servers = 5
	ms      = time.Millisecond
	least   = 150 * ms // of an election timeout
	most    = 300 * ms

	roundTrip = 2 * ms // between the server and an actor; a pre-vote takes one
)

// A crash loses at least the last write that has not been synced, unless it sets Kept.
var repertoire = play.Repertoire{
	Config: sim.Config{
		Nodes:  servers,
		Names:  []string{"S1", "S2", "S3", "S4", "S5"},
		Link:   sim.Link{Latency: sim.Uniform(5*ms, 15*ms)},
		Disk:   sim.DiskLaw{Torn: 1},
		Budget: sim.Budget{Events: 50_000},
	},
	Runs:  12,
	Rules: rules,
	Scenarios: []play.Scenario{
		{Name: "votes", Points: 15, Play: votes, Expect: "A server votes for the first candidate of its current term, and for no other."},
		{Name: "log", Points: 10, Play: logs, Expect: "A server votes only for candidates whose log is at least as up to date as its own, and never in an old term."},
		{Name: "stand", Points: 10, Play: stand, Expect: "A server that has not heard from a leader for 150 to 300 ms asks for votes, and asks again after another 150 to 300 ms, each time in a new term. Old heartbeats and refused requests do not delay that."},
		{Name: "majority", Points: 15, Play: majority, Expect: "A candidate becomes leader once three of the five servers have voted for it in this term, and no sooner; a leader steps down when a request or a heartbeat brings a higher term. In every role, it votes by the same rules."},
		{Name: "memory", Points: 15, Play: memory, Expect: "A server that crashes and restarts remembers its term and its vote in that term, and can still vote, lead and step down."},
		{Name: "elect", Points: 10, Play: elect, Expect: "Five servers that start together elect one leader within 3 seconds, never elect two in one term, and keep their leader while there are no faults."},
		{Name: "failover", Points: 10, Play: failover, Expect: "When the leader crashes, another server is elected within 2 seconds. When the old leader restarts, there is still only one leader."},
		{Name: "partition", Points: 15, Play: partition, Expect: "The larger side of a partition elects a leader within 2 seconds, and the smaller side does not elect one. After the partition has healed, there is one leader."},
	},
}

// votes has each candidate ask first in one term. The others follow, and some ask again.
func votes(s *play.Stage) *play.Problem {
	c, p, t := startFollower(s)
	for _, first := range p {
		c.tell(c.request(t), first)
		c.tell(c.request(t), s.Others()...)
		c.tell(c.request(t-1), first)
		t += 1 + s.Rand.Uint64N(2)
	}
	return nil
}

// logs has candidates with different logs ask, each in a new term. Some requests of older
// terms follow one that the server has refused.
func logs(s *play.Stage) *play.Problem {
	c, p, t := startFollower(s)
	const high = 1 << 40 // a term or an index that does not fit into 32 bits
	for i, m := range []RequestVote{
		c.request(t),
		{t + 1, c.index + 2, c.last},
		{t + 2, c.index + 3, c.last - 1},
		{t + 3, c.index - 1, c.last},
		c.request(t + 3), // the refusal has not used up the vote
		{t + 4, 1, c.last + 1},
		{t + 8, c.index - 1, c.last},
		c.request(t + 7),
		{high + 1, high, c.last - 1},
		{high + 2, high, c.last},
		{high + 3, 1, high},
		c.request(t + 9),
	} {
		c.tell(m, p[i%len(p)])
	}
	return nil
}

// stand keeps the server quiet, first by heartbeats, then by candidates that get its vote.
// After that it hears only what must not delay an election, until others win them.
func stand(s *play.Stage) *play.Problem {
	c, p, t := startFollower(s)
	repeat := func(from sim.ID, message any) {
		for range 8 {
			c.tell(message, from)
			s.Run(s.Between(40*ms, 100*ms))
		}
	}
	repeat(p[0], Heartbeat{t})
	repeat(p[1], c.request(t+1))
	c.awaitCandidacy()
	s.Run(3 * most)
	expectRandomTimeouts(s)
	repeat(p[0], Heartbeat{t})
	repeat(p[1], c.request(t+1))
	for range 3 {
		term := c.awaitCandidacy()
		s.Run(least - 20*ms)
		c.tell(Heartbeat{term}, p[0], p[0])
	}
	s.Cut(s.Student) // a server whose pre-vote is lost must try again, too
	s.Run(most)
	s.Heal()
	c.tell(Heartbeat{c.awaitCandidacy() + 1}, p[0])
	s.Run(least - 10*ms)
	c.tell(RequestVote{Term: c.current + 1}, p[1]) // it refuses this just before its timeout can expire
	c.awaitCandidacy()
	return s.Problem
}

// expectRandomTimeouts checks that the intervals between the server's first four elections vary.
func expectRandomTimeouts(s *play.Stage) {
	var at []time.Duration
	var term uint64
	for _, e := range s.Events() {
		if m, ok := e.Value.(RequestVote); ok && e.Kind == sim.EventSend && e.Node == s.Student && m.Term > term {
			at, term = append(at, e.At), m.Term
		}
	}
	if len(at) > 3 && at[1]-at[0] == at[2]-at[1] && at[1]-at[0] == at[3]-at[2] {
		s.Report(s.Accuse(at[3], "lockstep", "used the same election timeout three times in a row, so five such servers could split the vote forever."))
	}
}

// majority has the server elected, first by a script and then at random.
func majority(s *play.Stage) *play.Problem {
	c, p, t := startFollower(s)
	c.tell(Heartbeat{t}, p[3])
	c.electThrice(p)
	c.improvise(false)
	return nil
}

// electThrice gives the server one vote and answers that must not count; then comes the vote
// that decides. Each kind of message ends one of its terms as the leader.
func (c *conversation) electThrice(p []sim.ID) {
	for i := range 3 {
		old := c.awaitCandidacy()
		c.tell(Vote{old, true}, p[1])
		t := c.awaitCandidacy()
		c.tell(Vote{t, true}, p[0], p[0], p[0])
		c.tell(Vote{t, false}, p[1], p[2], p[1])
		c.tell(Vote{old, true}, p[1:]...)
		c.tell(RequestVote{t, 9, t - 1}, p[2])
		c.tell(Vote{t, true}, p[3], p[0], p[3])
		c.Run(most)
		for range 7 { // a stream of old messages must not postpone its heartbeats
			c.tell(Heartbeat{old}, p[2])
			c.tell(c.request(old), p[1])
			c.tell(Vote{t, true}, p[0], p[3])
		}
		c.Run(most)
		later := []any{Heartbeat{t + 1}, RequestVote{t + 1, 2, 2}, Vote{t + 1, false}}[i]
		c.tell(later, p[1])
	}
	c.awaitCandidacy()
}

// memory crashes the server after it has voted, at each point while it votes or starts an
// election, and as a leader whose votes then come again. It must be able to lead and
// to step down afterwards.
func memory(s *play.Stage) *play.Problem {
	c, p, t := startFollower(s)
	recall := func(effects int, vote func()) {
		if effects > 0 {
			s.Apply(sim.CrashAfter(0, s.Student, effects))
		}
		vote()
		c.reboot(1)
		c.tell(c.request(c.current), p[1], p[2], p[3], p[0])
	}
	if s.Config.Seed%4 == 0 { // in the very first term, with an empty log
		s.Reboot(s.Student)
		recall(0, func() { c.tell(RequestVote{Term: 1}, p[0]) })
	}
	for effects := range 8 {
		recall(effects, func() { c.tell(c.request(max(t, c.current+1)), p[0]) })
		recall(effects, func() { c.awaitCandidacy() })
	}
	recall(0, func() { // in a term that it has already heard of, and spoken in
		c.tell(Vote{c.current + 1, false}, p[1])
		c.tell(RequestVote{Term: 1}, p[0])
		c.tell(c.request(c.current), p[0])
	})
	for effects := 1; effects <= 6; effects++ { // the disk keeps all writes, and then an old request arrives
		old := c.request(c.current + 1)
		c.tell(old, p[0])
		s.Apply(sim.Fault{Kind: sim.FaultCrash, Node: s.Student, Effects: effects, Kept: new(effects)})
		c.tell(c.request(old.Term+1), p[1])
		c.reboot(1)
		c.tell(old, p[1])
	}
	t = c.awaitCandidacy()
	c.tell(Vote{t, true}, p...)
	c.reboot(1)
	c.tell(Vote{t, true}, p...)
	c.electThrice(p)
	c.improvise(true)
	c.reboot(1)
	for effects := range 7 { // a server that refuses by silence reveals its term only by standing
		s.Apply(sim.CrashAfter(0, s.Student, 1+effects))
		c.awaitCandidacy()
		c.reboot(1)
		c.awaitCandidacy()
	}
	return nil
}
