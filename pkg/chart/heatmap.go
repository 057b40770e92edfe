package chart

import (
	"cmp"
	"fmt"
	"image"
	"image/color"
	"math"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/viewer/draw"
	hues "github.com/faultline-go/faultline/pkg/internal/viewer/palette"
)

// Matrix is a table of values, one for each row and column.
type Matrix struct {
	// Rows and Columns are the labels, from top to bottom and from left to right. There may be
	// at most 200 of each.
	Rows, Columns []string
	// Values has a slice for each row, with a value for each column. A cell that is NaN or
	// infinite has no value, and is drawn hatched.
	Values [][]float64
	// Scale sets the label and unit of the values, and the range that the colours cover.
	Scale Axis
}

// mostCells bounds the sides of a matrix: smaller cells cannot be seen.
const mostCells = 200

// HeatMap draws each value of a matrix as a cell, with darker shades for larger values and
// a colour bar as the key. Cells also show their numbers if there is room. The labels of
// spec.X and spec.Y describe the columns and rows, and Matrix.Scale is the axis of the values.
func HeatMap(spec Spec, m Matrix) *Picture {
	if err := m.check(spec); err != nil {
		return failed("heat map: %w", err)
	}
	low, high := m.extremes()
	h := &heat{spec: spec, Matrix: m, classes: classesOf(m.Scale, low.value, high.value)}
	h.numbers = h.format()
	s := sheet{spec: spec, legend: h.legend(), height: h.wanted(), body: h.draw}
	picture := s.picture(h.describe(low, high))
	return picture.redrawnBy(spec, func(s Spec) *Picture { return HeatMap(s, m) })
}

func (m Matrix) check(spec Spec) error {
	if err := spec.check(); err != nil {
		return err
	}
	if err := cmp.Or(spec.X.checkLabelOnly("X", "the columns"), spec.Y.checkLabelOnly("Y", "the rows"), m.Scale.check("Scale")); err != nil {
		return err
	}
	for _, side := range []struct {
		name string
		list []string
	}{{"row", m.Rows}, {"column", m.Columns}} {
		if n := len(side.list); n == 0 || n > mostCells {
			return fmt.Errorf("there are %d %ss: name 1 to %d", n, side.name, mostCells)
		}
	}
	if len(m.Values) != len(m.Rows) {
		return fmt.Errorf("there are %d rows and %d lists of values: give as many of each", len(m.Rows), len(m.Values))
	}
	known := 0
	for i, row := range m.Values {
		if len(row) != len(m.Columns) {
			return fmt.Errorf("row %s has %d values for %d columns: give as many of each", named(m.Rows[i], i), len(row), len(m.Columns))
		}
		for k, v := range row {
			if !finite(v) {
				continue
			}
			known++
			if err := m.Scale.admits(v); err != nil {
				return fmt.Errorf("the value of row %s in column %s %w", named(m.Rows[i], i), named(m.Columns[k], k), err)
			}
		}
	}
	if known == 0 {
		return fmt.Errorf("no value is known: give at least one that is a finite number")
	}
	return nil
}

// peak is a cell with its value.
type peak struct {
	row, column int
	value       float64
}

// extremes are the first cells with the least and the greatest value.
func (m Matrix) extremes() (low, high peak) {
	low.value, high.value = math.Inf(1), math.Inf(-1)
	for i, row := range m.Values {
		for k, v := range row {
			if !finite(v) {
				continue
			}
			if v < low.value {
				low = peak{i, k, v}
			}
			if v > high.value {
				high = peak{i, k, v}
			}
		}
	}
	return low, high
}

// format writes every value with as many digits as tells the classes apart.
func (h *heat) format() [][]string {
	all := make([][]string, len(h.Values))
	for i, row := range h.Values {
		all[i] = make([]string, len(row))
		for k, v := range row {
			if finite(v) {
				all[i][k] = strings.Replace(fmt.Sprintf("%.3g", v), "e+0", "e", 1)
			}
		}
	}
	return all
}

