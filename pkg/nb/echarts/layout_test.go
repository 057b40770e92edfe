//go:build browser

package echarts

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/go-echarts/go-echarts/v2/charts"
	"github.com/go-echarts/go-echarts/v2/opts"
	"github.com/go-echarts/go-echarts/v2/render"

	"github.com/faultline-go/faultline/pkg/internal/testkit/webtest"
	"github.com/faultline-go/faultline/pkg/internal/viewer/frontend"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

// drawAndRead draws a chart as SVG, and returns its texts with the boxes that the browser measures.
const drawAndRead = `(option, fit, width) => {
	const place = document.body.appendChild(document.createElement("div"));
	place.style.cssText = "height: 400px; width: " + width + "px";
	const instance = echarts.init(place, "v5", {renderer: "svg"});
	layout.drawFitted(echarts, instance, {...option, animation: false}, fit);
	instance.getZr().flush();
	const texts = [...place.querySelectorAll("text")].map((text) => ({...text.getBoundingClientRect().toJSON(), text: text.textContent}));
	instance.dispose();
	place.remove();
	return texts;
}`

type label struct {
	Text                     string
	Left, Right, Top, Bottom float64
}

const slack = 2 // pixels of a box that have no ink

func (l label) overlaps(m label) bool {
	return min(l.Right, m.Right)-max(l.Left, m.Left) > slack && min(l.Bottom, m.Bottom)-max(l.Top, m.Top) > slack
}

// startDrawing returns a function that draws a chart of 400 pixels' height in a browser.
func startDrawing(t *testing.T) func(d drawing, width float64) []label {
	home, err := setup.FindHere()
	if err != nil {
		t.Fatal(err)
	}
	files, err := home.PinnedFiles(t.Context(), "pkg/lab/jupyter/echarts.json")
	if err != nil {
		t.Fatal(err)
	}
	module, err := frontend.Bundler{Root: home.Root}.CommonJS("components/echarts/layout.js")
	if err != nil {
		t.Fatal(err)
	}
	b := webtest.Start(t)
	b.Open(fmt.Appendf(nil, `<!DOCTYPE html><meta charset="utf-8"><title>Charts</title><body style="margin: 0">
		<script>%s</script><script>%s</script><script>{ const module = {}; %s; window.layout = module.exports; }</script>`,
		files["echarts.min.js"], files["v5.js"], module))
	return func(d drawing, width float64) []label {
		option, _ := json.Marshal(d.Option)
		return webtest.Value[[]label](b, fmt.Sprintf("(%s)(%s, %v, %v)", drawAndRead, option, d.Fit, width))
	}
}

func TestALegendTakesOnlyTheRoomThatItFills(t *testing.T) {
	draw := startDrawing(t)
	for name, c := range map[string]struct {
		legend opts.Legend
		series int
		prefix string
	}{
		"a few entries":        {opts.Legend{}, 9, "run "},
		"too many entries":     {opts.Legend{}, 100, "run "},
		"scrolling":            {opts.Legend{Type: "scroll"}, 20, "run "},
		"long and scrolling":   {opts.Legend{Type: "scroll"}, 3, "run " + strings.Repeat("with a crash ", 5)},
		"chosen entries":       {opts.Legend{Data: []string{"run 3"}}, 20, "run "},
		"entries as objects":   {opts.Legend{Data: []object{{"name": "run 3"}}}, 20, "run "},
		"entries of no series": {opts.Legend{Data: []string{"run 3", strings.Repeat("unknown ", 40)}}, 20, "run "},
	} {
		line := with(charts.NewLine(), charts.WithLegendOpts(c.legend)).SetXAxis([]string{"Mon"})
		for i := range c.series {
			line.AddSeries(fmt.Sprint(c.prefix, i), []opts.LineData{{Value: 500}})
		}
		for _, width := range []float64{900, 350} {
			var legendEnd, axisTop float64
			for _, l := range draw(documentOf(t, line).Charts[0], width) {
				if strings.HasPrefix(l.Text, "run ") {
					legendEnd = max(legendEnd, l.Bottom)
				} else if l.Text == "500" {
					axisTop = l.Top
				}
			}
			if gap := axisTop - legendEnd; legendEnd == 0 || gap < 0 || gap > 30 || axisTop > 200 {
				t.Errorf("with %s at %v pixels, the legend ends at %v and the axis begins at %v", name, width, legendEnd, axisTop)
			}
		}
	}
}

