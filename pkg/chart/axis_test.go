package chart

import (
	"fmt"
	"image/color"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/internal/viewer/draw"
	"github.com/faultline-go/faultline/pkg/sim"
)

// blocked returns a run of 5 s in which nothing happens after a crash at 22 ms.
func blocked() *sim.Trace {
	c := sim.Config{Nodes: 2, Record: sim.Everything, Faults: []sim.Fault{sim.Crash(22*ms, 0)}}
	return played(c, 5*time.Second, func(sim.ID) sim.Node { return &reporter{[]string{"prepared"}} })
}

func TestStatesLastUntilTheRunEnds(t *testing.T) {
	trace := blocked()
	wantDrawn(t, States(Spec{}, StatesOf(trace, nil)), "from 0s to 5s", "down 4.978s")
	trace.End = 0
	wantDrawn(t, States(Spec{}, StatesOf(trace, nil)), "from 0s to 24.2ms")
}

func TestATimeAxisHasTheGivenRange(t *testing.T) {
	spans := StatesOf(blocked(), nil)
	wantDrawn(t, States(Spec{X: Axis{Max: 8}}, spans), "from 0s to 8s", "down 4.978s", ">8<")
	wantDrawn(t, States(Spec{X: Axis{Max: 5000, Unit: "ms"}}, spans), "from 0s to 5s", ">5000<", ">virtual time (ms)<")
	wantDrawn(t, States(Spec{X: Axis{Label: "time (ms)", Min: 20, Max: 30}}, spans), "from 20ms to 30ms", "down 8ms", ">time (ms)<")
	wantDrawn(t, States(Spec{X: Axis{Min: 1, Max: 2}}, restless(5, 4000)), "from 1s to 2s")

	var writes []sim.Operation
	for i := range 1000 {
		at := time.Duration(i) * time.Second
		writes = append(writes, sim.Operation{Input: check.Write{Value: 1}, Invoked: at, Returned: at + 900*ms})
	}
	verdict := check.Verdict{Outcome: check.Holds, Offending: -1, Order: upTo(len(writes))}
	wantDrawn(t, History(Spec{X: Axis{Min: 500, Max: 503}}, writes, verdict), "3 operations", "from 8m20s to 8m23s", ">501: w 1<")
}

// shading is a surface that keeps the shaded span of a picture, and the middles of its blocks by their IDs.
type shading struct {
	spy
	from, to draw.Length
	blocks   map[string]draw.Length
}

func (s *shading) Fill(path draw.Path, colour color.Color) {
	if colour == shade {
		s.from, s.to = path[0].To.X, path[1].To.X
	}
}

func (s *shading) Tip(tip draw.Tip) {
	id, _, _ := strings.Cut(tip.Text, ",")
	s.blocks[id] = (tip.Shape[0].To.X + tip.Shape[1].To.X) / 2
}

// forked returns a block for each second, and a fork from 10 s to 20 s.
func forked(seconds int) []Block {
	blocks := []Block{{ID: "0"}}
	for i := 1; i <= seconds; i++ {
		at := time.Duration(i) * time.Second
		blocks = append(blocks, Block{ID: fmt.Sprint(i), Parent: fmt.Sprint(i - 1), At: at})
		if i > 10 && i < 20 {
			blocks = append(blocks, Block{ID: fmt.Sprint(i, "b"), Parent: fmt.Sprint(i-1, "b"), At: at})
		}
		if i == 10 {
			blocks = append(blocks, Block{ID: "10b", Parent: "9", At: at})
		}
	}
	return blocks
}

