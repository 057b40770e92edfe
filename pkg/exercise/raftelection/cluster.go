package raftelection

import (
	"fmt"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// leaders returns the Leader outputs so far, and notes a problem if two have the same
// term.
func leaders(s *play.Stage) (list []sim.Out) {
	for out := range play.Outputs[Leader](s) {
		for _, other := range list {
			if other.Value == out.Value {
				s.Fail(out.At, "two", "servers n%d and n%d have both output %s.", other.Node, out.Node, sim.Show(out.Value))
			}
		}
		list = append(list, out)
	}
	return list
}

// expectOneVote checks that each server has voted at most once per term, counting
// votes for itself.
func expectOneVote(s *play.Stage) {
	type ballot struct {
		voter sim.ID
		term  uint64
	}
	votes := map[ballot]sim.ID{}
	for _, e := range s.Events() {
		b, choice := ballot{voter: e.Node}, e.Node
		switch m := e.Value.(type) {
		case RequestVote:
			b.term = m.Term
		case Vote:
			b.term, choice = m.Term, e.Peer
			if !m.Granted {
				continue
			}
		}
		if e.Kind != sim.EventSend || b.term == 0 {
			continue
		}
		if before, voted := votes[b]; voted && before != choice {
			s.Fail(e.At, "double", "in term %d server n%d has voted for n%d and for n%d.", b.term, e.Node, before, choice)
		}
		votes[b] = choice
	}
}

// latest is the server that was elected last.
func latest(s *play.Stage) (id sim.ID) {
	for _, out := range leaders(s) {
		id = out.Node
	}
	return id
}

// heartbeats returns the heartbeats sent after the given time.
func heartbeats(s *play.Stage, since time.Duration) (list []sim.Event) {
	for _, e := range s.Events() {
		if _, ok := e.Value.(Heartbeat); ok && e.Kind == sim.EventSend && e.At > since {
			list = append(list, e)
		}
	}
	return list
}

// expectLeader checks that a new leader is elected in time. The clause reason says why
// there must be one.
func expectLeader(s *play.Stage, within time.Duration, kind, reason string) {
	n := len(leaders(s))
	if !s.Within(within, func() bool { return len(leaders(s)) > n }) {
		s.Fail(s.Now(), kind, "%s, but no server has become the leader within %v.", reason, within)
	}
}

// expectNoLeader checks that no server is elected for the duration d.
func expectNoLeader(s *play.Stage, d time.Duration, kind, reason string) {
	n := len(leaders(s))
	s.Run(d)
	list := leaders(s)
	if len(list) == n {
		return
	}
	if list[n].Node == list[n-1].Node {
		kind = "again"
	}
	s.Fail(list[n].At, kind, "server n%d has output %s, although %s.", list[n].Node, sim.Show(list[n].Value), reason)
}

// expectOneLeader ends all partitions, and checks that exactly one server sends
// heartbeats two seconds later.
func expectOneLeader(s *play.Stage) {
	s.Heal()
	s.Run(2 * time.Second)
	from := s.Now()
	s.Run(500 * ms)
	senders := map[sim.ID]bool{}
	for _, e := range heartbeats(s, from) {
		senders[e.Node] = true
	}
	if n := len(senders); n != 1 {
		s.Fail(s.Now(), fmt.Sprintf("%d leaders", n), "two seconds after the last fault, %d servers are sending heartbeats instead of one.", n)
	}
	expectOneVote(s)
}

// startFive has five servers start an election at the same moment, and waits for a
// stable leader. Then it cuts off two followers for a while, which must not elect a
// leader.
func startFive(s *play.Stage) {
	for id := range sim.ID(servers) {
		s.AddFaults(sim.Pause(ms, id), sim.Resume(most+ms, id))
	}
	s.Open(nil, func(sim.ID) string { return "Server" })
	expectLeader(s, 3*time.Second, "nobody", "five servers started at the same moment")
	s.Run(most)
	expectNoLeader(s, 700*ms, "restless", "there already was a leader and no fault has occurred")
	s.Cut((latest(s)+1)%servers, (latest(s)+2)%servers)
	expectNoLeader(s, 700*ms, "minority", "only two servers were cut off from their leader, and two out of five are not a majority")
	expectOneLeader(s)
}

// elect checks that the leader stays in office while there are no faults.
func elect(s *play.Stage) *play.Problem {
	startFive(s)
	expectNoLeader(s, 2*time.Second, "restless", "there already was a leader and no fault has occurred")
	return s.Problem
}

// failover crashes two leaders, one after the other, and both come back.
func failover(s *play.Stage) *play.Problem {
	startFive(s)
	for range 2 {
		s.Run(s.Between(0, 100*ms))
		old := latest(s)
		s.Crash(old)
		expectLeader(s, 2*time.Second, "stuck", fmt.Sprintf("the leader n%d has crashed", old))
		s.Run(s.Between(0, 300*ms))
		s.Restart(old)
		expectOneLeader(s)
	}
	return s.Problem
}

// partition leaves the leader with one other server for a while.
func partition(s *play.Stage) *play.Problem {
	startFive(s)
	old, n := latest(s), len(leaders(s))
	other := (old + 1) % servers
	s.Cut(old, other)
	expectLeader(s, 2*time.Second, "stuck", fmt.Sprintf("the leader n%d was cut off together with n%d", old, other))
	s.Run(s.Between(500*ms, 1500*ms))
	for _, out := range leaders(s)[n:] {
		if out.Node == old || out.Node == other {
			s.Fail(out.At, "minority", "server n%d has output %s while it could reach only one other server, but two out of five are not a majority.", out.Node, sim.Show(out.Value))
		}
	}
	expectOneLeader(s)
	return s.Problem
}
