package chart

import (
	"math"
	"regexp"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

func TestErrors(t *testing.T) {
	nan, inf := math.NaN(), math.Inf(1)
	one := Series{X: []float64{1}, Y: []float64{1}}
	list := []float64{1, 2}
	for want, p := range map[string]*Picture{
		"there is no series":                        Lines(Spec{}),
		"has no data":                               Lines(Spec{}, Series{Name: "a"}),
		"has 2 X and 1 Y":                           Lines(Spec{}, Series{X: list, Y: list[:1]}),
		`series "b": point 1: Y is 1e+200`:          Lines(Spec{}, one, Series{Name: "b", X: list, Y: []float64{1, 1e200}}),
		"X is +Inf":                                 Lines(Spec{}, Series{X: []float64{inf}, Y: []float64{1}}),
		"2 points, 1 Low":                           Lines(Spec{}, Series{X: list, Y: list, Low: list[:1], High: list}),
		"Low 2 above High 1":                        Lines(Spec{}, Series{X: list, Y: list, Low: []float64{2, 2}, High: []float64{1, 3}}),
		"1 Hollow":                                  Lines(Spec{}, Series{X: list, Y: list, Hollow: []bool{true}}),
		"logarithmic axis needs values above 0":     Lines(Spec{Y: Axis{Log: true}}, Series{X: list, Y: []float64{0, 1}}),
		"Min must be below Max":                     Lines(Spec{X: Axis{Min: 3, Max: 2}}, one),
		"give a Min above 0":                        Lines(Spec{X: Axis{Log: true, Max: 2}}, one),
		"a mark is NaN":                             Lines(Spec{X: Axis{Marks: []Mark{{At: nan}}}}, one),
		"Width is 7 pixels":                         Lines(Spec{Width: 7}, one),
		"there is no sample":                        CDF(Spec{}),
		`sample "s" has no values`:                  Histogram(Spec{}, 0, Sample{Name: "s"}),
		"value 0 is -Inf":                           CDF(Spec{}, Sample{Values: []float64{-inf}}),
		"-1 unfinished":                             CDF(Spec{}, Sample{Values: list, Unfinished: -1}),
		"there are 0 panels":                        Panels(Spec{}),
		"panel 1: chart: lines: there is no series": Panels(Spec{}, Lines(Spec{})),
		"do not fit in a Height of 160":             Panels(Spec{Height: 160}, Lines(Spec{}, one), Lines(Spec{}, one)),
		"no numeric axis to share":                  Panels(Spec{}, Bars(Spec{}, Bar{Value: 1})),
		"panel 2 and the shared X axis":             Panels(Spec{}, Lines(Spec{}, one), Lines(Spec{X: Axis{Log: true}}, one)),
		"axis Y has a span from 2 to 1":             Lines(Spec{Y: Axis{Spans: []Span{{From: 2, To: 1}}}}, one),
		"an end of a span is NaN":                   Lines(Spec{X: Axis{Spans: []Span{{From: nan, To: 1}}}}, one),
		`callout "here": a coordinate is +Inf`:      Lines(Spec{Callouts: []Callout{{X: inf, Text: "here"}}}, one),
		"there are 301 bars":                        Bars(Spec{}, make([]Bar, 301)...),
		"500 bins":                                  Histogram(Spec{}, 500, Sample{Values: list}),
		"bars begin at 0":                           Bars(Spec{Y: Axis{Log: true}}, Bar{Value: 1}),
		"there is no bar":                           Bars(Spec{}),
		"outside its interval":                      Bars(Spec{}, Bar{Value: 1, Low: 2, High: 3}),
		"two bars \"a\"":                            Bars(Spec{}, Bar{Name: "a"}, Bar{Name: "a"}),
		"the trace has no events":                   SpaceTime(nil, View{}),
		"there is no process 7":                     SpaceTime(everything(), View{Processes: ids(7)}),
		"listed twice":                              SpaceTime(everything(), View{Processes: ids(1, 1)}),
		"From must be before To":                    SpaceTime(everything(), View{From: 5, To: 3}),
		"width is 9 pixels":                         SpaceTime(everything(), View{Width: 9}),
		"values beyond 1e100":                       Lines(Spec{}, Series{X: []float64{1e200}, Y: []float64{1}}),
		"the interval at point 0 is -1e+200":        Lines(Spec{}, Series{X: list, Y: list, Low: []float64{-1e200, 1}, High: list}),
		"bars begin at 0, so their axis cannot ":    Histogram(Spec{Y: Axis{Log: true}}, 0, Sample{Values: list}),
	} {
		err := p.Err()
		if err == nil || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "\n") {
			t.Errorf("got %v, want one sentence with %q", err, want)
			continue
		}
		if _, e := p.SVG(); e != err {
			t.Errorf("SVG gives %v", e)
		}
		if _, e := p.PNG(); e != err {
			t.Errorf("PNG gives %v", e)
		}
	}
}

