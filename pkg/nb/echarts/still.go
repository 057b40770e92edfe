package echarts

import (
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"slices"

	"github.com/faultline-go/faultline/pkg/chart"
	"github.com/faultline-go/faultline/pkg/internal/viewer/palette"
)

var errNoStill = errors.New("only plain lines or bars have a still picture")

const stillWidth = 760 // pixels

// plainOption is the part of an ECharts option that a still picture shows.
type plainOption struct {
	Title        struct{ Text, Subtext string }
	XAxis, YAxis []plainAxis
	Series       []plainSeries
}

type plainAxis struct {
	Name, Type string
	Min, Max   any
	Inverse    bool
	Data       []any // the categories
}

type plainSeries struct {
	Name, Type, Stack   string
	Step                any
	Data                []struct{ Value any }
	MarkPoint, MarkArea struct{ Data []json.RawMessage }
}

// mark is a marked point, or one end of a marked area.
type mark struct {
	Name  string
	Coord []any
	XAxis any
}

// still draws the data of a document with package chart. The picture has an error if
// it would misrepresent them.
func still(d document) *chart.Picture {
	options := make([]plainOption, len(d.Charts))
	for i, c := range d.Charts {
		o := &options[i]
		data, _ := json.Marshal(c.Option) // output has already encoded it once
		if json.Unmarshal(data, o) != nil || len(o.XAxis) != 1 || len(o.YAxis) != 1 || len(o.Series) == 0 {
			return chart.Failed(errNoStill)
		}
	}
	first := options[0]
	if len(options) == 1 {
		return first.picture()
	}
	spec := chart.Spec{Title: first.Title.Text, Width: stillWidth, Height: 60 + 210*len(options)}
	options[0].Title.Text = ""
	var panels []*chart.Picture
	for _, o := range options {
		if o.XAxis[0].Name != first.XAxis[0].Name {
			return chart.Failed(errNoStill)
		}
		spec.Note += " " + o.Title.Subtext
		panels = append(panels, o.picture())
	}
	return chart.Panels(spec, panels...)
}

// hasStillColors reports whether the picture from still has the colours of the live charts.
// Package chart chooses colours by the names of the series, and cannot give one to a marked line.
func hasStillColors(d document) bool {
	var names []string // of the still picture's series
	live := map[int]string{}
	for _, c := range d.Charts {
		series := objects(c.Option["series"])
		if !c.themedSeries || has(c.Option, "backgroundColor") || has(c.Option["series"], "markLine") {
			return false
		}
		colors := colorsOf(series)
		_, indices := namesOf(series)
		nameless := 0
		for i, s := range series {
			if !hasData(s) {
				continue
			}
			name, _ := s["name"].(string)
			if name == "" {
				if s["type"] == "bar" && (len(series) > 1 || namesAlgorithm(c.Option["xAxis"])) {
					return false // bars without a name are one group, or are coloured by their category
				}
				nameless++
				name = fmt.Sprint(nameless, "\x00")
			}
			at := slices.Index(names, name)
			if at < 0 || len(d.Charts) == 1 { // only panels share colours by name
				at = len(names)
				names = append(names, name)
			} else if live[at] != colors[indices[i]] {
				return false
			}
			live[at] = colors[indices[i]]
		}
	}
	for i, c := range palette.OfSeries(names) {
		if live[i] != (palette.Style{Color: c}).Hex() {
			return false
		}
	}
	return true
}

func hasData(series object) bool {
	data, _ := series["data"].([]any)
	return len(data) > 0
}

// namesAlgorithm reports whether a category of the axes is named after a consensus algorithm.
func namesAlgorithm(axes any) bool {
	return slices.ContainsFunc(objects(axes), func(axis object) bool {
		_, ok := palette.OfAlgorithm(fmt.Sprint(axis["data"]))
		return ok
	})
}

func (o plainOption) picture() *chart.Picture {
	kind := o.Series[0].Type
	for _, s := range o.Series {
		hasOtherSteps := s.Step != nil && s.Step != false && s.Step != "end"
		if s.Type != kind || s.Stack != "" || hasOtherSteps {
			return chart.Failed(errNoStill)
		}
	}
	if o.XAxis[0].Inverse || o.YAxis[0].Inverse {
		return chart.Failed(errNoStill)
	}
	spec := chart.Spec{Title: o.Title.Text, Note: o.Title.Subtext, Width: stillWidth}
	if o.YAxis[0].Type == "category" || len(o.YAxis[0].Data) > 0 { // the chart lies on its side
		return chart.Failed(errNoStill)
	}
	switch kind {
	case "line":
		return stillLines(spec, o.XAxis[0], o.YAxis[0], o.Series)
	case "bar":
		return stillBars(spec, o.XAxis[0], o.YAxis[0], o.Series)
	}
	return chart.Failed(errNoStill)
}

