package raftelection

import (
	"fmt"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/internal/backtrack"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// leaders returns the Leader outputs so far.
func leaders(s *play.Stage) (list []sim.Out) {
	for out := range play.Outputs[Leader](s) {
		list = append(list, out)
	}
	return list
}

// latest is the server that was elected last.
func latest(s *play.Stage) (id sim.ID) {
	for _, out := range leaders(s) {
		id = out.Node
	}
	return id
}

// expectLeader checks that a new leader is elected in time. The clause reason says why
// there must be one.
func expectLeader(s *play.Stage, within time.Duration, kind, reason string) {
	n := len(leaders(s))
	if !s.Within(within, func() bool { return len(leaders(s)) > n }) {
		connected := (latest(s) + 2) % servers
		wrong := play.Wrong(s.Now(), kind, "%s, but no server has become the leader within %v.", reason, within)
		s.Report(wrong.Blame(connected, play.LastStep))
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
	step := list[n].Step
	if kind == "restless" {
		step = backtrack.Sent[RequestVote](backtrack.Before(s.Events(), step), list[n].Node)
	}
	if list[n].Node == list[n-1].Node {
		kind = "again"
	}
	wrong := play.Wrong(list[n].At, kind, "S%d has output %s, although %s.", list[n].Node+1, sim.Show(list[n].Value), reason)
	s.Report(wrong.Blame(list[n].Node, step))
}

// expectOneLeader ends all partitions, and checks that exactly one server sends
// heartbeats two seconds later.
func expectOneLeader(s *play.Stage) {
	s.Heal()
	s.Run(2 * time.Second)
	s.News()
	s.Run(500 * ms)
	senders, leader := map[sim.ID]bool{}, latest(s)
	culprit := leader
	for _, e := range s.News() {
		if _, ok := e.Value.(Heartbeat); !ok || e.Kind != sim.EventSend {
			continue
		}
		senders[e.Node] = true
		if e.Node != leader {
			culprit = e.Node
		}
	}
	if n := len(senders); n != 1 {
		wrong := play.Wrong(s.Now(), fmt.Sprintf("%d leaders", n), "two seconds after the last fault, %d servers are sending heartbeats instead of one.", n)
		s.Report(wrong.Blame(culprit, play.LastStep))
	}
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
		expectLeader(s, 2*time.Second, "stuck", fmt.Sprintf("the leader S%d has crashed", old+1))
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
	other := (old + 1 + sim.ID(s.Rand.IntN(servers-1))) % servers
	s.Cut(old, other)
	expectLeader(s, 2*time.Second, "stuck", fmt.Sprintf("the leader S%d was cut off together with S%d", old+1, other+1))
	s.Run(s.Between(500*ms, 1500*ms))
	for _, out := range leaders(s)[n:] {
		if out.Node == old || out.Node == other {
			wrong := play.Wrong(out.At, "minority", "S%d became the leader while it could reach only one of the four other servers.", out.Node+1)
			s.Report(wrong.Blame(out.Node, out.Step))
		}
	}
	expectOneLeader(s)
	return s.Problem
}