func TestAForkTreeShadesTheBlocksOfASpan(t *testing.T) {
	x := Axis{Spans: []Span{{10, 20, "partition"}}}
	cropped := x
	cropped.Min, cropped.Max = 5, 25
	for _, byTime := range []bool{false, true} {
		for _, c := range []struct {
			x               Axis
			seconds, blocks int
		}{{x, 30, 27}, {x, 300, 27}, {cropped, 300, 31}} {
			p := ForkTree(Spec{X: c.x}, Forks{Blocks: forked(c.seconds), ByTime: byTime})
			wantDrawn(t, p, ">partition<")
			s := &shading{blocks: map[string]draw.Length{}}
			p.paintOn(s)
			if length(draw.Point{X: s.from, Y: s.to}, draw.Point{X: s.blocks["10"], Y: s.blocks["20"]}) > 0.01 || len(s.blocks) != c.blocks {
				t.Errorf("%+v, by time %v: the shade goes from %v to %v, and the blocks are at %v", c, byTime, s.from, s.to, s.blocks)
			}
		}
	}
}

func TestPanelsKeepTheirRangesAndNotes(t *testing.T) {
	s := Series{X: []float64{0, 100}, Y: []float64{0, 100}}
	one := Lines(Spec{X: Axis{Min: 10, Max: 20}, Y: Axis{Max: 30}, Note: "Seed 1."}, s)
	p := Panels(Spec{Y: Axis{Label: "y", Marks: []Mark{{5, "limit"}}}}, one, one)
	if drawn := traced(t, p); drawn.x.low != 10 || drawn.x.high != 20 || drawn.y.high != 30 {
		t.Errorf("the axes are %+v and %+v", drawn.x, drawn.y)
	}
	wantDrawn(t, p, ">Seed 1.<", ">limit<")
	wantDrawn(t, Panels(Spec{Y: Axis{Marks: []Mark{{5, "limit"}}}}, one), ">limit<")
}

func TestTheCAPPlaneHasTheGivenAxes(t *testing.T) {
	spec := Spec{X: Axis{Marks: []Mark{{100, "deadline"}}}, Y: Axis{Min: 0.9, Max: 1, Spans: []Span{{0.99, 1, "goal"}}}}
	wantDrawn(t, CAPPlane(spec, Service{Connected: Answering{P50: 5, P99: 30, Available: 0.95}}), ">deadline<", ">goal<", ">0.92<")
}

func TestAnAxisThatCannotBeHonouredIsRefused(t *testing.T) {
	spans, forks := StatesOf(blocked(), nil), Forks{Blocks: forked(5)}
	in := func(unit string) *Picture {
		return Lines(Spec{X: Axis{Label: "time", Unit: unit}}, Series{X: []float64{1}, Y: []float64{1}})
	}
	for want, p := range map[string]*Picture{
		"X.Max is 5000 seconds, but the data end at 5s": States(Spec{X: Axis{Max: 5000}}, spans),
		"no span lies between 6s and 7s":                States(Spec{X: Axis{Min: 6, Max: 7}}, spans),
		"cannot be logarithmic":                         States(Spec{X: Axis{Log: true}}, spans),
		`has the unit "rounds"`:                         States(Spec{X: Axis{Unit: "rounds"}}, spans),
		"set Forks.ByTime":                              ForkTree(Spec{X: Axis{Label: "time (s)"}}, forks),
		"no block lies between 8 and 9":                 ForkTree(Spec{X: Axis{Min: 8, Max: 9}}, forks),
		"give only one":                                 ForkTree(Spec{X: Axis{Max: 3}}, Forks{Blocks: forks.Blocks, Last: 2}),
		"axis Y lists the rows":                         HeatMap(Spec{Y: Axis{Max: 3}}, trips(3)),
		"axis X lists the bars":                         Bars(Spec{X: Axis{Max: 3}}, Bar{Value: 1}),
		"axis X lists the entries":                      Logs(Spec{X: Axis{Max: 3}}, figureLogs()...),
		"panel 2 has X in ms":                           Panels(Spec{}, in("s"), in("ms")),
		"one is logarithmic":                            Panels(Spec{X: Axis{Log: true}}, in("s")),
	} {
		if err := p.Err(); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got the error %v, want one with %q", err, want)
		}
	}
}
