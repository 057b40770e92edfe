package vectorclock

import (
	_ "embed"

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
	length = 300 * ms // how long requests keep coming; a letter takes less
)

//go:embed answers.json
var answers []byte

var repertoire = play.Repertoire{
	Config: sim.Config{
		Nodes: Processes, Names: []string{"Ann", "Ben", "Cleo", "Dan"},
		Link:   sim.Link{Latency: sim.Uniform(5*ms, 120*ms)},
		Clock:  sim.Clock{OffsetUpTo: time.Second, RateUpTo: 100 * sim.PPM},
		Budget: sim.Budget{Events: 20_000},
	},
	Runs: 20,
	Scenarios: []play.Scenario{
		{Name: "causes", Points: 30, Play: causes, Expect: "If one event happened before another, its vector is before the other's."},
		{Name: "concurrent", Points: 30, Play: concurrent, Expect: "If two events are concurrent, neither of their vectors is before the other."},
	},
}

var checks = slices.Concat(
	[]exercise.Check{exercise.Question[Pair, string]{Function: "Compare", Inputs: 800, Input: newPair}.Check(answers, "compare", 20,
		"Compare correctly reports whether one vector is before, after, the same as or concurrent with another.")},
	repertoire.Checks(),
	[]exercise.Check{exercise.Question[[]Copy, []Copy]{Function: "Survivors", Input: newCopies, Same: sameCopies}.Check(answers, "survivors", 20,
		"Survivors discards a copy if, and only if, another copy includes all of its updates.")},
)

// newVectors makes vectors that are often near to each other, or equal. They share
// a few entries, which are small or differ in their number of digits.
func newVectors(r *sim.Rand, n int) []Vector {
	entries := [][]uint64{{0, 1}, {0, 1, 2}, {0, 1, 2, 3}, {0, 1, 10}, {1, 11}, {9, 256, 1 << 32}}[r.IntN(6)]
	list := make([]Vector, n)
	for k := range list {
		change := 1.0
		if k > 0 {
			list[k], change = list[r.IntN(k)], []float64{.3, .6, 1}[r.IntN(3)]
		}
		for i := range Processes {
			if r.Bool(change) {
				list[k][i] = entries[r.IntN(len(entries))]
			}
		}
	}
	if r.IntN(30) == 0 {
		clear(list) // nothing has happened yet
	}
	return list
}

func newPair(r *sim.Rand) Pair {
	v := newVectors(r, 2)
	return Pair{v[0], v[1]}
}

// newCopies gives equal vectors the same value. Other vectors may have it, too.
func newCopies(r *sim.Rand) (copies []Copy) {
	values := map[Vector]string{}
	vectors := newVectors(r, 1+r.IntN(10))
	for _, v := range vectors {
		values[v] = []string{"", "milk", "tea", "milk, tea"}[r.IntN(4)]
	}
	for _, v := range vectors {
		copies = append(copies, Copy{values[v], v})
	}
	return copies
}

// sameCopies ignores the order.
func sameCopies(a, b []Copy) bool {
	sorted := func(list []Copy) []Copy {
		return slices.SortedFunc(slices.Values(list), func(c, d Copy) int { return slices.Compare(c.Vector[:], d.Vector[:]) })
	}
	return slices.Equal(sorted(a), sorted(b))
}

func causes(s *play.Stage) *play.Problem {
	return judged(s, "%s happened before %s, but their vectors %v and %v do not show that.", func(a, b *exercise.Handled, v, w Vector) string {
		switch {
		case !a.Before(b):
			return ""
		case v == w:
			return "same"
		case w.covers(v):
			return ""
		case a.Node == b.Node:
			return "forgotten"
		}
		return "unknown"
	})
}

func concurrent(s *play.Stage) *play.Problem {
	return judged(s, "%s is concurrent with %s, but their vectors %v and %v do not show that.", func(a, b *exercise.Handled, v, w Vector) string {
		switch {
		case a.Before(b) || !v.covers(w) && !w.covers(v):
			return ""
		case v == w:
			return "same"
		}
		return "ordered"
	})
}

// covers says whether no entry of w is larger.
func (v Vector) covers(w Vector) bool {
	for i := range v {
		if v[i] < w[i] {
			return false
		}
	}
	return true
}

// judged opens the stage: all processes work and write at random. It expects one
// Stamped for every event, and calls symptom for every pair of events. The format
// takes both events and their vectors.
func judged(s *play.Stage, format string, symptom func(a, b *exercise.Handled, v, w Vector) string) *play.Problem {
	if largecase.In(s.Config.Seed, 20) { // one process begins far ahead of the others
		busy := sim.ID(s.Rand.IntN(Processes))
		for range largecase.Size {
			s.RequestAt(ms, busy, Work{})
		}
	}
	for at := ms; at < length; at += s.Between(ms, 12*ms) {
		id := sim.ID(s.Rand.IntN(Processes))
		if s.Rand.IntN(3) == 0 {
			s.RequestAt(at, id, Work{})
		} else {
			s.RequestAt(at, id, Write{(id + 1 + sim.ID(s.Rand.IntN(Processes-1))) % Processes})
		}
	}
	s.Open(nil, func(sim.ID) string { return "Process" })
	s.Run(2 * length)
	if s.Trial.Broken() != nil {
		return nil // the trial reports that failure itself
	}
	name := func(e *exercise.Handled) string {
		return fmt.Sprintf("%s's event at %v", s.Config.Names[e.Node], e.At.Round(ms/10))
	}
	events, vectors := exercise.AllHandled(s.Trace()), []Vector{}
	for i, b := range events {
		stamped, ok := Stamped{}, len(b.Outputs) == 1
		if ok {
			stamped, ok = b.Outputs[0].(Stamped)
		}
		if !ok {
			return play.Wrong(b.At, "outputs", "%s (%s) produced the output %v instead of one vectorclock.Stamped.", name(b), sim.Show(b.Message), b.Outputs)
		}
		if w, ok := b.Message.(Write); ok && !slices.Equal(b.Sent, []sim.ID{w.To}) {
			return play.Wrong(b.At, "unsent", "%s should have sent exactly one Letter, addressed to %s. It sent %d messages.", name(b), s.Config.Names[w.To], len(b.Sent))
		}
		vectors = append(vectors, stamped.Vector)
		for j, a := range slices.Backward(events[:i]) {
			if found := symptom(a, b, vectors[j], vectors[i]); found != "" {
				if i > largecase.Size/2 { // no ordinary run has so many
					found = "many events"
				}
				return play.Wrong(b.At, found, format, name(a), name(b), vectors[j], vectors[i])
			}
		}
	}
	for out, stamped := range play.Outputs[Stamped](s) {
		if !slices.Contains(vectors, stamped.Vector) {
			return play.Wrong(out.At, "outputs", "%s output %s, although no event occurred at that process.", s.Config.Names[out.Node], sim.Show(stamped))
		}
	}
	return nil
}
