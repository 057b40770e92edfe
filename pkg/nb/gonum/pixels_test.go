//go:build browser

package gonum

import (
	"bytes"
	"encoding/json"
	"image"
	"image/color"
	"image/png"
	"math"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/janpfeifer/gonb/gonbui/protocol"
	xfont "golang.org/x/image/font"
	"gonum.org/v1/plot"
	"gonum.org/v1/plot/font"
	"gonum.org/v1/plot/palette/moreland"
	"gonum.org/v1/plot/plotter"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
	"gonum.org/v1/plot/vg/vgimg"

	"github.com/faultline-go/faultline/pkg/internal/testkit/hands"
	"github.com/faultline-go/faultline/pkg/internal/testkit/webtest"
	"github.com/faultline-go/faultline/pkg/internal/viewer/web"
)

type grid struct{}

func (grid) Dims() (int, int)           { return 12, 4 }
func (grid) X(c int) float64            { return float64(c) }
func (grid) Y(r int) float64            { return float64(r) }
func (grid) Z(c, r int) float64         { return float64(c + 3*r) }
func (grid) Vector(c, r int) plotter.XY { return plotter.XY{X: float64(c - 5), Y: float64(r + 1)} }

// plotters returns one of each kind that package plotter has.
func plotters() map[string][]plot.Plotter {
	points, values := plotter.XYs{{X: 0, Y: 1}, {X: 1, Y: 4}, {X: 1.2, Y: 0}, {X: 3, Y: 3}}, plotter.Values{1, 4, 2, 3, 3, 12}
	red, thick := color.NRGBA{R: 200, A: 128}, draw.LineStyle{Color: color.Black, Width: 3}
	colours := moreland.SmoothBlueRed()
	colours.SetMin(0)
	colours.SetMax(1)
	line, dashed := must(plotter.NewLine(points)), must(plotter.NewLine(points))
	line.Width, line.FillColor = 12, red
	dashed.Width, dashed.Dashes, dashed.DashOffs, dashed.StepStyle = 4, []vg.Length{14, 10}, 5, plotter.MidStep
	scatter := must(plotter.NewScatter(plotter.XYs{{X: 0}, {X: 1, Y: 1}, {X: 2}, {X: 3, Y: 1}, {X: 4}, {X: 5, Y: 1}, {X: 6}, {X: 7, Y: 1}}))
	scatter.GlyphStyleFunc = func(i int) draw.GlyphStyle {
		shapes := []draw.GlyphDrawer{draw.RingGlyph{}, draw.CircleGlyph{}, draw.SquareGlyph{}, draw.BoxGlyph{}, draw.TriangleGlyph{}, draw.PyramidGlyph{}, draw.PlusGlyph{}, draw.CrossGlyph{}}
		return draw.GlyphStyle{Color: color.Black, Radius: 12, Shape: shapes[i]}
	}
	function := plotter.NewFunction(func(x float64) float64 { return 2 + math.Sin(4*x) })
	function.LineStyle = thick
	rasterised := plotter.NewHeatMap(grid{}, colours.Palette(16))
	rasterised.Rasterized = true
	polygon := must(plotter.NewPolygon(plotter.XYs{{}, {X: 4}, {X: 4, Y: 4}, {Y: 4}}, plotter.XYs{{X: 1, Y: 1}, {X: 1, Y: 3}, {X: 3, Y: 2}}))
	polygon.Color = red
	labels := must(plotter.NewLabels(plotter.XYLabels{XYs: points, Labels: []string{"a          b", "two\nlines", "<&>", "   turned"}}))
	for i := range labels.TextStyle {
		labels.TextStyle[i].Font.Size = 24
	}
	labels.TextStyle[3].Rotation = 2
	photo := image.NewRGBA(image.Rect(0, 0, 40, 40))
	for i := range 40 * 40 {
		photo.Set(i%40, i/40, color.RGBA{R: uint8(i % 40 * 6), B: uint8(i / 40 * 6), A: 255})
	}
	errs := plotter.Errors{{Low: 1, High: 2}, {Low: 1, High: 1}, {Low: 0.5, High: 1}, {Low: 2, High: 1}}
	contour := plotter.NewContour(grid{}, []float64{4.5, 9.5, 14.5}, colours.Palette(3))
	contour.LineStyles = []draw.LineStyle{thick}
	return map[string][]plot.Plotter{
		"line": {line}, "steps": {dashed}, "scatter": {scatter}, "polygon": {polygon}, "labels": {labels}, "contour": {contour},
		"function":            {function, plotter.NewGrid(), must(plotter.NewScatter(points)), plotter.NewGlyphBoxes()},
		"bars":                {must(plotter.NewBarChart(values, 20))},
		"histogram":           {must(plotter.NewHist(values, 5))},
		"box and quartiles":   {must(plotter.NewBoxPlot(40, 0, values)), must(plotter.NewQuartPlot(1, values))},
		"heat map":            {plotter.NewHeatMap(grid{}, colours.Palette(16))},
		"rasterised heat map": {rasterised},
		"colour bar":          {&plotter.ColorBar{ColorMap: colours}},
		"upright colour bar":  {&plotter.ColorBar{ColorMap: colours, Vertical: true}},
		"image":               {plotter.NewImage(photo, 0, 0, 9, 2)},
		"field":               {plotter.NewField(grid{})},
		"sankey":              {must(plotter.NewSankey(plotter.Flow{SourceLabel: "a", ReceptorCategory: 1, ReceptorLabel: "b", Value: 3}, plotter.Flow{SourceLabel: "a", ReceptorCategory: 1, ReceptorLabel: "c", Value: 1}))},
		"error bars": {must(plotter.NewXErrorBars(struct {
			plotter.XYs
			plotter.XErrors
		}{points, plotter.XErrors(errs)})), must(plotter.NewYErrorBars(struct {
			plotter.XYs
			plotter.YErrors
		}{points, plotter.YErrors(errs)}))},
	}
}

