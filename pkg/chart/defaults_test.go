package chart

import (
	"math"
	"slices"
	"strings"
	"testing"
)

func wantDrawn(t *testing.T, p *Picture, parts ...string) {
	t.Helper()
	svg, err := p.SVG()
	if err != nil || strings.Contains(string(svg), "NaN") {
		t.Fatalf("the picture has a NaN, or the error %v", err)
	}
	for _, part := range parts {
		if !strings.Contains(string(svg), part) {
			t.Errorf("%s: the picture lacks %q", p.Text(), part)
		}
	}
}

func TestAnAlgorithmKeepsItsColour(t *testing.T) {
	values := []float64{1, 2}
	line := func(name string) *Picture { return Lines(Spec{}, Series{Name: name, X: values, Y: values}) }
	sample := Sample{Name: "HotStuff, 7 servers", Values: values}
	for _, p := range []*Picture{
		line("hotstuff"), Panels(Spec{}, line("other"), line("HotStuff")), CDF(Spec{}, sample), Distributions(Spec{}, sample),
		Bars(Spec{}, Bar{Name: "HotStuff", Value: 1}), Bars(Spec{}, Bar{Name: "a", Group: "HotStuff", Value: 1}),
	} {
		wantDrawn(t, p, "#e69f00")
	}
}

func TestAPointWithoutAValueIsANamedGap(t *testing.T) {
	nan, spec := math.NaN(), Spec{X: Axis{Label: "loss"}}
	y := []float64{1, 2, nan, 4, 5}
	s := Series{X: []float64{1, 2, 3, 4, 5}, Y: y, Low: y, High: y}
	p := Lines(spec, s)
	wantDrawn(t, p, ">no value at loss 3<", "through (2, 2), (4, 4)")
	var lengths []int
	for _, layer := range p.frame.panes[0].layers {
		if c, ok := layer.(curve); ok {
			lengths = append(lengths, len(c.points))
		}
	}
	if !slices.Equal(lengths, []int{2, 2}) {
		t.Errorf("the line has pieces of %v points, want two of 2", lengths)
	}
	empty := Series{X: []float64{7}, Y: []float64{nan}}
	wantDrawn(t, Lines(spec, empty), ">no value at loss 7<")
	wantDrawn(t, Lines(spec, s, empty, s), ">no value at loss 7<")
	wantDrawn(t, Bars(spec, Bar{Name: "a", Value: 1}, Bar{Name: "b", Value: nan}), ">no value for b<")
}

func TestBandsAreTranslucentAndExplained(t *testing.T) {
	s := Series{X: []float64{1, 2}, Y: []float64{1, 2}, Low: []float64{0, 1}, High: []float64{2, 3}, Interval: "range of all runs"}
	wantDrawn(t, Lines(Spec{}, s, s), ">range of all runs<", `fill="#d55e00" fill-opacity="0.22"`)
}
