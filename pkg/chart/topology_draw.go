package chart

import (
	"fmt"
	"math"
	"slices"

	"github.com/faultline-go/faultline/pkg/internal/viewer/draw"
	hues "github.com/faultline-go/faultline/pkg/internal/viewer/palette"
)

func (m *mesh) wanted() draw.Length {
	m.sides = make([]int, len(m.Nodes))
	for i := range m.sides {
		m.sides[i] = m.side(i)
	}
	if m.Columns > 0 {
		rows := (len(m.Nodes) + m.Columns - 1) / m.Columns
		if m.hasFigures() {
			return min(30+64*draw.Length(rows), 340)
		}
		return min(max(46*draw.Length(rows), 80), 340)
	}
	return 270
}

func (m *mesh) legend() (list []entry) {
	m.wanted()
	if len(m.Sides) > 1 {
		for i := range m.Sides {
			list = append(list, entry{fmt.Sprintf("side %d", i+1), func(c draw.Canvas, box draw.Rectangle) {
				m.drawNode(c, box.Center(), 5, i, false)
			}})
		}
	}
	if len(m.Down) > 0 {
		list = append(list, entry{"crashed", func(c draw.Canvas, box draw.Rectangle) {
			if m.hasFigures() {
				drawFigure(c, hues.Figure{Crashed: true}, box.Center(), 6)
				return
			}
			m.drawNode(c, box.Center(), 5, -1, true)
			crossOut(c, box.Center(), 5)
		}})
	}
	if slices.ContainsFunc(m.Links, m.cut) {
		list = append(list, entry{"link is cut", func(c draw.Canvas, box draw.Rectangle) {
			c.StrokeLine(cutWire, box.Min.X, box.Center().Y, box.Max.X, box.Center().Y)
		}})
	}
	return list
}

var (
	wirePen = stroke(soft, 0.8)
	cutWire = stroke(middle, 1, 3, 4)
)

// drawNode draws a node in the shape of its side.
func (m *mesh) drawNode(c draw.Canvas, at draw.Point, r draw.Length, side int, down bool) {
	l := lookOf(max(side, 0))
	path := l.marker(nil, at, r)
	switch {
	case down:
		c.Fill(path, dark)
		c.Stroke(path, stroke(middle, 1))
	case side < 0 && len(m.Sides) > 1:
		c.Fill(path, white)
		c.Stroke(path, stroke(soft, 1.1))
	default:
		c.Fill(path, pale(l.colour, 0.25))
		c.Stroke(path, stroke(l.colour, 1.3))
	}
}

func (m *mesh) draw(c draw.Canvas) {
	n := len(m.Nodes)
	box, largest := c.Rectangle, draw.Length(12)
	if m.hasFigures() {
		box, largest = drawIsland(c), 19
	}
	r := clampLength(box.Size().Y*1.1/draw.Length(max(n, 1)), 2.5, largest)
	if m.Spread {
		r = clampLength(box.Size().Y/draw.Length(1+2*math.Sqrt(float64(n))), 3, largest)
	}
	if m.Columns > 0 {
		r = clampLength(box.Size().X/draw.Length(4*min(m.Columns, n)), 3, largest)
		r = min(r, box.Size().Y*draw.Length(min(m.Columns, n))/draw.Length(3*n)+3)
	}
	half := draw.Point{X: box.Size().X/2 - r - 6, Y: box.Size().Y/2 - r - 6}
	if m.Columns == 0 {
		half.X = min(half.X, half.Y*2)
	}
	if m.Columns == 0 && !m.Spread && !m.hasFigures() {
		half.X = min(half.X, half.Y*1.15)
	}
	at := m.layout()
	for i, p := range at {
		at[i] = draw.Point{X: box.Center().X + half.X*p.X, Y: box.Center().Y + half.Y*p.Y}
	}
	if m.Spread && m.Columns == 0 {
		keepApart(at, 2.5*r, box, r+4)
	}
	m.drawWires(c, at)
	for i, p := range at {
		down := slices.Contains(m.Down, i)
		if m.hasFigures() {
			m.drawFigure(c, i, p, r)
		} else {
			m.drawNode(c, p, r, m.sides[i], down)
		}
		c.Tell(disc(nil, p, r), clean(fmt.Sprintf("%s (%d)%s", m.Nodes[i], i, map[bool]string{true: ", crashed"}[down])))
	}
	b := &board{frame: c.Rectangle}
	m.drawNames(c, b, at, r)
	m.drawWeights(c, b, at)
	for _, id := range m.Down {
		if !m.hasFigures() {
			crossOut(c, at[id], r)
		}
	}
}

