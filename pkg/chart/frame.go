package chart

import (
	"slices"

	"github.com/faultline-go/faultline/pkg/internal/viewer/draw"
)

// frame is a picture of one pane, or of several below each other that share
// their X axis.
type frame struct {
	spec   Spec
	panes  []*pane
	common bool // one legend above all panes
}

const (
	titleLead = 1.25 * titleSize // from line to line
	noteLead  = 1.25 * smallSize
	headLead  = 1.4 * labelSize // of a panel's own title
	paneGap   = draw.Length(8)
	nameRoom  = 1.5 * labelSize // beside an axis, for its name
)

func (p *pane) picture(text string) *Picture {
	return (&frame{spec: p.spec, panes: []*pane{p}, common: true}).picture(text)
}

func (f *frame) picture(text string) *Picture {
	w, h := f.spec.size()
	return &Picture{
		title: clean(f.spec.Title), text: clean(text), width: w, height: h,
		paint: f.draw, frame: f,
	}
}

// plan is where the parts of a frame lie. It holds for both renderers.
type plan struct {
	border
	heights []draw.Length // of the panes with what belongs to them
}

func (f *frame) plan() plan {
	_, h := f.spec.size()
	inner := h - 2*margin
	var legend []entry
	if f.common {
		legend = f.panes[0].legend
	}
	p := plan{border: f.spec.border(clamp(int(inner*0.2/titleLead), 1, 3), clamp(int(inner*0.25/legendRow), 1, 8), 2, legend)}
	total := 0.0
	for _, one := range f.panes {
		total += one.weight()
	}
	// The lowest pane has the numbers and the name of the shared axis too.
	last := draw.Length(0)
	if len(f.panes) > 1 {
		last = nameRoom + tickSize + 8
	}
	for i, one := range f.panes {
		height := (h - p.above - p.below - last - paneGap*draw.Length(len(f.panes)-1)) * draw.Length(one.weight()/total)
		if i == len(f.panes)-1 {
			height += last
		}
		p.heights = append(p.heights, height)
	}
	return p
}

func clamp(v, low, high int) int { return min(max(v, low), high) }

func (f *frame) draw(c draw.Canvas) {
	card(c)
	p := f.plan()
	p.writeTitle(c)
	p.drawLegend(c)
	p.writeNote(c)
	f.drawPanes(draw.Crop(c, margin, -margin, margin, -margin), p, c.Max.Y-p.above)
}

// drawPanes draws the panes with their left and right edges in line.
func (f *frame) drawPanes(c draw.Canvas, p plan, top draw.Length) {
	boxes, scales, data := make([]draw.Canvas, len(f.panes)), make([]axes, len(f.panes)), make([]draw.Rectangle, len(f.panes))
	left, right := c.Min.X, c.Max.X
	for i, one := range f.panes {
		boxes[i] = c
		boxes[i].Max.Y = top
		boxes[i].Min.Y = top - p.heights[i]
		top = boxes[i].Min.Y - paneGap
		boxes[i] = one.drawHead(boxes[i], !f.common)
		scales[i] = one.axes(boxes[i].Size(), i == len(f.panes)-1)
		data[i] = scales[i].inner(one.inner(boxes[i], scales[i].numbered))
		left, right = max(left, data[i].Min.X), min(right, data[i].Max.X)
	}
	for i, one := range f.panes {
		data[i].Min.X, data[i].Max.X = left, right
		one.draw(boxes[i], scales[i], data[i])
	}
}

// hasSeries reports whether a frame, which may be nil, shows any series.
func (f *frame) hasSeries() bool {
	return f != nil && slices.ContainsFunc(f.panes, func(p *pane) bool { return p.series != nil })
}
