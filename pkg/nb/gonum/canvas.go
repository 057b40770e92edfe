package gonum

import (
	"fmt"
	"math"
	"strings"

	"gonum.org/v1/plot/font"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/vgsvg"
)

// canvas is gonum's SVG canvas with the lines of its PNG canvas, whose width does not
// grow with Scale. The arrows of a vector field are scaled so much that they would be blots.
// It also records where its texts are.
type canvas struct {
	*vgsvg.Canvas
	pen   pen
	saved []pen
	texts []writing
}

type pen struct {
	scale             float64
	origin, right, up vg.Point // the current coordinate system
	width, offset     vg.Length
	dashes            []vg.Length
}

func newCanvas(width, height vg.Length) *canvas {
	return &canvas{Canvas: vgsvg.New(width, height), pen: pen{scale: 1, width: 1, right: vg.Point{X: 1}, up: vg.Point{Y: 1}}}
}

func (c *canvas) Push() {
	c.Canvas.Push()
	c.saved = append(c.saved, c.pen)
}

func (c *canvas) Pop() {
	c.Canvas.Pop()
	c.pen, c.saved = c.saved[len(c.saved)-1], c.saved[:len(c.saved)-1]
}

func (c *canvas) Scale(x, y float64) {
	c.Canvas.Scale(x, y)
	c.pen.scale *= math.Sqrt(math.Abs(x * y))
	c.pen.right, c.pen.up = c.pen.vector(vg.Length(x), 0), c.pen.vector(0, vg.Length(y))
}

func (c *canvas) Translate(by vg.Point) {
	c.Canvas.Translate(by)
	c.pen.origin = c.pen.origin.Add(c.pen.vector(by.X, by.Y))
}

func (c *canvas) Rotate(angle float64) {
	c.Canvas.Rotate(angle)
	sin, cos := vg.Length(math.Sin(angle)), vg.Length(math.Cos(angle))
	c.pen.right, c.pen.up = c.pen.vector(cos, sin), c.pen.vector(-sin, cos)
}

// vector converts a distance in the current coordinate system to one in the picture.
func (p pen) vector(x, y vg.Length) vg.Point { return p.right.Scale(x).Add(p.up.Scale(y)) }

func (c *canvas) FillString(face font.Face, at vg.Point, text string) {
	if strings.TrimSpace(text) == "" {
		return
	}
	c.Canvas.FillString(face, at, text)
	size, width := face.Font.Size, face.Width(text)
	descent, ascent := size/5, size*3/4
	w := writing{text: text, width: width, size: size * vg.Length(c.pen.scale)}
	for i, corner := range []vg.Point{{Y: -descent}, {X: width, Y: -descent}, {X: width, Y: ascent}, {Y: ascent}} {
		w.corners[i] = c.pen.origin.Add(c.pen.vector(at.X+corner.X, at.Y+corner.Y))
	}
	c.texts = append(c.texts, w)
}

func (c *canvas) SetLineWidth(width vg.Length) { c.pen.width = width }

func (c *canvas) SetLineDash(dashes []vg.Length, offset vg.Length) {
	c.pen.dashes, c.pen.offset = dashes, offset
}

func (c *canvas) Stroke(path vg.Path) {
	scale := vg.Length(c.pen.scale)
	if scale == 0 {
		return
	}
	var dashes []vg.Length
	for _, dash := range c.pen.dashes {
		dashes = append(dashes, dash/scale)
	}
	c.Canvas.SetLineWidth(c.pen.width / scale)
	c.Canvas.SetLineDash(dashes, c.pen.offset/scale)
	c.Canvas.Stroke(path)
}

// withTextLengths gives each text in the canvas's SVG its measured width, so that it also
// fits on a machine that substitutes a wider font.
func (c *canvas) withTextLengths(svg string) string {
	const tag = "<text "
	parts := strings.Split(svg, tag)
	for i, w := range c.texts {
		parts[i+1] = fmt.Sprintf(`textLength="%.1f" lengthAdjust="spacingAndGlyphs" %s`, w.width, parts[i+1])
	}
	return strings.Join(parts, tag)
}

// writing is one line of text in a picture. Its box may be rotated.
type writing struct {
	text    string
	width   vg.Length // before any scaling
	size    vg.Length
	corners [4]vg.Point
}

// extent returns the range of the box's projection onto a direction.
func (w writing) extent(direction vg.Point) (from, to vg.Length) {
	from, to = vg.Length(math.Inf(1)), vg.Length(math.Inf(-1))
	for _, corner := range w.corners {
		from, to = min(from, corner.Dot(direction)), max(to, corner.Dot(direction))
	}
	return from, to
}

// overlaps reports whether two boxes intersect, by the separating axis theorem.
func (w writing) overlaps(other writing) bool {
	for _, box := range [][4]vg.Point{w.corners, other.corners} {
		for _, side := range []vg.Point{box[1].Sub(box[0]), box[3].Sub(box[0])} {
			from, to := w.extent(side)
			if otherFrom, otherTo := other.extent(side); to <= otherFrom || otherTo <= from {
				return false
			}
		}
	}
	return true
}
