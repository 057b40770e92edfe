package chart

import (
	"cmp"
	"fmt"
	"math"
	"slices"

	"github.com/faultline-go/faultline/pkg/internal/library/stats"
	"github.com/faultline-go/faultline/pkg/internal/text/wording"
	"github.com/faultline-go/faultline/pkg/internal/viewer/draw"
)

const (
	mostDistributions = 16
	ridgeRow          = draw.Length(38)
	ridgeBins         = 160
)

// Distributions draws each sample in a row of its own over a shared X axis, so
// that equal samples cannot hide each other. A row shows the shape of the
// distribution, a bar from the 10th to the 90th percentile, and a ring at the
// median. The median and the 99th percentile are also written beside it.
//
// Unfinished runs count as larger than any value. A sample may consist of
// unfinished runs alone. Spec.X may be logarithmic and have Marks and Spans;
// Spec.Y is not used. With Height 0, the picture is as high as its rows need.
func Distributions(spec Spec, samples ...Sample) *Picture {
	spec.Y, spec.Callouts = Axis{}, nil
	r := ridges{spec: spec}
	if len(samples) == 0 || len(samples) > mostDistributions {
		return failed("distributions: there are %d samples: give 1 to %d", len(samples), mostDistributions)
	}
	if err := checkSamples("distributions", spec, samples); err != nil {
		return failed("%w", err)
	}
	for i, s := range samples {
		s.Name = called(s.Name, "sample", i)
		r.rows = append(r.rows, s.sorted())
	}
	r.extent = extentOf(r.rows)
	text := headline(spec) + "Distributions of " + cmp.Or(spec.X.name(), "the values") + ". " + joined(r.rows, "; ", func(s Sample) string { return r.say(s, ", ") }) + "."
	picture := sheet{spec: spec, height: ridgeRow*draw.Length(len(samples)) + 50, body: r.draw}.picture(text)
	return picture.redrawnBy(spec, func(s Spec) *Picture { return Distributions(s, samples...) })
}

// ridges is a chart of distributions. The values of its rows are sorted.
type ridges struct {
	spec   Spec
	rows   []Sample
	extent extent
}

// amount returns a quantile with its unit, rounded to three digits.
func (r ridges) amount(s Sample, p float64) string {
	v, ok := s.quantile(p)
	if !ok {
		return "not finished"
	}
	_, unit := r.spec.X.measured()
	if unit == "ms" && r.spec.X.Log && v >= 999.5 && v < 999*60_000 { // such an axis may span many magnitudes
		if v < 120_000 {
			return fmt.Sprintf("%.3g s", v/1000)
		}
		return fmt.Sprintf("%.3g min", v/60_000)
	}
	if math.Abs(v) >= 1000 && math.Abs(v) < 1e9 {
		return clean(fmt.Sprintf("%.0f %s", v, unit))
	}
	if v != 0 {
		unit := math.Pow(10, math.Floor(math.Log10(math.Abs(v)))-2)
		v = math.Round(v/unit) * unit
	}
	return r.spec.X.amount(v)
}

func (r ridges) say(s Sample, between string) string {
	text := fmt.Sprintf("%s: %s%smedian %s%[3]s10th percentile %[5]s%[3]s90th percentile %[6]s%[3]s99th percentile %[7]s",
		s.Name, wording.Count(len(s.Values), "value"), between, r.amount(s, 0.5), r.amount(s, 0.1), r.amount(s, 0.9), r.amount(s, 0.99))
	if s.Unfinished > 0 {
		text += fmt.Sprintf("%s%d not finished", between, s.Unfinished)
	}
	return text
}

func (r ridges) draw(c draw.Canvas) {
	const column = draw.Length(60) // the width of a column of numbers
	name := bold(labelSize, ink)
	name.YAlign = draw.YCenter
	names := make([]string, len(r.rows))
	for i, s := range r.rows {
		names[i] = s.Name
	}
	left := widthOf(name, names, c.Size().X/4)
	columns := []float64{0.5, 0.99}
	if c.Size().X < 300 {
		columns = columns[:1]
	}
	box := draw.Crop(c, left+12, -column*draw.Length(len(columns))-6, nameRoom, -12)
	low, high := reach(r.spec.X, r.extent, true)
	if decade := math.Pow(10, math.Floor(math.Log10(low))); r.spec.X.Log && !r.spec.X.fixed() && low < 3*decade {
		low = decade // so that the fastest sample has a number on both sides
	}
	a := axes{numbered: true, y: axis{ruler: ruler{high: 1}}}
	a.x = newAxis(ruled(r.spec.X, low, high), box.Size().X, func(s draw.TextStyle, t string) draw.Length { return s.Width(t) + 8 })
	a.x.style.XAlign, a.x.style.YAlign = draw.XCenter, draw.YTop
	box.Rectangle = a.inner(box.Rectangle)
	spans{r.spec}.plot(box, a)
	a.draw(box)
	label := style(labelSize, ink)
	letters(c, label, draw.Point{X: box.Center().X, Y: c.Min.Y + 0.7*labelSize}, fit(label, a.x.name, c.Size().X*0.6))

	number := style(tickSize, ink)
	number.XAlign, number.YAlign = draw.XRight, draw.YCenter
	head := number
	head.Color, head.Size = soft, smallSize
	right := func(k int) draw.Length { return c.Max.X - column*draw.Length(len(columns)-1-k) }
	for k := range columns {
		c.Write(head, draw.Point{X: right(k), Y: c.Max.Y - 4}, []string{"median", "99th percentile"}[k])
	}
	top := box.Max.Y
	if len(r.spec.X.Marks) > 0 {
		top -= 1.4 * smallSize // so that their labels do not cover the first row
	}
	height := (top - box.Min.Y) / draw.Length(len(r.rows))
	for i, look := range namedLooks(names) {
		s, row := r.rows[i], box
		row.Max.Y = top - height*draw.Length(i)
		row.Min.Y = row.Max.Y - height
		r.drawRow(row, a, s, look)
		y := row.Min.Y + height*0.3 + 2
		c.Write(name, draw.Point{X: c.Min.X, Y: y}, fit(name, s.Name, left+0.1))
		for k, p := range columns {
			c.Write(number, draw.Point{X: right(k), Y: y}, fit(number, r.amount(s, p), column-2))
		}
		c.Tip(draw.Tip{Shape: boxAt(c.Min.X, row.Min.Y, c.Max.X, row.Max.Y).Path(), Text: r.say(s, "\n"), Colors: colours(look.colour)})
	}
	marks{spec: r.spec}.plot(box, a)
}

