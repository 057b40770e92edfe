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

func TestOutputIsWhatGonumWritesWithCorrections(t *testing.T) {
	p := plot.New()
	p.Title.Text = "loss <&>"
	p.Add(plotter.NewFunction(math.Sin))
	p.X.Min, p.X.Max, p.Y.Min, p.Y.Max = 0, 6, -1, 1
	out, err := output(p, []vg.Length{4 * vg.Inch, 3 * vg.Inch})
	if err != nil {
		t.Fatal(err)
	}
	writer, err := p.WriterTo(4*vg.Inch, 3*vg.Inch, "svg")
	if err != nil {
		t.Fatal(err)
	}
	var want strings.Builder
	if _, err := writer.WriteTo(&want); err != nil {
		t.Fatal(err)
	}
	svg := strings.ReplaceAll(want.String(), "Liberation Serif;", "Liberation Serif,Times New Roman,serif;")
	svg = corrections.Replace(svg)
	if svg == want.String() || out[protocol.MIMEImageSVG] != svg || out[protocol.MIMETextPlain] != "A gonum plot: loss <&>" {
		t.Errorf("the output is %v", out)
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
