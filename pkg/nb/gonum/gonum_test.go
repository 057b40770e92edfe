package gonum

import (
	"math"
	"strings"
	"testing"

	"github.com/janpfeifer/gonb/gonbui/protocol"
	"gonum.org/v1/plot"
	"gonum.org/v1/plot/plotter"
	"gonum.org/v1/plot/vg"
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func TestThemeColorsAPlainPlot(t *testing.T) {
	points := plotter.XYs{{X: 0, Y: 1}, {X: 1, Y: 7}, {X: 2, Y: 3}}
	raft, other := must(plotter.NewLine(points)), must(plotter.NewLine(points))
	p := plot.New()
	p.Title.Text = "loss <&>"
	p.Add(raft, other, must(plotter.NewBoxPlot(20, 0, plotter.Values{1, 2, 6})))
	p.NominalX("HotStuff")
	p.Legend.Add("Raft", raft)
	p.Legend.Add("other", other)
	svg := must(output(p, nil))[protocol.MIMEImageSVG]
	for _, want := range []string{
		"stroke:#D55E00", "fill:#E", "Liberation Sans,Arial", "font-weight:bold", ">Raft</text>",
		"<title>loss &lt;&amp;&gt;</title>", "through (1, 7)", "HotStuff: median 2",
	} {
		if !strings.Contains(svg, want) {
			t.Errorf("the picture lacks %q", want)
		}
	}
	if must(output(p, nil))[protocol.MIMEImageSVG] != svg {
		t.Error("showing the plot again gives another picture")
	}
	p.Title.TextStyle.Font.Size = 31
	if svg = must(output(p, nil))[protocol.MIMEImageSVG]; strings.Contains(svg, "bold") || !strings.Contains(svg, "font-size:31px") {
		t.Error("the author's style of the title is lost")
	}
}

func TestBadArgumentsAreExplained(t *testing.T) {
	if _, err := output(nil, nil); err == nil || !strings.Contains(err.Error(), "plot.New()") {
		t.Errorf("a nil plot gives %v", err)
	}
	for _, size := range [][]vg.Length{{4, 3}, {vg.Inch}, {vg.Inch, -vg.Inch}, {vg.Length(math.NaN()), vg.Inch}} {
		if _, err := output(plot.New(), size); err == nil || !strings.Contains(err.Error(), "4*vg.Inch") {
			t.Errorf("the size %v gives %v", size, err)
		}
	}
}
