package chart

import (
	"fmt"
	"image/color"
	"math"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

// nasty are charts at the ends of what is allowed: long texts, many series and
// bars, extreme numbers, and as many points as a long run has.
var nasty = sync.OnceValue(newNasty)

func newNasty() map[string]*Picture {
	const n = 100_000
	x := make([]float64, n)
	for i := range x {
		x[i] = float64(i)
	}
	bands, dots := make([]Series, 8), make([]Series, 8)
	samples := make([]Sample, 8)
	for i := range bands {
		y := normal(n, float64(i)*5, 1, uint64(i))
		bands[i] = Series{Name: fmt.Sprint("series ", i), X: x, Y: y, Low: add(y, -1), High: add(y, 1), Steps: i%2 == 1}
		dots[i] = bands[i]
		dots[i].Points = true
		samples[i] = Sample{Name: fmt.Sprint("sample ", i), Values: y, Unfinished: 100 * i}
	}
	bars := make([]Bar, maxBars)
	for i := range bars {
		v := float64(i)
		bars[i] = Bar{Name: fmt.Sprint("protocol ", i/4), Group: fmt.Sprint("group ", i%4), Value: v, Low: v - 3, High: v + 9}
	}
	long := strings.Repeat("a text that does not end ", 40)
	wide := Spec{Title: long, Note: long, X: Axis{Label: long, Unit: "s", Marks: []Mark{{1, long}}}, Y: Axis{Label: long}, Callouts: []Callout{{1, 1, long}}}
	panels := make([]*Picture, mostPanels)
	for i := range panels {
		panels[i] = Lines(Spec{Title: long[:200], Y: Axis{Label: long[:200]}}, bands[:4]...)
	}
	small := Spec{Title: long, Width: 240, Height: 160, Note: long}
	scale := func(by float64) Series { return Series{X: []float64{0, by, 2 * by}, Y: []float64{by, -by, 3 * by}} }
	return map[string]*Picture{
		"bands": Lines(wide, bands...), "dots": Lines(wide, dots...), "cdf": CDF(wide, samples...),
		"histogram": Histogram(wide, maxBins, samples...), "bars": Bars(Spec{Y: Axis{Label: "sends"}}, bars...),
		"panels": Panels(wide, panels...), "small panels": Panels(Spec{Title: long, Width: 240, Height: 700, Note: long}, panels...),
		"small bands": Lines(small, bands...), "small bars": Bars(small, bars...),
		"tiny": Lines(Spec{}, scale(1e-99)), "huge": Lines(Spec{}, scale(1e99)),
		"one point": Lines(Spec{}, Series{X: []float64{3}, Y: []float64{1e-20}}),
		"far":       Lines(Spec{}, Series{X: []float64{1e9, 1e9 + 1}, Y: []float64{-1e15, 1 - 1e15}}),
		"decades":   Lines(Spec{X: Axis{Log: true}, Y: Axis{Log: true}}, Series{X: []float64{1e-90, 1e90}, Y: []float64{1e-9, 1e9}}),
		"near":      Lines(Spec{Y: Axis{Log: true}}, Series{X: []float64{1, math.Nextafter(1, 2)}, Y: []float64{1, math.Nextafter(1, 2)}}),
	}
}

// TestNasty draws them: without a panic, small, sound, and the same the second
// time.
func TestNasty(t *testing.T) {
	sample.Slow(t)
	for name, p := range nasty() {
		t.Run(name, func(t *testing.T) {
			if err := p.Err(); err != nil {
				t.Fatal(err)
			}
			svg := sound(t, p, mostBytes(p))
			if mustSVG(t, p) != svg {
				t.Error("the same data gives another SVG")
			}
		})
	}
}

// mostBytes allows 30 KB for each line, band edge or cloud: four corners in each pixel column.
func mostBytes(p *Picture) int {
	size := 64_000
	for _, l := range layersOf(p) {
		switch l.(type) {
		case curve, *points:
			size += 30_000
		case area:
			size += 60_000
		}
	}
	return size
}

// TestManyBars: panels of histograms stay small, and no value is lost when
// there are fewer bins.
func TestManyBars(t *testing.T) {
	for _, panels := range []int{1, 2, 4, mostPanels} {
		var list []*Picture
		for i := range panels {
			var samples []Sample
			for k := range 8 {
				samples = append(samples, Sample{Name: fmt.Sprint("sample ", k), Values: normal(2000, float64(k), 1, uint64(8*i+k))})
			}
			list = append(list, Histogram(Spec{}, maxBins, samples...))
		}
		p := Panels(Spec{}, list...)
		svg := mustSVG(t, p)
		if len(svg) > 60_000 {
			t.Errorf("%d panels of 8 samples in %d bins have %d bytes of SVG", panels, maxBins, len(svg))
		}
		bars := slices.DeleteFunc(layersOf(p), func(l layer) bool { _, ok := l.(counted); return !ok })
		if len(bars) != 8*panels {
			t.Errorf("%d panels of 8 samples have %d sets of bars", panels, len(bars))
		}
		for _, l := range bars {
			sum := 0.0
			for _, n := range l.(counted).counts {
				sum += n
			}
			if sum != 2000 {
				t.Errorf("%d panels: the bars of 2000 values hold %v", panels, sum)
			}
		}
	}
}

func layersOf(p *Picture) (layers []layer) {
	for _, pane := range p.frame.panes {
		layers = append(layers, pane.layers...)
	}
	return layers
}

// TestPanelsMatch: a series looks the same in every panel, and others do not.
func TestPanelsMatch(t *testing.T) {
	series := func(names ...string) *Picture {
		var list []Series
		for i, name := range names {
			list = append(list, Series{Name: name, X: []float64{0, 1}, Y: []float64{float64(i), 1}, Low: []float64{0, 0}, High: []float64{9, 9}})
		}
		return Lines(Spec{Title: "one of them"}, list...)
	}
	sample := CDF(Spec{}, Sample{Name: "raft", Values: []float64{0.2, 0.7}, Unfinished: 1}, Sample{Name: "gossip", Values: []float64{0.3, 0.9}})
	bins := Histogram(Spec{}, 5, Sample{Name: "gossip", Values: []float64{0.3, 0.9}}, Sample{Values: []float64{0.5}})
	p := Panels(Spec{}, series("paxos", "raft"), series("raft", "gossip", "paxos"), sample, bins)
	want := map[string]string{"paxos": hex(palette[0]), "raft": hex(palette[1]), "gossip": hex(palette[2])}
	seen := map[string]int{}
	for _, pane := range p.frame.panes {
		for i, name := range pane.labels {
			got := hex(pane.look(i).colour)
			if c, named := want[name]; named && c != got {
				t.Errorf("a series of %s is %s, want %s", name, got, c)
			}
			seen[name]++
		}
	}
	if seen["paxos"] != 2 || seen["raft"] != 3 || seen["gossip"] != 3 {
		t.Errorf("the panels' series are %v", seen)
	}
	if svg := mustSVG(t, p); strings.Count(svg, `stroke="`+hex(palette[2])) < 3 {
		t.Error("gossip is not drawn in its colour in three panels")
	}
	again := mustSVG(t, Panels(Spec{}, series("gossip")))
	if !strings.Contains(again, hex(palette[0])) || strings.Contains(again, hex(palette[2])) {
		t.Error("a panel remembers the look that it had elsewhere")
	}
}

func hex(c color.RGBA) string { return fmt.Sprintf("#%02x%02x%02x", c.R, c.G, c.B) }