// TestShowDrawsWhatGonumDraws puts each plot through our renderer in a browser, and compares it with gonum's PNG.
func TestShowDrawsWhatGonumDraws(t *testing.T) {
	b := webtest.Start(t)
	var page bytes.Buffer
	if err := web.Page(&page, web.Document{Title: "A plot", SVG: []byte(`<svg xmlns="http://www.w3.org/2000/svg"></svg>`)}); err != nil {
		t.Fatal(err)
	}
	b.Open(page.Bytes())
	for name, weight := range map[string]xfont.Weight{"normal": xfont.WeightNormal, "bold": xfont.WeightBold} {
		var typeface bytes.Buffer // the machine may have no font with the same widths
		face := plot.DefaultFont
		face.Weight = weight
		must(font.DefaultCache.Lookup(face, 12).Face.WriteSourceTo(nil, &typeface))
		data := `Uint8Array.from(atob(` + string(must(json.Marshal(typeface.Bytes()))) + `), c => c.charCodeAt(0))`
		b.Do(`document.fonts.add(new FontFace("Liberation Sans", ` + data + `, {weight: "` + name + `"}))`)
	}
	for name, list := range plotters() {
		p := plot.New()
		p.Title.Text, p.X.Label.Text, p.Y.Label.Text = name, "x", "y"
		p.Add(list...)
		var saved bytes.Buffer
		raster := vgimg.PngCanvas{Canvas: vgimg.New(6*vg.Inch, 4*vg.Inch)}
		drawThemed(*p, draw.New(raster))
		must(raster.WriteTo(&saved))
		svg := must(json.Marshal(must(output(p, nil))[protocol.MIMEImageSVG]))
		b.Do(`(() => {
			const place = document.getElementById("picture");
			place.style.cssText = "position: fixed; left: 0; top: 0; margin: 0; padding: 0; border: 0; text-align: left; background: white";
			showPicture(place, ` + string(svg) + `);
		})()`)
		shot := must(chromedp.Run(b.Context(), chromedp.CaptureScreenshot()))
		worst, at := largestDifference(must(png.Decode(bytes.NewReader(saved.Bytes()))), must(png.Decode(bytes.NewReader(shot))))
		if t.Logf("%s: %.2f", name, worst); worst > 0.15 {
			t.Errorf("%s: the pictures differ by %.2f around %v", name, worst, at)
			hands.On(t, b.Context()).Keep(name+" shown", shot)
			hands.On(t, b.Context()).Keep(name+" saved", saved.Bytes())
		}
	}
}

func TestLongTextsFitInAWiderFont(t *testing.T) {
	p := plot.New()
	p.Title.Text = "Messages needed for one decision by four protocols when the leader crashes twice"
	p.Add(must(plotter.NewBarChart(plotter.Values{1, 2, 3}, 30)))
	p.NominalX("Multi-Paxos with a stable leader", "Practical Byzantine Fault Tolerance", "Nakamoto with six confirmations")
	b := webtest.Start(t)
	b.Open([]byte(`<!DOCTYPE html><style>text { font-family: monospace !important }</style>` + must(output(p, nil))[protocol.MIMEImageSVG]))
	const misfits = `[...document.querySelectorAll("text")].filter((text, i, all) => {
		const box = text.getBoundingClientRect(), next = all[i + 1]?.getBoundingClientRect();
		return box.right > text.ownerSVGElement.getBoundingClientRect().right || next?.top === box.top && next.left < box.right;
	}).map(text => text.textContent)`
	if texts := webtest.Value[[]string](b, misfits); len(texts) > 0 {
		t.Errorf("%q are cut off or overlap", texts)
	}
}

// largestDifference compares the mean colours of small squares, because the two programs smooth
// edges and letters differently. The result is 1 where one picture is black and the other white.
func largestDifference(want, got image.Image) (worst float64, at image.Point) {
	const side = 8
	for y := 0; y < want.Bounds().Dy(); y += side {
		for x := 0; x < want.Bounds().Dx(); x += side {
			var sums [3]float64
			for i := range side * side {
				r1, g1, b1, _ := want.At(x+i%side, y+i/side).RGBA()
				r2, g2, b2, _ := got.At(x+i%side, y+i/side).RGBA()
				sums[0], sums[1], sums[2] = sums[0]+float64(r1)-float64(r2), sums[1]+float64(g1)-float64(g2), sums[2]+float64(b1)-float64(b2)
			}
			for _, sum := range sums {
				if d := math.Abs(sum) / (side * side * 0xffff); d > worst {
					worst, at = d, image.Pt(x, y)
				}
			}
		}
	}
	return worst, at
}