func (h *heat) describe(low, high peak) string {
	unit := ""
	if h.Scale.Unit != "" {
		unit = " " + h.Scale.Unit
	}
	cell := func(p peak) string {
		return fmt.Sprintf("%.4g%s at %s, %s", p.value, unit, h.Rows[p.row], h.Columns[p.column])
	}
	label := h.Scale.Label
	if label == "" {
		label = "values"
	}
	text := fmt.Sprintf("Heat map of %s, %d rows by %d columns: lowest %s; highest %s.", label, len(h.Rows), len(h.Columns), cell(low), cell(high))
	if missing := h.missing(); missing > 0 {
		text += fmt.Sprintf(" Not measured: %d.", missing)
	}
	return headline(h.spec) + text
}

// missing returns the number of cells without a value.
func (m Matrix) missing() (n int) {
	for _, row := range m.Values {
		for _, v := range row {
			if !finite(v) {
				n++
			}
		}
	}
	return n
}

func (h *heat) legend() []entry {
	if h.missing() == 0 {
		return nil
	}
	return []entry{{"no value", func(c draw.Canvas, box draw.Rectangle) {
		hatch(c, stroke(middle, 0.75), []draw.Rectangle{inset(box)})
		c.Stroke(inset(box).Path(), stroke(soft, 0.75))
	}}}
}

// heat is a heat map before it is drawn.
type heat struct {
	spec Spec
	Matrix
	classes classes
	numbers [][]string
}

const (
	barRoom    = draw.Length(62)  // beside the cells, for the colour bar
	manyCells  = 800              // drawn as an image rather than one by one
	labelsEdge = draw.Length(110) // a column's name may reach so far down
)

// upright tells whether the columns' names are turned to fit, and how high
// they are then.
func (h *heat) upright(cell draw.Length) (turned bool, height draw.Length) {
	s := style(tickSize, ink)
	if widest := widthOf(s, h.Columns, labelsEdge); widest+4 > cell {
		return true, widest + 4
	}
	return false, 1.4 * tickSize
}

// left is the room for the rows' names and their label.
func (h *heat) left(width draw.Length) draw.Length {
	w := widthOf(style(tickSize, ink), h.Rows, width/4) + 5
	if h.spec.Y.name() != "" {
		w += 1.5 * labelSize
	}
	return w
}

// wanted is the height at which cells look well.
func (h *heat) wanted() draw.Length {
	width, _ := h.spec.size()
	width -= 2 * margin
	cell := (width - h.left(width) - barRoom) / draw.Length(len(h.Columns))
	high := min(max(cell*0.6, 16), 34)
	body := max(high*draw.Length(len(h.Rows)), 110)
	_, foot := h.upright(cell)
	return min(body, 420) + foot + 1.5*labelSize
}

func (h *heat) draw(c draw.Canvas) {
	width := c.Size().X
	box := c.Rectangle
	box.Min.X += h.left(width)
	box.Max.X -= barRoom
	cell := box.Size().X / draw.Length(len(h.Columns))
	turned, foot := h.upright(cell)
	box.Min.Y += foot
	if h.spec.X.name() != "" {
		box.Min.Y += 1.5 * labelSize
	}
	box.Min.Y = min(box.Min.Y, box.Max.Y-20)
	h.drawCells(c, box)
	h.drawNames(c, box, turned, foot)
	h.drawBar(c, boxAt(box.Max.X+10, box.Min.Y, box.Max.X+22, box.Max.Y))
}

func (h *heat) cell(box draw.Rectangle, row, column int) draw.Rectangle {
	w, t := box.Size().X/draw.Length(len(h.Columns)), box.Size().Y/draw.Length(len(h.Rows))
	x, y := box.Min.X+w*draw.Length(column), box.Max.Y-t*draw.Length(row)
	return boxAt(x, y-t, x+w, y)
}

