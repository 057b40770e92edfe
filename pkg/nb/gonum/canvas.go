package gonum

import (
	"math"

	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/vgsvg"
)

// canvas is gonum's SVG canvas with the lines of its PNG canvas, whose width does not
// grow with Scale. The arrows of a vector field are scaled so much that they would be blots.
type canvas struct {
	*vgsvg.Canvas
	pen   pen
	saved []pen
}

type pen struct {
	scale         float64
	width, offset vg.Length
	dashes        []vg.Length
}

func newCanvas(width, height vg.Length) *canvas {
	return &canvas{Canvas: vgsvg.New(width, height), pen: pen{scale: 1, width: 1}}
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
