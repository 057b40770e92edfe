package chart

import (
	"math"
	"slices"

	"github.com/faultline-go/faultline/pkg/internal/viewer/draw"
	hues "github.com/faultline-go/faultline/pkg/internal/viewer/palette"
)

// mostFigures is the size of the largest network that has room for faces.
const mostFigures = 12

func (m *mesh) hasFigures() bool { return len(m.Nodes) <= mostFigures }

// drawIsland draws the ground of a small network, and returns the room for its figures.
func drawIsland(c draw.Canvas) draw.Rectangle {
	unit := max(min(c.Size().X, c.Size().Y, 150), 0) / 25
	c.Fill(rounded(c.Rectangle, unit), hues.Sea)
	shore := rounded(draw.Crop(c, 1.5*unit, -1.5*unit, unit, -unit).Rectangle, 4*unit)
	c.Fill(shore, hues.Color(0xeef3dc))
	c.Stroke(shore, stroke(hues.Color(0xf1dda4), 4))
	return draw.Crop(c, 8*unit, -8*unit, unit, -unit).Rectangle
}

// drawFigure draws a node as a server or a person. A marker at its foot names its side of a partition.
func (m *mesh) drawFigure(c draw.Canvas, node int, at draw.Point, r draw.Length) {
	drawFigure(c, hues.Figure{Name: m.Nodes[node], Crashed: slices.Contains(m.Down, node)}, at, r)
	if side := m.sides[node]; side >= 0 && len(m.Sides) > 1 {
		m.drawNode(c, at.Add(draw.Point{X: 0.75 * r, Y: -0.75 * r}), r/4, side, false)
	}
}

// drawCrack draws a zigzag across the middle of a link.
func drawCrack(c draw.Canvas, a, b draw.Point) {
	sin, cos := math.Sincos(math.Atan2(float64(b.Y-a.Y), float64(b.X-a.X)))
	var corners []draw.Point
	for i := range 5 {
		along, across := float64(i%2*5)-2.5, float64(i-2)*6
		corners = append(corners, draw.Point{
			X: (a.X+b.X)/2 + draw.Length(along*cos-across*sin),
			Y: (a.Y+b.Y)/2 + draw.Length(along*sin+across*cos),
		})
	}
	c.Stroke(draw.Lines(corners), stroke(hues.Ink, 5.5))
	c.Stroke(draw.Lines(corners), stroke(white, 3.3))
}
