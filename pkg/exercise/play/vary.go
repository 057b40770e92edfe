package play

import (
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

// This file draws from the seed what an exercise's text leaves free.

// withExtremes makes a uniform law give each of its ends one time in eight.
func withExtremes(law sim.Law) sim.Law {
	if law.Kind != sim.LawUniform {
		return law
	}
	ends := sim.Empirical(law.A+law.Shift, law.B+law.Shift)
	return sim.Mixture(sim.Part{Weight: 3, Law: law}, sim.Part{Weight: 1, Law: ends})
}

// Between is a random time from least to most. Both ends are common, as in a uniform latency of Config.
func (s *Stage) Between(least, most time.Duration) time.Duration {
	return s.Rand.Duration(withExtremes(sim.Uniform(least, most)))
}

// Stagger starts each server up to most late, so that their timers are out of step. No server
// restarts, and no message is lost. Call it before Open.
func (s *Stage) Stagger(most time.Duration) {
	for id := range sim.ID(s.Config.Nodes) {
		s.AddFaults(sim.Pause(0, id), sim.Resume(s.Between(0, most), id))
	}
}

// AnyServer is a random server.
func (s *Stage) AnyServer() sim.ID { return sim.ID(s.Rand.IntN(s.Config.Nodes)) }

// Other is the nth server after the student's, in a circle. Other(0) is the student's.
func (s *Stage) Other(n int) sim.ID { return (s.Student + sim.ID(n)) % sim.ID(s.Config.Nodes) }

// Others are all servers but the student's, in random order.
func (s *Stage) Others() []sim.ID {
	var list []sim.ID
	for _, i := range s.Rand.Perm(s.Config.Nodes - 1) {
		list = append(list, s.Other(1+i))
	}
	return list
}
