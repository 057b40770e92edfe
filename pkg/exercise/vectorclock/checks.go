package vectorclock

import (
	_ "embed"

	"fmt"
	"slices"
	"strings"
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
	[]exercise.Check{exercise.Question[copyList, copyList]{Function: "Survivors", Input: newCopies, Same: sameCopies}.Check(answers, "survivors", 20,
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

// copyList prints copies readably.
type copyList []Copy

func (list copyList) String() string {
	if len(list) == 0 {
		return "no copies"
	}
	var parts []string
	for _, c := range list {
		parts = append(parts, fmt.Sprintf("Copy{%q, %v}", c.Value, c.Vector))
	}
	return strings.Join(parts, " and ")
}

// newCopies gives equal vectors the same value. Other vectors may have it, too.
func newCopies(r *sim.Rand) (copies copyList) {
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
func sameCopies(a, b copyList) bool {
	sorted := func(list []Copy) []Copy {
		return slices.SortedFunc(slices.Values(list), func(c, d Copy) int { return slices.Compare(c.Vector[:], d.Vector[:]) })
	}
	return slices.Equal(sorted(a), sorted(b))
}

func causes(s *play.Stage) *play.Problem {
	return judged(s, func(a, b *exercise.Handled, v, w Vector) string {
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
	return judged(s, func(a, b *exercise.Handled, v, w Vector) string {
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
// Stamped for every event, and calls symptom for every pair of events.
func judged(s *play.Stage, symptom func(a, b *exercise.Handled, v, w Vector) string) *play.Problem {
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
	events, vectors := exercise.AllHandled(s.Trace()), []Vector{}
	for i, b := range events {
		if p := judgeEvent(s, b); p != nil {
			return blame(s, p, i)
		}
		vectors = append(vectors, b.Outputs[0].(Stamped).Vector)
		for j, a := range slices.Backward(events[:i]) {
			if found := symptom(a, b, vectors[j], vectors[i]); found != "" {
				if i > largecase.Size/2 { // no ordinary run has so many
					found = "many events"
				}
				return misordered(s, events, vectors, j, i, found)
			}
		}
	}
	for out, stamped := range play.Outputs[Stamped](s) {
		if !slices.Contains(vectors, stamped.Vector) {
			return play.Wrong(out.At, "outputs", "%s output a Stamped outside Receive, where there is no event to stamp.", s.Config.Names[out.Node]).Blame(out.Node, out.Step)
		}
	}
	return nil
}

// judgeEvent says what is wrong with the outputs and letters of an event.
func judgeEvent(s *play.Stage, e *exercise.Handled) *play.Problem {
	name := s.Config.Names[e.Node]
	if len(e.Outputs) != 1 {
		return play.Wrong(e.At, "outputs", "%s did not output exactly one Stamped for %s. Expected outputs: 1. Yours: %d.", name, sim.Show(e.Message), len(e.Outputs))
	}
	if _, ok := e.Outputs[0].(Stamped); !ok {
		return play.Wrong(e.At, "outputs", "%s output %s instead of a Stamped.", name, sim.Show(e.Outputs[0]))
	}
	if w, ok := e.Message.(Write); ok && !slices.Equal(e.Sent, []sim.ID{w.To}) {
		return play.Wrong(e.At, "unsent", "%s did not send one Letter to %s and nothing else, as Write asked. Messages sent: %d.", name, s.Config.Names[w.To], len(e.Sent))
	}
	return nil
}
