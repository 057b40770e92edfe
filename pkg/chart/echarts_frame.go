package chart

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/go-echarts/go-echarts/v2/opts"

	"github.com/faultline-go/faultline/pkg/internal/viewer/draw"
)

// echart is an option while it is put together. pane is the one whose series
// are being added, and index its place.
type echart struct {
	option
	pane  *pane
	index int
}

// option writes the frame as an echarts option, laid out as the static
// picture is.
func (f *frame) option() (string, error) {
	if slices.ContainsFunc(f.panes, func(p *pane) bool { return !p.telling() }) {
		return "", ErrNoOption
	}
	p := f.plan()
	w, _ := f.spec.size()
	e := &echart{}
	e.TextStyle = opts.TextStyle{FontFamily: draw.Fonts, Color: hex(ink)}
	e.Background = hex(white)
	e.Tooltip = opts.Tooltip{Show: opts.Bool(true), Trigger: "axis"}
	e.title(p.titles, titleSize, titleLead, "bold", margin)
	_, h := f.spec.size()
	e.title(p.notes, smallSize, noteLead, "normal", h-margin-noteLead*draw.Length(len(p.notes)))
	e.Title[1].TitleStyle.Color = hex(soft)
	top, left := p.above, f.left()
	for i, one := range f.panes {
		e.pane, e.index = one, i
		box := p.heights[i]
		if title, _, height := one.head(w - 2*margin); !f.common && height > 0 {
			e.title([]string{title}, labelSize, headLead, "bold", top)
			top, box = top+height, box-height
		}
		below := paneGap / 2
		if i == len(f.panes)-1 {
			below = one.below(w, box)
		}
		e.Grid = append(e.Grid, opts.Grid{
			Left: px(left), Right: px(margin + 14), Top: px(top + 6), Height: px(max(box-below-6, 10)),
		})
		e.axes(i == len(f.panes)-1, box, left-margin-nameRoom, below)
		top += box + paneGap
	}
	for i, one := range f.panes {
		e.pane, e.index = one, i
		one.series(e)
		e.annotate(one.spec)
	}
	e.legend(f, p)
	if len(f.panes) > 1 {
		e.AxisPointer = &axisLinks{Link: []map[string]string{{"xAxisIndex": "all"}}}
	}
	return encode(e.option)
}

// telling tells whether echarts can draw the pane's axes: it rounds numbers to
// fixed places.
func (p *pane) telling() bool {
	x, y := p.rulers()
	for _, r := range []ruler{x, y} {
		span, big := r.high-r.low, max(math.Abs(r.low), math.Abs(r.high))
		switch {
		case r.log && (r.low < 1e-14 || r.high > 1e20):
			return false
		case span < 1e-14 || span > 1e20 || span < 1e-9*big:
			return false
		}
	}
	return true
}

func px(v draw.Length) string { return strconv.Itoa(pixels(v)) }

// title adds lines of text at the left, so far from the top.
func (e *echart) title(lines []string, size, lead draw.Length, weight string, top draw.Length) {
	const padding = 5 * pixel // echarts' own
	e.Title = append(e.Title, opts.Title{
		Title: strings.Join(lines, "\n"), Left: px(margin - padding), Top: px(top - padding),
		TitleStyle: &opts.TextStyle{FontSize: pixels(size), LineHeight: pixels(lead), FontWeight: weight, Color: hex(ink)},
	})
}

// legend lists the names of all series, each once.
func (e *echart) legend(f *frame, p plan) {
	var names []string
	for _, s := range e.Series {
		if s.Tooltip == nil && s.Name != "" && !slices.Contains(names, s.Name) {
			names = append(names, s.Name)
		}
	}
	kind := "scroll"
	if p.key > legendRow+1 {
		kind = "plain"
	}
	e.Legend = opts.Legend{
		Show: opts.Bool(len(names) > 0), Type: kind, Data: names, Left: px(margin), Right: px(margin), Align: "left", Top: px(p.above - p.key - 4),
		ItemWidth: pixels(keyWidth), ItemHeight: 10, Padding: 0,
		TextStyle: &opts.TextStyle{FontSize: pixels(tickSize), Color: hex(ink)},
	}
	if !f.common {
		e.Legend.Left, e.Legend.Right, e.Legend.Top = "", px(margin), px(p.above)
	}
}

// left is where the panes' data begins: right of the widest number.
func (f *frame) left() draw.Length {
	left := draw.Length(0)
	for _, one := range f.panes {
		_, y := one.rulers()
		s := style(tickSize, ink)
		// Echarts writes numbers as they are unless its page's script does better.
		plain := ruler{low: y.low, high: y.high, log: y.log}
		for _, t := range append(ticksOf(y), ticksOf(plain)...) {
			left = max(left, s.Width(t.Label))
		}
	}
	return margin + nameRoom + left + 10
}

func ticksOf(r ruler) []scaleTick {
	if r.log {
		return logTicks{}.Ticks(r.low, r.high)
	}
	return linearTicks{ruler: r}.Ticks(r.low, r.high)
}

// below is the room for the numbers or names under the lowest pane.
func (p *pane) below(w, height draw.Length) draw.Length {
	x, _ := p.rulers()
	room := tickSize + 10
	if p.names != nil {
		s := style(tickSize, ink)
		labels, upright, _ := p.nameLabels(draw.Point{X: w - 2*margin, Y: height})
		for _, l := range labels {
			if upright {
				room = max(room, s.Width(l)+10)
			} else {
				room = max(room, 1.2*tickSize*draw.Length(1+strings.Count(l, "\n"))+8)
			}
		}
	}
	if x.name != "" {
		room += nameRoom
	}
	return room
}

