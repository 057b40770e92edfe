package lamportclock

import (
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/exercise/internal/largecase"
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
	Runs: 20,
	Scenarios: []play.Scenario{
		{Name: "alone", Points: 15, Play: alone, Expect: "On one process, every event has a larger stamp than the previous one."},
		{Name: "chain", Points: 20, Play: chain, Expect: "Stamps increase along a chain of messages, whatever the physical clocks show."},
		{Name: "crossing", Points: 25, Play: crossing, Expect: "If one event happened before another, it has a smaller stamp, even when messages cross, are reordered or arrive late."},
		{Name: "restart", Points: 20, Play: restart, Expect: "If one event happened before another, it has a smaller stamp, even when a process crashed and restarted in between."},
	},
}

// anyProcess returns a random process other than those named.
func anyProcess(s *play.Stage, not ...sim.ID) sim.ID {
	for {
		if id := sim.ID(s.Rand.IntN(s.Config.Nodes)); !slices.Contains(not, id) {
			return id
		}
	}
}

func alone(s *play.Stage) *play.Problem {
	for i := range time.Duration(10) {
		s.RequestAt(10*i*ms+s.Between(0, 5*ms), anyProcess(s), Work{})
	}
	return judged(s)
}

// chain has one letter in flight at a time: its receiver writes the next.
func chain(s *play.Stage) *play.Problem {
	s.Config.Link.Latency = sim.Uniform(5*ms, 15*ms)
	holder := anyProcess(s)
	for i := range time.Duration(10) {
		next := anyProcess(s, holder)
		s.RequestAt(10*ms+20*i*ms, holder, Write{next})
		holder = next
	}
	return judged(s)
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
		busy := anyProcess(s)
		for range 300 {
			s.RequestAt(ms, busy, Work{})
		}
	}
	for at := ms; at < end; at += s.Between(ms, 12*ms) {
		id := anyProcess(s)
		if s.Rand.IntN(3) == 0 {
			s.RequestAt(at, id, Work{})
		} else {
			s.RequestAt(at, id, Write{anyProcess(s, id)})
		}
	}
	return judged(s)
}

// restart has every process down for 20 ms; with even seeds, twice in a row.
func restart(s *play.Stage) *play.Problem {
	if s.Config.Seed%4 == 3 {
		return leap(s)
	}
	for id := range sim.ID(s.Config.Nodes) {
		down := s.Between(length/4, 3*length/4)
		s.AddFaults(sim.Crash(down, id), sim.Restart(down+20*ms, id))
		if s.Config.Seed%2 == 0 {
			again := down + s.Between(21*ms, 60*ms)
			s.AddFaults(sim.Crash(again, id), sim.Restart(again+20*ms, id))
		}
	}
	return traffic(s, length)
}

// leap crashes a process right after a letter from far ahead. Its writer has also restarted,
// so it is ahead by more than any number of stamps that a process reserves on its disk.
func leap(s *play.Stage) *play.Problem {
	s.Config.Link.Latency = sim.Constant(5 * ms)
	writer := anyProcess(s)
	reader := anyProcess(s, writer)
	for i := range time.Duration(3) {
		s.RequestAt((10+30*i)*ms, writer, Work{})
		s.AddFaults(sim.Crash((20+30*i)*ms, writer), sim.Restart((30+30*i)*ms, writer))
	}
	s.RequestAt(100*ms, writer, Write{reader})
	s.AddFaults(sim.Crash(105*ms+time.Microsecond, reader), sim.Restart(120*ms, reader))
	s.RequestAt(130*ms, reader, Work{})
	return judged(s)
}

// judged opens the stage. It expects one Stamped for every event, and a larger
// number than that of each event that happened before it.
func judged(s *play.Stage) *play.Problem {
	s.Open(nil, func(sim.ID) string { return "Process" })
	s.Run(max(length, s.Config.Requests[len(s.Config.Requests)-1].At) + length)
	if s.Trial.Broken() != nil {
		return nil // the trial reports that failure itself
	}
	events := exercise.AllHandled(s.Trace())
	for i, b := range events {
		if p := judgeEvent(s, b); p != nil {
			return blame(s, p, i)
		}
		for j, a := range slices.Backward(events[:i]) {
			x, y := a.Outputs[0].(Stamped).Time, b.Outputs[0].(Stamped).Time
			if x < y || !a.Before(b) {
				continue
			}
			symptom := "letter"
			switch {
			case x > 1<<60:
				symptom = "overflow"
			case a.Node == b.Node && slices.ContainsFunc(s.Config.Faults, func(f sim.Fault) bool { return f.Node == a.Node && a.At < f.At && f.At <= b.At }):
				symptom = "forgotten"
			case x > 1_000_000:
				symptom = "clock"
			case a.Node == b.Node && x == y:
				symptom = "repeated"
			case a.Node == b.Node:
				symptom = "back"
			}
			return misordered(s, events, j, i, symptom)
		}
	}
	for out := range play.Outputs[Stamped](s) {
		if !slices.ContainsFunc(events, func(e *exercise.Handled) bool { return e.Node == out.Node && e.Outputs[0] == out.Value }) {
			return play.Wrong(out.At, "stray", "%s output a Stamped outside Receive, where there is no event to stamp.", s.Config.Names[out.Node]).Blame(out.Node, out.Step)
		}
	}
	return nil
}

// judgeEvent says what is wrong with the outputs and letters of an event.
func judgeEvent(s *play.Stage, e *exercise.Handled) *play.Problem {
	name, stamped, ok := s.Config.Names[e.Node], Stamped{}, len(e.Outputs) == 1
	if ok {
		stamped, ok = e.Outputs[0].(Stamped)
	}
	write, writes := e.Message.(Write)
	switch {
	case len(e.Outputs) != 1:
		return play.Wrong(e.At, "outputs", "%s did not output exactly one Stamped for %s. Expected outputs: 1. Yours: %d.", name, sim.Show(e.Message), len(e.Outputs))
	case !ok:
		return play.Wrong(e.At, "outputs", "%s output %s instead of a Stamped.", name, sim.Show(e.Outputs[0]))
	case stamped.Process != e.Node:
		return play.Wrong(e.At, "name", "%s output a Stamped with the wrong ID. Expected Process: %d. Yours: %d.", name, e.Node, stamped.Process)
	case writes && !slices.Equal(e.Sent, []sim.ID{write.To}):
		return play.Wrong(e.At, "unsent", "%s did not send one Letter to %s and nothing else, as Write asked. Messages sent: %d.", name, s.Config.Names[write.To], len(e.Sent))
	}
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
