// Package draw is the paper that charts are drawn on: paths, texts and their
// widths, and the form in which both are written as SVG. Start with [Canvas].
//
// It depends on little, since each cell of a notebook that shows a chart links it.
package draw

import (
	"image"
	"image/color"
)

// Surface takes what is drawn. Colours and styles are given with each piece, so
// that a surface has no state.
type Surface interface {
	Fill(path Path, colour color.Color)
	Stroke(path Path, style LineStyle)
	// Text writes one line, its baseline up above the point at.
	Text(at Point, up Length, style TextStyle, line string)
	// Image stretches an image over a box, without blurring its pixels.
	Image(box Rectangle, img image.Image)
	// Tip says something of a part of the picture.
	Tip(Tip)
}

// Tip is what a page says while the mouse is on a shape.
type Tip struct {
	Shape Path
	Text  string
	// Colors, if given, has a colour for each of the first lines of the text, which
	// a page shows beside the line; nil for a line without one.
	Colors []color.Color
	// Line says that the shape is a line, which is easier to hit than it is wide.
	Line bool
	// Field says that the shape is a box for the text control whose label is Text.
	Field bool
	// From and To are the moments that the shape stands for: a message was sent
	// and received, or an event happened, which has only From. With them a page
	// shows what caused what.
	From, To Moment
}

// Moment is a moment in a process. Order grows with time over all processes; 0
// is no moment.
type Moment struct{ Process, Order int }

// Canvas is a part of a surface. What is drawn may lie outside of it.
type Canvas struct {
	Surface
	Rectangle
}

// LineStyle is how a line looks. Dashes are the lengths of strokes and gaps in
// turn; nil: a solid line.
type LineStyle struct {
	Color  color.Color
	Width  Length
	Dashes []Length
}

// Crop moves the edges of a canvas; negative right and top make it smaller.
func Crop(c Canvas, left, right, bottom, top Length) Canvas {
	c.Min = c.Min.Add(Point{left, bottom})
	c.Max = c.Max.Add(Point{right, top})
	return c
}

// ContainsX tells whether a place lies between the left and the right edge.
func (c Canvas) ContainsX(x Length) bool { return x >= c.Min.X-slop && x <= c.Max.X+slop }

// ContainsY tells whether a place lies between the lower and the upper edge.
func (c Canvas) ContainsY(y Length) bool { return y >= c.Min.Y-slop && y <= c.Max.Y+slop }

// Fill fills an outline, if there is one.
func (c Canvas) Fill(path Path, colour color.Color) {
	if len(path) > 0 {
		c.Surface.Fill(path, colour)
	}
}

// Stroke draws a path, if there is one.
func (c Canvas) Stroke(path Path, style LineStyle) {
	if len(path) > 0 && style.Width > 0 {
		c.Surface.Stroke(path, style)
	}
}

// StrokeLine draws a straight line.
func (c Canvas) StrokeLine(style LineStyle, x1, y1, x2, y2 Length) {
	c.Stroke(Lines([]Point{{x1, y1}, {x2, y2}}), style)
}

// Write writes a text of one or more lines at a point.
func (c Canvas) Write(style TextStyle, at Point, text string) {
	style.lines(text, func(line string, up Length) { c.Text(at, up, style, line) })
}

// Tell says a text while the mouse is on a shape.
func (c Canvas) Tell(shape Path, text string) { c.Tip(Tip{Shape: shape, Text: text}) }

// PNG draws what paint draws as a PNG image. It is nil unless the program
// imports pkg/chart/png.
var PNG func(width, height Length, paint func(Surface)) ([]byte, error)
