package quiz

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/chart"
	"github.com/faultline-go/faultline/pkg/sim"
)

const ms = time.Millisecond

// script is a node that is made of functions. All nodes of a run share one script, and
// tell themselves apart by their ID. A function that is nil does nothing.
type script struct {
	start   func(env sim.Env)
	receive func(env sim.Env, from sim.ID, message any)
	timer   func(env sim.Env, name string)
}

func (s script) Start(env sim.Env) {
	if s.start != nil {
		s.start(env)
	}
}

func (s script) Receive(env sim.Env, from sim.ID, message any) {
	if s.receive != nil {
		s.receive(env, from, message)
	}
}

func (s script) Timer(env sim.Env, name string) {
	if s.timer != nil {
		s.timer(env, name)
	}
}

// run runs the script on every node for a duration.
func (s script) run(c sim.Config, d time.Duration) *sim.World {
	world := must(sim.New(c, func(sim.ID) sim.Node { return s }))
	advance(world, d)
	return world
}

// runUntil runs the script on every node until a condition holds.
func (s script) runUntil(c sim.Config, done func() bool) {
	world := must(sim.New(c, func(sim.ID) sim.Node { return s }))
	must(0, world.RunUntil(func(*sim.World) bool { return done() }).Err)
}

func advance(world *sim.World, d time.Duration) { must(0, world.Run(d).Err) }

// label is a message that consists of the text that a diagram shows for it.
type label struct{ Text string }

// diagram draws a run without its seed, which is the default title.
func diagram(world *sim.World, title string) *chart.Picture {
	text := func(message any) string { return message.(label).Text }
	return chart.SpaceTime(world.Trace(), chart.View{Title: title, NoTimers: true, NoFolds: true, Label: text, Group: text})
}

// wellSpaced reports whether any two of the times are far enough apart to be ordered by eye.
func wellSpaced(times []time.Duration, gap time.Duration) bool {
	times = slices.Sorted(slices.Values(times))
	for i := 1; i < len(times); i++ {
		if times[i]-times[i-1] < gap {
			return false
		}
	}
	return true
}

// between returns a random number from low to high, both included.
func between(r *sim.Rand, low, high int) int { return low + r.IntN(high-low+1) }

func pick[T any](r *sim.Rand, from ...T) T { return from[r.IntN(len(from))] }

// enumerate joins values as in "1, 2 and 3".
func enumerate[T any](values []T) string {
	words := make([]string, len(values))
	for i, v := range values {
		words[i] = fmt.Sprint(v)
	}
	if last := len(words) - 1; last > 0 {
		return strings.Join(words[:last], ", ") + " and " + words[last]
	}
	return strings.Join(words, "")
}

// counted returns the accepted units for a number of things.
func counted(noun string) []string { return []string{noun + "s", noun} }

func sentences(list []string) string { return strings.Join(list, " ") }
