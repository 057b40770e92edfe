package chart

import (
	"slices"

	"github.com/faultline-go/faultline/pkg/internal/viewer/draw"
)

// spans shades the stretches of both axes, behind everything else.
type spans struct{ spec Spec }

func (s spans) plot(c draw.Canvas, a axes) {
	x, y := a.transforms(c)
	box := func(r draw.Rectangle) {
		c.Fill(r.Path(), shade)
	}
	for _, k := range s.spec.X.Spans {
		if from, to := max(x(k.From), c.Min.X), min(x(k.To), c.Max.X); from < to {
			box(draw.Rectangle{Min: draw.Point{X: from, Y: c.Min.Y}, Max: draw.Point{X: to, Y: c.Max.Y}})
		}
	}
	for _, k := range s.spec.Y.Spans {
		if from, to := max(y(k.From), c.Min.Y), min(y(k.To), c.Max.Y); from < to {
			box(draw.Rectangle{Min: draw.Point{X: c.Min.X, Y: from}, Max: draw.Point{X: c.Max.X, Y: to}})
		}
	}
}

// marks draws the thresholds of both axes and writes the labels of thresholds
// and spans, each where no other label is and, if that can be, no line.
type marks struct {
	spec   Spec
	layers []layer // what is drawn of the data
}

func (m marks) plot(c draw.Canvas, a axes) {
	line := stroke(ink, 1, 4, 3)
	x, y := a.transforms(c)
	notes := &notes{canvas: c, style: style(smallSize, ink)}
	for _, k := range m.spec.Y.Marks {
		if at := y(k.At); c.ContainsY(at) {
			c.StrokeLine(line, c.Min.X, at, c.Max.X, at)
			notes.lines = append(notes.lines, draw.Rectangle{Min: draw.Point{X: c.Min.X, Y: at - 1}, Max: draw.Point{X: c.Max.X, Y: at + 1}})
		}
	}
	for _, k := range m.spec.X.Marks {
		if at := x(k.At); c.ContainsX(at) {
			c.StrokeLine(line, at, c.Min.Y, at, c.Max.Y)
			notes.lines = append(notes.lines, draw.Rectangle{Min: draw.Point{X: at - 1, Y: c.Min.Y}, Max: draw.Point{X: at + 1, Y: c.Max.Y}})
		}
	}
	for _, layer := range m.layers {
		if line, is := layer.(curve); is && m.spec.annotated() {
			notes.avoid(a.place(c, line.points))
		}
	}
	m.label(notes, x, y)
}

func (m marks) label(notes *notes, x, y func(float64) draw.Length) {
	c := notes.canvas
	for _, k := range m.spec.Callouts {
		notes.taken = append(notes.taken, around(draw.Point{X: x(k.X), Y: y(k.Y)}, 5, 5))
	}
	for _, k := range m.spec.Y.Marks {
		if at := y(k.At); c.ContainsY(at) {
			notes.beside(k.Label, at)
		}
	}
	for _, k := range m.spec.X.Marks {
		if at := x(k.At); c.ContainsX(at) {
			notes.below(k.Label, at, at)
		}
	}
	for _, k := range m.spec.X.Spans {
		if from, to := max(x(k.From), c.Min.X), min(x(k.To), c.Max.X); from < to {
			notes.below(k.Label, from, to)
		}
	}
	for _, k := range m.spec.Y.Spans {
		if from, to := max(y(k.From), c.Min.Y), min(y(k.To), c.Max.Y); from < to {
			notes.beside(k.Label, to-1.4*smallSize)
		}
	}
	for _, k := range m.spec.Callouts {
		if at := (draw.Point{X: x(k.X), Y: y(k.Y)}); isNear(c.Rectangle, at) {
			notes.ring(k.Text, at)
		}
	}
}

// notes writes short texts into a plot, each where none is yet.
type notes struct {
	canvas draw.Canvas
	style  draw.TextStyle
	taken  []draw.Rectangle
	lines  []draw.Rectangle // to be crossed only where there is no other place
}

