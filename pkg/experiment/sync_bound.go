package experiment

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/clock"
	"github.com/faultline-go/faultline/pkg/sim"
)

var syncBound = &Experiment{
	Name: "sync-bound",
	About: "Clocks without drift are set once, each from the others' messages, over links with uncertain delays: " +
		"no algorithm can guarantee that n clocks end up closer together than u(1 − 1/n) (Lundelius and Lynch 1984).",
	Runs: 1000,
	Params: []Param{
		{Name: "nodes", Kind: Integer, Default: 3, Min: 2, Max: 30, About: "How many clocks there are."},
		{Name: "uncertainty", Unit: "ms", Default: 60, Max: hour, About: "The difference between the largest and the smallest delay, u."},
		{Name: "least", Unit: "ms", Default: 10, Max: hour, About: "The smallest delay."},
		{Name: "algorithm", Kind: Choice, Choices: []string{"average", "first", "midpoint"},
			About: "How a node corrects its clock from the differences that it measures. average: by their average, which is optimal; first: it follows the first node's clock; midpoint: by the midpoint of the two extremes."},
		{Name: "pattern", Kind: Integer, Default: -1, Min: -1, Max: 1 << 40,
			About: "The delays, as a binary number with one bit per link: 1 for the largest delay, 0 for the smallest. -1: delays are drawn uniformly."},
		{Name: "shift", Kind: Integer, Default: -1, Min: -1, Max: 29,
			About: "Which of the proof's executions to run; they all look the same to every node. -1: none of them."},
		{Name: "offset", Unit: "s", Default: 1, Max: 1e6, About: "At the start, each clock is up to this far ahead or behind."},
	},
	Metrics: []Metric{
		{Name: "skew", Unit: "ms", About: "The largest difference between two clocks after all have been set."},
		{Name: "share", Unit: "u", About: "The skew as a share of the uncertainty."},
		{Name: "view", About: "A hash of everything that the nodes saw; if two runs have the same hash, no program can tell them apart."},
	},
	Perform: performSyncBound,
}

type ownTime struct{ T time.Duration }

// setter broadcasts its clock reading when the clock shows moment. It sets its
// clock once it has done so and has heard from all the others.
type setter struct {
	moment      time.Duration
	middle      time.Duration // of the smallest and the largest delay
	algorithm   string
	differences []time.Duration // of each clock from this one, by ID
	missing     int             // how many broadcasts are still to come, its own included
}

// heard is a setter's output: a difference that it has measured.
type heard struct {
	From sim.ID
	At   time.Duration // by its own clock
}

// done is its output when its clock is set.
type done struct{}

func (s *setter) Start(env sim.Env) { env.SetTimer("tell", s.moment-env.Now()) }

func (s *setter) Timer(env sim.Env, _ string) {
	sim.Broadcast(env, ownTime{env.Now()})
	s.proceed(env)
}

func (s *setter) Receive(env sim.Env, from sim.ID, message any) {
	env.Output(heard{from, env.Now()})
	s.differences[from] = message.(ownTime).T + s.middle - env.Now()
	s.proceed(env)
}

func (s *setter) proceed(env sim.Env) {
	if s.missing--; s.missing > 0 {
		return
	}
	by := clock.Average(s.differences)
	switch s.algorithm {
	case "first":
		by = s.differences[0]
	case "midpoint":
		by = (slices.Min(s.differences) + slices.Max(s.differences)) / 2
	}
	env.Adjust(by, 0)
	env.Output(done{})
}

func performSyncBound(t *Trial) error {
	n, least, u := t.Int("nodes"), t.Time("least"), t.Time("uncertainty")
	w := Must(t.World(boundWorld(t, n), func(sim.ID) sim.Node {
		return &setter{moment: t.Time("offset") + u, middle: least + u/2, algorithm: t.Choice("algorithm"), differences: make([]time.Duration, n), missing: n}
	}))
	must(w.Run(2*t.Time("offset") + 4*u + 2*least + time.Second).Err)
	view, set := uint64(14695981039346656037), 0
	for id := range sim.ID(n) {
		for _, out := range w.Outputs() {
			if h, ok := out.Value.(heard); ok && out.Node == id {
				view = (view ^ uint64(h.From)) * 1099511628211
				view = (view ^ uint64(h.At)) * 1099511628211
			} else if out.Node == id {
				set++
			}
		}
	}
	if set != n {
		return fmt.Errorf("%d of %d clocks were set", set, n)
	}
	first, last := time.Duration(math.MaxInt64), time.Duration(math.MinInt64)
	for id := range sim.ID(n) {
		first, last = min(first, w.ClockOf(id)), max(last, w.ClockOf(id))
	}
	t.Measure("skew", ms(last-first))
	if u > 0 {
		t.Measure("share", float64(last-first)/float64(u))
	}
	t.Measure("view", float64(view>>12))
	return nil
}

// boundWorld sets the delay of each link and the offset of each clock.
func boundWorld(t *Trial, n int) sim.Config {
	least, u := t.Time("least"), t.Time("uncertainty")
	pattern, shift := int64(t.Number("pattern")), t.Int("shift")
	links := n * (n - 1)
	switch {
	case pattern >= 0 && shift >= 0:
		must(errors.New("pattern and shift are both given, but each of them fixes all delays: leave one at -1"))
	case shift >= n:
		must(fmt.Errorf("shift is %d, but with %d nodes the proof has only the executions 0 to %d: choose one of those", shift, n, n-1))
	case pattern >= 0 && links < 60 && pattern >= 1<<links:
		must(fmt.Errorf("pattern is %d, but %d nodes have only %d links: choose a smaller pattern (the largest is %d)", pattern, n, links, int64(1)<<links-1))
	}
	c := sim.Config{Nodes: n, Link: sim.Link{Latency: sim.Uniform(least, least+u)}, Clock: sim.Clock{OffsetUpTo: t.Time("offset")}}
	if pattern < 0 && shift < 0 {
		return c
	}
	link := 0
	for from := range n {
		if from < shift {
			c.Clocks = append(c.Clocks, sim.ClockRule{Node: sim.ID(from), Clock: sim.Clock{Offset: u, OffsetUpTo: t.Time("offset")}})
		}
		for to := range n {
			if to == from {
				continue
			}
			late := pattern>>link&1 == 1
			if shift >= 0 {
				late = turned(from, shift, n) > turned(to, shift, n)
			}
			delay := least
			if late {
				delay += u
			}
			c.Links = append(c.Links, sim.LinkRule{From: sim.ID(from), To: sim.ID(to), Link: sim.Link{Latency: sim.Constant(delay)}})
			link++
		}
	}
	return c
}

// turned returns a node's position after the first shift nodes are moved to the
// end.
func turned(node, shift, n int) int { return (node - shift + n) % n }
