package echarts

import (
	"encoding/json"
	"errors"
	"fmt"

	"github.com/faultline-go/faultline/pkg/chart"
)

var errNoStill = errors.New("only a single chart of plain lines or bars has a still picture")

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
	Name, Type, Stack string
	Step              any
	Data              []struct{ Value any }
}

// still draws the data of a document with package chart. The picture has an error if
// it would misrepresent them.
func still(d document) *chart.Picture {
	if len(d.Charts) != 1 {
		return chart.Failed(errNoStill)
	}
	var o plainOption
	data, _ := json.Marshal(d.Charts[0].Option) // output has already encoded it once
	if json.Unmarshal(data, &o) != nil || len(o.XAxis) != 1 || len(o.YAxis) != 1 || len(o.Series) == 0 {
		return chart.Failed(errNoStill)
	}
	kind := o.Series[0].Type
	for _, s := range o.Series {
		if s.Type != kind || s.Stack != "" {
			return chart.Failed(errNoStill)
		}
	}
	spec := chart.Spec{Title: o.Title.Text, Note: o.Title.Subtext, X: o.XAxis[0].axis(), Y: o.YAxis[0].axis(), Width: 760}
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
// is missing or is not a number.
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
	y, hasY := pair[1].(float64)
	return x, y, hasX && hasY
}

func stillLines(spec chart.Spec, axis plainAxis, all []plainSeries) *chart.Picture {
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
		lines = append(lines, line)
	}
	return chart.Lines(spec, lines...)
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
