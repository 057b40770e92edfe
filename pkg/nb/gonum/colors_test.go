package gonum

import (
	"fmt"
	"image/color"
	"strings"
	"testing"

	"github.com/janpfeifer/gonb/gonbui/protocol"
	"gonum.org/v1/plot"
	"gonum.org/v1/plot/plotter"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
)

func TestOneStyledSeriesLeavesAllAsTheyAre(t *testing.T) {
	type parts struct {
		line, unnamed *plotter.Line
		points        *plotter.Scatter
		box           *plotter.BoxPlot
	}
	for name, c := range map[string]struct {
		style  func(parts)
		themed bool
	}{
		"a black line":       {func(p parts) { p.line.Color = color.Black }, false},
		"dashes":             {func(p parts) { p.line.Dashes = []vg.Length{2, 2} }, false},
		"a width":            {func(p parts) { p.line.Width = 2 }, false},
		"a marker":           {func(p parts) { p.points.Shape = draw.BoxGlyph{} }, false},
		"a filled box":       {func(p parts) { p.box.FillColor = color.White }, false},
		"a coloured line":    {func(p parts) { p.unnamed.Color = color.White }, false},
		"a dashed threshold": {func(p parts) { p.unnamed.Dashes = []vg.Length{2, 2} }, true},
		"nothing":            {func(parts) {}, true},
	} {
		xys := plotter.XYs{{X: 0, Y: 1}, {X: 1, Y: 7}}
		all := parts{must(plotter.NewLine(xys)), must(plotter.NewLine(xys)), must(plotter.NewScatter(xys)), must(plotter.NewBoxPlot(20, 0, plotter.Values{1, 2, 6}))}
		c.style(all)
		p := plot.New()
		p.Add(all.line, all.unnamed, all.points, all.box, must(plotter.NewBoxPlot(20, 1, plotter.Values{1, 2, 6})))
		p.Legend.Add("line", all.line)
		p.Legend.Add("points", all.points)
		byGonum := func() string {
			c := newCanvas(400, 300)
			p.Draw(draw.New(c))
			var svg strings.Builder
			must(c.WriteTo(&svg))
			return svg.String()
		}
		before := byGonum()
		must(output(p, nil))
		if changed := byGonum() != before; changed != c.themed {
			t.Errorf("%s: the theme has changed the series: %v", name, changed)
		}
	}
}

func TestASeriesThatIsAddedAfterShowGetsAColor(t *testing.T) {
	p := plot.New()
	for i, want := range []string{"stroke:#0072B2", "stroke:#D55E00"} {
		line := must(plotter.NewLine(plotter.XYs{{X: 0, Y: 1}, {X: 1, Y: 7}}))
		p.Add(line)
		p.Legend.Add(fmt.Sprint(i), line)
		if !strings.Contains(must(output(p, nil))[protocol.MIMEImageSVG], want) {
			t.Errorf("line %d lacks %s", i, want)
		}
	}
}
