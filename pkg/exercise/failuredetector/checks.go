package failuredetector

import (
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

const (
	processes = 5

	ms     = time.Millisecond
	second = time.Second

	fastest, slowest = 10 * ms, 50 * ms // a message's delay
)

// All servers are the student's, so Stage.Student is merely the one that a scene's main fault strikes.
var repertoire = play.Repertoire{
	Config: sim.Config{
		Nodes: processes, Names: []string{"S1", "S2", "S3", "S4", "S5"},
		Link:   sim.Link{Latency: sim.Uniform(fastest, slowest)},
		Budget: sim.Budget{Events: 2_000_000},
	},
	Rules: rules,
	Scenarios: []play.Scenario{
		{Name: "crash", Points: 25, Play: crashes, Expect: "Every server suspects a crashed server within 2 seconds, and none suspects a live one."},
		{Name: "loss", Points: 15, Play: losses, Expect: "Although one message in ten is lost, no live server is suspected, and a crash is still detected within 2 seconds."},
		{Name: "slow", Points: 20, Play: slow, Expect: "A server that is paused or cut off for several seconds is suspected, and is trusted again within 1 second of its return."},
		{Name: "restart", Points: 15, Play: restart, Expect: "A server that crashes and restarts is suspected and then trusted again, and it detects the servers that crashed while it was down."},
		{Name: "adapt", Points: 15, Play: adapt, Expect: "If a link repeatedly fails for up to 2.4 seconds, the server behind it may be suspected at first, but at most once after the first 17 seconds. Real crashes are still detected."},
		{Name: "budget", Points: 10, Play: budget, Expect: "A crash is detected, and on average a server sends each peer at most 12 messages per second."},
	},
}

// checks returns the checks. They make few runs, since a run has thousands of
// heartbeats and twenty links to judge. The seed selects the scenes in turn, so
// consecutive seeds cover them all.
func checks() []exercise.Check {
	runs := map[string]int{"crash": 9, "loss": 16, "slow": 8, "restart": 8, "adapt": 4, "budget": 3}
	list := repertoire.Checks()
	for i := range list {
		list[i].Runs = runs[list[i].Name]
	}
	return list
}

// anyTime is for the clocks from the check restart on.
var anyTime = sim.Clock{Offset: time.Hour, OffsetUpTo: 30 * time.Minute}

func detector(sim.ID) string { return "Detector" }

// perform makes the planned run, with timers that are out of step. The rules judge it.
func perform(s *play.Stage, length time.Duration) *play.Problem {
	s.Stagger(95 * ms)
	s.Open(nil, detector)
	s.Run(length)
	return nil
}

// crashes crashes one server before the others can have heard from it, and up
// to three more later, at the same time.
func crashes(s *play.Stage) *play.Problem {
	s.AddFaults(sim.Crash(0, s.Student))
	at := s.Between(3*second, 6*second)
	for _, id := range s.Others()[:1+s.Config.Seed%3] {
		s.AddFaults(sim.Crash(at, id))
	}
	return perform(s, 10*second)
}

// losses also causes the longest silence that a detector must tolerate, which chance rarely does:
// a streak of lost messages between a fast one and a slow one.
func losses(s *play.Stage) *play.Problem {
	s.Config.Link.Loss = 0.1
	others := s.Others()
	for _, to := range others[1:] {
		for n, delays := range [streak + 2][]time.Duration{0: {fastest}, streak + 1: {slowest}} {
			name := sim.MessageName{From: others[0], To: to, N: uint64(20 + n)}
			s.Config.Decisions = append(s.Config.Decisions, sim.Decision{Message: name, Delays: delays})
		}
	}
	s.AddFaults(sim.Crash(s.Between(8*second, 9*second), s.Student))
	return perform(s, 13*second)
}

// slow pauses a server, or cuts it off from all others.
func slow(s *play.Stage) *play.Problem {
	from := s.Between(2*second, 3*second)
	to := from + s.Between(2500*ms, 5500*ms)
	switch s.Config.Seed % 8 {
	case 0, 2, 4: // the paused server already suspects another
		s.AddFaults(sim.Crash(0, s.Others()[0]), sim.Pause(from, s.Student), sim.Resume(to, s.Student))
	case 1, 3, 5:
		cutOff(s, from, to)
	case 6:
		return pauseFiveTimes(s)
	case 7: // The cuts are late, long and five in all. With two servers left, that costs little.
		for _, id := range s.Others()[1:] {
			s.AddFaults(sim.Crash(second, id))
		}
		to += 160 * second
		cutOff(s, from+100*second, to)
		for range 4 {
			from, to = to+s.Between(1500*ms, 2*second), to+3*second+patience
			cutOff(s, from, to)
		}
	}
	return perform(s, to+4*second)
}

func cutOff(s *play.Stage, from, to time.Duration) {
	alone, others := sim.Group{s.Student}, s.Others()
	s.AddFaults(sim.Partition(from, alone, others), sim.HealBetween(to, alone, others))
}

// pauseFiveTimes lets a timeout grow to its limit, and tests each deadline in the worst case.
func pauseFiveTimes(s *play.Stage) *play.Problem {
	openWorstCase(s)
	for _, deadline := range [...]time.Duration{notice, patience, patience, patience, patience} {
		runUntilSend(s, forgive)
		s.Apply(sim.Pause(0, s.Student))
		s.Run(deadline + s.Between(100*ms, 200*ms))
		s.Apply(sim.Resume(0, s.Student))
	}
	s.Run(forgive)
	return nil
}

// restart also crashes another server.
func restart(s *play.Stage) *play.Problem {
	s.Config.Clock = anyTime
	other, from := s.Others()[0], s.Between(3*second, 4*second)
	to := from + s.Between(3*second, 3500*ms)
	end := to + 4*second
	switch s.Config.Seed % 4 {
	case 1, 2: // the other one is about to be suspected when the first is back
		s.AddFaults(sim.Crash(to-s.Between(800*ms, second), other))
	case 3: // the first is back before the others notice
		to, end = from+ms, from+4*second
		s.AddFaults(sim.Crash(from, other))
	case 0: // the first has suspected the other before, and crashes a second time
		s.AddFaults(sim.Crash(second/2, other), sim.Crash(to+3*second, s.Student))
		end += patience
	}
	s.AddFaults(sim.Crash(from, s.Student), sim.Restart(to, s.Student))
	return perform(s, end)
}

// adapt breaks the links of one server again and again. Then another server crashes, and
// finally the one with the bad links.
func adapt(s *play.Stage) *play.Problem {
	const repaired, gone, finally = 30 * second, 31 * second, 35 * second
	s.Config.Clock = anyTime
	shorter := time.Duration(s.Config.Seed % 4) // 0 gives the longest failures, and the fewest to learn from
	cut, whole := longestFlap-shorter*s.Between(250*ms, 400*ms), 900*ms-shorter*s.Between(0, 100*ms)
	s.AddFaults(sim.Flap(3*second, repaired, cut, whole, sim.Group{s.Student}, s.Others())...)
	s.AddFaults(sim.Crash(gone+s.Between(0, 500*ms), s.Others()[0]), sim.Crash(finally, s.Student))
	return perform(s, finally+patience+second)
}

// budget cuts a server off, restarts it, or crashes it at the worst moment.
func budget(s *play.Stage) *play.Problem {
	const end = 12 * second
	s.Config.Clock = anyTime
	at := s.Between(7*second, 8*second)
	switch s.Config.Seed % 3 {
	case 1:
		cutOff(s, second, at-2*second)
		perform(s, end)
		s.ApplyRules()     // before the calm time lowers the average
		s.Run(18 * second) // an interval that is slightly too short takes this long to gain a message
		return s.Problem
	case 2:
		s.AddFaults(sim.Crash(second, s.Student), sim.Restart(3*second, s.Student))
	case 0:
		openWorstCase(s)
		runUntilSend(s, at)
		s.Crash(s.Student)
		s.Run(end - s.Now())
		return nil
	}
	return perform(s, end)
}

// openWorstCase starts a run in which silence takes longest to notice. Every message has the longest
// delay, and the peers' timers are spread evenly, so that one of them has always just expired.
func openWorstCase(s *play.Stage) {
	s.Config.Link.Latency = sim.Constant(slowest)
	first := s.Between(0, 20*ms)
	for i, id := range s.Others() {
		s.AddFaults(sim.Pause(0, id), sim.Resume(first+time.Duration(i)*25*ms, id))
	}
	s.Open(nil, detector)
}

// runUntilSend lets some time pass, and stops when the chosen server next sends a message.
func runUntilSend(s *play.Stage, least time.Duration) {
	s.Run(least)
	s.News()
	sent := false
	s.Within(second, func() bool {
		sent = sent || slices.ContainsFunc(s.News(), func(e sim.Event) bool { return e.Kind == sim.EventSend && e.Node == s.Student })
		return sent
	})
}