func (h *heat) drawCells(c draw.Canvas, box draw.Rectangle) {
	if len(h.Rows)*len(h.Columns) > manyCells {
		c.Image(box, h.image(box))
		c.Stroke(box.Path(), stroke(soft, 0.75))
		return
	}
	paths := make([]draw.Path, len(h.classes.colours))
	var unknown []draw.Rectangle
	for i, row := range h.Values {
		for k, v := range row {
			if !finite(v) {
				unknown = append(unknown, h.cell(box, i, k))
				continue
			}
			c.Tell(h.cell(box, i, k).Path(), clean(fmt.Sprintf("%s, %s: %s %s", h.Rows[i], h.Columns[k], h.numbers[i][k], h.Scale.Unit)))
			class := h.classes.of(v)
			paths[class] = append(paths[class], h.cell(box, i, k).Path()...)
		}
	}
	for i, path := range paths {
		c.Fill(path, h.classes.colours[i])
	}
	hatch(c, stroke(middle, 0.75), unknown)
	if len(h.Columns)*len(h.Rows) <= 400 {
		h.drawGaps(c, box)
	}
	if h.fits(box) {
		h.drawNumbers(c, box)
	}
}

// drawGaps sets the cells apart by thin white lines.
func (h *heat) drawGaps(c draw.Canvas, box draw.Rectangle) {
	var lines [][]draw.Point
	for i := 1; i < len(h.Rows); i++ {
		y := h.cell(box, i, 0).Max.Y
		lines = append(lines, []draw.Point{{X: box.Min.X, Y: y}, {X: box.Max.X, Y: y}})
	}
	for k := 1; k < len(h.Columns); k++ {
		x := h.cell(box, 0, k).Min.X
		lines = append(lines, []draw.Point{{X: x, Y: box.Min.Y}, {X: x, Y: box.Max.Y}})
	}
	c.Stroke(draw.Lines(lines...), stroke(white, 1))
	c.Stroke(box.Path(), stroke(soft, 0.75))
}

// fits tells whether every number has room in its cell.
func (h *heat) fits(box draw.Rectangle) bool {
	size := h.cell(box, 0, 0).Size()
	var widest draw.Length
	for _, row := range h.numbers {
		widest = max(widest, widthOf(style(tickSize, ink), row, size.X))
	}
	return widest+5 <= size.X && tickSize+3 <= size.Y
}

func (h *heat) drawNumbers(c draw.Canvas, box draw.Rectangle) {
	for i, row := range h.numbers {
		for k, t := range row {
			if t != "" {
				ground := h.classes.colours[h.classes.of(h.Values[i][k])]
				st, at := style(tickSize, inkOn(ground)), h.cell(box, i, k).Center()
				if hues.Contrast(inkOn(ground), ground) < hues.MinContrast { // neither dark nor light text is legible on a medium shade
					st.Color = ink
					c.Fill(around(at.Add(draw.Point{Y: -1.5}), st.Width(t)/2+2, tickSize/2+1).Path(), pale(ground, 0.35))
				}
				letters(c, st, at, t)
			}
		}
	}
}

// image draws many cells pixel by pixel, at twice the picture's resolution at
// most, so that no reader blurs their edges.
func (h *heat) image(box draw.Rectangle) image.Image {
	up := func(size draw.Length, n int) int { return n * max(int(math.Round(float64(size/pixel)/float64(n))), 1) }
	w, t := up(box.Size().X, len(h.Columns)), up(box.Size().Y, len(h.Rows))
	img := image.NewRGBA(image.Rect(0, 0, w, t))
	for y := range t {
		row := h.Values[y*len(h.Rows)/t]
		for x := range w {
			colour := white
			if v := row[x*len(h.Columns)/w]; finite(v) {
				colour = h.classes.colours[h.classes.of(v)]
			} else if (x+y)%4 == 0 {
				colour = middle
			}
			img.SetRGBA(x, y, colour)
		}
	}
	return img
}