// axes adds the present pane's axes; side is the room for the numbers at the
// left, below that under the axis.
func (e *echart) axes(last bool, height, side, below draw.Length) {
	x, y := e.pane.rulers()
	lines := &opts.SplitLine{Show: opts.Bool(true), LineStyle: &opts.LineStyle{Color: hex(grid)}}
	label := opts.AxisLabel{Show: opts.Bool(true), FontSize: pixels(tickSize), Color: hex(ink), HideOverlap: opts.Bool(true)}
	name := &opts.TextStyle{FontSize: pixels(labelSize), Color: hex(ink)}
	across := xAxis{
		XAxis: opts.XAxis{
			GridIndex: e.index, Type: x.kind(), NameLocation: "middle", NameGap: pixels(below - nameRoom + 2), Scale: opts.Bool(true),
			SplitLine: lines, AxisTick: &opts.AxisTick{Show: opts.Bool(last)},
			AxisLine: &opts.AxisLine{Show: opts.Bool(true), OnZero: opts.Bool(false), LineStyle: &opts.LineStyle{Color: hex(soft)}},
		},
		AxisLabel: &axisLabel{label, pixels(1.2 * tickSize)}, NameStyle: name,
	}
	across.Min, across.Max = x.ends(e.pane.spec.X)
	w, _ := e.pane.spec.size()
	across.Name = fit(style(labelSize, ink), e.pane.spec.X.name(), w-side-5*margin)
	if !last {
		across.Name, across.AxisLabel.Show = "", opts.Bool(false)
	}
	up := yAxis{
		YAxis: opts.YAxis{
			GridIndex: e.index, Type: y.kind(), NameLocation: "middle", NameGap: pixels(side), Scale: opts.Bool(true),
			SplitLine: lines, AxisLabel: &label, AxisLine: &opts.AxisLine{Show: opts.Bool(false)},
		},
		AxisTick: &opts.AxisTick{Show: opts.Bool(false)}, NameStyle: name,
	}
	up.Name = fit(style(labelSize, ink), e.pane.spec.Y.name(), height)
	up.Min, up.Max = y.ends(e.pane.spec.Y)
	if e.pane.names != nil {
		e.places(&across, height)
	}
	e.XAxis, e.YAxis = append(e.XAxis, across), append(e.YAxis, up)
}

// places makes an axis a list of names.
func (e *echart) places(a *xAxis, height draw.Length) {
	w, _ := e.pane.spec.size()
	labels, upright, every := e.pane.nameLabels(draw.Point{X: w - 2*margin, Y: height})
	for i := range labels {
		if i%every != 0 {
			labels[i] = ""
		}
	}
	a.Type, a.Data, a.Min, a.Max, a.Scale = "category", labels, nil, nil, nil
	a.SplitLine = &opts.SplitLine{Show: opts.Bool(false)}
	a.AxisTick.Show = opts.Bool(false)
	a.AxisLabel.Interval, a.AxisLabel.HideOverlap = "0", nil
	if upright {
		a.AxisLabel.Rotate = 90
	}
}

func (r ruler) kind() string {
	if r.log {
		return "log"
	}
	return "value"
}

// ends are the ends of an axis: those asked for, or the ticks beyond the data,
// since echarts writes a number at each end.
func (r ruler) ends(a Axis) (low, high any) {
	switch {
	case a.fixed():
		return a.Min, a.Max
	case r.log:
		return math.Pow(10, math.Floor(math.Log10(r.low)+1e-9)), math.Pow(10, math.Ceil(math.Log10(r.high)-1e-9))
	}
	if r.high-r.low < 1e-9*math.Abs(r.low) {
		return r.low, r.high
	}
	step, _ := tickStep(r.high - r.low)
	return significant(math.Floor(r.low/step+1e-9)*step, 14), significant(math.Ceil(r.high/step-1e-9)*step, 14)
}

// add adds a series to the present pane, its numbers as exact as can be seen.
func (e *echart) add(s series) {
	s.YAxis = e.index
	s.XAxis = max(s.XAxis, e.index)
	if s.Type == "line" {
		x, y := e.pane.rulers()
		for _, one := range s.Data {
			for k, v := range one.Value {
				switch {
				case k == 0:
					one.Value[k] = x.seen(v)
				case k == 1 && !s.bare():
					one.Value[k] = y.seen(v)
				default:
					one.Value[k] = significant(v, 9)
				}
			}
		}
	}
	e.Series = append(e.Series, s)
}

// bare tells whether a series' heights are distances, which the range of the
// axis does not bound.
func (s series) bare() bool { return s.Stack != "" }

// seen is a number to a millionth of the axis, which no screen can show.
func (r ruler) seen(v float64) float64 {
	if r.log || !(r.low < r.high) {
		return significant(v, 9)
	}
	unit := math.Pow(10, math.Floor(math.Log10(r.high-r.low))-6)
	if unit == 0 || math.Abs(v/unit) > 1e15 {
		return v
	}
	return significant(math.Round(v/unit)*unit, 15)
}

func significant(v float64, digits int) float64 {
	v, _ = strconv.ParseFloat(strconv.FormatFloat(v, 'g', digits, 64), 64)
	return v
}
