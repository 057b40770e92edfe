package chart

import (
	"slices"

	"github.com/go-echarts/go-echarts/v2/opts"

	"github.com/faultline-go/faultline/pkg/internal/viewer/draw"
)

// spot is an end of a remark, in coordinates of the axes.
type spot struct {
	Name  string    `json:"name,omitempty"`
	X     any       `json:"xAxis,omitempty"` // a number, or "max" for the edge
	Y     any       `json:"yAxis,omitempty"`
	Coord []float64 `json:"coord,omitempty"`
	Label *caption  `json:"label,omitempty"`
}

// caption is how a remark's name is written; Offset is in pixels, right and down.
type caption struct {
	Show       bool    `json:"show"`
	Formatter  string  `json:"formatter,omitempty"`
	Position   string  `json:"position,omitempty"`
	Offset     []int   `json:"offset,omitempty"`
	Rotate     float64 `json:"rotate"`
	Color      string  `json:"color,omitempty"`
	FontSize   int     `json:"fontSize,omitempty"`
	Background string  `json:"backgroundColor,omitempty"`
	Padding    []int   `json:"padding,omitempty"`
}

func small(position string) *caption {
	return &caption{
		Show: true, Formatter: "{b}", Position: position, Color: hex(ink),
		FontSize: pixels(smallSize), Background: hex(white), Padding: []int{1, 2},
	}
}

// annotate adds a pane's spans, behind its data, and its thresholds and
// callouts, before it. They are carried by series without data.
func (e *echart) annotate(spec Spec) {
	areas := &remarks{Silent: true, ItemStyle: &opts.ItemStyle{Color: hex(shade)}, Label: small("insideTop")}
	for _, s := range spec.X.Spans {
		areas.Data = append(areas.Data, []spot{{Name: clean(s.Label), X: s.From}, {X: s.To}})
	}
	for _, s := range spec.Y.Spans {
		areas.Data = append(areas.Data, []spot{{Name: clean(s.Label), Y: s.From, Label: small("insideRight")}, {Y: s.To}})
	}
	if len(areas.Data) > 0 {
		areas.unlabel()
		e.add(series{Type: "line", Data: []item{}, Silent: true, Z: 0, MarkArea: areas, Tooltip: unsaid})
	}
	front := series{Type: "line", Data: []item{}, Silent: true, Z: 5}
	if lines := e.thresholds(spec); len(lines.Data) > 0 {
		front.MarkLine = lines
	}
	points := &remarks{
		Silent: true, Symbol: "circle", SymbolSize: 12, Label: small("right"),
		ItemStyle: &opts.ItemStyle{Color: "transparent", BorderColor: hex(ink), BorderWidth: 1.5},
	}
	x, _ := e.pane.rulers()
	for _, c := range spec.Callouts {
		w, _ := spec.size()
		one := spot{Name: fit(style(smallSize, ink), clean(c.Text), w*0.4), Coord: []float64{c.X, c.Y}}
		if x.share(c.X) > 0.6 {
			one.Label = small("left")
		}
		points.Data = append(points.Data, one)
	}
	if len(points.Data) > 0 {
		front.MarkPoint = points
	}
	if front.MarkLine != nil || front.MarkPoint != nil {
		front.Tooltip = unsaid
		e.add(front)
	}
}

// thresholds are the marks of both axes with their labels, each at a height or
// on a side of its own.
func (e *echart) thresholds(spec Spec) *remarks {
	lines := &remarks{Silent: true, Symbol: []string{"none", "none"}, LineStyle: &lineLook{hex(ink), 1, []int{5, 4}, 1}}
	x, y := e.pane.rulers()
	w, h := e.pane.spec.size()
	var taken []draw.Rectangle
	s := style(smallSize, ink)
	for _, m := range spec.Y.Marks {
		name := fit(s, clean(m.Label), w/2)
		box := s.Box(name).Add(draw.Point{X: w, Y: y.share(m.At) * h})
		l := small("insideEndTop")
		if hits(taken, box) {
			l.Position = "insideEndBottom"
		}
		taken = append(taken, box)
		lines.Data = append(lines.Data, spot{Name: name, Y: m.At, Label: l.unless(name == "")})
	}
	var upright []draw.Rectangle
	for _, m := range spec.X.Marks {
		upright = append(upright, around(draw.Point{X: x.share(m.At) * w}, 1, h))
	}
	taken = nil
	for _, m := range spec.X.Marks {
		name := fit(s, clean(m.Label), w/2)
		at, box := aside(x.share(m.At)*w, s.Width(name), w, taken, upright)
		taken = append(taken, box)
		l := small("end")
		l.Offset = []int{pixels(at.X), pixels(at.Y)}
		lines.Data = append(lines.Data, spot{Name: name, X: m.At, Label: l.unless(name == "")})
	}
	return lines
}

// aside is where a label goes whose upright line stands at x: how far right
// of the line's upper end its middle is, and how far down. It keeps off other
// labels, and off other lines where that is possible at all.
func aside(x, width, total draw.Length, taken, lines []draw.Rectangle) (offset draw.Point, box draw.Rectangle) {
	for _, avoid := range [][]draw.Rectangle{slices.Concat(taken, lines), taken} {
		for row := range 4 {
			for _, side := range []draw.Length{1, -1} {
				offset = draw.Point{X: side * (width/2 + 4), Y: smallSize*1.4 + 1.5*smallSize*draw.Length(row)}
				box = around(draw.Point{X: x + offset.X, Y: -offset.Y}, width/2, smallSize/2)
				if box.Min.X >= 0 && box.Max.X <= total && !hits(avoid, box) {
					return offset, box
				}
			}
		}
	}
	return offset, box
}

// unless is the caption, or one that is not shown.
func (l *caption) unless(hidden bool) *caption {
	if hidden {
		return &caption{}
	}
	return l
}

// unlabel hides labels that say nothing.
func (r *remarks) unlabel() {
	for _, d := range r.Data {
		if ends, ok := d.([]spot); ok && ends[0].Name == "" {
			ends[0].Label = &caption{}
		}
	}
}
