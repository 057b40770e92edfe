package lamportclock

import (
	"fmt"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/exercise/internal/largecase"
	"github.com/faultline-go/faultline/pkg/exercise/internal/stamping"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

const (
	ms     = time.Millisecond
	length = 400 * ms // how long requests usually keep coming; a letter takes less
)

var repertoire = play.Repertoire{
	Config: sim.Config{
		Nodes: 4, Names: []string{"Ann", "Ben", "Cleo", "Dan"},
		Link:   sim.Link{Latency: sim.Uniform(5*ms, 120*ms)},
		Clock:  sim.Clock{OffsetUpTo: time.Second, RateUpTo: 100 * sim.PPM},
		Budget: sim.Budget{Events: 20_000},
	},
	Runs:  20,
	Rules: rules,
	Scenarios: []play.Scenario{
		{Name: "alone", Points: 15, Play: alone, Expect: "On one process, every event has a larger stamp than the previous one."},
		{Name: "chain", Points: 20, Play: chain, Expect: "Stamps increase along a chain of messages, whatever the physical clocks show."},
		{Name: "crossing", Points: 25, Play: crossing, Expect: "If one event happened before another, it has a smaller stamp, even when messages cross, are reordered or arrive late."},
		{Name: "restart", Points: 20, Play: restart, Expect: "If one event happened before another, it has a smaller stamp, even when a process crashed and restarted in between."},
	},
}

func alone(s *play.Stage) *play.Problem {
	for i := range time.Duration(10) {
		s.RequestAt(10*i*ms+s.Between(0, 5*ms), s.AnyServer(), Work{})
	}
	return perform(s)
}

// chain has one letter in flight at a time: its receiver writes the next.
func chain(s *play.Stage) *play.Problem {
	s.Config.Link.Latency = sim.Uniform(5*ms, 15*ms)
	holder := s.AnyServer()
	for i := range time.Duration(10) {
		next := stamping.AnyPeer(s, holder)
		s.RequestAt(10*ms+20*i*ms, holder, Write{next})
		holder = next
	}
	return perform(s)
}

// crossing lasts much longer in one run of twenty.
func crossing(s *play.Stage) *play.Problem {
	if s.Config.Seed%20 == 10 {
		return traffic(s, 12*length)
	}
	return traffic(s, length)
}

// traffic has all processes work and write at random. In one run of twenty, one of
// them begins far ahead of the others.
func traffic(s *play.Stage, end time.Duration) *play.Problem {
	if largecase.In(s.Config.Seed, 20) {
		busy := s.AnyServer()
		for range 300 {
			s.RequestAt(ms, busy, Work{})
		}
	}
	stamping.Traffic[Write](s, Work{}, end)
	return perform(s)
}

// restart has every process down for a while; with even seeds, twice in a row.
func restart(s *play.Stage) *play.Problem {
	if s.Config.Seed%4 == 3 {
		return leap(s)
	}
	for id := range sim.ID(s.Config.Nodes) {
		down := s.Between(length/4, length/2)
		for range 2 - s.Config.Seed%2 {
			back := down + s.Between(ms, 50*ms)
			s.AddFaults(sim.Crash(down, id), sim.Restart(back, id))
			down = back + s.Between(ms, 40*ms)
		}
	}
	return traffic(s, length)
}

// leap crashes a process right after a letter from far ahead. Its writer has also restarted,
// so it is ahead by more than any number of stamps that a process reserves on its disk.
func leap(s *play.Stage) *play.Problem {
	s.Config.Link.Latency = sim.Constant(5 * ms)
	writer := s.AnyServer()
	reader := stamping.AnyPeer(s, writer)
	for i := range time.Duration(3) {
		s.RequestAt((10+30*i)*ms, writer, Work{})
		s.AddFaults(sim.Crash((20+30*i)*ms, writer), sim.Restart((30+30*i)*ms, writer))
	}
	s.RequestAt(100*ms, writer, Write{reader})
	s.AddFaults(sim.Crash(105*ms+time.Microsecond, reader), sim.Restart(120*ms, reader))
	s.RequestAt(130*ms, reader, Work{})
	return perform(s)
}

// perform makes the planned run. The rules judge it.
func perform(s *play.Stage) *play.Problem {
	s.Open(nil, func(sim.ID) string { return "Process" })
	s.Run(max(length, s.Config.Requests[len(s.Config.Requests)-1].At) + length)
	return nil
}

// order asks Before about events of which one may have caused the other, and
// about three with the same number. The later questions have large numbers, just
// below a power of two or ten.
func order(s exercise.Submission, seed uint64, _ bool) exercise.Outcome {
	r := sim.NewRand(seed)
	first := func(a, b Stamped) bool { return exercise.Call[bool](s, "Before", Pair{a, b}) }
	problem := func(symptom, format string, args ...any) exercise.Outcome {
		return exercise.Outcome{Symptom: symptom, Message: fmt.Sprintf(format, args...)}
	}
	for i := range 16 {
		time, gap, cause, names := 1+r.Uint64N(20), uint64(4), "cause", r.Perm(4)
		if i >= 12 {
			time = []uint64{100, 1 << 8, 1000, 1 << 16, 1e6, 1 << 31, 1 << 32, 1e12}[r.IntN(8)] - 1
			gap, cause = []uint64{1, time}[i%2], "large"
		}
		x, y, z := Stamped{time, sim.ID(names[0])}, Stamped{time, sim.ID(names[1])}, Stamped{time, sim.ID(names[2])}
		later := Stamped{time + 1 + r.Uint64N(gap), sim.ID(r.IntN(4))}
		switch forth, back := first(x, y), first(y, x); {
		case !first(x, later) || first(later, x):
			return problem(cause, "Before does not put %+v strictly before %+v, which it may have caused.", x, later)
		case forth && back:
			return problem("both", "Before returns true for %+v and %+v in both orders.", x, y)
		case !forth && !back:
			return problem("neither", "Before returns false for %+v and %+v in both orders.", x, y)
		case first(y, z) == forth && first(z, x) == forth:
			return problem("circle", "Before orders %+v, %+v and %+v in a cycle.", x, y, z)
		}
	}
	return exercise.Outcome{Passed: true}
}
