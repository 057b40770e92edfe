package raftelection

import (
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

const (
	servers = 5
	ms      = time.Millisecond
	least   = 150 * ms // of an election timeout
	most    = 300 * ms
)

// What a disk has not synced is torn by a crash.
var repertoire = play.Repertoire{
	Config: sim.Config{
		Nodes:  servers,
		Link:   sim.Link{Latency: sim.Uniform(5*ms, 15*ms)},
		Disk:   sim.DiskLaw{Torn: 1},
		Budget: sim.Budget{Events: 50_000},
	},
	Runs: 12,
	Scenarios: []play.Scenario{
		{Name: "votes", Points: 15, Play: votes, Expect: "A server grants one vote in a term, repeats it to the same candidate, and takes no part in old terms."},
		{Name: "log", Points: 10, Play: logs, Expect: "A server votes only for candidates whose log is at least as up to date as its own, and in no term that is over."},
		{Name: "stand", Points: 10, Play: stand, Expect: "A server that has heard of no leader for 150 to 300 ms asks for votes, and again after another 150 to 300 ms, each time in a new term."},
		{Name: "majority", Points: 15, Play: majority, Expect: "A candidate leads once three of five have voted for it in this term, and no sooner; a leader that hears of a higher term steps down."},
		{Name: "memory", Points: 15, Play: memory, Expect: "A server that crashes and restarts has not forgotten its term, nor whom it has voted for in it."},
		{Name: "elect", Points: 10, Play: elect, Expect: "Five servers that start together elect one leader within 3 seconds, never two in a term, and keep it while nothing happens."},
		{Name: "failover", Points: 10, Play: failover, Expect: "When the leader crashes another leads within 2 seconds, and when the old one is back there is still one leader."},
		{Name: "partition", Points: 15, Play: partition, Expect: "The larger side of a cut elects a leader within 2 seconds, the smaller one none; when the network is whole again, there is one."},
	},
}

// startFollower makes n0 a server with three entries, the last two of term 2. The
// others are actors, and the term is one of which n0 has not heard.
func startFollower(s *play.Stage) (actors []sim.ID, term uint64) {
	s.Talk("Server", &play.Cast{Understudy: s.Nodes["Server"], Knows: func(message any) bool {
		switch message.(type) {
		case RequestVote, Vote, Heartbeat:
			return true
		}
		return false // such as a pre-vote
	}})
	for i, term := range []uint64{1, 2, 2} {
		s.Request(0, Entry{term, i + 1})
		s.Run(ms)
	}
	return s.Others(), 5 + s.Rand.Uint64N(20)
}

// noVote accepts any answer but a vote: a candidate need not answer its rivals.
func noVote(term uint64) func(any) bool {
	return func(answer any) bool { return answer != Vote{term, true} }
}

// votes has n0 asked for its vote twice in one term, in an earlier one, and in a
// later one.
func votes(s *play.Stage) *play.Problem {
	p, t := startFollower(s)
	s.Expect(p[0], RequestVote{t, 3, 2}, Vote{t, true}, "equal", "it has not voted yet, and their logs are alike")
	s.Expect(p[1], RequestVote{t, 3, 2}, Vote{t, false}, "twice", "it has voted for another server in this term")
	s.Expect(p[0], RequestVote{t, 3, 2}, Vote{t, true}, "unsure", "it has voted for this server")
	s.Expect(p[2], RequestVote{t - 1, 3, 2}, Vote{t, false}, "bygone", fmt.Sprintf("its term is %d", t))
	s.Expect(p[3], RequestVote{t + 2, 3, 2}, Vote{t + 2, true}, "stale", "it has not voted in this term")
	s.Expect(p[0], RequestVote{t + 2, 3, 2}, Vote{t + 2, false}, "twice", "it has voted for another server in this term")
	return s.Problem
}

// logs has candidates with different logs ask n0, each in a new term. In the last
// one n0 does not vote; then it is asked in an earlier one.
func logs(s *play.Stage) *play.Problem {
	p, t := startFollower(s)
	const own = "its own log has 3 entries, the last one of term 2"
	s.Expect(p[0], RequestVote{t, 3, 2}, Vote{t, true}, "equal", own)
	s.Expect(p[1], RequestVote{t + 1, 5, 2}, Vote{t + 1, true}, "stale", own)
	s.Expect(p[2], RequestVote{t + 2, 6, 1}, Vote{t + 2, false}, "backward", own)
	s.Expect(p[3], RequestVote{t + 3, 2, 2}, Vote{t + 3, false}, "backward", own)
	s.Expect(p[0], RequestVote{t + 4, 1, 3}, Vote{t + 4, true}, "older", own)
	s.Expect(p[0], RequestVote{t + 8, 2, 2}, Vote{t + 8, false}, "backward", own)
	s.Expect(p[1], RequestVote{t + 7, 3, 2}, Vote{t + 8, false}, "bygone", fmt.Sprintf("its term is %d", t+8))
	return s.Problem
}

// candidacies are n0's: the first RequestVote of each term.
func candidacies(s *play.Stage) (list []sim.Event) {
	for _, e := range s.Events() {
		if _, ok := e.Value.(RequestVote); ok && e.Kind == sim.EventSend && e.Node == 0 && (len(list) == 0 || list[len(list)-1].Value != e.Value) {
			list = append(list, e)
		}
	}
	return list
}

// awaitCandidacy waits until n0 asks for votes, and returns the term; 0: it has
// crashed before.
func awaitCandidacy(s *play.Stage) uint64 {
	n := len(candidacies(s))
	if !s.Within(time.Second, func() bool { return len(candidacies(s)) > n || !s.Up(0) }) {
		s.Fail(s.Now(), "idle", "server n0 has heard of no leader for a second, and has not asked for votes.")
	}
	if list := candidacies(s); len(list) > n {
		return list[n].Value.(RequestVote).Term
	}
	return 0
}

// stand keeps n0 quiet for half a second, by a leader's heartbeats or, with every
// other seed, by candidates that get its vote. After that it hears only a leader of
// an earlier term, until somebody wins a term in which it is a candidate.
func stand(s *play.Stage) *play.Problem {
	p, t := startFollower(s)
	last := s.Now()
	for range 8 {
		if s.Config.Seed%2 == 0 {
			s.Say(p[0], 0, Heartbeat{t})
		} else {
			t++
			s.Say(p[1], 0, RequestVote{t, 3, 2})
		}
		last = s.Now() + ms
		s.Run(s.Between(40*ms, 100*ms))
	}
	for end := last + 6*most + ms; s.Now() < end && s.Problem == nil && s.Trial.Broken() == nil; {
		s.Say(p[2], 0, Heartbeat{t - 1})
		s.Run(min(100*ms, end-s.Now()))
	}
	list := candidacies(s)
	waits := map[time.Duration]bool{} // between two elections
	for i, e := range list {
		m, wait := e.Value.(RequestVote), e.At-last
		if i > 0 {
			waits[wait] = true
		}
		switch {
		case wait < 0:
			s.Fail(e.At, "impatient", "server n0 has asked for votes although a leader's heartbeat, or a candidate that got its vote, had come less than 100 ms before.")
		case wait < least || wait > most+2*ms: // a pre-vote takes a round trip
			s.Fail(e.At, "timeout", "server n0 has asked for votes %v after the latest heartbeat or election; an election timeout is 150 to 300 ms.", wait)
		case m.Term <= t:
			s.Fail(e.At, "old term", "server n0 has started an election in term %d, and had heard of term %d.", m.Term, t)
		case m.LastIndex != 3 || m.LastTerm != 2:
			s.Fail(e.At, "misreports", "server n0 has asked for votes with %s; its log has 3 entries, the last one of term 2.", sim.Show(m))
		}
		last, t = e.At, m.Term
	}
	switch {
	case len(list) < 6:
		s.Fail(s.Now(), "once", "server n0 has heard of no leader for 1.8 seconds, and has started %d elections; with at most 300 ms between two there are 6.", len(list))
	case len(waits) == 1:
		s.Fail(s.Now(), "lockstep", "server n0 has waited equally long each time: if all servers do, they start their elections at the same moment, for ever.")
	}
	term := awaitCandidacy(s)
	n := len(candidacies(s))
	for range 8 {
		s.Say(p[0], 0, Heartbeat{term})
		s.Run(80 * ms)
	}
	if len(candidacies(s)) > n {
		s.Fail(s.Now(), "sore loser", "server n0 was a candidate in term %d, and has started another election although heartbeats of that term kept coming.", term)
	}
	s.Cut(0) // a server whose pre-vote is lost must try again, too
	s.Run(most)
	s.Heal()
	awaitCandidacy(s)
	return s.Problem
}

// majority gives n0 one vote and something that must not count; then comes the
// vote that decides. At last n0 hears of a later term, and then of no leader.
func majority(s *play.Stage) *play.Problem {
	p, t := startFollower(s)
	s.Ask(p[3], Heartbeat{t})
	term := awaitCandidacy(s)
	ask := func(from sim.ID, v Vote, kind string) {
		s.Ask(from, v)
		if len(leaders(s)) > 0 {
			s.Fail(s.Now(), kind, "server n0 leads in term %d, and has the votes of two of five: its own and one more.", term)
		}
	}
	ask(p[0], Vote{term, true}, "half")
	for _, from := range p[1:3] {
		switch s.Config.Seed % 3 {
		case 0:
			ask(p[0], Vote{term, true}, "repeatedly")
		case 1:
			ask(from, Vote{term, false}, "refusals")
		case 2:
			ask(from, Vote{term - 1, true}, "outdated")
		}
	}
	s.Expect(p[2], RequestVote{term, 9, term - 1}, noVote(term), "disloyal", "it is a candidate in this term itself")
	s.Ask(p[3], Vote{term, true})
	if list := leaders(s); len(list) != 1 || list[0].Value != any(Leader{term}) || len(heartbeats(s, 0)) < servers-1 {
		s.Fail(s.Now(), "unled", "server n0 has three of five votes in term %d, and does not lead it: that takes the output Leader, and heartbeats to all.", term)
	}
	s.Run(200 * ms)
	later := []any{Heartbeat{term + 1}, RequestVote{term + 1, 2, 2}, Vote{term + 1, false}}[s.Config.Seed/3%3]
	s.Ask(p[1], later)
	from := s.Now()
	s.Run(100 * ms)
	if slices.ContainsFunc(heartbeats(s, from), func(e sim.Event) bool { return e.Value == any(Heartbeat{term}) }) {
		s.Fail(s.Now(), "clinging", "server n0 goes on sending heartbeats of term %d, after %s has come.", term, sim.Show(later))
	}
	awaitCandidacy(s)
	return s.Problem
}

// memory crashes n0 after it has voted, while it votes, or as a candidate.
func memory(s *play.Stage) *play.Problem {
	p, t := startFollower(s)
	turn := int(s.Config.Seed / 3)
	switch s.Config.Seed % 3 {
	case 1:
		s.Apply(sim.CrashAfter(0, 0, 1+turn%4))
	case 2:
		return crashCandidate(s, p[0], turn)
	}
	if s.Ask(p[0], RequestVote{t, 3, 2}) == nil && !s.Up(0) {
		return nil // it has promised nothing
	}
	s.Reboot(0)
	reason := fmt.Sprintf("before its crash it had voted for n%d in term %d", p[0], t)
	s.Expect(p[1], RequestVote{t, 3, 2}, Vote{t, false}, "amnesia", reason)
	s.Expect(p[0], RequestVote{t, 3, 2}, Vote{t, true}, "unsure", reason)
	s.Expect(p[2], RequestVote{t - 1, 3, 2}, Vote{t, false}, "relapsed", reason)
	return s.Problem
}

// crashCandidate crashes n0 when it has asked for votes, or, with every other
// turn, in the middle of it. Then a rival asks n0 in the same term.
func crashCandidate(s *play.Stage, rival sim.ID, turn int) *play.Problem {
	if turn%2 == 1 {
		s.Apply(sim.CrashAfter(0, 0, 3+turn/2%3))
	}
	term := awaitCandidacy(s)
	s.Reboot(0)
	if term > 0 {
		s.Expect(rival, RequestVote{term, 3, 2}, noVote(term), "amnesia", "before its crash it was a candidate in this term itself")
	}
	if next := awaitCandidacy(s); next <= term {
		s.Fail(s.Now(), "relapsed", "server n0 asks for votes in term %d after its crash, and it had asked in term %d before.", next, term)
	}
	return s.Problem
}
