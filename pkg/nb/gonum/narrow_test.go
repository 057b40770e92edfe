package gonum

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/plotter"
	"gonum.org/v1/plot/vg"
)

// latencies returns a plot like the first one of lesson 14, with real timing.
func latencies() *plot.Plot {
	p := plot.New()
	p.Title.Text = "Consensus latency: 7 servers, 20 ms per message, 0 % loss\nBox: middle half, with the median. Rings: outliers. Dashed line: one message delay."
	p.X.Label.Text = "latency (ms)"
	p.X.Scale, p.X.Tick.Marker = plot.LogScale{}, plot.LogTicks{Prec: -1}
	names := []string{"Nakamoto", "Casper", "HotStuff", "Tendermint", "PBFT", "Raft", "Paxos"}
	var column plotter.XYLabels
	for row := range names {
		box := must(plotter.NewBoxPlot(20, float64(row), plotter.Values{10, 300, 8e6}))
		box.Horizontal = true
		p.Add(box)
		column.XYs = append(column.XYs, plotter.XY{X: 8e6, Y: float64(row)})
		column.Labels = append(column.Labels, "median 52.3 min, 99 % within 120 min")
	}
	labels := must(plotter.NewLabels(column))
	labels.Offset = vg.Point{X: 10, Y: -3}
	p.Add(labels)
	p.NominalY(names...)
	return p
}

func narrowOf(t *testing.T, p *plot.Plot, size ...vg.Length) string {
	t.Helper()
	encoded := must(output(p, size))[mimePicture]
	var forms struct{ Narrow string }
	if err := json.Unmarshal([]byte(encoded), &forms); err != nil || forms.Narrow == "" && encoded != "{}" || strings.Contains(encoded, `\u003c`) {
		t.Fatalf("the output is %.100s (%v)", encoded, err)
	}
	return forms.Narrow
}

func TestAPhoneGetsANarrowPictureWithEveryWord(t *testing.T) {
	legend := plot.New()
	for i := range 9 {
		line := must(plotter.NewLine(plotter.XYs{{X: 0, Y: 1}, {X: 1, Y: float64(i)}}))
		legend.Add(line)
		legend.Legend.Add(strings.Repeat("retries ", i+1), line)
	}
	boxes := plot.New()
	names := []string{"Tendermint", "Nakamoto", "HotStuff", "Casper", "PBFT", "Raft", "Paxos"}
	for i := range names {
		boxes.Add(must(plotter.NewBoxPlot(40, float64(i), plotter.Values{1, 2, 6})))
	}
	boxes.NominalX(names...)
	for name, p := range map[string]*plot.Plot{"rows": latencies(), "a legend": legend, "columns": boxes} {
		size := []vg.Length{8.5 * vg.Inch, 4.5 * vg.Inch}
		before := svgOf(drawn(p, size[0], size[1]), "", "")
		svg := narrowOf(t, p, size...)
		if !strings.HasPrefix(svg, `<svg role="img" width="300pt"`) {
			t.Errorf("%s: the narrow picture is %.60q", name, svg)
		}
		wide := drawn(p, size[0], size[1])
		for word := range strings.FieldsSeq(strings.Join(textsOf(wide), " ")) {
			if !strings.Contains(svg, word) && strings.Trim(word, "0123456789.") != "" {
				t.Errorf("%s: the narrow picture lacks %q", name, word)
			}
		}
		if svgOf(wide, "", "") != before {
			t.Errorf("%s: drawing the narrow picture has changed the plot", name)
		}
	}
}

func TestThereIsNoNarrowPictureThatCannotBeRead(t *testing.T) {
	long, crowded := latencies(), plot.New()
	long.Title.Text = strings.Repeat("m", 40)
	crowded.NominalX(slices.Repeat([]string{"Tendermint"}, 20)...)
	crowded.X.Min, crowded.X.Max = 0, 19
	for name, p := range map[string]*plot.Plot{"a long word": long, "many names": crowded} {
		if narrowOf(t, p, 16*vg.Inch, 4*vg.Inch) != "" {
			t.Errorf("%s: there is a narrow picture", name)
		}
	}
	if narrowOf(t, plot.New(), 4*vg.Inch, 3*vg.Inch) != "" {
		t.Error("a picture that is narrow already has a second one")
	}
}
