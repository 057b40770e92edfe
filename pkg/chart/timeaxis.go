package chart

import (
	"cmp"
	"errors"
	"fmt"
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

// timeUnit returns the unit of time that an axis names, or else seconds and false.
func (a Axis) timeUnit() (axisUnit, bool) {
	_, name := a.measured()
	i := slices.IndexFunc(axisUnits, func(u axisUnit) bool { return u.name == name })
	if i < 0 {
		return axisUnit{name: "s", size: 1e9}, false
	}
	return axisUnits[i], true
}

// shownUnit returns the unit in which a time axis that ends at a moment is numbered.
func (a Axis) shownUnit(end time.Duration) axisUnit {
	if unit, named := a.timeUnit(); named {
		return unit
	}
	return unitOf(end)
}

// moment returns the time that a number of a time axis stands for.
func (a Axis) moment(v float64) time.Duration {
	const farthest = 1 << 61 // so that differences do not overflow
	unit, _ := a.timeUnit()
	return time.Duration(math.Round(min(max(v*unit.size, -farthest), farthest)))
}

// window returns the range of a time axis: its own, or else the given one.
func (a Axis) window(from, to time.Duration) (time.Duration, time.Duration) {
	if a.fixed() {
		return a.moment(a.Min), a.moment(a.Max)
	}
	return from, to
}

// checkTime says why X cannot be the time axis of data that end at a moment, if it cannot.
func (s Spec) checkTime(end time.Duration) error {
	const sliver = 200 // data on a smaller part of the axis cannot be read
	_, named := s.X.timeUnit()
	_, unit := s.X.measured()
	from, to := s.X.window(0, 1)
	switch {
	case s.X.Log:
		return errors.New("axis X is time, and cannot be logarithmic: leave out Log")
	case len(s.Callouts) > 0:
		return errors.New("there is no axis Y for a callout: use X.Marks")
	case unit != "" && !named:
		return fmt.Errorf("axis X is time, but has the unit %q: give ns, µs, ms, s, min or h", unit)
	case from >= to:
		return fmt.Errorf("axis X goes from %v to %v: give a longer range", from, to)
	case s.X.fixed() && !named && end > 0 && end < to/sliver:
		return fmt.Errorf(`X.Max is %v seconds, but the data end at %v: give it in seconds, or set X.Unit, such as "ms"`, s.X.Max, end)
	}
	return nil
}

func timeLabel(axis Axis, unit string) string {
	label, _ := axis.measured()
	return labelled(cmp.Or(label, "virtual time"), unit)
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
	box.Max.Y -= axis.noteRoom()
	rows := timeRows{box, box.Size().Y / draw.Length(len(names)), from, to}
	annotateAbove(c, box, axis, func(v float64) draw.Length { return rows.x(axis.moment(v)) })
	drawTime(c, box, from, to, axis)
	s.XAlign, s.YAlign = draw.XRight, draw.YCenter
	for i := 0; i < len(names); i += every(labelSize, rows.height) {
		c.Write(s, draw.Point{X: box.Min.X - 6, Y: nameAt(box.Max.Y, rows.height, draw.Length(i))}, fit(s, clean(names[i]), c.Size().X/4+1))
	}
	return rows
}

// drawTime draws a time axis under a box, 34 points high, and its lines.
func drawTime(c draw.Canvas, box draw.Rectangle, from, to time.Duration, axis Axis) {
	unit := axis.shownUnit(to)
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
