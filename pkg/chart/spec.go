package chart

import (
	"cmp"
	"fmt"
	"math"

	"github.com/faultline-go/faultline/pkg/internal/viewer/draw"
)

// Spec holds the settings that all charts share. Only the axes' labels are required.
type Spec struct {
	// Title states what the chart shows, as a finding: "Two clocks part by
	// 8.6 s a day" rather than "Offset against time".
	Title string
	// X and Y are the axes. In a bar chart, X needs only a label.
	X, Y Axis
	// Callouts are remarks at points of the chart, such as "leader crashes".
	Callouts []Callout
	// Note is a small line under the chart, such as the runs and seeds.
	Note string
	// Width and Height are in pixels, from 240×160 to 1600×1600. The default is 640×400.
	Width, Height int
	// LineWidth is the width of the lines of [Lines] and [CDF] in pixels, up to 8. Set it for
	// a projector, or if lines overlap on purpose. By default, lines are 2 pixels wide, or
	// wider if others would hide them, or thinner if they oscillate too fast for that width.
	LineWidth int
}

// Axis is one axis of a chart.
type Axis struct {
	// Label is what is measured and Unit its unit, drawn as "time (h)". If a chart's data are
	// durations, the numbers of its Axis are seconds, unless Unit is ns, µs, ms, min or h.
	Label, Unit string
	// Log makes the axis logarithmic; data and range must then be positive.
	Log bool
	// Min and Max are the range of the axis. If both are zero, it fits the data.
	Min, Max float64
	// Marks are dashed lines across the chart at values of this axis, such as thresholds or
	// points in time.
	Marks []Mark
	// Spans are stretches of this axis that are shaded across the chart, such
	// as the time of a partition.
	Spans []Span
}

// Mark is a threshold on an axis, with a short label.
type Mark struct {
	At    float64
	Label string
}

// Span is the stretch of an axis from From to To, with a short label.
type Span struct {
	From, To float64
	Label    string
}

// Callout is a remark about a point in a chart. It is drawn as a ring with the text beside
// it. In a bar chart, X is the index of the bar, counted from 0.
type Callout struct {
	X, Y float64
	Text string
}

func (a Axis) fixed() bool { return a.Min != 0 || a.Max != 0 }

func (a Axis) annotated() bool { return len(a.Marks)+len(a.Spans) > 0 }

func (s Spec) annotated() bool { return s.X.annotated() || s.Y.annotated() || len(s.Callouts) > 0 }

// checkLabelOnly refuses the settings that need a scale, for an axis that lists things.
func (a Axis) checkLabelOnly(name, of string) error {
	if a.fixed() || a.Log || a.annotated() {
		return fmt.Errorf("axis %s lists %s and has no scale: leave out its Min, Max, Log, Marks and Spans", name, of)
	}
	return nil
}

func (s Spec) size() (w, h draw.Length) {
	if s.Width == 0 {
		s.Width = defaultWidth
	}
	if s.Height == 0 {
		s.Height = defaultHeight
	}
	return draw.Length(s.Width) * pixel, draw.Length(s.Height) * pixel
}

func (s Spec) check() error {
	for _, side := range []struct {
		name        string
		value, from int
	}{{"Width", s.Width, 240}, {"Height", s.Height, 160}} {
		if side.value != 0 && (side.value < side.from || side.value > 1600) {
			return fmt.Errorf("%s is %d pixels: give %d to 1600, or 0 for the default", side.name, side.value, side.from)
		}
	}
	if s.LineWidth < 0 || s.LineWidth > 8 {
		return fmt.Errorf("LineWidth is %d pixels: give 1 to 8, or 0 for the default", s.LineWidth)
	}
	if err := s.X.check("X"); err != nil {
		return err
	}
	if err := s.Y.check("Y"); err != nil {
		return err
	}
	for _, c := range s.Callouts {
		if err := cmp.Or(s.X.admits(c.X), s.Y.admits(c.Y)); err != nil {
			return fmt.Errorf("callout %q: a coordinate %w", clean(c.Text), err)
		}
	}
	return nil
}

func (a Axis) check(name string) error {
	plain := Axis{}
	for _, v := range []float64{a.Min, a.Max} {
		if err := plain.admits(v); err != nil {
			return fmt.Errorf("axis %s: its Min or Max %w", name, err)
		}
	}
	switch {
	case a.fixed() && a.Min >= a.Max:
		return fmt.Errorf("axis %s has the range %v to %v: Min must be below Max", name, a.Min, a.Max)
	case a.fixed() && a.Log && a.Min <= 0:
		return fmt.Errorf("axis %s is logarithmic and begins at %v: give a Min above 0", name, a.Min)
	}
	for _, m := range a.Marks {
		if err := a.admits(m.At); err != nil {
			return fmt.Errorf("axis %s: a mark %w", name, err)
		}
	}
	for _, p := range a.Spans {
		if err := cmp.Or(a.admits(p.From), a.admits(p.To)); err != nil {
			return fmt.Errorf("axis %s: an end of a span %w", name, err)
		}
		if p.From >= p.To {
			return fmt.Errorf("axis %s has a span from %v to %v: From must be below To", name, p.From, p.To)
		}
	}
	return nil
}

// admits says why a value cannot be drawn on the axis, if it cannot.
func (a Axis) admits(v float64) error {
	if !finite(v) {
		return fmt.Errorf("is %v: leave out values that are not finite numbers", v)
	}
	if size := math.Abs(v); size > 1e100 || size < 1e-100 && size > 0 {
		return fmt.Errorf("is %v: values beyond 1e100 or nearer to 0 than 1e-100 cannot be drawn", v)
	}
	if a.Log && v <= 0 {
		return fmt.Errorf("is %v: a logarithmic axis needs values above 0", v)
	}
	return nil
}

func finite(v float64) bool { return !math.IsNaN(v) && !math.IsInf(v, 0) }
