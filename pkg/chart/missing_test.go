package chart

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
)

func TestEveryChartShowsWhatHasNoValue(t *testing.T) {
	spec := Spec{X: Axis{Label: "loss"}, Y: Axis{Label: "latency"}}
	x := []float64{1, 2, 3}
	for _, none := range []float64{math.NaN(), math.Inf(1)} {
		some, all := Sample{Values: []float64{1, none, none}}, Sample{Name: "b", Values: []float64{none, none}}
		for _, c := range []struct {
			p    *Picture
			want string
		}{
			{Lines(spec, Series{X: x, Y: []float64{1, none, 3}}), ">no value at loss 2<"},
			{Lines(spec, Series{X: x, Y: []float64{none, none, none}}), ">no value at loss 1, 2, 3<"},
			{Lines(spec, Series{X: x, Y: x, Low: x, High: []float64{2, 3, none}}), ">no interval at loss 3<"},
			{Bars(spec, Bar{Name: "a", Value: 1, High: none}, Bar{Name: "b", Value: none, Low: 1, High: 2}), ">no value<"},
			{Bars(spec, Bar{Name: "b", Value: none}), ">no value for b<"},
			{CDF(spec, some), "median not finished"},
			{CDF(spec, some, all), ">2 not finished<"},
			{CDF(Spec{X: Axis{Log: true}, Y: Axis{Log: true}}, all), ">2 not finished<"},
			{Histogram(spec, 0, some), ">2 not finished and not counted<"},
			{Histogram(spec, 0, all), ">b (2 more not finished)<"},
			{Distributions(spec, some, all), ">2 of 2 not finished<"},
			{HeatMap(spec, Matrix{Rows: []string{"a"}, Columns: []string{"b", "c"}, Values: [][]float64{{1, none}}}), ">no value<"},
		} {
			wantDrawn(t, c.p, c.want)
			if strings.Contains(mustSVG(t, c.p), "Inf") {
				t.Errorf("%s: the picture says Inf", c.p.Text())
			}
		}
	}
}

func TestABandCoversOnlyThePointsWithAnInterval(t *testing.T) {
	nan := math.NaN()
	s := Series{X: []float64{1, 2, 3, 4}, Y: []float64{5, 5, 5, 5}, Low: []float64{4, 4, nan, 3}, High: []float64{6, 6, nan, 7}}
	drawn := traced(t, Lines(Spec{}, s))
	for _, p := range drawn.band {
		if p.X > drawn.at(2, 0).X+0.01 {
			t.Errorf("the band reaches %v, beyond the second point", p)
		}
	}
	if whisker := drawn.strokes[0]; length(whisker[0], drawn.at(4, 3)) > 0.01 || length(whisker[1], drawn.at(4, 7)) > 0.01 {
		t.Errorf("the last interval is drawn as %v", whisker)
	}
}

func TestADescriptionsQuantilesCountUnfinishedRuns(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 0))
	for range 100 {
		s := Sample{Values: normal(1+r.IntN(60), 50, 10, r.Uint64()), Unfinished: r.IntN(3) * r.IntN(20)}
		sorted, text := slices.Sorted(slices.Values(s.Values)), CDF(Spec{}, s).Text()
		for percent, name := range map[int]string{10: "10% up to", 50: "median", 90: "90% up to"} {
			rank := (percent*(len(sorted)+s.Unfinished) + 99) / 100
			if rank > len(sorted) {
				if strings.Contains(text, name) && !strings.Contains(text, name+" not finished") {
					t.Fatalf("%q gives a value for %q, which is unfinished", text, name)
				}
			} else if want := fmt.Sprintf("%s %.4g,", name, sorted[rank-1]); !strings.Contains(text, want) {
				t.Fatalf("%q lacks %q", text, want)
			}
		}
	}
}

func TestValuesThatAnAxisHidesAreNamed(t *testing.T) {
	x, short := []float64{1, 2, 30}, Axis{Max: 10}
	wantDrawn(t, Lines(Spec{Y: short}, Series{X: x, Y: x, Points: true}), ">off the axis at X 30<")
	wantDrawn(t, Lines(Spec{Y: short}, Series{X: x, Y: add(x, 20)}), ">off the axis at X 1, 2, 30<")
	wantDrawn(t, Histogram(Spec{X: short}, 5, Sample{Values: x}), ">1 off the axis<")
	wantDrawn(t, Bars(Spec{Y: short}, Bar{Name: "a", Value: 30}), ">off the axis: a 30<")
	slow := Service{Name: "slow", Connected: Answering{P50: 5, P99: 30, Available: 1}}
	wantDrawn(t, CAPPlane(Spec{X: Axis{Min: 1, Max: 10}}, slow), ">slow goes off the axis<")
}
