package chart

import (
	"encoding/json"

	"github.com/go-echarts/go-echarts/v2/opts"

	"github.com/faultline-go/faultline/pkg/internal/viewer/draw"
)

// series is one of an option's series. Go-echarts' own has no form for a
// series of one chart among several, nor for stacking below zero.
type series struct {
	Name      string          `json:"name"`
	Type      string          `json:"type"`
	XAxis     int             `json:"xAxisIndex"`
	YAxis     int             `json:"yAxisIndex"`
	Data      []item          `json:"data"`
	Symbol    string          `json:"symbol,omitempty"`
	Size      int             `json:"symbolSize,omitempty"`
	Shown     *bool           `json:"showSymbol,omitempty"`
	All       *bool           `json:"showAllSymbol,omitempty"`
	Step      string          `json:"step,omitempty"`
	Stack     string          `json:"stack,omitempty"`
	Strategy  string          `json:"stackStrategy,omitempty"`
	Silent    bool            `json:"silent,omitempty"`
	Z         int             `json:"z,omitempty"`
	BarWidth  string          `json:"barWidth,omitempty"`
	BarGap    string          `json:"barGap,omitempty"`
	BarMost   int             `json:"barMaxWidth,omitempty"`
	LineStyle *lineLook       `json:"lineStyle,omitempty"`
	ItemStyle any             `json:"itemStyle,omitempty"`
	AreaStyle *opts.AreaStyle `json:"areaStyle,omitempty"`
	Tooltip   *opts.Tooltip   `json:"tooltip,omitempty"` // unsaid, or nil
	MarkLine  *remarks        `json:"markLine,omitempty"`
	MarkArea  *remarks        `json:"markArea,omitempty"`
	MarkPoint *remarks        `json:"markPoint,omitempty"`
}

// unsaid is for series that only decorate: the mouse passes them by.
var unsaid = &opts.Tooltip{Show: opts.Bool(false)}

// item is one datum.
type item struct {
	Value     []float64       `json:"value"`
	Name      string          `json:"name,omitempty"`
	ItemStyle *opts.ItemStyle `json:"itemStyle,omitempty"`
}

// MarshalJSON writes an item without a look of its own as its numbers alone.
func (i item) MarshalJSON() ([]byte, error) {
	if i.Name == "" && i.ItemStyle == nil {
		return json.Marshal(i.Value)
	}
	type plain item
	return json.Marshal(plain(i))
}

// lineLook is a line's look; its dashes are a list of pixels, or "solid".
type lineLook struct {
	Color   string  `json:"color,omitempty"`
	Width   float64 `json:"width"`
	Type    any     `json:"type,omitempty"`
	Opacity float64 `json:"opacity"`
}

// lineLook is the look of a series' line in pixels.
func (l look) lineLook() *lineLook {
	return &lineLook{Color: hex(l.colour), Width: float64(l.width / pixel), Type: dashesOf(dashes[l.dash()]), Opacity: 1}
}

func dashesOf(list []draw.Length) any {
	if len(list) == 0 {
		return "solid"
	}
	var out []int
	for _, d := range list {
		out = append(out, pixels(d))
	}
	return out
}

func (l look) symbol() string {
	return []string{"circle", "rect", "triangle", "diamond"}[l.index%4]
}

// hollow is the look of a marker that stands for something unfinished.
func (l look) hollow() *opts.ItemStyle {
	return &opts.ItemStyle{Color: hex(white), BorderColor: hex(l.colour), BorderWidth: 1.5}
}

// remarks are lines, areas or points that a series carries with their labels.
type remarks struct {
	Silent     bool            `json:"silent"`
	Symbol     any             `json:"symbol,omitempty"`
	SymbolSize any             `json:"symbolSize,omitempty"`
	LineStyle  *lineLook       `json:"lineStyle,omitempty"`
	ItemStyle  *opts.ItemStyle `json:"itemStyle,omitempty"`
	Label      *caption        `json:"label,omitempty"`
	Data       []any           `json:"data"`
}
