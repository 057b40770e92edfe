package chart

import (
	"cmp"
	"fmt"
	"image/color"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/viewer/draw"
)

// mostColumns is how many places of X a chart tells the values of, at most.
const mostColumns = 40

// valueTips is a layer that draws nothing: it says values under the mouse.
type valueTips func(c draw.Canvas, a axes)

func (v valueTips) plot(c draw.Canvas, a axes) { v(c, a) }

// tellSeries says under the mouse what each series is there: at each X that
// occurs, or at places of equal distance where those are too many.
func tellSeries(c draw.Canvas, a axes, p *pane, list []Series) {
	spec := p.spec
	places, fit := distinctX(list, mostColumns)
	if !fit {
		for i := range mostColumns {
			places = append(places, a.x.at((float64(i)+0.5)/mostColumns))
		}
	}
	sorted := make([]bool, len(list))
	for k, s := range list {
		sorted[k] = slices.IsSorted(s.X)
	}
	for i, x := range places {
		from, to := a.x.low, a.x.high
		if i > 0 {
			from = (places[i-1] + x) / 2
		}
		if i+1 < len(places) {
			to = (x + places[i+1]) / 2
		}
		label, _ := spec.X.measured()
		lines := []string{strings.TrimSpace(label + " " + spec.X.amount(x))}
		keys := []color.Color{nil}
		for k, s := range list {
			if text := s.say(spec.Y, x, sorted[k]); text != "" {
				lines = append(lines, seriesName(s.Name, k, spec.Y)+text)
				keys = append(keys, p.look(k).colour)
			}
		}
		tellColumn(c, a, from, to, lines, keys)
	}
}

// distinctX returns the series' distinct X values in order, or nil and false if there are more than limit.
func distinctX(list []Series, limit int) (places []float64, fit bool) {
	for _, s := range list {
		for _, x := range s.X {
			if i, found := slices.BinarySearch(places, x); !found {
				places = slices.Insert(places, i, x)
			}
			if len(places) > limit {
				return nil, false
			}
		}
	}
	return places, true
}

// tellCounts says under the mouse how many values of each sample a bin holds.
func tellCounts(c draw.Canvas, a axes, p *pane, edges []float64, counts [][]float64, samples []Sample) {
	spec, keys := p.spec, []color.Color{nil}
	for k := range samples {
		keys = append(keys, p.look(k).colour)
	}
	label, _ := spec.X.measured()
	for i := range counts[0] {
		lines := []string{strings.TrimSpace(fmt.Sprintf("%s %s to %s", label, fourDigits(edges[i]), spec.X.amount(edges[i+1])))}
		for k, s := range samples {
			lines = append(lines, seriesName(s.Name, k, spec.Y)+spec.Y.amount(counts[k][i]))
		}
		tellColumn(c, a, edges[i], edges[i+1], lines, keys)
	}
}

func tellColumn(c draw.Canvas, a axes, from, to float64, lines []string, keys []color.Color) {
	x, _ := a.transforms(c)
	if low, high := max(x(from), c.Min.X), min(x(to), c.Max.X); low < high && len(lines) > 1 {
		c.Tip(draw.Tip{Shape: boxAt(low, c.Min.Y, high, c.Max.Y).Path(), Text: strings.Join(lines, "\n"), Colors: keys})
	}
}

func colours(list ...color.Color) []color.Color { return list }

// seriesName is what stands before a value: the series' name, or what Y measures.
func seriesName(name string, i int, y Axis) string {
	label, _ := y.measured()
	return cmp.Or(clean(name), label, fmt.Sprint(i+1)) + ": "
}

// neighbours returns the indices of the two points between which a series is drawn at a place of X.
// They are equal at a point or on a step, and -1 where nothing is drawn.
// The caller says whether s.X is sorted, because finding out takes a pass over all points.
func (s Series) neighbours(x float64, sorted bool) (before, after int) {
	i, found := slices.BinarySearch(s.X, x)
	switch {
	case !sorted:
		i = slices.Index(s.X, x)
		return i, i
	case found:
		return i, i
	case s.Points || i == 0 || i == len(s.X):
		return -1, -1
	case s.Steps:
		return i - 1, i - 1
	}
	return i - 1, i
}

// say is the value of a series at a place of X, if it has one there.
func (s Series) say(axis Axis, x float64, sorted bool) string {
	i, next := s.neighbours(x, sorted)
	if last := s.Len() - 1; last >= 0 && s.Steps && !s.Points && sorted && x > s.X[last] {
		i, next = last, last
	}
	switch {
	case i < 0:
		return ""
	case !s.hasValue(i) || !s.hasValue(next):
		return "no value"
	case i != next:
		part := (x - s.X[i]) / (s.X[next] - s.X[i])
		return "about " + axis.amount(s.Y[i]+part*(s.Y[next]-s.Y[i]))
	}
	text := axis.amount(s.Y[i])
	if s.hasInterval(i) && fourDigits(s.Low[i]) != fourDigits(s.High[i]) {
		text += fmt.Sprintf(" (between %s and %s)", fourDigits(s.Low[i]), fourDigits(s.High[i]))
	}
	if len(s.Hollow) > 0 && s.Hollow[i] {
		text += ", not finished"
	}
	return text
}

// amount is a value of the axis with its unit.
func (a Axis) amount(v float64) string {
	_, unit := a.measured()
	return strings.TrimSpace(fourDigits(v) + " " + unit)
}

// fourDigits is a number to four digits.
func fourDigits(v float64) string { return strings.ReplaceAll(fmt.Sprintf("%.4g", v), "-", "−") }