// drawNames writes the names of rows and columns, every k-th where they would
// touch.
func (h *heat) drawNames(c draw.Canvas, box draw.Rectangle, turned bool, foot draw.Length) {
	s := style(tickSize, ink)
	s.XAlign, s.YAlign = draw.XRight, draw.YCenter
	size := h.cell(box, 0, 0).Size()
	room := c.Size().X/4 + 1
	for i := 0; i < len(h.Rows); i += every(tickSize*1.15, size.Y) {
		c.Write(s, draw.Point{X: box.Min.X - 4, Y: h.cell(box, i, 0).Center().Y}, fit(s, clean(h.Rows[i]), room))
	}
	step := 1
	if turned {
		s.Upright, step = true, every(tickSize*1.15, size.X)
	} else {
		s.XAlign, s.YAlign = draw.XCenter, draw.YTop
	}
	for k := 0; k < len(h.Columns); k += step {
		at := draw.Point{X: h.cell(box, 0, k).Center().X, Y: box.Min.Y - 3}
		c.Write(s, at, fit(s, clean(h.Columns[k]), labelsEdge))
	}
	h.drawSides(c, box, foot)
}

// every is the step at which things of a size fit into places of another.
func every(size, place draw.Length) int { return max(1, int(math.Ceil(float64(size/place)))) }

// drawSides writes what rows and columns are.
func (h *heat) drawSides(c draw.Canvas, box draw.Rectangle, foot draw.Length) {
	s := style(labelSize, ink)
	letters(c, s, draw.Point{X: box.Center().X, Y: box.Min.Y - foot - 0.6*labelSize}, fit(s, h.spec.X.name(), box.Size().X))
	s.Upright = true
	letters(c, s, draw.Point{X: c.Min.X + 0.6*labelSize, Y: box.Center().Y}, fit(s, h.spec.Y.name(), box.Size().Y))
}

// drawBar draws the colour of each class beside the values at its ends.
func (h *heat) drawBar(c draw.Canvas, box draw.Rectangle) {
	n := len(h.classes.colours)
	y := func(i int) draw.Length { return box.Min.Y + box.Size().Y*draw.Length(i)/draw.Length(n) }
	for i, colour := range h.classes.colours {
		c.Fill(boxAt(box.Min.X, y(i), box.Max.X, y(i+1)).Path(), colour)
	}
	c.Stroke(box.Path(), stroke(soft, 0.75))
	s := style(smallSize, ink)
	s.YAlign = draw.YCenter
	for i := 0; i <= n; i += every(smallSize*1.2, box.Size().Y/draw.Length(n)) {
		at := min(max(y(i), box.Min.Y+smallSize/2), box.Max.Y-smallSize/2)
		c.Write(s, draw.Point{X: box.Max.X + 3, Y: at}, fit(s, h.classes.ticks[i].Label, c.Max.X-box.Max.X-14))
	}
	name := style(tickSize, ink)
	name.Upright = true
	letters(c, name, draw.Point{X: c.Max.X - 0.6*tickSize, Y: box.Center().Y}, fit(name, h.Scale.name(), box.Size().Y))
}

// viridis are ten points of the scale by van der Walt and Smith (2015), from
// little to much: even steps to the eye, with every common form of colour
// blindness too, and on grey paper the more the darker.
var viridis = []color.RGBA{
	{0xfd, 0xe7, 0x25, 0xff}, {0xb4, 0xde, 0x2c, 0xff}, {0x6d, 0xcd, 0x59, 0xff}, {0x35, 0xb7, 0x79, 0xff}, {0x1f, 0x9e, 0x89, 0xff},
	{0x26, 0x82, 0x8e, 0xff}, {0x31, 0x68, 0x8e, 0xff}, {0x3e, 0x4a, 0x89, 0xff}, {0x48, 0x28, 0x78, 0xff}, {0x44, 0x01, 0x54, 0xff},
}
