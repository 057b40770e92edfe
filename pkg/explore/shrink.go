package explore

import (
	"math"
	"reflect"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

// Shrink simplifies a Config for which run fails. The result still fails, and is minimal:
// removing any one more element would make it pass. To get there, Shrink removes faults,
// requests, decisions and clients, makes links, clocks and disks reliable, and moves the
// remaining faults to round times. If run does not fail for the original Config, Shrink
// returns it unchanged.
//
// Any error from run counts as the failure. So run should return nil for errors that you
// are not looking for, such as a request that goes unanswered because a restart was
// removed.
func Shrink(c sim.Config, run func(sim.Config) error) sim.Config {
	s := &shrinker{best: c, run: run}
	if run(c) != nil {
		for s.pass() {
		}
	}
	return s.best
}

// shrinker holds the simplest Config that fails so far.
type shrinker struct {
	best sim.Config
	run  func(sim.Config) error
}

// pass tries everything once, and says whether anything became simpler.
func (s *shrinker) pass() bool {
	before := s.best
	shorten(s, func(c *sim.Config) *[]sim.Fault { return &c.Faults })
	shorten(s, func(c *sim.Config) *[]sim.Request { return &c.Requests })
	shorten(s, func(c *sim.Config) *[]sim.Decision { return &c.Decisions })
	for _, calm := range calmer {
		for s.try(calm) {
		}
	}
	for i := range s.best.Faults {
		for _, unit := range []time.Duration{time.Second, 100 * time.Millisecond, 10 * time.Millisecond, time.Millisecond} {
			if s.try(func(c *sim.Config) {
				c.Faults = slices.Clone(c.Faults)
				c.Faults[i].When = sim.When{At: c.Faults[i].At.Truncate(unit)}
			}) {
				break
			}
		}
	}
	return !reflect.DeepEqual(before, s.best)
}

// calmer are the ways in which less can go wrong.
var calmer = []func(*sim.Config){
	func(c *sim.Config) {
		c.Clients = max(c.Clients-1, 0)
		c.Names = c.Names[:min(len(c.Names), c.Nodes+c.Clients)]
	},
	func(c *sim.Config) { c.Links = nil },
	func(c *sim.Config) { c.Link.Loss, c.Link.Burst = 0, nil },
	func(c *sim.Config) { c.Link.Duplicate = 0 },
	func(c *sim.Config) { c.Link.Reorder, c.Link.HoldBack = 0, sim.Law{} },
	func(c *sim.Config) { c.Link.Corrupt = 0 },
	func(c *sim.Config) { c.Link.Loss = half(c.Link.Loss) },
	func(c *sim.Config) { c.Link.Duplicate = half(c.Link.Duplicate) },
	func(c *sim.Config) { c.Link.Reorder = half(c.Link.Reorder) },
	func(c *sim.Config) { c.Clock, c.Clocks = sim.Clock{}, nil },
	func(c *sim.Config) { c.Disk = sim.DiskLaw{} },
}

// half is half a chance, in whole percent.
func half(p float64) float64 { return math.Floor(50*p) / 100 }

// try makes the change if it is one, is possible, and the run still fails.
func (s *shrinker) try(change func(*sim.Config)) bool {
	c := s.best
	change(&c)
	if reflect.DeepEqual(c, s.best) {
		return false
	}
	if _, err := sim.New(c, func(sim.ID) sim.Node { return idle{} }); err != nil || s.run(c) == nil {
		return false
	}
	s.best = c
	return true
}

// shorten leaves out what it can of a list: all, halves, and ever smaller
// pieces.
func shorten[T any](s *shrinker, list func(*sim.Config) *[]T) {
	for size := len(*list(&s.best)); size > 0; size /= 2 {
		for from := 0; from < len(*list(&s.best)); {
			if !s.try(func(c *sim.Config) {
				l := list(c)
				*l = slices.Concat((*l)[:from], (*l)[min(from+size, len(*l)):])
			}) {
				from += size
			}
		}
	}
}

// idle stands in for a node where only the Config is in question.
type idle struct{}

func (idle) Start(sim.Env)                {}
func (idle) Receive(sim.Env, sim.ID, any) {}
func (idle) Timer(sim.Env, string)        {}
