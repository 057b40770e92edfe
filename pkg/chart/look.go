package chart

import (
	"image/color"
	"math"

	"github.com/faultline-go/faultline/pkg/internal/system/convert"
	"github.com/faultline-go/faultline/pkg/internal/viewer/draw"
)

// look is how one series differs from the others: by colour, dash and marker.
type look struct {
	index          int
	colour         color.RGBA
	width          draw.Length // of the line
	depth          int         // how many layers of other series lie on it
	lined, markers bool
	dense          bool // the line's strokes nearly touch, so dashes would form a false pattern
	banded         bool // an interval is drawn as a band around the line
}

func lookOf(i int) look {
	return look{index: i, colour: palette[i%len(palette)], width: lineWidth, lined: true}
}

// dash is which dash a series has: one round of colours on, the next.
func (l look) dash() int { return (l.index + l.index/len(palette)) % len(dashes) }

func (l look) line() draw.LineStyle {
	if l.depth > 0 {
		return stroke(pale(l.colour, 0.45), lineWidth+4*draw.Length(l.depth))
	}
	if l.dense {
		return stroke(l.colour, l.width)
	}
	var pattern []draw.Length
	for _, dash := range dashes[l.dash()] {
		pattern = append(pattern, dash*l.width/lineWidth)
	}
	return stroke(l.colour, l.width, pattern...)
}

func (l look) key(c draw.Canvas, box draw.Rectangle) {
	at := box.Center()
	if l.banded {
		c.Fill(inset(box).Path(), pale(l.colour, bandShare))
	}
	if l.lined {
		c.StrokeLine(l.line(), box.Min.X, at.Y, box.Max.X, at.Y)
	}
	if l.markers {
		c.Fill(l.marker(nil, at, 3), l.colour)
	}
}

func (l look) hollowKey(c draw.Canvas, box draw.Rectangle) {
	path := l.marker(nil, box.Center(), 3)
	c.Fill(path, white)
	c.Stroke(path, stroke(l.colour, 1))
}

// marker appends the outline of this series' marker at a point.
func (l look) marker(path draw.Path, at draw.Point, r draw.Length) draw.Path {
	r *= (1 + 0.75*draw.Length(l.depth)) * max(l.width/lineWidth, 1)
	switch l.index % 4 {
	case 0:
		return disc(path, at, r)
	case 1:
		return polygon(path, at, r*0.9, 4, math.Pi/4)
	case 2:
		return polygon(path, at, r*1.2, 3, math.Pi/2)
	default:
		return polygon(path, at, r*1.2, 4, 0)
	}
}

func disc(path draw.Path, at draw.Point, r draw.Length) draw.Path {
	path.Move(draw.Point{X: at.X + r, Y: at.Y})
	path.Arc(at, r, 0, 2*math.Pi)
	path.Close()
	return path
}

// polygon appends a regular polygon with its first corner in a direction.
func polygon(path draw.Path, at draw.Point, r draw.Length, corners int, turn float64) draw.Path {
	if corners == 4 && turn != 0 {
		r *= math.Sqrt2
	}
	for i := range corners {
		a := turn + 2*math.Pi*float64(i)/float64(corners)
		p := draw.Point{X: at.X + r*draw.Length(math.Cos(a)), Y: at.Y + r*draw.Length(math.Sin(a))}
		if i == 0 {
			path.Move(p)
		} else {
			path.Line(p)
		}
	}
	path.Close()
	return path
}

// mostMarkers is how many markers of one series keep their shape. More are drawn as dots.
const mostMarkers = 450

// points draws markers, all of a series in two paths: full and hollow.
type points struct {
	x, y   []float64
	hollow []bool
	look   look
}

// spots returns the places of the full or the hollow markers, rounded to half points, each once.
func (m *points) spots(c draw.Canvas, a axes, hollow bool) (spots []draw.Point) {
	tx, ty := a.transforms(c)
	seen := map[draw.Point]bool{}
	for i := range m.x {
		at := draw.Point{X: halves(tx(m.x[i])), Y: halves(ty(m.y[i]))}
		if hollow == (len(m.hollow) > 0 && m.hollow[i]) && isNear(c.Rectangle, at) && !seen[at] {
			seen[at] = true
			spots = append(spots, at)
		}
	}
	return spots
}

func (m *points) plot(c draw.Canvas, a axes) {
	full, hollow := m.spots(c, a, false), m.spots(c, a, true)
	r := draw.Length(2.6)
	if len(full)+len(hollow) > 100 {
		r = 1.6
	}
	markers := func(spots []draw.Point) (path draw.Path) {
		for _, at := range spots {
			path = m.look.marker(path, at, r)
		}
		return path
	}
	if len(full) > mostMarkers {
		drawDots(c, full, 3*pixel, m.look.colour)
	} else {
		c.Fill(markers(full), m.look.colour)
	}
	if len(hollow) > mostMarkers {
		drawDots(c, hollow, 4*pixel, m.look.colour)
		drawDots(c, hollow, 2*pixel, white)
	} else {
		c.Fill(markers(hollow), white)
		c.Stroke(markers(hollow), stroke(m.look.colour, 1))
	}
}

// drawDots draws a square at each spot. Squares that touch become one stroke, which keeps a cloud's file small.
func drawDots(c draw.Canvas, spots []draw.Point, side draw.Length, colour color.Color) {
	dots := convert.All(spots, func(at draw.Point) upright { return upright{at.X, at.Y - side/2, at.Y + side/2} })
	c.Stroke(draw.Lines(mergeUprights(dots, 2*pixel)...), stroke(colour, side))
}

// isNear tells whether a rounded point is in a box, or on its edge.
func isNear(box draw.Rectangle, at draw.Point) bool {
	return at.X >= box.Min.X-1 && at.X <= box.Max.X+1 && at.Y >= box.Min.Y-1 && at.Y <= box.Max.Y+1
}

func halves(v draw.Length) draw.Length { return draw.Length(math.Round(2*float64(v)) / 2) }

// area is a filled outline.
type area struct {
	outline []xy
	colour  color.Color
}

func (r area) plot(c draw.Canvas, a axes) {
	c.Fill(draw.Area(c.ClipArea(a.place(c, r.outline))), r.colour)
}

// whiskers draws intervals as vertical lines, which have short ends unless they are many.
type whiskers struct {
	x, low, high []float64
	line         draw.LineStyle
}

func (w whiskers) plot(c draw.Canvas, a axes) {
	tx, ty := a.transforms(c)
	var strokes []upright
	for i, x := range w.x {
		if c.ContainsX(tx(x)) {
			strokes = append(strokes, upright{tx(x), ty(w.low[i]), ty(w.high[i])})
		}
	}
	var lines [][]draw.Point
	if len(strokes) > fewPoints {
		lines = mergeUprights(strokes, pixel)
	} else {
		for _, s := range strokes {
			lines = append(lines, whisker(s.x, s.low, s.high, 3)...)
		}
	}
	c.Stroke(draw.Lines(c.ClipLines(lines...)...), w.line)
}