// axis returns the axis for some values. If only one end is given, the other is that of the values.
func (a plainAxis) axis(values []float64) chart.Axis {
	axis := chart.Axis{Label: a.Name, Log: a.Type == "log"}
	low, hasMin := a.Min.(float64)
	high, hasMax := a.Max.(float64)
	values = slices.DeleteFunc(values, math.IsNaN)
	if !hasMin && !hasMax || len(values) == 0 {
		return axis
	}
	if !hasMin {
		low = slices.Min(values)
	}
	if !hasMax {
		high = slices.Max(values)
	}
	if low < high || hasMin && hasMax {
		axis.Min, axis.Max = low, high
	}
	return axis
}

// point returns the coordinates of the item with index i. It reports false if one of them
// is not a number. A y that is marked as missing is NaN.
func (a plainAxis) point(i int, value any) (x, y float64, ok bool) {
	pair, _ := value.([]any)
	if a.Type != "value" && a.Type != "log" {
		if i >= len(a.Data) {
			return 0, 0, false
		}
		pair = []any{a.Data[i], value}
	}
	if len(pair) != 2 {
		return 0, 0, false
	}
	x, hasX := pair[0].(float64)
	if pair[1] == "-" {
		return x, math.NaN(), hasX
	}
	y, hasY := pair[1].(float64)
	return x, y, hasX && hasY
}

func stillLines(spec chart.Spec, axis, yAxis plainAxis, all []plainSeries) *chart.Picture {
	spec.LineWidth = 3
	var lines []chart.Series
	var xs, ys []float64
	for _, s := range all {
		line := chart.Series{Name: s.Name, Steps: s.Step == "end"}
		for i, item := range s.Data {
			x, y, ok := axis.point(i, item.Value)
			if !ok {
				return chart.Failed(errNoStill)
			}
			line.Add(x, y)
		}
		xs, ys = append(xs, line.X...), append(ys, line.Y...)
		if line.Len() > 0 { // a series may have only marks
			lines = append(lines, line)
		}
		if axis.Type == "value" || axis.Type == "log" {
			s.annotate(&spec)
		}
	}
	spans := spec.X.Spans
	spec.X, spec.Y = axis.axis(xs), yAxis.axis(ys)
	spec.X.Spans = spans
	return chart.Lines(spec, lines...)
}

// annotate adds the marks of a series that are given as numbers. It leaves out those that
// ECharts computes, such as a maximum.
func (s plainSeries) annotate(spec *chart.Spec) {
	for _, m := range decoded[mark](s.MarkPoint.Data) {
		if x, y, ok := (plainAxis{Type: "value"}).point(0, m.Coord); ok && !math.IsNaN(y) {
			spec.Callouts = append(spec.Callouts, chart.Callout{X: x, Y: y, Text: m.Name})
		}
	}
	for _, ends := range decoded[[2]mark](s.MarkArea.Data) {
		from, hasFrom := ends[0].XAxis.(float64)
		if to, hasTo := ends[1].XAxis.(float64); hasFrom && hasTo && from < to {
			spec.X.Spans = append(spec.X.Spans, chart.Span{From: from, To: to, Label: ends[0].Name})
		}
	}
}

// decoded returns the items that have the form of a T.
func decoded[T any](items []json.RawMessage) (all []T) {
	for _, item := range items {
		var value T
		if json.Unmarshal(item, &value) == nil {
			all = append(all, value)
		}
	}
	return all
}

func stillBars(spec chart.Spec, xAxis, yAxis plainAxis, all []plainSeries) *chart.Picture {
	var bars []chart.Bar
	categories, values := xAxis.Data, []float64{0}
	for _, s := range all {
		for i, item := range s.Data {
			value, ok := item.Value.(float64)
			if item.Value == "-" {
				value, ok = math.NaN(), true
			}
			if !ok || i >= len(categories) {
				return chart.Failed(errNoStill)
			}
			values = append(values, value)
			bars = append(bars, chart.Bar{Name: fmt.Sprint(categories[i]), Group: s.Name, Value: value})
		}
	}
	spec.X, spec.Y = xAxis.axis(nil), yAxis.axis(values)
	return chart.Bars(spec, bars...)
}
