package echarts

import (
	"encoding/json"
	"math"
	"strings"
	"testing"

	"github.com/go-echarts/go-echarts/v2/charts"
	"github.com/go-echarts/go-echarts/v2/components"
	"github.com/go-echarts/go-echarts/v2/opts"
	"github.com/go-echarts/go-echarts/v2/render"
	"github.com/janpfeifer/gonb/gonbui/protocol"

	"github.com/faultline-go/faultline/pkg/chart"
)

func line(ys ...float64) *charts.Line {
	l := charts.NewLine()
	l.SetGlobalOptions(charts.WithXAxisOpts(opts.XAxis{Type: "value", Name: "loss"}))
	return l.AddSeries("sent", LineData(chart.Series{X: []float64{1, 2}, Y: ys}))
}

func TestLineDataLeavesAGapForWhatJSONCannotHold(t *testing.T) {
	got, err := json.Marshal(LineData(chart.Series{X: []float64{1, 2}, Y: []float64{0, math.Inf(1)}}))
	if want := `[{"value":[1,0]},{"value":[2,"-"]}]`; string(got) != want {
		t.Errorf("got %s (%v), want %s", got, err, want)
	}
}

func TestAStillPictureShowsTheDataOrIsLeftOut(t *testing.T) {
	over := func(categories any) *charts.Line {
		return charts.NewLine().SetXAxis(categories).AddSeries("sent", []opts.LineData{{Value: 5}, {Value: 6}})
	}
	point := charts.WithMarkPointNameCoordItemOpts(opts.MarkPointNameCoordItem{Name: "the start", Coordinate: []any{1, 1}})
	area := charts.WithMarkAreaData([]opts.MarkAreaData{{Name: "a partition", XAxis: 1}, {XAxis: 2}})
	stacked := line(1, 2)
	stacked.SetSeriesOptions(charts.WithLineChartOpts(opts.LineChart{Stack: "all"}))
	stepped, capped := line(1, 2), line(1, 30)
	stepped.SetSeriesOptions(charts.WithLineChartOpts(opts.LineChart{Step: "start"}))
	capped.SetGlobalOptions(charts.WithYAxisOpts(opts.YAxis{Max: 500}))
	missing := charts.NewBar().SetXAxis([]string{"a", "b"}).AddSeries("sent", []opts.BarData{{Value: 5}, {Value: "-"}})
	for name, c := range map[string]struct {
		chart render.Renderer
		want  string // in the picture's description, or "" for no picture
	}{
		"pairs":              {line(10, 30), "against loss. sent: 2 points from (1, 10) to (2, 30)"},
		"numbers on X":       {over([]int{3, 4}), "from (3, 5) to (4, 6)"},
		"bars":               {bar(77), "77"},
		"names on X":         {over([]string{"a", "b"}), ""},
		"too few on X":       {over([]int{3}), ""},
		"a gap":              {line(10, math.NaN()), "no value at loss 2"},
		"two line charts":    {components.NewPage().AddCharts(line(1, 2), line(3, 4)), "2 panels over loss"},
		"different X axes":   {components.NewPage().AddCharts(line(1, 2), over([]int{3, 4})), ""},
		"a marked point":     {line(1, 2).AddSeries("", nil, point), ">the start<"},
		"a marked area":      {line(1, 2).AddSeries("", nil, area), ">a partition<"},
		"stacked":            {stacked, ""},
		"bars on their side": {bar(77).XYReversal(), ""},
		"steps at the start": {stepped, ""},
		"only a maximum":     {capped, ">500<"},
		"a missing bar":      {missing, ">no value<"},
		"a pie":              {charts.NewPie(), ""},
		"two charts":         {components.NewPage().AddCharts(bar(1), bar(2)), ""},
	} {
		out, err := output(c.chart)
		if svg := out[protocol.MIMEImageSVG]; err != nil || (svg == "") != (c.want == "") || !strings.Contains(svg, c.want) {
			t.Errorf("%s: the picture is %.400q (%v), want %q", name, svg, err, c.want)
		}
	}
}
