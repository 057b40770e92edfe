package raftelection

import (
	"fmt"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/internal/backtrack"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

const (
	servers = 5
	ms      = time.Millisecond
	least   = 150 * ms // of an election timeout
	most    = 300 * ms

	roundTrip = 2 * ms // between S1 and an actor; a pre-vote takes one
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
	Runs: 12,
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

// expectVote sends S1 a request, and checks its answer. The clause reason says why that is due.
func expectVote(s *play.Stage, from sim.ID, m RequestVote, want Vote, kind, reason string) {
	if s.Problem != nil {
		return
	}
	answer := s.Ask(from, m)
	if answer == want || !want.Granted && (answer == nil || answer == Vote{Term: m.Term}) {
		return
	}
	request := fmt.Sprintf("%s from S%d", sim.Show(m), from+1)
	var wrong *play.Problem
	switch got, ok := answer.(Vote); {
	case !ok:
		wrong = play.Wrong(s.Now(), "mute", "S1 sent no Vote in reply to %s, although %s.", request, reason)
	case got.Granted != want.Granted:
		wrong = play.Wrong(s.Now(), kind, "S1 %s %s, although %s.", verb(got), request, reason)
	default:
		wrong = play.Wrong(s.Now(), kind, "S1 answered %s with the wrong term. Expected Term: %d. Yours: %d.", request, want.Term, got.Term)
	}
	s.Report(wrong.Blame(0, backtrack.Received[RequestVote](s.Events(), 0)))
}

func verb(v Vote) string {
	if v.Granted {
		return "granted"
	}
	return "refused"
}

// votes asks S1 for its vote twice in one term, in an earlier one, and in a
// later one.
func votes(s *play.Stage) *play.Problem {
	_, p, t := startFollower(s)
	expectVote(s, p[0], RequestVote{t, 3, 2}, Vote{t, true}, "equal", "it has not voted yet, and the two logs end with the same entry")
	expectVote(s, p[1], RequestVote{t, 3, 2}, Vote{t, false}, "twice", "it has voted for another server in this term")
	s.Ask(p[0], RequestVote{t, 3, 2}) // any answer to a repeated request is safe
	expectVote(s, p[2], RequestVote{t - 1, 3, 2}, Vote{t, false}, "bygone", fmt.Sprintf("its term is %d", t))
	expectVote(s, p[3], RequestVote{t + 2, 3, 2}, Vote{t + 2, true}, "stale", "it has not voted in this term")
	expectVote(s, p[0], RequestVote{t + 2, 3, 2}, Vote{t + 2, false}, "twice", "it has voted for another server in this term")
	return s.Problem
}

// logs has candidates with different logs ask S1, each in a new term. In the last
// one S1 does not vote; then it is asked in an earlier one.
func logs(s *play.Stage) *play.Problem {
	_, p, t := startFollower(s)
	const own = "its own last entry has index 3 and term 2"
	expectVote(s, p[0], RequestVote{t, 3, 2}, Vote{t, true}, "equal", own)
	expectVote(s, p[1], RequestVote{t + 1, 5, 2}, Vote{t + 1, true}, "stale", own)
	expectVote(s, p[2], RequestVote{t + 2, 6, 1}, Vote{t + 2, false}, "backward", own)
	expectVote(s, p[3], RequestVote{t + 3, 2, 2}, Vote{t + 3, false}, "backward", own)
	expectVote(s, p[0], RequestVote{t + 4, 1, 3}, Vote{t + 4, true}, "older", own)
	expectVote(s, p[0], RequestVote{t + 8, 2, 2}, Vote{t + 8, false}, "backward", own)
	expectVote(s, p[1], RequestVote{t + 7, 3, 2}, Vote{t + 8, false}, "bygone", fmt.Sprintf("its term is %d", t+8))

	const high = 1 << 40 // a term or an index that does not fit into 32 bits
	expectVote(s, p[2], RequestVote{high + 1, high, 1}, Vote{high + 1, false}, "high numbers", own)
	expectVote(s, p[3], RequestVote{high + 2, high, 2}, Vote{high + 2, true}, "high numbers", own)
	expectVote(s, p[0], RequestVote{high + 3, 1, high}, Vote{high + 3, true}, "high numbers", own)
	expectVote(s, p[1], RequestVote{t + 9, 3, 2}, Vote{high + 3, false}, "high numbers", "it has reached a much later term")
	return s.Problem
}

// stand keeps S1 quiet, first by heartbeats, then by candidates that get its vote.
// After that it hears only what must not delay an election, until others win them.
func stand(s *play.Stage) *play.Problem {
	c, p, t := startFollower(s)
	repeat := func(scene string, from sim.ID, message any) {
		c.begin(scene)
		for range 8 {
			c.tell(message, from)
			s.Run(s.Between(40*ms, 100*ms))
		}
	}
	repeat("heartbeats", p[0], Heartbeat{t})
	repeat("voter", p[1], RequestVote{t + 1, 3, 2})
	c.begin("first election")
	c.awaitCandidacy()
	c.begin("more elections")
	s.Run(3 * most)
	repeat("old leader", p[0], Heartbeat{t})
	repeat("refusals", p[1], RequestVote{t + 1, 3, 2})
	c.begin("lost elections")
	for range 3 {
		term := c.awaitCandidacy()
		s.Run(least - 20*ms)
		c.tell(Heartbeat{term}, p[0], p[0])
	}
	c.awaitCandidacy()
	c.judge()
	expectRandomTimeouts(s)
	s.Cut(0) // a server whose pre-vote is lost must try again, too
	s.Run(most)
	s.Heal()
	if before := c.current; c.awaitCandidacy() == before {
		wrong := play.Wrong(s.Now(), "idle", "S1 was cut off for a while, and has not asked for votes since.")
		s.Report(wrong.Blame(0, play.LastStep))
	}
	c.expectNoDelay(p[0], p[1])
	return s.Problem
}

// expectNoDelay makes S1 a follower, and checks that it keeps its timeout when it refuses
// a candidate of a higher term. The request arrives just before the shortest timeout
// could expire, so it cannot interrupt a pre-vote.
func (c *conversation) expectNoDelay(leader, candidate sim.ID) {
	if c.Problem != nil {
		return
	}
	elections, deadline := len(c.stands), c.Now()+most+3*roundTrip
	c.tell(Heartbeat{c.current + 1}, leader)
	c.Run(least - 10*ms)
	request := RequestVote{Term: c.current + 1}
	if c.Ask(candidate, request) == (Vote{request.Term, true}) {
		return // the check "log" reports this
	}
	c.Run(deadline - c.Now())
	if len(c.stands) == elections {
		wrong := play.Wrong(c.Now(), "delayed by a higher term", "S1 let a refused request of a higher term delay its election. It refused S%d in term %d, and has not asked for votes within 300 ms of the last heartbeat.", candidate+1, request.Term)
		c.Report(wrong.Blame(0, backtrack.Received[RequestVote](c.Events(), 0)))
	}
}

// expectRandomTimeouts checks that the intervals between S1's first four elections vary.
func expectRandomTimeouts(s *play.Stage) {
	var at []time.Duration
	var term uint64
	for _, e := range s.Events() {
		if m, ok := e.Value.(RequestVote); ok && e.Kind == sim.EventSend && e.Node == 0 && m.Term > term {
			at, term = append(at, e.At), m.Term
		}
	}
	if len(at) > 3 && at[1]-at[0] == at[2]-at[1] && at[1]-at[0] == at[3]-at[2] {
		wrong := play.Wrong(at[3], "lockstep", "S1 used the same election timeout three times in a row, so five such servers could split the vote forever.")
		s.Report(wrong.Blame(0, play.LastStep))
	}
}

// majority has S1 elected, first by a script and then at random.
func majority(s *play.Stage) *play.Problem {
	c, p, t := startFollower(s)
	c.begin("first election")
	c.tell(Heartbeat{t}, p[3])
	c.electThrice(p)
	c.improvise(false)
	return c.judge()
}

// electThrice gives S1 one vote and answers that must not count; then comes the vote
// that decides. Each kind of message ends one of its terms as the leader.
func (c *conversation) electThrice(p []sim.ID) {
	act := func(scene string, message any, from ...sim.ID) {
		c.begin(scene)
		c.tell(message, from...)
	}
	for i := range 3 {
		old := c.awaitCandidacy()
		act("one vote", Vote{old, true}, p[1])
		t := c.awaitCandidacy()
		act("old votes", Vote{t, true}, p[0])
		act("repeats", Vote{t, true}, p[0], p[0])
		act("refusals", Vote{t, false}, p[1], p[2], p[1])
		act("old votes", Vote{old, true}, p[1:]...)
		act("rival", RequestVote{t, 9, t - 1}, p[2])
		act("elected", Vote{t, true}, p[3], p[0], p[3])
		c.begin("leading")
		c.Run(most)
		for range 7 { // a stream of old messages must not postpone its heartbeats
			act("old leader", Heartbeat{old}, p[2])
			c.tell(RequestVote{old, 3, 2}, p[1])
			c.tell(Vote{t, true}, p[0], p[3])
		}
		c.Run(most)
		later := []any{Heartbeat{t + 1}, RequestVote{t + 1, 2, 2}, Vote{t + 1, false}}[i]
		act(fmt.Sprintf("later %T", later), later, p[1])
	}
	c.awaitCandidacy()
}

// memory crashes S1 after it has voted, at each point while it votes or starts an
// election, and as a leader whose votes then come again. It must be able to lead and
// to step down afterwards.
func memory(s *play.Stage) *play.Problem {
	c, p, t := startFollower(s)
	recall := func(scene string, effects int, vote func()) {
		c.begin(scene)
		if effects > 0 {
			s.Apply(sim.CrashAfter(0, 0, effects))
		}
		vote()
		c.reboot(1)
		c.tell(RequestVote{c.current, 3, 2}, 2, 1)
	}
	for effects := range 8 {
		scene := []string{"after", "while"}[min(effects, 1)]
		recall(scene+" voting", effects, func() { c.tell(RequestVote{max(t, c.current+1), 3, 2}, 1) })
		recall(scene+" standing", effects, func() { c.awaitCandidacy() })
	}
	recall("after voting", 0, func() { // in a term that it has already heard of, and spoken in
		c.tell(Vote{c.current + 1, false}, 2)
		c.tell(RequestVote{Term: 1}, 1)
		c.tell(RequestVote{c.current, 3, 2}, 1)
	})
	c.begin("between writes") // the disk keeps all writes up to the crash, and then an old request arrives
	for effects := 1; effects <= 6; effects++ {
		old := RequestVote{c.current + 1, 3, 2}
		c.tell(old, 1)
		s.Apply(sim.Fault{Kind: sim.FaultCrash, Effects: effects, Kept: new(effects)})
		c.tell(RequestVote{old.Term + 1, 3, 2}, 2)
		c.reboot(1)
		c.tell(old, 2)
	}
	c.begin("leading")
	t = c.awaitCandidacy()
	c.tell(Vote{t, true}, p...)
	c.reboot(1)
	c.tell(Vote{t, true}, p...)
	c.electThrice(p)
	c.improvise(true)
	c.begin("while standing") // a server that refuses by silence reveals its term only by standing
	c.reboot(1)
	for effects := range 7 {
		s.Apply(sim.CrashAfter(0, 0, 1+effects))
		c.awaitCandidacy()
		c.reboot(1)
		c.awaitCandidacy()
	}
	return c.judge()
}