func TestTheThemeCutsNoLabel(t *testing.T) {
	draw := startDrawing(t)
	days := func(options ...charts.SeriesOpts) *charts.Line {
		c := with(charts.NewLine(), charts.WithTitleOpts(opts.Title{Title: "Latency"}))
		return c.SetXAxis([]string{"Mon", "Tue"}).AddSeries("a series with a long name", []opts.LineData{{Value: 300}, {Value: 130.8}}, options...)
	}
	ring := func(day string, y int) charts.SeriesOpts {
		return charts.WithMarkPointNameCoordItemOpts(opts.MarkPointNameCoordItem{Name: "the leader crashes and is replaced", Coordinate: []any{day, y}})
	}
	regions := []string{"the east coast of North America", "Europe"}
	sideways := charts.NewBar().SetXAxis(regions).AddSeries("ms", []opts.BarData{{Value: 10}, {Value: 8}},
		charts.WithLabelOpts(opts.Label{Show: opts.Bool(true), Position: "right", Formatter: "{c} milliseconds"})).XYReversal()
	protocols := []string{"Multi-Paxos with a stable leader", "Raft", "Practical Byzantine Fault Tolerance", "Nakamoto with six confirmations"}
	bars := func() *charts.Bar {
		const name = "with a crashed leader and ten percent of all messages lost on the way"
		return charts.NewBar().SetXAxis(protocols).AddSeries("calm", nil).AddSeries(name, []opts.BarData{{Value: 1}, {Value: 2}, {Value: 3}, {Value: 4}})
	}
	named := charts.WithXAxisOpts(opts.XAxis{Name: "day"})
	slider := charts.WithDataZoomOpts(opts.DataZoom{Type: "slider"})
	turned := charts.WithXAxisOpts(opts.XAxis{Name: "day", AxisLabel: &opts.AxisLabel{Rotate: 60}})
	for name, c := range map[string]struct {
		chart render.Renderer
		want  string
	}{
		"a mean":              {days(mean), "215.4"},
		"a threshold":         {days(charts.WithMarkLineNameYAxisItemOpts(opts.MarkLineNameYAxisItem{Name: "the timeout", YAxis: 250}), charts.WithMarkLineStyleOpts(opts.MarkLineStyle{Label: &opts.Label{Formatter: "{b}"}})), "the timeout"},
		"a point at the top":  {days(ring("Mon", 300)), "the leader crashes and is replaced"},
		"a point on one side": {days(ring("Tue", 130)), "the leader crashes and is replaced"},
		"a maximum":           {days(charts.WithMarkPointNameTypeItemOpts(opts.MarkPointNameTypeItem{Type: "max"})), "300"},
		"long labels":         {sideways, "10 milliseconds"},
		"long names":          {bars(), "Raft"},
		"long names sideways": {bars().XYReversal(), "Raft"},
		"a pie":               {pie(9), "mining pool 1"},
		"a legend below":      {with(days(), named, charts.WithLegendOpts(opts.Legend{Bottom: "20"})), "day"},
		"a slider":            {with(days(), turned, slider), "day"},
		"a slider and a grid": {with(days(), named, slider, charts.WithGridOpts(opts.Grid{Top: "80"})), "day"},
	} {
		d := documentOf(t, c.chart).Charts[0]
		for _, width := range []float64{900, 350} {
			labels := draw(d, width)
			if !slices.ContainsFunc(labels, func(l label) bool { return l.Text == c.want }) {
				t.Errorf("%s at %v pixels lacks %q: %v", name, width, c.want, labels)
			}
			for i, l := range labels {
				if l.Left < -1 || l.Right > width+1 || l.Top < -slack || l.Bottom > 400+slack {
					t.Errorf("%s at %v pixels cuts %v", name, width, l)
				}
				if k := slices.IndexFunc(labels[:i], l.overlaps); k >= 0 && (d.Fit || l.Text == c.want || labels[k].Text == c.want) {
					t.Errorf("%s at %v pixels writes %v over %v", name, width, l, labels[k])
				}
				if strings.HasSuffix(l.Text, "...") {
					t.Errorf("%s at %v pixels shortens %v", name, width, l)
				}
				const sliderTop = 400 - 45
				if has(d.Option, "dataZoom") && l.Bottom > sliderTop {
					t.Errorf("at %v pixels, the slider covers %v", width, l)
				}
			}
		}
	}
}
