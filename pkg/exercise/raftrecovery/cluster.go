package raftrecovery

import (
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// startFive makes five servers and gives them two commands.
func startFive(s *play.Stage) *play.Clients {
	s.Open(nil, func(sim.ID) string { return "Server" })
	c := &play.Clients{
		Stage:   s,
		Leads:   func(output any) (uint64, bool) { l, ok := output.(Leader); return l.Term, ok },
		Ask:     func(command int) any { return Propose{Command: command} },
		Applies: func(output any) (int, bool) { a, ok := output.(Applied); return a.Command, ok },
	}
	c.Propose(2, 20*ms)
	return c
}

// restartAll starts all servers that are down.
func restartAll(s *play.Stage) {
	for id := range sim.ID(servers) {
		if !s.Up(id) {
			s.Restart(id)
		}
	}
}

// power lets all five crash at once, some of them in the middle of an event, and
// come back.
func power(s *play.Stage) *play.Problem {
	c := startFive(s)
	for range 4 {
		s.Run(s.Between(0, 30*ms))
		for id := range sim.ID(servers) {
			if s.Rand.IntN(2) == 0 {
				s.Apply(sim.CrashAfter(0, id, 1+s.Rand.IntN(6)))
			}
		}
		s.Run(s.Between(0, 5*ms))
		for id := range sim.ID(servers) {
			s.Crash(id)
		}
		s.Run(s.Between(ms, 40*ms))
		restartAll(s)
		c.Propose(5, 20*ms)
	}
	c.Finish()
	return s.Problem
}

// lagging makes one server miss 40 commands, because it has crashed or is partitioned.
// Every fourth seed tests only the leader.
func lagging(s *play.Stage) *play.Problem {
	if s.Config.Seed%4 == 0 {
		return offerAgain(s)
	}
	s.Config.Link.FIFO = true
	c := startFive(s)
	leader, _ := c.Leader()
	out := (leader + 1 + sim.ID(s.Rand.IntN(servers-1))) % servers
	if s.Config.Seed%2 == 0 {
		s.Crash(out)
	} else {
		s.Cut(out)
	}
	c.Propose(40, 10*ms)
	restartAll(s)
	c.Finish()
	return s.Problem
}

// storm injects one random fault after another.
func storm(s *play.Stage) *play.Problem {
	c := startFive(s)
	for range 15 {
		id, other := s.AnyServer(), s.AnyServer()
		switch s.Rand.IntN(4) {
		case 0:
			s.Crash(id)
		case 1:
			s.Cut(id, other)
		case 2:
			s.SetLinks(sim.Link{Latency: sim.Uniform(2*ms, 30*ms), Loss: 0.15, Duplicate: 0.2})
		case 3:
			s.Heal()
			s.SetLinks(s.Config.Link)
			restartAll(s)
		}
		for range 3 {
			if leader, ok := c.Leader(); ok {
				c.Give(leader)
			}
			s.Run(s.Between(0, 100*ms))
		}
	}
	restartAll(s)
	c.Finish()
	return s.Problem
}
