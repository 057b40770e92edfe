package chart

import (
	"strconv"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/viewer/draw"
	hues "github.com/faultline-go/faultline/pkg/internal/viewer/palette"
)

// drawFigure draws a server or a person in a square that reaches r from its centre.
func drawFigure(c draw.Canvas, f hues.Figure, at draw.Point, r draw.Length) {
	for _, part := range f.Parts() {
		path := figurePath(part.Path, at, r/25)
		if part.Fill != 0 {
			c.Fill(path, part.Fill)
		}
		if part.Stroke != 0 {
			c.Stroke(path, stroke(part.Stroke, r/14))
		}
	}
}

// figurePath converts the path of a figure.Part.
func figurePath(data string, origin draw.Point, scale draw.Length) (path draw.Path) {
	words := strings.Fields(strings.NewReplacer("M", " M ", "l", " l ", "q", " q ", "z", " z ", "-", " -").Replace(data))
	offset := func(i int) draw.Point {
		x, _ := strconv.Atoi(words[i]) // the paths are constants
		y, _ := strconv.Atoi(words[i+1])
		return draw.Point{X: scale * draw.Length(x), Y: -scale * draw.Length(y)}
	}
	var pen draw.Point
	for i, word := range words {
		switch word {
		case "M":
			pen = origin.Add(offset(i + 1))
			path.Move(pen)
		case "l":
			pen = pen.Add(offset(i + 1))
			path.Line(pen)
		case "q":
			control, end := pen.Add(offset(i+1)), pen.Add(offset(i+3))
			path.Curve(twoThirds(pen, control), twoThirds(end, control), end)
			pen = end
		case "z":
			path.Close()
		}
	}
	return path
}

func twoThirds(from, to draw.Point) draw.Point {
	return draw.Point{X: (from.X + to.X + to.X) / 3, Y: (from.Y + to.Y + to.Y) / 3}
}
