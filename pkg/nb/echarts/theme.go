package echarts

import (
	"encoding/json"
	"fmt"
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
	mostColors = 50 // for the parts of a series; more cannot be told apart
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
	// The difference between a styled series and a plain one may carry a meaning.
	d.themedSeries = slices.Equal(base.Colors, charts.NewLine().Colors) && !has(o, "visualMap") && !slices.ContainsFunc(series, isStyled)
	if d.themedSeries {
		o["color"] = colorsOf(series)
	}
	fill(o, object{
		"textStyle": object{"fontFamily": "Liberation Sans, Arial, Helvetica, sans-serif"},
		"title":     object{"textStyle": object{"color": ink}, "subtextStyle": object{"color": soft, "fontSize": 12}},
		"legend":    object{"itemGap": 14, "itemHeight": 10, "itemWidth": 30, "textStyle": object{"color": ink, "fontSize": 12}},
		"tooltip":   object{"confine": true},
	})
	d.Fit = canFit(o)
	if o["xAxis"] != nil {
		fill(o, object{"animation": false})
		themeAxes(o["xAxis"], 28, d.Fit || isFree(o, "bottom"))
		themeAxes(o["yAxis"], 38, isFree(o, "left") && isFree(o, "right"))
	}
	for i, s := range series {
		if s["type"] == "line" && !has(o["tooltip"], "formatter") { // its arguments depend on the trigger
			fill(o, object{"tooltip": object{"trigger": "axis"}})
		}
		if d.themedSeries {
			themeLine(s, i)
			themeMarks(s)
		}
	}
	return nil
}

// canFit reports whether the front end may arrange a chart. Of the further parts of a chart,
// it makes room only for a slider below the axes.
func canFit(o object) bool {
	sides := []string{"top", "bottom", "left", "right", "x", "y", "orient"}
	placed := has(o["title"], sides...) || has(o["legend"], sides...) || has(o, "grid")
	crowded := has(o["toolbox"], "feature") || has(o, "visualMap") || has(o["dataZoom"], append(sides, "yAxisIndex")...)
	moving := o["xAxis"] != nil && o["animation"] == true // labels cannot be measured while they move
	return !placed && !crowded && !moving
}

// isStyled reports whether the author has set the look of a series, or of one of its items.
func isStyled(s object) bool {
	for _, key := range []string{"color", "colorBy", "itemStyle", "lineStyle", "areaStyle", "symbol", "symbolSize", "showSymbol"} {
		if style, isObject := s[key].(object); len(style) > 0 || !isObject && s[key] != nil {
			return true
		}
	}
	return slices.ContainsFunc(partsOf(s), isStyled)
}

// partsOf returns the items of a series, or the children of an item.
func partsOf(s object) []object {
	return objects([]any{s["data"], s["children"], s["links"], s["categories"]})
}

// namesOf returns the names for which ECharts picks a colour, and the index in them of each
// series. Series share a colour if they have the same name, unless it is empty.
func namesOf(series []object) (names []string, indices []int) {
	for _, s := range series {
		name, _ := s["name"].(string)
		i := slices.Index(names, name)
		if i < 0 || name == "" {
			i = len(names)
			names = append(names, name)
		}
		indices = append(indices, i)
	}
	return names, indices
}

// colorsOf returns different colours in the order in which ECharts uses them. There are
// enough for the series, and for the parts of a series such as a pie.
func colorsOf(series []object) (colors []string) {
	names, _ := namesOf(series)
	parts := 0
	for _, s := range series {
		switch s["type"] {
		case "pie", "funnel", "radar", "sunburst", "treemap", "themeRiver":
			parts += len(objects(s["data"]))
		case "graph":
			parts += len(objects(s["categories"]))
		}
	}
	count := max(len(names), len(palette.Series), min(parts, mostColors))
	names = append(names, make([]string, count-len(names))...)
	further := 0
	for _, c := range palette.OfSeries(names) {
		hex := palette.Style{Color: c}.Hex()
		if slices.Contains(colors, hex) {
			hex = furtherColor(further)
			further++
		}
		colors = append(colors, hex)
	}
	return colors
}

// furtherColor returns a colour for use after those of palette.Series.
func furtherColor(i int) string {
	first := []string{"#882255", "#999933", "#332288", "#999999", "#8c510a"}
	if i < len(first) {
		return first[i]
	}
	const goldenAngle = 137 // degrees, so that neighbours differ
	return fmt.Sprintf("hsl(%d,55%%,%d%%)", i*goldenAngle%360, 40+i%3*15)
}

// isFree reports whether the author has left the space at one side of the axes to them.
func isFree(o object, side string) bool {
	if has(o, "visualMap") || has(o["grid"], side) {
		return false
	}
	for _, zoom := range objects(o["dataZoom"]) {
		upright := zoom["orient"] == "vertical" || has(zoom, "yAxisIndex")
		if zoom["type"] != "inside" && upright == (side != "bottom") {
			return false
		}
	}
	return !slices.ContainsFunc(objects([]any{o["legend"], o["title"]}), func(part object) bool {
		if side == "bottom" {
			return has(part, "bottom") || part["top"] == "bottom" || part["y"] == "bottom"
		}
		return part["orient"] == "vertical"
	})
}

// themeAxes colours the axes of one direction. If there is room, it puts their names beside them.
func themeAxes(axes any, nameGap int, hasRoom bool) {
	for _, axis := range objects(axes) {
		fill(axis, object{
			"nameTextStyle": object{"color": ink, "fontSize": 13},
			"axisLabel":     object{"color": ink},
			"axisLine":      object{"onZero": false, "lineStyle": object{"color": soft}},
			"splitLine":     object{"lineStyle": object{"color": gridColor}},
		})
		if hasRoom && !has(axis, "nameLocation") || axis["nameLocation"] == "middle" || axis["nameLocation"] == "center" {
			fill(axis, object{"nameLocation": "middle", "nameGap": nameGap})
		}
		if axis["type"] != "category" && !has(axis, "data") { // a number can be inferred from its neighbours
			fill(axis, object{"axisLabel": object{"hideOverlap": true}})
		}
	}
}

// themeLine gives the line with index i its own dashes and marker, so that it can be read without colour.
func themeLine(s object, i int) {
	if s["type"] != "line" {
		return
	}
	symbol := symbols[i%len(symbols)]
	if data, _ := s["data"].([]any); len(data) > mostMarked && !has(s, "label") {
		symbol = "none"
	}
	fill(s, object{"symbol": symbol, "symbolSize": 9, "lineStyle": object{"width": 3, "type": dashes[i%len(dashes)]}})
}

// themeMarks draws marked areas in grey, and named points as labelled rings.
// Marked lines keep the colour of their series.
func themeMarks(s object) {
	for _, area := range objects(s["markArea"]) {
		fill(area, object{
			"silent":    true,
			"itemStyle": object{"color": "rgba(0,0,0,0.07)"},
			"label":     object{"color": ink, "position": "insideBottom"},
		})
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
