package chart

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	hues "github.com/faultline-go/faultline/pkg/internal/viewer/palette"
)

// mostPanels bounds Panels: more below each other would be too low to read.
const mostPanels = 8

// Panels stacks charts from [Lines], [CDF] or [Histogram] above a shared X axis that
// covers their ranges. Each panel keeps its title, Y axis and legend, but a legend that all
// panels share is drawn once, at the top. A panel's Height sets its share of the picture,
// and its Note is added to that of spec. Series have the same style in all panels if and only
// if they have the same name. If the histograms have very many bars in total, they get
// fewer and wider ones.
//
// spec.X is the shared axis. If its Label is empty, it takes the first panel's label, unit
// and scale. If spec.Y has a Label or a range, the panels also share the Y axis. The Marks
// and Spans of spec.X cross all panels, and the Callouts of spec are drawn in the first. The
// default Height is 60 pixels plus 150 for each panel.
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
		p.spec.LineWidth = cmp.Or(p.spec.LineWidth, spec.LineWidth)
		if !strings.Contains(spec.Note, p.spec.Note) {
			spec.Note = strings.TrimSpace(spec.Note + " " + p.spec.Note)
		}
		if p.series == nil { // a histogram's bins decide its range of Y
			p.refill(pointBudget * 2 / 3 / len(panels)) // each panel has a frame and texts too
		}
	}
	if spec.X.Label == "" {
		first := panes[0].spec.X
		spec.X.Label, spec.X.Unit, spec.X.Log = first.Label, cmp.Or(spec.X.Unit, first.Unit), spec.X.Log || first.Log
	}
	panes[0].spec.Callouts = slices.Concat(panes[0].spec.Callouts, spec.Callouts)
	if err := spec.check(); err != nil {
		return nil, err
	}
	if least := 60 + 80*len(panels); spec.Height < least {
		return nil, fmt.Errorf("%d panels do not fit in a Height of %d pixels: give at least %d, or 0 to choose it automatically", len(panels), spec.Height, least)
	}
	if err := share(spec, panes); err != nil {
		return nil, err
	}
	for _, p := range panes {
		if err := p.spec.check(); err != nil { // it has taken marks and callouts from spec
			return nil, err
		}
		if p.series != nil { // how lines look depends on the shared axes
			p.refill(0)
		}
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
	x, err := shareRange(&spec.X, "X", panes, func(p *pane) (Axis, extent) { return p.spec.X, p.x })
	if err != nil {
		return err
	}
	for _, p := range panes {
		p.x, p.spec.X = x, spec.X.withNotesOf(p.spec.X)
		spec.X = unlabelled(spec.X) // below the first panel
	}
	if spec.Y.Label == "" && !spec.Y.fixed() && !spec.Y.Log {
		for _, p := range panes {
			p.spec.Y = p.spec.Y.withNotesOf(spec.Y)
		}
		return nil
	}
	if spec.Y.Label == "" {
		spec.Y.Label, spec.Y.Unit = panes[0].spec.Y.Label, panes[0].spec.Y.Unit
	}
	y, err := shareRange(&spec.Y, "Y", panes, func(p *pane) (Axis, extent) { return p.spec.Y, p.y })
	if err != nil {
		return err
	}
	base := slices.ContainsFunc(panes, func(p *pane) bool { return p.base })
	for _, p := range panes {
		p.y, p.base, p.spec.Y = y, base, spec.Y.withNotesOf(p.spec.Y)
	}
	return nil
}

// shareRange returns the range that one axis of all panes covers. If some of them have a fixed
// range and the shared axis has none, it gives that range to the shared axis.
func shareRange(axis *Axis, name string, panes []*pane, of func(*pane) (Axis, extent)) (extent, error) {
	all, fixed := nothing(), false
	_, unit := axis.measured()
	for i, p := range panes {
		own, data := of(p)
		_, ownUnit := own.measured()
		unit = cmp.Or(unit, ownUnit)
		switch {
		case own.Log != axis.Log:
			return all, fmt.Errorf("panel %d and the shared %s axis: one is logarithmic and the other is not; give both the same Log", i+1, name)
		case ownUnit != "" && ownUnit != unit:
			return all, fmt.Errorf("panel %d has %s in %s, but the shared axis is in %s: give all panels the same unit", i+1, name, ownUnit, unit)
		case own.fixed():
			fixed = true
			all.add(own.Min, own.Max)
			continue
		}
		all.add(data.low, data.high)
		for _, m := range own.Marks {
			all.add(m.At)
		}
	}
	if fixed && !axis.fixed() {
		axis.Min, axis.Max = all.low, all.high
	}
	return all, nil
}

// withNotesOf returns an axis that also has the marks and spans of another.
func (a Axis) withNotesOf(other Axis) Axis {
	a.Marks, a.Spans = slices.Concat(other.Marks, a.Marks), slices.Concat(other.Spans, a.Spans)
	return a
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