// TestCharts draws whatever data comes: a picture or an error, never a panic.
func TestCharts(t *testing.T) {
	number := rapid.OneOf(rapid.Float64(), rapid.Float64Range(-10, 10), rapid.Float64Range(1e8, 1e8+1), rapid.Float64Range(0, 1e-9), rapid.Just(math.NaN()), rapid.Just(0.0), rapid.Just(1e-300))
	numbers := rapid.SliceOfN(number, 0, 40)
	rapid.Check(sample.Seeded(t), func(t *rapid.T) {
		text := func(name string) string { return rapid.StringN(0, 60, -1).Draw(t, name) }
		log := rapid.Bool().Draw(t, "log")
		axis := func(name string) Axis {
			a := Axis{Label: name, Unit: rapid.SampledFrom([]string{"", "s", "ns", "B", "%"}).Draw(t, "unit"), Log: log}
			if rapid.Bool().Draw(t, "fixed") {
				a.Min, a.Max = number.Draw(t, "min"), number.Draw(t, "max")
			}
			if rapid.Bool().Draw(t, "marked") {
				a.Marks = []Mark{{At: number.Draw(t, "mark"), Label: text("label")}}
				a.Spans = []Span{{From: number.Draw(t, "from"), To: number.Draw(t, "to"), Label: text("span")}}
			}
			return a
		}
		spec := Spec{
			Title: text("title"), Note: text("note"), X: axis("x"), Y: axis("y"),
			Width: rapid.SampledFrom([]int{0, 240, 1600}).Draw(t, "width"), Height: rapid.SampledFrom([]int{0, 160}).Draw(t, "height"),
		}
		if rapid.Bool().Draw(t, "called") {
			spec.Callouts = []Callout{{X: number.Draw(t, "cx"), Y: number.Draw(t, "cy"), Text: text("remark")}}
		}
		xs, ys := numbers.Draw(t, "x"), numbers.Draw(t, "y")
		n := min(len(xs), len(ys))
		s := Series{Name: text("name"), X: xs[:n], Y: ys[:n], Points: rapid.Bool().Draw(t, "points"), Steps: rapid.Bool().Draw(t, "steps")}
		if rapid.Bool().Draw(t, "banded") {
			s.Low, s.High = s.Y, s.Y
		}
		if rapid.Bool().Draw(t, "open") {
			s.Hollow = make([]bool, n)
		}
		sample := Sample{Name: s.Name, Values: xs, Unfinished: rapid.IntRange(-1, 3).Draw(t, "unfinished")}
		lines, cdf := Lines(spec, s, s), CDF(spec, sample)
		for _, p := range []*Picture{
			lines, cdf, Histogram(spec, rapid.IntRange(-1, 50).Draw(t, "bins"), sample, sample),
			Bars(spec, Bar{Name: s.Name, Value: number.Draw(t, "value"), Low: number.Draw(t, "low"), High: number.Draw(t, "high")}),
			Panels(spec, lines, cdf), Panels(Spec{X: Axis{Log: log}}, cdf, lines, lines),
		} {
			sound(t, p, 64_000)
		}
	})
}

// sound checks the SVG of a picture that could be drawn, and returns it.
func sound(t interface{ Fatalf(string, ...any) }, p *Picture, mostBytes int) string {
	data, err := p.SVG()
	if err != nil {
		return ""
	}
	if err := wellFormed(string(data)); err != nil {
		t.Fatalf("%v", err)
	}
	// What a reader wrote may contain anything; coordinates may not.
	body := readersText.ReplaceAllString(string(data), "")
	if strings.Contains(body, "NaN") || strings.Contains(body, "Inf") || len(data) > mostBytes {
		t.Fatalf("an SVG of %d bytes, perhaps with NaN in it", len(data))
	}
	return string(data)
}

var readersText = regexp.MustCompile(`(?s)<title>.*</desc>|<text[^>]*>[^<]*</text>`)

// TestCount: every value in the range is counted once.
func TestCount(t *testing.T) {
	rapid.Check(sample.Seeded(t), func(t *rapid.T) {
		values := rapid.SliceOfN(rapid.Float64Range(-1e6, 1e6), 1, 200).Draw(t, "values")
		edges := binEdges(Spec{}, rapid.IntRange(0, maxBins).Draw(t, "bins"), []Sample{{Values: values}})
		if !slices.IsSorted(edges) {
			t.Fatalf("edges %v", edges)
		}
		sum := 0.0
		for _, n := range count(values, edges) {
			sum += n
		}
		if int(sum) != len(values) {
			t.Fatalf("%v of %d values are counted", sum, len(values))
		}
	})
}

func TestTicks(t *testing.T) {
	rapid.Check(sample.Seeded(t), func(t *rapid.T) {
		low := rapid.Float64Range(-1e9, 1e9).Draw(t, "low")
		width := math.Pow(10, rapid.Float64Range(-3, 9).Draw(t, "width"))
		ticks := linearTicks{}.Ticks(low, low+width)
		if len(ticks) < 3 || len(ticks) > 11 {
			t.Fatalf("%d ticks from %v over %v", len(ticks), low, width)
		}
		seen := map[string]bool{}
		for _, k := range ticks {
			if k.Value < low || k.Value > low+width {
				t.Fatalf("tick %v outside %v … %v", k.Value, low, low+width)
			}
			if math.Abs(low) < 1e6 && seen[k.Label] {
				t.Fatalf("two ticks are labelled %s", k.Label)
			}
			seen[k.Label] = true
		}
	})
}
