package echarts

import (
	"encoding/json"
	"slices"

	"github.com/go-echarts/go-echarts/v2/charts"

	"github.com/faultline-go/faultline/pkg/internal/viewer/palette"
)

// The course's theme gives a chart the look of package chart. Its colours are those for a
// white page, because the front end inverts every picture in the dark theme.
const (
	ink       = "#222222"
	soft      = "#555555"
	gridColor = "#e4e4e4"

	mostMarked = 30 // points of a line; a longer one has no markers
)

var (
	dashes  = []any{"solid", []int{12, 6}, []int{4, 4}, []int{16, 6, 4, 6}, []int{8, 4}, []int{2, 4}, []int{20, 8}}
	symbols = []string{"circle", "rect", "triangle", "diamond"}
)

// object is a part of an ECharts option.
type object = map[string]any

// fill adds the defaults that o lacks, at every depth.
func fill(o, defaults object) {
	for key, value := range defaults {
		if o[key] == nil {
			o[key] = value
		} else if inner, ok := value.(object); ok {
			for _, part := range objects(o[key]) {
				fill(part, inner)
			}
		}
	}
}

// objects returns the objects in a value, which ECharts allows to be one or a list.
func objects(value any) (all []object) {
	switch value := value.(type) {
	case object:
		return []object{value}
	case []any:
		for _, item := range value {
			all = append(all, objects(item)...)
		}
	}
	return all
}

// has reports whether one of the objects in a value sets one of the keys.
func has(value any, keys ...string) bool {
	return slices.ContainsFunc(objects(value), func(o object) bool {
		return slices.ContainsFunc(keys, func(key string) bool { return o[key] != nil })
	})
}

// applyTheme fills in what the author has not set, unless they have chosen another theme.
// It fails if JSON cannot hold the option.
func (d *drawing) applyTheme(base *charts.BaseConfiguration) error {
	data, err := json.Marshal(d.Option)
	if err != nil || d.Theme != "white" {
		return err
	}
	var o object
	if err := json.Unmarshal(data, &o); err != nil {
		return err
	}
	d.Option = o
	series := objects(o["series"])
	if slices.Equal(base.Colors, charts.NewLine().Colors) {
		o["color"] = colorsOf(series)
	}
	fill(o, object{
		"textStyle": object{"fontFamily": "Liberation Sans, Arial, Helvetica, sans-serif"},
		"title":     object{"textStyle": object{"color": ink}, "subtextStyle": object{"color": soft, "fontSize": 12}},
		"legend":    object{"itemGap": 14, "itemHeight": 10, "itemWidth": 30, "textStyle": object{"color": ink, "fontSize": 12}},
		"tooltip":   object{"confine": true},
	})
	sides := []string{"top", "bottom", "left", "right", "x", "y", "orient"}
	d.Fit = !has(o["title"], sides...) && !has(o["legend"], sides...) && !has(o["toolbox"], "feature") &&
		!has(o, "grid", "dataZoom", "visualMap")
	if o["xAxis"] != nil {
		fill(o, object{"animation": false, "xAxis": axisTheme(28), "yAxis": axisTheme(38)})
	}
	for i, s := range series {
		if s["type"] == "line" {
			themeLine(s, i)
			if !has(o["tooltip"], "formatter") { // its arguments depend on the trigger
				fill(o, object{"tooltip": object{"trigger": "axis"}})
			}
		}
		themeMarks(s)
	}
	return nil
}

// colorsOf returns the colours in the order in which ECharts uses them: one for each distinct
// name of a series, and further ones for the parts of a series such as a pie.
func colorsOf(series []object) (colors []string) {
	var names []string
	for _, s := range series {
		name, _ := s["name"].(string)
		if !has(s, "color") && !has(s["itemStyle"], "color") && (name == "" || !slices.Contains(names, name)) {
			names = append(names, name)
		}
	}
	names = append(names, make([]string, max(0, len(palette.Series)-len(names)))...)
	for _, c := range palette.OfSeries(names) {
		colors = append(colors, palette.Style{Color: c}.Hex())
	}
	return colors
}

func axisTheme(nameGap int) object {
	return object{
		"nameLocation": "middle", "nameGap": nameGap,
		"nameTextStyle": object{"color": ink, "fontSize": 13},
		"axisLabel":     object{"color": ink, "hideOverlap": true},
		"axisLine":      object{"onZero": false, "lineStyle": object{"color": soft}},
		"splitLine":     object{"lineStyle": object{"color": gridColor}},
	}
}

// themeLine gives the line with index i its own dashes and marker, so that it can be read without colour.
func themeLine(s object, i int) {
	symbol := symbols[i%len(symbols)]
	if data, _ := s["data"].([]any); len(data) > mostMarked && !has(s, "showSymbol", "symbolSize", "label") {
		symbol = "none"
	}
	fill(s, object{"symbol": symbol, "symbolSize": 9, "lineStyle": object{"width": 3, "type": dashes[i%len(dashes)]}})
}

// themeMarks draws marked areas in grey, marked lines in black, and named points as labelled rings.
func themeMarks(s object) {
	for _, area := range objects(s["markArea"]) {
		fill(area, object{
			"silent":    true,
			"itemStyle": object{"color": "rgba(0,0,0,0.07)"},
			"label":     object{"color": ink, "position": "insideBottom"},
		})
	}
	for _, line := range objects(s["markLine"]) {
		fill(line, object{"symbol": "none", "lineStyle": object{"color": ink}, "label": object{"color": ink}})
	}
	for _, points := range objects(s["markPoint"]) {
		if has(points, "symbol") || has(points["data"], "type", "value", "symbol") {
			continue // the value is written inside the symbol
		}
		fill(points, object{
			"symbol": "circle", "symbolSize": 15,
			"itemStyle": object{"color": "transparent", "borderColor": ink, "borderWidth": 1.5},
			"label": object{
				"formatter": "{b}", "position": "top", "distance": 2, "color": ink, "fontWeight": "bold", "padding": []int{3, 0},
				"textBorderColor": "white", "textBorderWidth": 4,
			},
		})
	}
}
