package chart

import (
	"fmt"

	"github.com/go-echarts/go-echarts/v2/opts"
)

// lines adds each series, and after them all their bands: a legend shows the
// look of the first series of a name.
func (e *echart) lines(list []Series) {
	spec := e.pane.spec
	budget := e.pane.budget / len(list)
	for i, s := range piecesOf(list) {
		look := e.pane.look(i)
		out := series{
			Name: clean(s.Name), Type: "line", Symbol: look.symbol(), Size: 7,
			Shown: opts.Bool(s.marked()), All: opts.Bool(s.marked()), Z: 3,
			LineStyle: look.lineLook(), ItemStyle: &opts.ItemStyle{Color: hex(look.colour)},
			Data: s.items(look, budget, spec.X.Log),
		}
		if s.Steps {
			out.Step = "end"
		}
		if s.Points {
			out.LineStyle.Opacity = 0
		}
		e.add(out)
		if s.Points && len(s.Low) > 0 {
			e.whiskers(s, look, budget)
		}
	}
	for i, s := range piecesOf(list) {
		if len(s.Low) > 0 && !s.Points {
			e.band(s, e.pane.look(i), budget)
		}
	}
}

// items are the points to show of a series. Those of a long line are thinned
// as in the static picture, others taken at equal steps.
func (s Series) items(look look, budget int, log bool) []item {
	if len(s.Low) > 0 {
		budget /= 2
	}
	list := thinned(s.X, s.Y, budget, log)
	if s.Points {
		list = nil
		for k := 0; k < len(s.X); k += 1 + (len(s.X)-1)/max(budget, 1) {
			list = append(list, k)
		}
	}
	out := make([]item, 0, len(list))
	for _, k := range list {
		one := item{Value: []float64{s.X[k], s.Y[k]}}
		if len(s.Low) > 0 {
			one.Value = append(one.Value, s.Low[k], s.High[k])
		}
		if len(s.Hollow) > 0 && s.Hollow[k] {
			one.Name, one.ItemStyle = "not finished", look.hollow()
		}
		out = append(out, one)
	}
	return out
}

// band adds an interval around a line as an area: its lower end, unseen, and
// on it the distance to the upper end.
func (e *echart) band(s Series, look look, budget int) {
	x, low, high := thinBand(s, budget, e.pane.spec.X.Log)
	foot := series{
		Name: clean(s.Name), Type: "line", Symbol: "none", Silent: true, Z: 1,
		Stack: fmt.Sprintf("band %d", len(e.Series)), Strategy: "all", LineStyle: &lineLook{}, ItemStyle: &opts.ItemStyle{Color: hex(look.colour)},
	}
	if s.Steps {
		foot.Step = "end"
	}
	rest := foot
	rest.AreaStyle = &opts.AreaStyle{Color: hex(look.colour), Opacity: opts.Float(bandShare)}
	for k := range x {
		foot.Data = append(foot.Data, item{Value: []float64{x[k], low[k]}})
		rest.Data = append(rest.Data, item{Value: []float64{x[k], high[k] - low[k]}})
	}
	foot.Tooltip = unsaid
	e.add(foot)
	rest.Tooltip = unsaid
	e.add(rest)
}

// whiskers adds intervals at points as lines without ends.
func (e *echart) whiskers(s Series, look look, budget int) {
	all := make([][3]float64, 0, len(s.X))
	every := 1 + (len(s.X)-1)/max(budget/8, 1)
	for k := 0; k < len(s.X); k += every {
		all = append(all, [3]float64{s.X[k], s.Low[k], s.High[k]})
	}
	e.bounds(clean(s.Name), all, lineLook{hex(look.colour), 1.3, "solid", 1}, e.index)
}

// bounds adds upright lines from low to high with a short bar at each end, at
// places given as x, low, high; they belong to the series of a name.
func (e *echart) bounds(name string, at [][3]float64, line lineLook, axis int) {
	lines := &remarks{Silent: true, Symbol: []string{"rect", "rect"}, SymbolSize: []float64{7, 1.3}, LineStyle: &line, Label: &caption{}}
	for _, a := range at {
		lines.Data = append(lines.Data, []spot{{Coord: []float64{a[0], a[1]}}, {Coord: []float64{a[0], a[2]}}})
	}
	e.add(series{
		Name: name, Type: "line", XAxis: axis, Data: []item{}, Silent: true, MarkLine: lines,
		ItemStyle: &opts.ItemStyle{Color: line.Color}, Symbol: "none",
		Tooltip: unsaid,
	})
}

// rest marks where the curve of a sample stops below 1, and goes on from there
// to the edge: the runs that did not finish lie somewhere beyond.
func (e *echart) rest(curve Series, look look, unfinished int) {
	last := len(curve.X) - 1
	x, y := curve.X[last], curve.Y[last]
	e.add(series{
		Name: clean(curve.Name), Type: "line", Symbol: look.symbol(), Size: 8, Shown: opts.Bool(true), Z: 4,
		LineStyle: &lineLook{}, ItemStyle: look.hollow(),
		Data: []item{{Name: fmt.Sprintf("%d not finished", unfinished), Value: []float64{x, y}}},
		MarkLine: &remarks{
			Silent: true, Symbol: []string{"none", "none"}, Label: &caption{},
			LineStyle: &lineLook{hex(look.colour), 1.3, []int{1, 4}, 1},
			Data:      []any{[]spot{{Coord: []float64{x, y}}, {X: "max", Y: y}}},
		},
	})
}
