package chart

import (
	"image/color"
	"math"

	"github.com/faultline-go/faultline/pkg/internal/viewer/draw"
)

// look is how one series differs from the others: by colour, dash and marker.
type look struct {
	index          int
	colour         color.RGBA
	width          draw.Length // of the line
	depth          int         // how many layers of other series lie on it
	lined, markers bool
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

// points draws markers, all of a series in two paths: full and hollow.
type points struct {
	x, y   []float64
	hollow []bool
	look   look
	budget int
}

// plot draws markers that fall on the same half point once;
// more than the budget are drawn at every k-th place, and smaller.
func (m *points) plot(c draw.Canvas, a axes) {
	tx, ty := a.transforms(c)
	type spot struct {
		at     draw.Point
		hollow bool
	}
	seen := map[spot]bool{}
	var spots []spot
	for i := range m.x {
		s := spot{at: draw.Point{X: halves(tx(m.x[i])), Y: halves(ty(m.y[i]))}}
		s.hollow = len(m.hollow) > 0 && m.hollow[i]
		if isNear(c.Rectangle, s.at) && !seen[s] {
			seen[s] = true
			spots = append(spots, s)
		}
	}
	r := draw.Length(2.6)
	if len(spots) > 100 {
		r = 1.6
	}
	budget := max(m.budget/4, 1)
	every := (len(spots) + budget - 1) / budget
	var full, open draw.Path
	for i := 0; i < len(spots); i += max(every, 1) {
		if spots[i].hollow {
			open = m.look.marker(open, spots[i].at, r)
		} else {
			full = m.look.marker(full, spots[i].at, r)
		}
	}
	c.Fill(full, m.look.colour)
	c.Fill(open, white)
	c.Stroke(open, stroke(m.look.colour, 1))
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
	tx, ty := a.transforms(c)
	corners := make([]draw.Point, len(r.outline))
	for i, at := range r.outline {
		corners[i] = draw.Point{X: tx(at.X), Y: ty(at.Y)}
	}
	c.Fill(draw.Area(c.ClipArea(corners)), r.colour)
}

// whiskers draws intervals as vertical lines with short ends, at most so many.
type whiskers struct {
	x, low, high []float64
	line         draw.LineStyle
	most         int
}

func (w whiskers) plot(c draw.Canvas, a axes) {
	tx, ty := a.transforms(c)
	var lines [][]draw.Point
	every := 1 + (len(w.x)-1)/max(w.most, 1)
	for i := 0; i < len(w.x); i += every {
		x, low, high := tx(w.x[i]), ty(w.low[i]), ty(w.high[i])
		lines = append(lines, whisker(x, low, high, 3)...)
	}
	c.Stroke(draw.Lines(c.ClipLines(lines...)...), w.line)
}
