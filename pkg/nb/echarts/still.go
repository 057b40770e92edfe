package echarts

import (
	"encoding/json"
	"errors"
	"fmt"
	"math"

	"github.com/faultline-go/faultline/pkg/chart"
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
	Data       []any // the categories
}

type plainSeries struct {
	Name, Type, Stack             string
	Step                          any
	Data                          []struct{ Value any }
	MarkPoint, MarkLine, MarkArea struct{ Data []json.RawMessage }
}

// mark is a marked point or line, or one end of a marked area.
type mark struct {
	Name         string
	Coord        []any
	XAxis, YAxis any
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

func (o plainOption) picture() *chart.Picture {
	kind := o.Series[0].Type
	for _, s := range o.Series {
		if s.Type != kind || s.Stack != "" {
			return chart.Failed(errNoStill)
		}
	}
	spec := chart.Spec{Title: o.Title.Text, Note: o.Title.Subtext, X: o.XAxis[0].axis(), Y: o.YAxis[0].axis(), Width: stillWidth}
	if o.YAxis[0].Type == "category" || len(o.YAxis[0].Data) > 0 { // the chart lies on its side
		return chart.Failed(errNoStill)
	}
	switch kind {
	case "line":
		return stillLines(spec, o.XAxis[0], o.Series)
	case "bar":
		return stillBars(spec, o.XAxis[0].Data, o.Series)
	}
	return chart.Failed(errNoStill)
}

func (a plainAxis) axis() chart.Axis {
	axis := chart.Axis{Label: a.Name, Log: a.Type == "log"}
	low, hasMin := a.Min.(float64)
	if high, hasMax := a.Max.(float64); hasMin && hasMax {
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

func stillLines(spec chart.Spec, axis plainAxis, all []plainSeries) *chart.Picture {
	spec.LineWidth = 3
	var lines []chart.Series
	for _, s := range all {
		line := chart.Series{Name: s.Name, Steps: s.Step == "end"}
		for i, item := range s.Data {
			x, y, ok := axis.point(i, item.Value)
			if !ok {
				return chart.Failed(errNoStill)
			}
			line.Add(x, y)
		}
		if line.Len() > 0 { // a series may have only marks
			lines = append(lines, line)
		}
		if axis.Type == "value" || axis.Type == "log" {
			s.annotate(&spec)
		}
	}
	return chart.Lines(spec, lines...)
}

// annotate adds the marks of a series that are given as numbers. It leaves out those that
// ECharts computes, such as an average.
func (s plainSeries) annotate(spec *chart.Spec) {
	for _, m := range decoded[mark](s.MarkPoint.Data) {
		if x, y, ok := (plainAxis{Type: "value"}).point(0, m.Coord); ok && !math.IsNaN(y) {
			spec.Callouts = append(spec.Callouts, chart.Callout{X: x, Y: y, Text: m.Name})
		}
	}
	for _, m := range decoded[mark](s.MarkLine.Data) {
		if x, ok := m.XAxis.(float64); ok {
			spec.X.Marks = append(spec.X.Marks, chart.Mark{At: x, Label: m.Name})
		} else if y, ok := m.YAxis.(float64); ok {
			spec.Y.Marks = append(spec.Y.Marks, chart.Mark{At: y, Label: m.Name})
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

func stillBars(spec chart.Spec, categories []any, all []plainSeries) *chart.Picture {
	var bars []chart.Bar
	for _, s := range all {
		for i, item := range s.Data {
			value, ok := item.Value.(float64)
			if !ok || i >= len(categories) {
				return chart.Failed(errNoStill)
			}
			bars = append(bars, chart.Bar{Name: fmt.Sprint(categories[i]), Group: s.Name, Value: value})
		}
	}
	return chart.Bars(spec, bars...)
}
