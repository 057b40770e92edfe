package gonum

import (
	"image/color"
	"reflect"
	"strings"

	xfont "golang.org/x/image/font"
	"gonum.org/v1/plot"
	"gonum.org/v1/plot/plotter"
	"gonum.org/v1/plot/plotutil"
	"gonum.org/v1/plot/text"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"

	"github.com/faultline-go/faultline/pkg/internal/convert"
	"github.com/faultline-go/faultline/pkg/internal/viewer/palette"
)

// The course's theme gives a plot the look of package chart. Its colours are those for a
// white page, because the front end inverts every picture in the dark theme.

const margin vg.Length = 8

// unset is the colour of a line or marker whose author has chosen none. Its type
// distinguishes it from any colour that they can choose.
var unset color.Color = defaultColor{color.Gray{Y: 0x22}}

type defaultColor struct{ color.Gray }

// Setting gonum's defaults before the cell runs lets the cell override them, and themes saved files.
func init() {
	plot.DefaultFont.Variant = "Sans"
	plotter.DefaultFont.Variant = "Sans"
	plotter.DefaultLineStyle.Color = unset
	plotter.DefaultGlyphStyle.Color = unset
	plotter.DefaultGridLineStyle = draw.LineStyle{Color: color.Gray{Y: 0xe4}, Width: 0.5}
	plotutil.DefaultColors = convert.All(palette.Series, func(c color.RGBA) color.Color { return c })
	plotutil.DefaultGlyphShapes = []draw.GlyphDrawer{ // the filled ones come first, because outlines are faint
		draw.CircleGlyph{}, draw.BoxGlyph{}, draw.PyramidGlyph{}, draw.CrossGlyph{},
		draw.PlusGlyph{}, draw.RingGlyph{}, draw.SquareGlyph{}, draw.TriangleGlyph{},
	}
}

// replace sets a field that still has its default value.
func replace[T comparable](field *T, standard, themed T) {
	if *field == standard {
		*field = themed
	}
}

// colorSeries colours the legend's entries and the boxes that have no colour yet.
func colorSeries(p *plot.Plot) {
	all := seriesOf(p)
	colors := palette.OfSeries(convert.All(all, func(s series) string { return s.name }))
	for i, s := range all {
		for _, part := range s.parts {
			switch part := part.(type) {
			case *plotter.Line:
				colorLine(&part.LineStyle, colors[i])
			case *plotter.Function:
				colorLine(&part.LineStyle, colors[i])
			case *plotter.Scatter:
				replace[color.Color](&part.Color, unset, colors[i])
			case *plotter.BoxPlot:
				c, ok := palette.OfAlgorithm(s.name)
				if !ok {
					c = colors[i]
				}
				colorBox(part, c)
			}
		}
	}
}

func colorLine(line *draw.LineStyle, c color.Color) {
	if line.Color == unset {
		line.Color = c
		replace(&line.Width, 1, 2)
	}
}

func colorBox(box *plotter.BoxPlot, c color.RGBA) {
	if box.FillColor == nil {
		standard := draw.LineStyle{Width: 0.5, Dashes: []vg.Length{4, 2}}
		if reflect.DeepEqual(box.WhiskerStyle, standard) {
			box.WhiskerStyle = draw.LineStyle{Color: c, Width: 1}
		}
		box.FillColor = color.NRGBA{R: c.R, G: c.G, B: c.B, A: 0x80}
		replace[color.Color](&box.BoxStyle.Color, unset, c)
		replace[color.Color](&box.GlyphStyle.Color, unset, c)
	}
}

// drawThemed draws a plot with a margin, and lays out what its author has left as it was.
// It takes a copy, because it draws the title and the legend itself.
func drawThemed(p plot.Plot, c draw.Canvas) {
	colorSeries(&p)
	if p.BackgroundColor != nil {
		c.SetColor(p.BackgroundColor)
		c.Fill(c.Rectangle.Path())
		p.BackgroundColor = nil
	}
	c = draw.Crop(c, margin, -margin, margin, -margin)
	standard := plot.New()
	for _, axis := range []*plot.Axis{&p.X, &p.Y} {
		replace(&axis.Label.Padding, 0, 4)
		replace(&axis.Label.TextStyle.Font.Size, standard.X.Label.TextStyle.Font.Size, 10)
		replace(&axis.Tick.Length, standard.X.Tick.Length, 4)
	}
	if p.Title.Text != "" && p.Title.TextStyle == standard.Title.TextStyle {
		replace(&p.Title.Padding, 0, margin)
		c.Max.Y = drawTitle(c, p.Title.TextStyle, p.Title.Text) - p.Title.Padding
		p.Title.Text = ""
	}
	l := &p.Legend
	replace(&l.Padding, 0, 4)
	replace(&l.TextStyle.Font.Size, standard.Legend.TextStyle.Font.Size, 10)
	placed := l.Top || l.Left || l.XOffs != 0 || l.YOffs != 0
	if width := l.Rectangle(c).Size().X; !placed && width > 0 && width < c.Size().X/2 {
		l.Top, l.Left = true, true // beside the data, so that it hides none
		l.Draw(draw.Crop(c, c.Size().X-width, 0, 0, 0))
		c.Max.X -= width + 2*margin
		p.Legend = standard.Legend
	}
	p.Draw(c)
}

// drawTitle writes a title's first line in bold, and the others as a note. It returns their lower edge.
func drawTitle(c draw.Canvas, style text.Style, title string) vg.Length {
	style.XAlign, style.Color, style.Font.Weight = draw.XLeft, unset, xfont.WeightBold
	y := c.Max.Y
	for paragraph := range strings.Lines(title) {
		for _, line := range wrap(style, paragraph, c.Size().X) {
			c.FillText(style, vg.Point{X: c.Min.X, Y: y}, line)
			y -= 1.4 * style.Font.Size
		}
		style.Color, style.Font.Weight, style.Font.Size = color.Gray{Y: 0x55}, xfont.WeightNormal, 9
	}
	return y
}

func wrap(style text.Style, paragraph string, width vg.Length) (lines []string) {
	for word := range strings.FieldsSeq(paragraph) {
		if last := len(lines) - 1; last >= 0 && style.Width(lines[last]+" "+word) <= width {
			lines[last] += " " + word
		} else {
			lines = append(lines, word)
		}
	}
	return lines
}
