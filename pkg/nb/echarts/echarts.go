// Package echarts shows a chart of github.com/go-echarts/go-echarts in a
// notebook's cell, interactively and without a network. It is separate from
// package nb so that other cells do not link the library.
package echarts

import (
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"os"
	"path"
	"reflect"
	"slices"
	"strings"

	"github.com/go-echarts/go-echarts/v2/charts"
	"github.com/go-echarts/go-echarts/v2/components"
	"github.com/go-echarts/go-echarts/v2/opts"
	"github.com/go-echarts/go-echarts/v2/render"
	"github.com/janpfeifer/gonb/gonbui/protocol"

	"github.com/faultline-go/faultline/pkg/chart"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/nb"
)

// mimeType marks an output for pkg/internal/viewer/web/src/components/echarts. Its content is a
// document in JSON.
const mimeType protocol.MIMEType = live.EChartsMIME

// document is the content of one output. Notebooks store it, so its fields must
// keep their meaning.
type document struct {
	Charts []drawing `json:"charts"`
	// Needs names what is loaded in addition to ECharts, by the values of installed.
	Needs []string `json:"needs,omitempty"`
	// Scripts are the author's own JavaScript files. They run before the charts are drawn.
	Scripts []string `json:"scripts,omitempty"`
}

// drawing is one chart of a document.
type drawing struct {
	ID       string         `json:"id"`
	Width    string         `json:"width"`
	Height   string         `json:"height"`
	Theme    string         `json:"theme"`
	Renderer string         `json:"renderer"`
	Option   map[string]any `json:"option"`
	// Script holds the event listeners and the added functions. It runs after the chart is drawn.
	Script string `json:"script,omitempty"`
	// Fit lets the front end place the title, the legend and the axes, because the author has not.
	Fit bool `json:"fit,omitempty"`

	themedSeries bool // the theme has chosen the look of all series
}

// installed maps the assets of go-echarts to the files that set-up installs.
var installed = map[string]string{
	"echarts-gl.min.js": "gl", "echarts-liquidfill.min.js": "liquidfill", "echarts-wordcloud.min.js": "wordcloud", "maps/world.js": "world",
}

// Show shows a chart, such as a *charts.Bar, or a *components.Page with several
// charts. If the chart cannot be shown, Show shows the error and ends the program,
// as [nb.Show] does.
//
// Fonts, colours and places that the author has not set follow the course's theme. If the
// author has set a palette or styled any series, the theme changes no series.
//
// An export to HTML or PDF draws the chart without its JavaScript.
//
// A chart of bars or of lines over numbers is saved with a still picture of its data, for
// viewers that run no scripts. So is a page of line charts that have the same X axis. The
// picture is left out if it would have other colours, as it would for a styled chart.
func Show(c render.Renderer) {
	out, err := output(c)
	if err != nil {
		nb.Show(chart.Failed(fmt.Errorf("echarts.Show: %w", err)))
		return
	}
	out.Show()
}

func output(c render.Renderer) (nb.Output, error) {
	var d document
	list, assets := []any{c}, []opts.Assets(nil)
	if page, ok := c.(*components.Page); ok && page != nil {
		list, assets = nil, append(assets, page.Assets)
		for _, c := range page.Charts {
			list = append(list, c)
		}
	}
	if len(list) == 0 {
		return nil, errors.New("the page has no charts: add them with AddCharts")
	}
	var titles, renames []string
	for i, c := range list {
		base, err := configurationOf(c)
		if err != nil {
			return nil, err
		}
		// The IDs that go-echarts makes are random, which would change the notebook on every run.
		id := fmt.Sprint("chart", i+1)
		renames = append(renames, "goecharts_"+base.ChartID, "goecharts_"+id, "option_"+base.ChartID, "option_"+id)
		size := base.Initialization
		d.Charts = append(d.Charts, drawing{
			ID: id, Width: size.Width, Height: size.Height, Theme: size.Theme, Renderer: size.Renderer,
			Option: base.JSON(), Script: scriptOf(base),
		})
		if err := d.Charts[i].applyTheme(base); err != nil {
			return nil, fmt.Errorf(`the chart has a value that JSON cannot hold (%w): use "-" for a missing number`, err)
		}
		assets = append(assets, base.Assets)
		if base.Title.Title != "" {
			titles = append(titles, base.Title.Title)
		}
	}
	for i := range d.Charts {
		d.Charts[i].Script = strings.NewReplacer(renames...).Replace(d.Charts[i].Script)
	}
	if err := d.addAssets(assets); err != nil {
		return nil, err
	}
	data, err := json.Marshal(d)
	if err != nil {
		return nil, err
	}
	text := "An interactive go-echarts chart"
	if len(titles) > 0 {
		text += ": " + strings.Join(titles, "; ")
	}
	out := nb.Output{mimeType: string(data), protocol.MIMETextPlain: text}
	picture := still(d)
	if svg, err := picture.SVG(); err == nil { // other charts have only their title
		out[protocol.MIMETextPlain] = "An interactive go-echarts chart: " + picture.Text()
		if hasStillColors(d) {
			out[protocol.MIMEImageSVG] = string(svg)
		}
	}
	return out, nil
}