// avoid keeps labels off a line, by small boxes along it.
func (n *notes) avoid(line []draw.Point) {
	const apart = 4
	for i, to := range line {
		from := line[max(i-1, 0)]
		pieces := 1 + int(min(length(from, to)/apart, 500))
		for k := range pieces {
			n.lines = append(n.lines, around(between(from, to, float64(k+1)/float64(pieces)), 1, 1))
		}
	}
}

// beside writes at the right end of a level line, above it or below; a label
// that finds both taken goes further left.
func (n *notes) beside(label string, at draw.Length) {
	label = fit(n.style, clean(label), n.canvas.Size().X*0.8)
	w := n.style.Width(label)
	var tries []draw.Point
	for right := n.canvas.Max.X - 2; right-w >= n.canvas.Min.X; right -= 12 {
		tries = append(tries, draw.Point{X: right - w, Y: at + 2}, draw.Point{X: right - w, Y: at - 1.2*smallSize})
	}
	n.write(label, tries)
}

// below writes under the upper end of upright lines, between or beside them.
func (n *notes) below(label string, from, to draw.Length) {
	label = fit(n.style, clean(label), n.canvas.Size().X/2)
	w := n.style.Width(label)
	var tries []draw.Point
	for y := n.canvas.Max.Y - 1.2*smallSize; y > n.canvas.Min.Y; y -= 1.5 * smallSize {
		if from < to && w+4 <= to-from {
			tries = append(tries, draw.Point{X: (from + to - w) / 2, Y: y})
		}
		tries = append(tries, draw.Point{X: to + 3, Y: y}, draw.Point{X: from - 3 - w, Y: y})
	}
	n.write(label, tries)
}

// ring writes around a point.
func (n *notes) ring(label string, at draw.Point) {
	n.canvas.Stroke(disc(nil, at, 4.5), stroke(ink, 1.25))
	label = fit(n.style, clean(label), n.canvas.Size().X/2)
	w := n.style.Width(label)
	var tries []draw.Point
	for d := draw.Length(8); d < 80; d += 8 {
		tries = append(tries,
			draw.Point{X: at.X + d, Y: at.Y + d/2 - 2}, draw.Point{X: at.X - d - w, Y: at.Y + d/2 - 2},
			draw.Point{X: at.X + d, Y: at.Y - d/2 - 6}, draw.Point{X: at.X - d - w, Y: at.Y - d/2 - 6},
			draw.Point{X: at.X - w/2, Y: at.Y + d}, draw.Point{X: at.X - w/2, Y: at.Y - d - smallSize})
	}
	n.write(label, tries)
}

// write sets a label at the first place that lies in the plot and is free; if
// there is none, at the first where it only lies over a line. One that has no
// place at all is left out.
func (n *notes) write(label string, tries []draw.Point) {
	if label == "" {
		return
	}
	place := -1
	for i, at := range tries {
		box := n.box(label, at)
		if box.Min.X < n.canvas.Min.X || box.Max.X > n.canvas.Max.X || box.Min.Y < n.canvas.Min.Y || box.Max.Y > n.canvas.Max.Y+1 || hits(n.taken, box) {
			continue
		}
		if !hits(n.lines, box) {
			place = i
			break
		}
		if place < 0 {
			place = i
		}
	}
	if place >= 0 {
		writeOnWhite(n.canvas, n.style, tries[place], label)
		n.taken = append(n.taken, n.box(label, tries[place]))
	}
}

func (n *notes) box(label string, at draw.Point) draw.Rectangle {
	box := n.style.Box(label).Add(at)
	box.Min.X, box.Max.X = box.Min.X-1, box.Max.X+1
	return box
}

func hits(list []draw.Rectangle, box draw.Rectangle) bool {
	return slices.ContainsFunc(list, func(b draw.Rectangle) bool { return overlap(b, box) })
}
