package chart

import (
	"math"

	"github.com/faultline-go/faultline/pkg/internal/viewer/draw"
)

// layer is a part of a chart with axes, such as the line of a series.
type layer interface {
	plot(c draw.Canvas, a axes)
}

// scaleTick is a number on an axis.
type scaleTick struct {
	Value float64
	Label string
}

// xy is a point in the units of the axes.
type xy struct{ X, Y float64 }

// axes are both axes of a pane, with what is written at them.
type axes struct {
	x, y     axis
	numbered bool // whether X has labels: of panes below each other only the last
}

type axis struct {
	ruler
	ticks []scaleTick
	style draw.TextStyle
	apart draw.Length // between the data and the axis
	named bool        // it has names in place of numbers, without ticks
}

// tickLength is how far the ticks of X reach down to its labels, if it has any.
func (a axes) tickLength() draw.Length {
	if a.numbered {
		return 4
	}
	return 0
}

// transforms map values of either axis to places on a canvas.
func (a axes) transforms(c draw.Canvas) (x, y func(float64) draw.Length) {
	size := c.Size()
	return func(v float64) draw.Length { return c.Min.X + size.X*a.x.share(v) },
		func(v float64) draw.Length { return c.Min.Y + size.Y*a.y.share(v) }
}

// share is how far along the axis a value lies, from 0 to 1.
func (r ruler) share(v float64) draw.Length {
	if r.log {
		return draw.Length(math.Log(v/r.low) / math.Log(r.high/r.low))
	}
	return draw.Length((v - r.low) / (r.high - r.low))
}

func (r ruler) contains(v float64) bool { return r.low <= v && v <= r.high }

// at is the value at a share of the axis.
func (r ruler) at(share float64) float64 {
	if r.log {
		return r.low * math.Pow(r.high/r.low, share)
	}
	return r.low + share*(r.high-r.low)
}

// inner is where the data goes in a box that has the labels too. The outermost
// labels reach beyond the data.
func (a axes) inner(box draw.Rectangle) draw.Rectangle {
	widest, highest := draw.Length(0), draw.Length(0)
	for _, t := range a.y.ticks {
		widest = max(widest, a.y.style.Width(t.Label)+a.y.style.Width(" "))
	}
	if a.numbered {
		for _, t := range a.x.ticks {
			highest = max(highest, a.x.style.Box(t.Label).Size().Y)
		}
	}
	low := box.Min.Add(draw.Point{X: widest + a.y.apart, Y: highest + a.tickLength() + a.x.apart})
	high := box.Max
	for _, t := range a.x.ticks {
		if part := a.x.share(t.Value); a.numbered && part > 0 {
			high.X = min(high.X, low.X+(box.Max.X-a.x.style.Box(t.Label).Size().X/2-low.X)/part)
		}
	}
	for _, t := range a.y.ticks {
		if part := a.y.share(t.Value); part > 0 {
			high.Y = min(high.Y, low.Y+(box.Max.Y-a.y.style.Size/2-low.Y)/part)
		}
	}
	return draw.Rectangle{Min: low, Max: high}
}

// draw draws the axes around the data, and the lines of the grid in it.
func (a axes) draw(c draw.Canvas) {
	tx, ty := a.transforms(c)
	var upright, level, ticks [][]draw.Point
	foot, reach := c.Min.Y-a.x.apart, a.tickLength()
	for _, t := range a.x.ticks {
		x := tx(t.Value)
		if !a.x.named {
			upright = append(upright, []draw.Point{{X: x, Y: c.Min.Y}, {X: x, Y: c.Max.Y}})
			ticks = append(ticks, []draw.Point{{X: x, Y: foot}, {X: x, Y: foot - reach}})
		}
		if a.numbered {
			c.Write(a.x.style, draw.Point{X: x, Y: foot - reach + 0.2*a.x.style.Size}, t.Label)
		}
	}
	for _, t := range a.y.ticks {
		y := ty(t.Value)
		level = append(level, []draw.Point{{X: c.Min.X, Y: y}, {X: c.Max.X, Y: y}})
		c.Write(a.y.style, draw.Point{X: c.Min.X - a.y.apart - a.y.style.Width(" "), Y: y + 0.2*a.y.style.Size}, t.Label)
	}
	c.Stroke(draw.Lines(append(upright, level...)...), stroke(grid, 0.75))
	c.Stroke(draw.Lines(append(ticks, []draw.Point{{X: c.Min.X, Y: foot}, {X: c.Max.X, Y: foot}})...), stroke(soft, 0.75))
}

// curve is a line through points.
type curve struct {
	points []xy
	style  draw.LineStyle
}

// place returns the corners of a line on a canvas, without those that cannot be seen there.
func (a axes) place(c draw.Canvas, points []xy) []draw.Point {
	tx, ty := a.transforms(c)
	line := make([]draw.Point, len(points))
	for i, p := range points {
		line[i] = draw.Point{X: tx(p.X), Y: ty(p.Y)}
	}
	return thin(line, c.Rectangle)
}

func (l curve) plot(c draw.Canvas, a axes) {
	c.Stroke(draw.Lines(c.ClipLines(a.place(c, l.points))...), l.style)
}
