package echarts

import (
	"encoding/json"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/go-echarts/go-echarts/v2/charts"
	"github.com/go-echarts/go-echarts/v2/components"
	"github.com/go-echarts/go-echarts/v2/opts"
	"github.com/go-echarts/go-echarts/v2/render"
	"github.com/janpfeifer/gonb/gonbui/protocol"
)

// unthemed returns the option that go-echarts itself renders.
func unthemed(t *testing.T, c render.Renderer) (o object) {
	t.Helper()
	if err := json.NewDecoder(strings.NewReader(c.RenderSnippet().Option)).Decode(&o); err != nil {
		t.Fatal(err)
	}
	return o
}

func with(c *charts.Line, options ...charts.GlobalOpts) *charts.Line {
	c.SetGlobalOptions(options...)
	return c
}

func pie(n int) *charts.Pie {
	var data []opts.PieData
	for i := range n {
		data = append(data, opts.PieData{Name: fmt.Sprint("mining pool ", i+1), Value: 2*n - i})
	}
	return charts.NewPie().AddSeries("blocks", data)
}

var mean = charts.WithMarkLineNameTypeItemOpts(opts.MarkLineNameTypeItem{Name: "mean", Type: "average"})

func TestOneStyledSeriesLeavesAllAsTheyAre(t *testing.T) {
	second := func(style ...charts.SeriesOpts) *charts.Line {
		return line(1, 2).AddSeries("other", []opts.LineData{{Value: []int{1, 2}}}, style...)
	}
	for name, c := range map[string]render.Renderer{
		"dashes":     second(charts.WithLineStyleOpts(opts.LineStyle{Type: "dashed"})),
		"a colour":   second(charts.WithItemStyleOpts(opts.ItemStyle{Color: "red"})),
		"an area":    second(charts.WithAreaStyleOpts(opts.AreaStyle{Color: "red"})),
		"a marker":   second(charts.WithLineChartOpts(opts.LineChart{Symbol: "pin"})),
		"a palette":  with(second(), charts.WithColorsOpts(opts.Colors{"green", "red"})),
		"one point":  line(1, 2).AddSeries("other", []opts.LineData{{Value: []int{1, 2}, Symbol: "pin"}}),
		"one bar":    bar(1).AddSeries("other", []opts.BarData{{Value: 1, ItemStyle: &opts.ItemStyle{Color: "red"}}}),
		"visual map": with(second(), charts.WithVisualMapOpts(opts.VisualMap{Max: 2})),
	} {
		got, want := documentOf(t, c).Charts[0].Option, unthemed(t, c)
		for _, key := range []string{"series", "color"} {
			if !reflect.DeepEqual(got[key], want[key]) {
				t.Errorf("%s: %s is %v, want %v", name, key, got[key], want[key])
			}
		}
		if !has(got["textStyle"], "fontFamily") {
			t.Errorf("%s: the chart has lost the theme's font", name)
		}
		if out, _ := output(c); out[protocol.MIMEImageSVG] != "" {
			t.Errorf("%s: the chart has a still picture", name)
		}
	}
}

func TestAMarkedLineKeepsTheLookOfItsSeries(t *testing.T) {
	c := line(1, 2).AddSeries("other", nil, mean)
	got, want := objects(documentOf(t, c).Charts[0].Option["series"])[1], objects(unthemed(t, c)["series"])[1]
	if !reflect.DeepEqual(got["markLine"], want["markLine"]) {
		t.Errorf("the line is %v, want %v", got["markLine"], want["markLine"])
	}
}

func TestEverySliceHasItsOwnColor(t *testing.T) {
	for _, n := range []int{3, 9, mostColors} {
		colors := colorsOf(objects(unthemed(t, pie(n))["series"]))
		if different := slices.Compact(slices.Sorted(slices.Values(colors))); len(different) < n || len(different) != len(colors) {
			t.Errorf("%d slices have the colours %v", n, colors)
		}
	}
}

func TestAStillPictureHasTheLiveColorsOrIsLeftOut(t *testing.T) {
	points := []opts.LineData{{Value: []int{1, 2}}, {Value: []int{2, 5}}}
	lines := func(names ...string) *charts.Line {
		c := with(charts.NewLine(), charts.WithXAxisOpts(opts.XAxis{Type: "value", Name: "loss"}))
		for _, name := range names {
			c.AddSeries(name, points)
		}
		return c
	}
	for name, c := range map[string]struct {
		chart render.Renderer
		still bool
	}{
		"algorithms":         {lines("a", "Paxos", "Raft"), true},
		"no names":           {lines("", ""), true},
		"seven lines":        {lines(strings.Split("abcdefg", "")...), true},
		"equal panels":       {components.NewPage().AddCharts(lines("a", "b"), lines("a", "b")), true},
		"eight lines":        {lines(strings.Split("abcdefgh", "")...), false},
		"a repeated name":    {lines("a", "a"), false},
		"different panels":   {components.NewPage().AddCharts(lines("a", "b"), lines("b")), false},
		"an empty series":    {lines().AddSeries("a", nil).AddSeries("b", points), false},
		"a mean":             {lines().AddSeries("a", points, mean), false},
		"another theme":      {with(lines("a"), charts.WithInitializationOpts(opts.Initialization{Theme: "dark"})), false},
		"a background":       {with(lines("a"), charts.WithInitializationOpts(opts.Initialization{BackgroundColor: "ivory"})), false},
		"bars of algorithms": {charts.NewBar().SetXAxis([]string{"Raft"}).AddSeries("", []opts.BarData{{Value: 1}}), false},
	} {
		out, err := output(c.chart)
		svg := strings.ToLower(out[protocol.MIMEImageSVG])
		if err != nil || (svg != "") != c.still {
			t.Errorf("%s: the picture is %.50q (%v)", name, svg, err)
		}
		if !strings.Contains(out[protocol.MIMETextPlain], "1") {
			t.Errorf("%s: the description %q lacks the data", name, out[protocol.MIMETextPlain])
		}
		option := documentOf(t, c.chart).Charts[0].Option
		for i := 0; svg != "" && i < len(objects(option["series"])); i++ {
			if color := option["color"].([]any)[i].(string); !strings.Contains(svg, color) {
				t.Errorf("%s: the picture lacks %s", name, color)
			}
		}
	}
}
