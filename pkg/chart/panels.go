package chart

import (
	"cmp"
	"fmt"
	"slices"

	hues "github.com/faultline-go/faultline/pkg/internal/viewer/palette"
)

// mostPanels bounds Panels: more below each other would be too low to read.
const mostPanels = 8

// Panels stacks charts from [Lines], [CDF] or [Histogram] above a shared X axis that
// covers all of them. Each panel keeps its title, Y axis and legend, but a legend that all
// panels share is drawn once, at the top. A panel's Height sets its share of the picture,
// and its Width and Note are ignored. Series have the same style in all panels if and only
// if they have the same name. If the histograms have very many bars in total, they get
// fewer and wider ones.
//
// spec.X is the shared axis. If its Label is empty, it takes the first panel's label, unit
// and scale. If spec.Y has a Label or a range, the panels also share the Y axis. The Marks
// and Spans of spec.X cross all panels. The default Height is 60 pixels plus 150 for each
// panel.
func Panels(spec Spec, panels ...*Picture) *Picture {
	f, err := stack(spec, panels)
	if err != nil {
		return failed("panels: %w", err)
	}
	picture := f.picture(headline(spec) + fmt.Sprintf("%d panels over %s. ", len(panels), cmp.Or(f.spec.X.name(), "one axis")) + joined(panels, " ", (*Picture).Text))
	return picture.redrawnBy(spec, func(s Spec) *Picture { return Panels(s, panels...) })
}

func stack(spec Spec, panels []*Picture) (*frame, error) {
	if len(panels) == 0 || len(panels) > mostPanels {
		return nil, fmt.Errorf("there are %d panels: give 1 to %d", len(panels), mostPanels)
	}
	if spec.Height == 0 {
		spec.Height = 60 + 150*len(panels)
	}
	var panes []*pane
	for i, p := range panels {
		switch {
		case p.Err() != nil:
			return nil, fmt.Errorf("panel %d: %w", i+1, p.Err())
		case p.frame == nil || len(p.frame.panes) != 1 || p.frame.panes[0].names != nil:
			return nil, fmt.Errorf("panel %d has no numeric axis to share: give pictures made by Lines, CDF or Histogram", i+1)
		}
		one := *p.frame.panes[0]
		panes = append(panes, &one)
	}
	match(panes)
	for _, p := range panes {
		p.refill(pointBudget * 2 / 3 / len(panels)) // each panel has a frame and texts too
	}
	if spec.X.Label == "" {
		first := panes[0].spec.X
		spec.X.Label, spec.X.Unit, spec.X.Log = first.Label, first.Unit, first.Log
	}
	if err := spec.check(); err != nil {
		return nil, err
	}
	if least := 60 + 80*len(panels); spec.Height < least {
		return nil, fmt.Errorf("%d panels do not fit in a Height of %d pixels: give at least %d, or 0 to choose it automatically", len(panels), spec.Height, least)
	}
	if err := share(spec, panes); err != nil {
		return nil, err
	}
	common := !slices.ContainsFunc(panes, func(p *pane) bool { return !sameLegend(p, panes[0]) || p.spec.Title != "" })
	return &frame{spec: spec, panes: panes, common: common}, nil
}

// match gives series of one name the same look in all panes, and those of
// other names others. A series without a name keeps that of its place among
// those without.
func match(panes []*pane) {
	var names []string
	for _, p := range panes {
		p.looks = nil
		nameless := 0
		for _, name := range p.labels {
			if name == "" {
				nameless++
				name = fmt.Sprint("\x00", nameless)
			}
			i := slices.Index(names, name)
			if i < 0 {
				i, names = len(names), append(names, name)
			}
			p.looks = append(p.looks, i)
		}
	}
	for _, p := range panes {
		p.colours = hues.OfSeries(names)
	}
}

// share gives all panes the axes of spec, with a range that holds all of them.
func share(spec Spec, panes []*pane) error {
	x, y := nothing(), nothing()
	base, wide := false, nothing()
	for i, p := range panes {
		if p.spec.X.Log != spec.X.Log {
			return fmt.Errorf("panel %d and the shared X axis: one is logarithmic and the other is not; give both the same Log", i+1)
		}
		x.add(p.x.low, p.x.high)
		y.add(p.y.low, p.y.high)
		base = base || p.base
		if p.spec.X.fixed() {
			wide.add(p.spec.X.Min, p.spec.X.Max)
		}
		for _, m := range p.spec.X.Marks {
			x.add(m.At)
		}
	}
	if !spec.X.fixed() && wide.low < wide.high {
		spec.X.Min, spec.X.Max = min(wide.low, x.low), max(wide.high, x.high)
	}
	for i, p := range panes {
		own := p.spec
		p.x, p.spec.X = x, spec.X
		p.spec.X.Marks = slices.Concat(own.X.Marks, spec.X.Marks)
		p.spec.X.Spans = slices.Concat(own.X.Spans, spec.X.Spans)
		spec.X = unlabelled(spec.X) // below the first panel
		if spec.Y.Label == "" && !spec.Y.fixed() {
			continue
		}
		if own.Y.Log != spec.Y.Log {
			return fmt.Errorf("panel %d and the shared Y axis: one is logarithmic and the other is not; give both the same Log", i+1)
		}
		p.y, p.base = y, base
		if spec.Y.Label == "" {
			spec.Y.Label, spec.Y.Unit = own.Y.Label, own.Y.Unit
		}
		p.spec.Y = spec.Y
		p.spec.Y.Marks = slices.Concat(own.Y.Marks, spec.Y.Marks)
		p.spec.Y.Spans = slices.Concat(own.Y.Spans, spec.Y.Spans)
	}
	return nil
}

// unlabelled is an axis whose marks and spans do without their labels.
func unlabelled(a Axis) Axis {
	a.Marks, a.Spans = slices.Clone(a.Marks), slices.Clone(a.Spans)
	for i := range a.Marks {
		a.Marks[i].Label = ""
	}
	for i := range a.Spans {
		a.Spans[i].Label = ""
	}
	return a
}

func sameLegend(a, b *pane) bool {
	return slices.EqualFunc(a.legend, b.legend, func(x, y entry) bool { return x.label == y.label })
}
