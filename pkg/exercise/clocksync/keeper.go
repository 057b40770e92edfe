package clocksync

import (
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/internal/largecase"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

const (
	ms      = time.Millisecond
	keepers = 2
)

var (
	fast, slow = sim.Uniform(Least, 3*ms), sim.Uniform(20*ms, 150*ms)

	calm  = sim.Link{Latency: sim.Uniform(Least, 4*ms)}
	storm = sim.Link{Loss: .2, Latency: sim.Mixture(sim.Part{Weight: 7, Law: fast}, sim.Part{Weight: 3, Law: slow})}
)

var repertoire = play.Repertoire{
	Config: sim.Config{Nodes: 1 + keepers, Names: []string{"server", "Ann", "Ben"}, Budget: sim.Budget{Events: 200_000}},
	Runs:   20,
	Rules:  rules,
	Scenarios: []play.Scenario{
		{Name: "close", Points: 20, Play: calmRun, Expect: "From 10 s on, a drifting clock is never more than 5 ms off."},
		{Name: "smooth", Points: 15, Play: calmRun, Expect: "From 10 s on, the clock is never more than 5 ms off; it never jumps, and no correction makes it run more than 1 % faster or slower."},
		{Name: "storm", Points: 20, Play: stormyRun, Expect: "From 10 s on, the clock is never more than 5 ms off, although three messages in ten are delayed and one in five is lost."},
	},
}

// perform runs the keepers against a scripted server. The rules judge the run. One run in
// twenty lasts longer, to find a keeper that stops asking or becomes careless.
func perform(s *play.Stage, link sim.Link) *play.Problem {
	length := time.Minute
	if largecase.In(s.Config.Seed, 20) {
		length *= 5
		s.Config.Budget.Events *= 5
	}
	s.Config.Link = link
	sign := func() int { return 2*s.Rand.IntN(2) - 1 }
	for id := range sim.ID(keepers) {
		offset, rate := s.Between(10*ms, 20*ms), 150+s.Rand.IntN(50)
		if s.Config.Seed%4 == 0 { // the worst clock that the task allows
			offset, rate = 20*ms, 200
		}
		clock := sim.Clock{Offset: time.Duration(sign()) * offset, Rate: sim.Rate(sign()*rate) * sim.PPM}
		s.Config.Clocks = append(s.Config.Clocks, sim.ClockRule{Node: 1 + id, Clock: clock})
	}
	work := s.Between(ms/10, ms)
	s.Open(&play.Cast{Answers: func(me, from sim.ID, message any) []play.Line {
		ask, ok := message.(Ask)
		if !ok {
			return nil
		}
		return []play.Line{{From: me, To: from, After: work, Message: Tell{ask.T1, s.Now(), s.Now() + work}}}
	}}, play.As("Keeper", 1, 2))
	s.Run(length)
	return nil
}

func calmRun(s *play.Stage) *play.Problem { return perform(s, calm) }

// stormyRun gives one keeper its slow replies in streaks, still three in ten. Chance alone would
// rarely expose a keeper that asks too seldom, or that believes the best of a few exchanges.
func stormyRun(s *play.Stage) *play.Problem {
	unlucky := sim.ID(1 + s.Rand.IntN(keepers))
	reply := sim.MessageName{From: Server, To: unlucky}
	for _, streak := range [...]int{10, 15, 15, 15, 15} {
		for n := range streak * 10 / 3 {
			delay := fast
			if n < streak {
				delay = slow
			}
			reply.N++
			s.Config.Decisions = append(s.Config.Decisions, sim.Decision{Message: reply, Delays: []time.Duration{s.Rand.Duration(delay)}})
		}
	}
	return perform(s, storm)
}