// LineData converts points, such as a chart.Series or an experiment.Line, into the data
// of a line chart. The chart's X axis must have the type "value" or "log". A value that
// is not finite leaves a gap in the line.
//
//	line.AddSeries(s.Name, echarts.LineData(s))
func LineData(points interface {
	Len() int
	XY(i int) (x, y float64)
}) []opts.LineData {
	data := make([]opts.LineData, points.Len())
	for i := range data {
		x, y := points.XY(i)
		data[i].Value = []any{number(x), number(y)}
	}
	return data
}

// number returns v, or ECharts' mark for a missing value if JSON cannot hold v.
func number(v float64) any {
	if math.IsNaN(v) || math.IsInf(v, 0) {
		return "-"
	}
	return v
}

// configurationOf completes a chart as rendering it would, and returns its
// configuration. Every chart embeds one, but has no method that returns it.
func configurationOf(c any) (*charts.BaseConfiguration, error) {
	value := reflect.Indirect(reflect.ValueOf(c))
	if value.Kind() == reflect.Struct {
		if field := value.FieldByName("BaseConfiguration"); field.CanAddr() {
			if base, ok := field.Addr().Interface().(*charts.BaseConfiguration); ok && base.Renderer != nil {
				base.RenderSnippet() // this runs the Validate method that belongs to the chart's kind
				return base, nil
			}
		}
	}
	return nil, fmt.Errorf("this %T is not a chart: make one with a function such as charts.NewBar()", c)
}

// scriptOf returns the JavaScript that go-echarts runs after it has drawn a chart.
func scriptOf(base *charts.BaseConfiguration) string {
	var script strings.Builder
	for _, l := range base.EventListeners {
		query := l.Query
		if query != "" {
			query += ", "
		}
		fmt.Fprintf(&script, "%s.on(%q, %s%s);\n", render.EchartsInstancePlaceholder, l.EventName, query, l.Handler)
	}
	for _, f := range base.JSFunctions.Fns {
		fmt.Fprintln(&script, f)
	}
	return strings.NewReplacer(render.EchartsInstancePlaceholder, render.EchartsInstancePrefix+base.ChartID, "__f__", "").Replace(script.String())
}

// addAssets replaces the scripts that go-echarts would load from the internet.
func (d *document) addAssets(list []opts.Assets) error {
	var files, maps []string
	for _, assets := range list {
		files = append(files, assets.CustomizedJSAssets.Values...)
		for _, address := range assets.JSAssets.Values {
			name := path.Base(address)
			if path.Base(path.Dir(address)) == "maps" {
				name = "maps/" + name
			}
			if need := installed[name]; need != "" && !slices.Contains(d.Needs, need) {
				d.Needs = append(d.Needs, need)
			} else if need == "" && strings.HasPrefix(name, "maps/") {
				maps = append(maps, path.Base(name))
			}
		}
	}
	if len(maps) > 0 && len(files) == 0 {
		return fmt.Errorf("only the map \"world\" is installed: download %s from the assets of go-echarts, put it beside the notebook, and call AddCustomizedJSAssets(%[1]q) on the chart", maps[0])
	}
	for i, name := range files {
		if slices.Index(files, name) < i {
			continue
		}
		script, err := os.ReadFile(name)
		if err != nil {
			return fmt.Errorf("the script %s cannot be read (%w): charts do not use the network, so put the file beside the notebook and give its name to AddCustomizedJSAssets", name, errors.Unwrap(err))
		}
		d.Scripts = append(d.Scripts, string(script))
	}
	return nil
}
