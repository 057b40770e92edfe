package gonum

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/plotter"
	"gonum.org/v1/plot/text"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"

	"github.com/faultline-go/faultline/pkg/internal/system/convert"
)

// The narrow layout is 400 pixels wide, and has no text under 10.6 pixels. A phone's column
// of 350 pixels then shows none under 9.
const (
	narrowWidth   vg.Length = 300
	smallestText  vg.Length = 8
	narrowText    vg.Length = 9
	narrowestData           = narrowWidth / 3
	widestLabel             = narrowWidth * 0.28 // beside the data
)

// drawNarrow draws the plot of a wide canvas again for a phone. The data keep their height.
// It reports false if the picture is narrow already, or if the result cannot be read.
func drawNarrow(p plot.Plot, wide *canvas) (*canvas, bool) {
	width, height := wide.Size()
	if width <= narrowWidth {
		return nil, false
	}
	applyTheme(&p)
	height -= headingHeight(p, width)
	narrowTexts(&p)
	plotters := plottersOf(&p)
	*plotters = convert.All(*plotters, func(part plot.Plotter) plot.Plotter { return narrowed(part, narrowWidth/width) })
	keys, legendHeight := legendInRows(p.Legend)
	p.Legend = plot.NewLegend()

	narrow := newCanvas(narrowWidth, height+headingHeight(p, narrowWidth)+legendHeight)
	c := drawFrame(&p, draw.New(narrow))
	for _, key := range keys {
		key.Draw(draw.Crop(c, 0, 0, 0, legendHeight-margin-c.Size().Y))
	}
	c.Min.Y += legendHeight
	thinTicks(&p, c)
	spreadNames(&p, c)
	p.Draw(c)
	return narrow, p.DataCanvas(c).Size().X >= narrowestData && isLegible(narrow) && hasWordsOf(narrow, wide)
}

// headingHeight returns the height that the title and the margins take in a picture of this width.
func headingHeight(p plot.Plot, width vg.Length) vg.Length {
	c := drawFrame(&p, draw.NewCanvas(newCanvas(width, width), width, 0))
	return p.Title.TextStyle.Height(p.Title.Text) - c.Size().Y
}

// narrowTexts sets the sizes of the texts around the data, and wraps the long ones.
func narrowTexts(p *plot.Plot) {
	for _, style := range []*text.Style{&p.X.Label.TextStyle, &p.Y.Label.TextStyle, &p.X.Tick.Label, &p.Y.Tick.Label, &p.Legend.TextStyle} {
		replace(&style.Font.Size, textSize, narrowText)
		style.Font.Size = max(style.Font.Size, smallestText)
	}
	if title := &p.Title; title.TextStyle != plot.New().Title.TextStyle { // drawTitle wraps the others
		title.TextStyle.Font.Size = max(title.TextStyle.Font.Size, smallestText)
		title.Text = wrapped(title.TextStyle, title.Text, narrowWidth-2*margin)
	}
	p.X.Label.Text = wrapped(p.X.Label.TextStyle, p.X.Label.Text, narrowWidth*2/3)
	if names, ok := p.Y.Tick.Marker.(plot.ConstantTicks); ok {
		p.Y.Tick.Marker = relabelled(names, func(_ int, name string) string { return wrapped(p.Y.Tick.Label, name, widestLabel) })
	}
}

// narrowed returns a copy of a plotter whose size does not follow the axes, or else the plotter.
func narrowed(part plot.Plotter, share vg.Length) plot.Plotter {
	switch part := part.(type) {
	case *plotter.BoxPlot:
		if box := *part; !box.Horizontal {
			box.Width *= share
			box.CapWidth *= share
			box.Offset *= share
			return &box
		}
	case *plotter.BarChart:
		if bars := *part; !bars.Horizontal {
			bars.Width *= share
			bars.Offset *= share
			return &bars
		}
	case *plotter.Labels:
		labels := *part
		labels.Labels, labels.TextStyle = slices.Clone(part.Labels), slices.Clone(part.TextStyle)
		for i, label := range part.Labels {
			style := &labels.TextStyle[i]
			replace(&style.Font.Size, textSize, smallestText)
			style.Font.Size = max(style.Font.Size, smallestText)
			labels.Labels[i] = wrapped(*style, label, widestLabel)
			if labels.Labels[i] != label { // its middle stays where it was
				growth := style.Height(labels.Labels[i]) / style.Height(label)
				style.YAlign = (style.YAlign-text.YCenter)/text.YAlignment(growth) + text.YCenter
			}
		}
		return &labels
	}
	return part
}

