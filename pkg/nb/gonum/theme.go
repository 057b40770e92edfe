package gonum

import (
	"image/color"
	"strings"

	xfont "golang.org/x/image/font"
	"gonum.org/v1/plot"
	"gonum.org/v1/plot/plotter"
	"gonum.org/v1/plot/plotutil"
	"gonum.org/v1/plot/text"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"

	"github.com/faultline-go/faultline/pkg/internal/system/convert"
	"github.com/faultline-go/faultline/pkg/internal/viewer/palette"
)

// The course's theme gives a plot the look of package chart. Its colours are those for a
// white page, because the front end inverts every picture in the dark theme.

const (
	margin   vg.Length = 8
	textSize vg.Length = 10
)

// themeColor is a colour that the theme has chosen. Its type distinguishes it from any colour
// that an author can choose, also when a plot is shown for the second time.
type themeColor struct{ color.Color }

// unset is the colour of a line or marker for which nobody has chosen one.
var unset color.Color = themeColor{color.Gray{Y: 0x22}}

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

// drawThemed draws a plot with a margin, and lays out what its author has left as it was.
// It takes a copy, because it draws the title and the legend itself.
func drawThemed(p plot.Plot, c draw.Canvas) {
	applyTheme(&p)
	c = drawFrame(&p, c)
	l := &p.Legend
	placed := l.Top || l.Left || l.XOffs != 0 || l.YOffs != 0
	if width := l.Rectangle(c).Size().X; !placed && width > 0 && width < c.Size().X/2 {
		l.Top, l.Left = true, true // beside the data, so that it hides none
		l.Draw(draw.Crop(c, c.Size().X-width, 0, 0, 0))
		c.Max.X -= width + 2*margin
		p.Legend = plot.NewLegend()
	}
	thinTicks(&p, c)
	spreadNames(&p, c)
	p.Draw(c)
}

// applyTheme sets the colours, sizes and tick labels that still have gonum's defaults.
func applyTheme(p *plot.Plot) {
	colorSeries(p)
	standard := plot.New()
	for _, axis := range []*plot.Axis{&p.X, &p.Y} {
		replace(&axis.Label.Padding, 0, 4)
		replace(&axis.Label.TextStyle.Font.Size, standard.X.Label.TextStyle.Font.Size, textSize)
		replace(&axis.Tick.Length, standard.X.Tick.Length, 4)
		switch axis.Tick.Marker.(type) {
		case plot.DefaultTicks, plot.LogTicks, *plot.DefaultTicks, *plot.LogTicks:
			axis.Tick.Marker = plainTicks{Ticker: axis.Tick.Marker, every: 1}
		}
	}
	replace(&p.Legend.Padding, 0, 4)
	replace(&p.Legend.TextStyle.Font.Size, standard.Legend.TextStyle.Font.Size, textSize)
}

// drawFrame draws the background and a title in the default style, and removes both from
// the plot. It returns the space that is left inside the margin.
func drawFrame(p *plot.Plot, c draw.Canvas) draw.Canvas {
	if p.BackgroundColor != nil {
		c.SetColor(p.BackgroundColor)
		c.Fill(c.Rectangle.Path())
		p.BackgroundColor = nil
	}
	c = draw.Crop(c, margin, -margin, margin, -margin)
	if p.Title.Text != "" && p.Title.TextStyle == plot.New().Title.TextStyle {
		replace(&p.Title.Padding, 0, margin)
		c.Max.Y = drawTitle(c, p.Title.TextStyle, p.Title.Text) - p.Title.Padding
		p.Title.Text = ""
	}
	return c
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
