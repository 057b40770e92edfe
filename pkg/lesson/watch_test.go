package lesson

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

func TestRangeIncludesBothEndsExactly(t *testing.T) {
	for _, c := range []struct{ got, want []float64 }{
		{Range(0, 0.3, 0.1), []float64{0, 0.1, 0.2, 0.3}},
		{Range(0, 5, 2), []float64{0, 2, 4}},
		{Range(3, 1, -1), []float64{3, 2, 1}},
		{Range(7, 7, 1), []float64{7}},
	} {
		if !slices.Equal(c.got, c.want) {
			t.Errorf("got %v, want %v", c.got, c.want)
		}
	}
}

type brittle struct{ Idle }

func (brittle) Start(env sim.Env)     { env.SetTimer("break", time.Second) }
func (brittle) Timer(sim.Env, string) { panic("a bug in the node") }

func TestHelpersExplainMistakes(t *testing.T) {
	watch := func(node sim.Node, unit time.Duration, times ...float64) func() {
		return func() { Watch(Run(sim.Config{Nodes: 1}, 0, Nodes(node)), times, unit, func() float64 { return 0 }) }
	}
	for i, c := range []struct {
		do   func()
		want string
	}{
		{func() { Range(0, 1, 0) }, "change the step"},
		{func() { Range(0, 1, -1) }, "change the step"},
		{func() { Range(0, 1, 1e-9) }, "change the step"},
		{func() { Range(0, math.NaN(), 1) }, "change the step"},
		{watch(Idle{}, time.Second, 2, 1), "cannot go back to 1s"},
		{watch(Idle{}, time.Second, math.NaN()), "not a time"},
		{watch(Idle{}, 0, 1), "such as time.Second"},
		{watch(brittle{}, time.Second, 0, 2), "a bug in the node"},
		{func() { Run(sim.Config{Nodes: 3}, 0, Nodes(Idle{}, Idle{})) }, "more nodes than the 2 in lesson.Nodes"},
	} {
		func() {
			defer func() {
				if said := fmt.Sprint(recover()); !strings.Contains(said, c.want) {
					t.Errorf("case %d says %q, want %q", i, said, c.want)
				}
			}()
			c.do()
		}()
	}
}