// wrapped breaks the lines of a text that are too wide, after commas if possible.
// It leaves a formula as it is.
func wrapped(style text.Style, s string, width vg.Length) string {
	if _, plain := style.Handler.(text.Plain); !plain || style.Width(s) <= width {
		return s
	}
	var lines []string
	for paragraph := range strings.SplitSeq(s, "\n") {
		byWords := wrap(style, paragraph, width)
		byClauses := strings.Split(strings.ReplaceAll(paragraph, ", ", ",\n"), "\n")
		if len(byClauses) == len(byWords) && style.Width(strings.Join(byClauses, "\n")) <= width {
			byWords = byClauses
		}
		lines = append(lines, byWords...)
	}
	return strings.Join(lines, "\n")
}

func relabelled(ticks plot.ConstantTicks, label func(i int, old string) string) plot.ConstantTicks {
	ticks = slices.Clone(ticks)
	for i, tick := range ticks {
		if !tick.IsMinor() {
			ticks[i].Label = label(i, tick.Label)
		}
	}
	return ticks
}

// spreadNames wraps the names on the X axis if they touch. If that is not enough, it moves
// every second name down.
func spreadNames(p *plot.Plot, c draw.Canvas) {
	names, ok := p.X.Tick.Marker.(plot.ConstantTicks)
	if !ok || !isCrowded(p, c) {
		return
	}
	room := p.DataCanvas(c).Size().X / vg.Length(len(names))
	p.X.Tick.Marker = relabelled(names, func(_ int, name string) string { return wrapped(p.X.Tick.Label, name, room-4) })
	if isCrowded(p, c) {
		p.X.Tick.Marker = relabelled(names, func(i int, name string) string { return strings.Repeat("\n", i%2) + name })
	}
}

// legendInRows returns one legend for each entry, with offsets that arrange them in rows,
// and the height that they need.
func legendInRows(l plot.Legend) (keys []plot.Legend, height vg.Length) {
	const room = narrowWidth - 2*margin
	var x, y vg.Length
	for _, e := range entriesOf(&l) {
		key := plot.NewLegend()
		key.TextStyle, key.ThumbnailWidth = l.TextStyle, l.ThumbnailWidth
		label := cmp.Or(e.text, " ") // a thumbnail is as high as its text
		key.Add(wrapped(l.TextStyle, label, room-l.ThumbnailWidth-margin), e.thumbs...)
		size := key.Rectangle(draw.Canvas{}).Size()
		if x > 0 && x+size.X > room {
			x, y = 0, height-margin
		}
		key.Top, key.Left, key.XOffs, key.YOffs = true, true, x, -y
		keys = append(keys, key)
		x += size.X + 1.5*margin
		height = max(height, margin+y+size.Y+l.Padding)
	}
	return keys, height
}

// isLegible reports whether all texts are large enough, inside the picture, and apart.
func isLegible(c *canvas) bool {
	width, height := c.Size()
	for i, w := range c.texts {
		left, right := w.extent(vg.Point{X: 1})
		bottom, top := w.extent(vg.Point{Y: 1})
		outside := left < 0 || right > width || bottom < 0 || top > height
		if outside || w.size < smallestText || slices.ContainsFunc(c.texts[:i], w.overlaps) {
			return false
		}
	}
	return true
}

// hasWordsOf reports whether c has every word as often as the original. Numbers do not
// count, because a narrow axis has fewer of them.
func hasWordsOf(c, original *canvas) bool {
	count := map[string]int{}
	for _, w := range c.texts {
		for word := range strings.FieldsSeq(w.text) {
			count[word]++
		}
	}
	for _, w := range original.texts {
		for word := range strings.FieldsSeq(w.text) {
			count[word]--
			if count[word] < 0 && strings.ContainsFunc(word, unicode.IsLetter) {
				return false
			}
		}
	}
	return true
}
