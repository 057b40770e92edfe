package raftlog

import (
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// together runs five servers under one of three kinds of fault.
func together(s *play.Stage) *play.Problem {
	s.Open(nil, func(sim.ID) string { return "Server" })
	c := &play.Clients{
		Stage:   s,
		Leads:   func(output any) (uint64, bool) { l, ok := output.(Leader); return l.Term, ok },
		Ask:     func(command int) any { return Propose{command} },
		Applies: func(output any) (int, bool) { a, ok := output.(Applied); return a.Command, ok },
	}
	c.Propose(2, 20*ms)
	switch old, _ := c.Leader(); s.Config.Seed % 3 {
	case 0: // messages get lost, duplicated and delayed
		s.SetLinks(sim.Link{Latency: sim.Uniform(2*ms, 30*ms), Loss: 0.15, Duplicate: 0.2})
		c.Propose(8, 120*ms)
	case 1: // two leaders are cut off, the first with commands that it cannot commit
		s.Cut(old, (old+1+sim.ID(s.Rand.IntN(servers-1)))%servers)
		for range 1 + s.Rand.IntN(5) {
			c.Give(old)
		}
		second, _ := c.Successor(old)
		c.Propose(3, 20*ms)
		s.Run(s.Between(0, 200*ms))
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
	return s.Problem
}
