package chart

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/system/convert"
	"github.com/faultline-go/faultline/pkg/internal/viewer/draw"
	"github.com/faultline-go/faultline/pkg/sim"
)

// mostGapsNamed is how many points without a value a legend lists for one series.
const mostGapsNamed = 4

// unlessNever returns infinity for sim.Never in any usual unit, and otherwise the value.
func unlessNever(v float64) float64 {
	for unit := time.Nanosecond; unit <= time.Second; unit *= 1000 {
		if math.Abs(v*float64(unit)/float64(sim.Never)-1) < 1e-9 {
			return math.Inf(1)
		}
	}
	return v
}

func (s Series) cloned() Series {
	s.X, s.Y, s.Hollow = slices.Clone(s.X), convert.All(s.Y, unlessNever), slices.Clone(s.Hollow)
	s.Low, s.High = slices.Clone(s.Low), slices.Clone(s.High)
	return s
}

func (s Series) hasValue(i int) bool { return finite(s.Y[i]) }

func (s Series) hasInterval(i int) bool {
	return s.hasValue(i) && len(s.Low) > 0 && finite(s.Low[i]) && finite(s.High[i])
}

// pieces returns the stretches of a series whose points all meet a condition.
func (s Series) pieces(keep func(i int) bool) (pieces []Series) {
	from := 0
	for to := range len(s.Y) + 1 {
		if to < len(s.Y) && keep(to) {
			continue
		}
		if from < to {
			p := s
			p.X, p.Y = s.X[from:to], s.Y[from:to]
			if len(s.Low) > 0 {
				p.Low, p.High = s.Low[from:to], s.High[from:to]
			}
			if len(s.Hollow) > 0 {
				p.Hollow = s.Hollow[from:to]
			}
			pieces = append(pieces, p)
		}
		from = to + 1
	}
	return pieces
}

// only returns the series with only the points that meet a condition. There may be none.
func (s Series) only(keep func(i int) bool) Series {
	k := s
	k.X, k.Y, k.Low, k.High, k.Hollow = nil, nil, nil, nil, nil
	for _, p := range s.pieces(keep) {
		k.X, k.Y = append(k.X, p.X...), append(k.Y, p.Y...)
		k.Low, k.High = append(k.Low, p.Low...), append(k.High, p.High...)
		k.Hollow = append(k.Hollow, p.Hollow...)
	}
	return k
}

// gaps returns the X of the points without a value.
func (s Series) gaps() []float64 { return s.only(func(i int) bool { return !s.hasValue(i) }).X }

// gapsText names the points without a value. It returns "" if there are none.
func (s Series) gapsText(x Axis) string { return placesText("no value", s.gaps(), x) }

// unboundedText names the points that have a value but lack their interval. It returns "" if there are none.
func (s Series) unboundedText(x Axis) string {
	lacks := func(i int) bool { return len(s.Low) > 0 && s.hasValue(i) && !s.hasInterval(i) }
	return placesText("no interval", s.only(lacks).X, x)
}

// offAxisText names the points that the range of Y hides entirely. It returns "" if there
// are none. A line that leaves the plot shows that by itself.
func (s Series) offAxisText(spec Spec, x, y ruler) string {
	shown := s.only(func(i int) bool { return s.hasValue(i) && x.contains(s.X[i]) })
	off := shown.only(func(i int) bool { return !y.contains(shown.Y[i]) })
	if !spec.Y.fixed() || !s.Points && off.Len() < shown.Len() {
		return ""
	}
	return placesText("off the axis", off.X, spec.X)
}

// spansOffAxis names the spans of X that lie wholly outside its range. It returns "" if there are none.
func spansOffAxis(axis Axis, x ruler) string {
	var starts []float64
	for _, span := range axis.Spans {
		if span.From > x.high || span.To < x.low {
			starts = append(starts, span.From)
		}
	}
	return placesText("a span is off the axis", starts, axis)
}

// noKey is the key of a remark in the legend, which stands for nothing that is drawn.
func noKey(draw.Canvas, draw.Rectangle) {}

func placesText(what string, places []float64, x Axis) string {
	if len(places) == 0 {
		return ""
	}
	label, _ := x.measured()
	text := what + " at " + cmp.Or(label, "X") + " " + joined(places[:min(len(places), mostGapsNamed)], ", ", x.amount)
	if more := len(places) - mostGapsNamed; more > 0 {
		text += fmt.Sprintf(" and %d more", more)
	}
	return text
}

// gapLines marks the points without a value across the whole plot, since any one height would suggest a value.
type gapLines struct {
	x    []float64
	look look
}

func (g gapLines) plot(c draw.Canvas, a axes) {
	tx, _ := a.transforms(c)
	var strokes []upright
	for _, x := range g.x {
		if c.ContainsX(tx(x)) {
			strokes = append(strokes, upright{tx(x), c.Min.Y, c.Max.Y})
		}
	}
	c.Stroke(draw.Lines(mergeUprights(strokes, pixel)...), g.look.gapLine())
}

func (l look) gapLine() draw.LineStyle { return stroke(l.colour, pixel, 1, 2) }

// gapKey draws a broken line, with the mark of a gap in its middle.
func (l look) gapKey(c draw.Canvas, box draw.Rectangle) {
	at, length := box.Center(), box.Size().X/4
	c.StrokeLine(stroke(l.colour, lineWidth), box.Min.X, at.Y, box.Min.X+length, at.Y)
	c.StrokeLine(stroke(l.colour, lineWidth), box.Max.X-length, at.Y, box.Max.X, at.Y)
	c.StrokeLine(l.gapLine(), at.X, box.Min.Y+2, at.X, box.Max.Y-2)
}
