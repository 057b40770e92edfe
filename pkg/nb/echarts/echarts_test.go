package echarts

import (
	"encoding/json"
	"math"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/go-echarts/go-echarts/v2/charts"
	"github.com/go-echarts/go-echarts/v2/components"
	"github.com/go-echarts/go-echarts/v2/event"
	"github.com/go-echarts/go-echarts/v2/opts"
	"github.com/go-echarts/go-echarts/v2/render"
)

func bar(value float64) *charts.Bar {
	b := charts.NewBar()
	b.SetGlobalOptions(charts.WithTitleOpts(opts.Title{Title: "Lost <messages>"}))
	return b.SetXAxis([]string{"a"}).AddSeries("lost", []opts.BarData{{Value: value}})
}

func mapOf(name string) *charts.Map {
	m := charts.NewMap()
	m.RegisterMapType(name)
	return m
}

func documentOf(t *testing.T, c render.Renderer) (d document) {
	t.Helper()
	out, err := output(c)
	if err != nil {
		t.Fatal(err)
	}
	if err := json.Unmarshal([]byte(out[mimeType]), &d); err != nil {
		t.Fatal(err)
	}
	return d
}

// includes reports whether got equals want, apart from further keys in its objects.
func includes(got, want any) bool {
	switch want := want.(type) {
	case object:
		have, ok := got.(object)
		for key, value := range want {
			ok = ok && includes(have[key], value)
		}
		return ok
	case []any:
		have, _ := got.([]any)
		return slices.EqualFunc(have, want, includes)
	}
	return got == want
}

func TestThemeFillsOnlyWhatTheAuthorHasNotSet(t *testing.T) {
	c := line(1, 2).AddSeries("Paxos", nil)
	d := documentOf(t, c).Charts[0]
	widths := []any{object{"lineStyle": object{"width": 3.0}}, object{"lineStyle": object{"width": 3.0}}}
	if !d.Fit || !includes(d.Option["series"], widths) || !includes(d.Option["color"].([]any)[:2], []any{"#d55e00", "#0072b2"}) {
		t.Errorf("the themed chart is %+v", d)
	}
	c.SetGlobalOptions(charts.WithColorsOpts(opts.Colors{"red"}), charts.WithLegendOpts(opts.Legend{Bottom: "0"}))
	if d = documentOf(t, c).Charts[0]; d.Fit || !includes(d.Option["color"], []any{"red"}) {
		t.Errorf("the author's colours or layout are lost: %+v", d)
	}
	c.SetGlobalOptions(charts.WithInitializationOpts(opts.Initialization{Theme: "dark"}))
	if d = documentOf(t, c).Charts[0]; d.Option["textStyle"] != nil {
		t.Errorf("the author's theme is overridden: %+v", d)
	}
}

func TestEveryKindOfChartHasTheOptionThatGoEchartsRenders(t *testing.T) {
	for _, c := range []render.Renderer{
		bar(1), bar(2).XYReversal(), bar(3).SetGlobalOptions(), charts.NewBar3D(), charts.NewBoxPlot(), charts.NewCustom(), charts.NewEffectScatter(),
		charts.NewFunnel(), charts.NewGauge(), charts.NewGeo(), charts.NewGraph(), charts.NewHeatMap(), charts.NewKLine(), charts.NewLine(),
		charts.NewLine3D(), charts.NewLiquid(), mapOf("world"), charts.NewParallel(), charts.NewPie(), charts.NewRadar(), charts.NewSankey(),
		charts.NewScatter(), charts.NewScatter3D(), charts.NewSunburst(), charts.NewSurface3D(), charts.NewThemeRiver(), charts.NewTree(),
		charts.NewTreeMap(), charts.NewWordCloud(),
	} {
		option, _ := json.Marshal(documentOf(t, c).Charts[0].Option)
		var got, want map[string]any
		if err := json.Unmarshal([]byte(strings.ReplaceAll(string(option), "__f__", "")), &got); err != nil {
			t.Fatal(err)
		}
		if err := json.NewDecoder(strings.NewReader(c.RenderSnippet().Option)).Decode(&want); err != nil {
			t.Fatalf("%T: %v", c, err)
		}
		delete(want, "color") // the theme replaces the default colours
		if !includes(got, want) {
			t.Errorf("%T:\ngot  %v\nwant %v", c, got, want)
		}
	}
}

func TestAPageHasStableNamesAndListsWhatItNeeds(t *testing.T) {
	first, second := bar(1), charts.NewLiquid()
	first.SetGlobalOptions(charts.WithEventListeners(event.Listener{EventName: "click", Query: "'series'", Handler: opts.FuncOpts("() => %MY_ECHARTS%.clear()")}))
	second.AddJSFuncs("goecharts_" + first.ChartID + ".resize()")
	d := documentOf(t, components.NewPage().AddCharts(first, second, mapOf("world"), charts.NewBar3D(), charts.NewLine3D()))
	if got, want := d.Charts[0].Script+d.Charts[1].Script, "goecharts_chart1.on(\"click\", 'series', () => goecharts_chart1.clear());\ngoecharts_chart1.resize()\n"; got != want {
		t.Errorf("the scripts are %q, want %q", got, want)
	}
	if want := []string{"liquidfill", "world", "gl"}; !slices.Equal(d.Needs, want) {
		t.Errorf("the page needs %q, want %q", d.Needs, want)
	}
	if !reflect.DeepEqual(documentOf(t, bar(1)), documentOf(t, bar(1))) {
		t.Error("the same chart gives different outputs")
	}
}

func TestAnotherMapComesFromAFile(t *testing.T) {
	file := filepath.Join(t.TempDir(), "china.js")
	if err := os.WriteFile(file, []byte("echarts.registerMap()"), 0o644); err != nil {
		t.Fatal(err)
	}
	m := mapOf("china")
	m.AddCustomizedJSAssets(file)
	if d := documentOf(t, components.NewPage().AddCharts(m)); !slices.Equal(d.Scripts, []string{"echarts.registerMap()"}) {
		t.Errorf("the scripts are %q", d.Scripts)
	}
}

func TestWhatCannotBeShownIsExplained(t *testing.T) {
	remote := bar(1)
	remote.AddCustomizedJSAssets("https://example.com/a.js")
	for _, c := range []struct {
		chart render.Renderer
		want  string
	}{
		{nil, "charts.NewBar()"}, {(*charts.Bar)(nil), "charts.NewBar()"}, {&charts.Bar{}, "charts.NewBar()"}, {(*components.Page)(nil), "charts.NewBar()"},
		{components.NewPage(), "AddCharts"}, {bar(math.NaN()), "missing number"},
		{mapOf("china"), `AddCustomizedJSAssets("china.js")`}, {remote, "beside the notebook"},
	} {
		if _, err := output(c.chart); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%T gives %v, want %s", c.chart, err, c.want)
		}
	}
}
