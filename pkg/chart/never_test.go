package chart

import (
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/sim"
)

func TestNeverIsNoValue(t *testing.T) {
	for _, never := range []float64{sim.Never.Seconds(), 1000 * sim.Never.Seconds(), float64(sim.Never.Milliseconds()), float64(sim.Never)} {
		line := Lines(Spec{}, Series{X: []float64{1, 2}, Y: []float64{5, never}, Hollow: []bool{false, false}})
		if table, err := line.csv(); err != nil || !strings.Contains(string(table), "2,+Inf,false") {
			t.Errorf("%v is saved as %s (%v)", never, table, err)
		}
		if s := (Sample{Values: []float64{5, never}}).sorted(); s.Unfinished != 1 {
			t.Errorf("%v gives the sample %+v", never, s)
		}
	}
}

func TestASpanOffTheAxisIsNamed(t *testing.T) {
	for from, isNamed := range map[float64]bool{10: false, 10_000: true} {
		spec := Spec{X: Axis{Spans: []Span{{From: from, To: 2 * from}}}}
		svg, err := Lines(spec, Series{X: []float64{0, 30}, Y: []float64{1, 2}}).SVG()
		if err != nil || strings.Contains(string(svg), "a span is off the axis") != isNamed {
			t.Errorf("a span from %v: named is not %v (%v)", from, isNamed, err)
		}
	}
}