// crossOut crosses a node out, and leaves its name to be read.
func crossOut(c draw.Canvas, at draw.Point, r draw.Length) {
	var lines [][]draw.Point
	for _, d := range []draw.Point{{X: 1, Y: 1}, {X: 1, Y: -1}, {X: -1, Y: 1}, {X: -1, Y: -1}} {
		lines = append(lines, []draw.Point{{X: at.X + 0.5*r*d.X, Y: at.Y + 0.5*r*d.Y}, {X: at.X + 1.1*r*d.X, Y: at.Y + 1.1*r*d.Y}})
	}
	c.Stroke(draw.Lines(lines...), stroke(vermillion, clampLength(r/4, 1, 2.2)))
}

func clampLength(v, low, high draw.Length) draw.Length { return min(max(v, low), high) }

func (m *mesh) drawWires(c draw.Canvas, at []draw.Point) {
	var whole, cut [][]draw.Point
	for _, w := range m.Links[:min(len(m.Links), mostWires)] {
		line := []draw.Point{at[w.A], at[w.B]}
		if m.cut(w) {
			cut = append(cut, line)
		} else {
			whole = append(whole, line)
		}
	}
	pen := wirePen
	if len(whole) > 300 {
		pen = stroke(middle, 0.35)
	}
	c.Stroke(draw.Lines(cut...), cutWire)
	c.Stroke(draw.Lines(whole...), pen)
	if m.hasFigures() && len(cut) <= mostFigures {
		for _, line := range cut {
			drawCrack(c, line[0], line[1])
		}
	}
}

// drawNames writes a name into its node, or beside it where that is too small.
func (m *mesh) drawNames(c draw.Canvas, b *board, at []draw.Point, r draw.Length) {
	s := style(min(tickSize, r*0.85), ink)
	for _, p := range at {
		b.taken = append(b.taken, around(p, r, r))
	}
	for _, w := range m.Links[:min(len(m.Links), mostWires)] {
		b.crossed = append(b.crossed, [2]draw.Point{at[w.A], at[w.B]})
	}
	beside, crossings := style(smallSize, ink), 1
	if m.hasFigures() {
		beside, crossings = bold(labelSize, ink), len(m.Links)
	}
	for i, p := range at {
		name := clean(m.Nodes[i])
		if !m.hasFigures() && r >= 7 && s.Width(name) < 1.7*r {
			letters(c, s, p, name)
			continue
		}
		name = fit(beside, name, 70)
		w := beside.Width(name)
		spots := []draw.Point{{X: p.X + r + 5, Y: p.Y - beside.Size/2}, {X: p.X - r - 5 - w, Y: p.Y - beside.Size/2},
			{X: p.X - w/2, Y: p.Y + r + 1}, {X: p.X - w/2, Y: p.Y - r - 1 - beside.Size}}
		if p.X < c.Center().X {
			spots[0], spots[1] = spots[1], spots[0]
		}
		b.write(c, beside, name, spots, 4, crossings) // so far apart, two names do not read as one
	}
}

// drawWeights writes weights beside their links where there is room.
func (m *mesh) drawWeights(c draw.Canvas, b *board, at []draw.Point) {
	s := style(smallSize, soft)
	for _, w := range m.Links[:min(len(m.Links), mostWires)] {
		if w.Weight == 0 {
			continue
		}
		t := fmt.Sprintf("%.3g", w.Weight)
		if m.Unit != "" {
			t += " " + clean(m.Unit)
		}
		a := arrow{path: []draw.Point{at[w.A], at[w.B]}}
		b.write(c, s, t, spotsBeside(a, s.Width(t), smallSize), 0, 0)
	}
}