func (r ridges) drawRow(c draw.Canvas, a axes, s Sample, l look) {
	base := c.Min.Y + c.Size().Y*0.2
	c.StrokeLine(stroke(dark, 0.5), c.Min.X, base, c.Max.X, base)
	var shape, edge draw.Path
	for _, hill := range hills(density(s.Values, a.x.ruler)) {
		for i, p := range hill {
			hill[i] = draw.Point{X: c.Min.X + p.X*c.Size().X, Y: base + p.Y*c.Size().Y*0.72}
		}
		shape, edge = append(shape, draw.Area(hill)...), append(edge, draw.Lines(hill)...)
	}
	c.Fill(shape, pale(l.colour, 0.4))
	c.Stroke(edge, stroke(l.colour, 1))
	tx, _ := a.transforms(c)
	x := func(p float64) draw.Length {
		if v, ok := s.quantile(p); ok {
			return tx(v)
		}
		return c.Max.X + 2
	}
	if from, to := max(x(0.1), c.Min.X), min(x(0.9), c.Max.X); from < to {
		c.StrokeLine(stroke(l.colour, 3), from, base, to, base)
	}
	if median := x(0.5); c.ContainsX(median) {
		ring := disc(nil, draw.Point{X: median, Y: base}, 2.6)
		c.Fill(ring, white)
		c.Stroke(ring, stroke(ink, 1.2))
	}
	beyond := 0
	for _, v := range s.Values {
		if !c.ContainsX(tx(v)) {
			beyond++
		}
	}
	var remarks []string
	if beyond > 0 {
		remarks = append(remarks, fmt.Sprintf("%d off the axis", beyond))
	}
	if s.Unfinished > 0 {
		remarks = append(remarks, fmt.Sprintf("%d of %d not finished", s.Unfinished, s.Unfinished+len(s.Values)))
	}
	note := style(smallSize, soft)
	note.XAlign = draw.XRight
	writeOnWhite(c, note, draw.Point{X: c.Max.X, Y: c.Max.Y - smallSize - 1}, fit(note, joined(remarks, ", ", clean), c.Size().X))
}

// density returns a smoothed histogram of values along an axis, scaled so that
// its peak is 1. The kernel is a triangle that widens with the values' spread.
func density(sorted []float64, x ruler) []float64 {
	bins := make([]float64, ridgeBins+1)
	if len(sorted) == 0 {
		return bins
	}
	spread := float64(x.share(stats.Quantile(sorted, 0.75))-x.share(stats.Quantile(sorted, 0.25))) * ridgeBins
	reach := min(max(1.6*spread/math.Pow(float64(len(sorted)), 0.2), 2), 12)
	for _, v := range sorted {
		at := float64(x.share(v)) * ridgeBins
		if at < 0 || at > ridgeBins {
			continue
		}
		for i := max(int(math.Ceil(at-reach)), 0); i <= min(int(at+reach), ridgeBins); i++ {
			bins[i] += max(1-math.Abs(float64(i)-at)/reach, 0)
		}
	}
	if peak := slices.Max(bins); peak > 0 {
		for i := range bins {
			bins[i] /= peak
		}
	}
	return bins
}

// hills returns the outlines of the stretches in which a density is positive,
// in the unit square. A rare value is drawn high enough to be seen.
func hills(bins []float64) (all [][]draw.Point) {
	var hill []draw.Point
	at := func(i int, y float64) draw.Point {
		return draw.Point{X: draw.Length(clamp(i, 0, ridgeBins)) / ridgeBins, Y: draw.Length(y)}
	}
	for i, y := range append(bins, 0) {
		switch {
		case y > 0 && hill == nil:
			hill = []draw.Point{at(i-1, 0), at(i, max(y, 0.04))}
		case y > 0:
			hill = append(hill, at(i, max(y, 0.04)))
		case hill != nil:
			all, hill = append(all, append(hill, at(i, 0))), nil
		}
	}
	return all
}
