package chart

import (
	"math"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/viewer/draw"
)

// axisUnit is a unit of a time axis.
type axisUnit struct {
	name string
	size float64 // nanoseconds
	from float64 // the axis' end in this unit that makes it the choice
}

// axisUnits are the units of time axes, the largest first.
var axisUnits = []axisUnit{{"h", 3600e9, 3}, {"min", 60e9, 10}, {"s", 1e9, 1}, {"ms", 1e6, 1}, {"µs", 1e3, 1}, {"ns", 1, math.Inf(-1)}}

// unitOf is the unit that suits an axis that ends at a moment.
func unitOf(end time.Duration) axisUnit {
	return axisUnits[slices.IndexFunc(axisUnits, func(u axisUnit) bool { return float64(end)/u.size >= u.from })]
}

func timeLabel(axis Axis, unit string) string {
	if axis.Label == "" {
		return "virtual time (" + unit + ")"
	}
	return clean(axis.Label + " (" + unit + ")")
}

// timeRows are rows, one for each name, over an axis of time.
type timeRows struct {
	box      draw.Rectangle
	height   draw.Length // of a row
	from, to time.Duration
}

// x is where a moment lies.
func (r timeRows) x(at time.Duration) draw.Length {
	return r.box.Min.X + r.box.Size().X*draw.Length(float64(at-r.from)/float64(r.to-r.from))
}

// drawRows draws the axis and the names below some room at the top. nameAt is
// the height at which the name of row i stands, given the top of all rows and
// how high one is.
func drawRows(c draw.Canvas, axis Axis, names []string, room draw.Length, from, to time.Duration, nameAt func(top, height, i draw.Length) draw.Length) timeRows {
	s := style(labelSize, ink)
	box := c.Rectangle
	box.Min.X += widthOf(s, names, c.Size().X/4) + 8
	box.Max.X -= 6
	box.Max.Y -= room
	box.Min.Y += 34
	if len(axis.Spans)+len(axis.Marks) > 0 {
		box.Max.Y -= timeNoteRoom
	}
	rows := timeRows{box, box.Size().Y / draw.Length(len(names)), from, to}
	annotateTime(c, rows, axis)
	drawTime(c, box, from, to, axis)
	s.XAlign, s.YAlign = draw.XRight, draw.YCenter
	for i := 0; i < len(names); i += every(labelSize, rows.height) {
		c.Write(s, draw.Point{X: box.Min.X - 6, Y: nameAt(box.Max.Y, rows.height, draw.Length(i))}, fit(s, clean(names[i]), c.Size().X/4+1))
	}
	return rows
}

// drawTime draws a time axis under a box, 34 points high, and its lines.
func drawTime(c draw.Canvas, box draw.Rectangle, from, to time.Duration, axis Axis) {
	unit := unitOf(to)
	low, high := float64(from)/unit.size, float64(to)/unit.size
	s := style(tickSize, ink)
	s.XAlign, s.YAlign = draw.XCenter, draw.YTop
	var ticks, lines [][]draw.Point
	previous := "" // on a very short axis far from zero, neighbours round to the same label
	for _, t := range (linearTicks{}).Ticks(low, high) {
		x := box.Min.X + box.Size().X*draw.Length((t.Value-low)/(high-low))
		if x < box.Min.X-1 || x > box.Max.X+1 || t.Label == previous {
			continue
		}
		previous = t.Label
		lines = append(lines, []draw.Point{{X: x, Y: box.Min.Y}, {X: x, Y: box.Max.Y}})
		ticks = append(ticks, []draw.Point{{X: x, Y: box.Min.Y}, {X: x, Y: box.Min.Y - 4}})
		if half := s.Width(t.Label) / 2; x+half <= c.Max.X+margin && x-half >= c.Min.X-margin {
			c.Write(s, draw.Point{X: x, Y: box.Min.Y - 5}, t.Label)
		}
	}
	c.Stroke(draw.Lines(lines...), stroke(grid, 0.5))
	c.Stroke(draw.Lines(append(ticks, []draw.Point{box.Min, {X: box.Max.X, Y: box.Min.Y}})...), stroke(soft, 0.75))
	s.YAlign = draw.YBottom
	c.Write(s, draw.Point{X: box.Center().X, Y: box.Min.Y - 33}, fit(s, timeLabel(axis, unit.name), box.Size().X))
}
