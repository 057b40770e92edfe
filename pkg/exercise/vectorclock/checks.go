package vectorclock

import (
	_ "embed"

	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/exercise/internal/largecase"
	"github.com/faultline-go/faultline/pkg/exercise/internal/stamping"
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
	Runs:  20,
	Rules: rules,
	Scenarios: []play.Scenario{
		{Name: "causes", Points: 30, Play: traffic, Expect: "If one event happened before another, its vector is before the other's."},
		{Name: "concurrent", Points: 30, Play: traffic, Expect: "If two events are concurrent, neither of their vectors is before the other."},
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

// traffic has all processes work and write at random. The rules judge the run.
func traffic(s *play.Stage) *play.Problem {
	if largecase.In(s.Config.Seed, 20) { // one process begins far ahead of the others
		busy := s.AnyServer()
		for range largecase.Size {
			s.RequestAt(ms, busy, Work{})
		}
	}
	stamping.Traffic[Write](s, Work{}, length)
	s.Open(nil, func(sim.ID) string { return "Process" })
	s.Run(2 * length)
	return nil
}
