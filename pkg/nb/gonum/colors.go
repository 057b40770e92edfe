package gonum

import (
	"image/color"
	"slices"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/plotter"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"

	"github.com/faultline-go/faultline/pkg/internal/system/convert"
	"github.com/faultline-go/faultline/pkg/internal/viewer/palette"
)

// colorSeries colours the legend's entries and the boxes, unless the author has styled
// any of them. The difference between a styled series and a plain one may carry a meaning.
func colorSeries(p *plot.Plot) {
	all := seriesOf(p)
	styled := func(s series) bool { return slices.ContainsFunc(s.parts, isStyled) }
	// A plotter outside the legend, such as a dashed threshold, counts only if it has a colour.
	colored := func(part plot.Plotter) bool { return hasColor(part) }
	if slices.ContainsFunc(all, styled) || slices.ContainsFunc(*plottersOf(p), colored) {
		return
	}
	colors := palette.OfSeries(convert.All(all, func(s series) string { return s.name }))
	for i, s := range all {
		for _, part := range s.parts {
			switch part := part.(type) {
			case *plotter.Line:
				colorLine(&part.LineStyle, colors[i])
			case *plotter.Function:
				colorLine(&part.LineStyle, colors[i])
			case *plotter.Scatter:
				part.Color = themeColor{colors[i]}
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
	line.Color = themeColor{c}
	line.Width = 2
}

func colorBox(box *plotter.BoxPlot, c color.RGBA) {
	box.FillColor = themeColor{color.NRGBA{R: c.R, G: c.G, B: c.B, A: 0x80}}
	box.WhiskerStyle = draw.LineStyle{Color: themeColor{c}, Width: 1}
	box.BoxStyle.Color = themeColor{c}
	box.GlyphStyle.Color = themeColor{c}
}

// chosen reports whether the author has chosen one of the colours.
func chosen(colors ...color.Color) bool {
	return slices.ContainsFunc(colors, func(c color.Color) bool {
		_, themed := c.(themeColor)
		return c != nil && !themed
	})
}

// hasColor reports whether the author has given a colour to a plotter.
func hasColor(part any) bool {
	switch part := part.(type) {
	case *plotter.Line:
		return chosen(part.Color, part.FillColor)
	case *plotter.Function:
		return chosen(part.Color)
	case *plotter.Scatter:
		return chosen(part.Color) || part.GlyphStyleFunc != nil
	case *plotter.BoxPlot:
		return chosen(part.FillColor, part.BoxStyle.Color, part.MedianStyle.Color, part.WhiskerStyle.Color, part.GlyphStyle.Color)
	case *plotter.BarChart:
		return part.Color != color.Black || chosen(part.LineStyle.Color)
	case *plotter.Histogram:
		return part.FillColor != color.Gray{Y: 128} || chosen(part.Color)
	case *plotter.Polygon:
		return chosen(part.Color, part.LineStyle.Color)
	}
	return false
}

// isStyled reports whether the author has set a plotter's colour, width, dashes or marker.
func isStyled(part any) bool {
	if hasColor(part) {
		return true
	}
	switch part := part.(type) {
	case *plotter.Line:
		return !isPlainLine(part.LineStyle)
	case *plotter.Function:
		return !isPlainLine(part.LineStyle)
	case *plotter.Scatter:
		return !isPlainGlyph(part.GlyphStyle)
	case *plotter.BoxPlot:
		whisker := part.WhiskerStyle
		plainWhisker := isStroke(whisker, 0.5, 4, 2) || whisker.Color != nil && isStroke(whisker, 1)
		return !plainWhisker || !isStroke(part.BoxStyle, 1) || !isStroke(part.MedianStyle, 1) || !isPlainGlyph(part.GlyphStyle)
	}
	return false
}

func isStroke(line draw.LineStyle, width vg.Length, dashes ...vg.Length) bool {
	return line.Width == width && slices.Equal(line.Dashes, dashes)
}

// isPlainLine reports whether a line is as gonum or colorLine has left it.
func isPlainLine(line draw.LineStyle) bool {
	if line.Color == unset {
		return isStroke(line, 1)
	}
	return line.Color != nil && isStroke(line, 2)
}

func isPlainGlyph(glyph draw.GlyphStyle) bool {
	return glyph.Radius == 2.5 && glyph.Shape == draw.RingGlyph{}
}
