package experiment

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/chart"
)

// Line holds a metric as a function of a parameter, ready for a chart.
type Line struct {
	X, Mean, Low, High []float64 // Low and High bound the 95 % interval
}

// Len returns the number of points. With XY, it makes a Line a plotter.XYer of gonum/plot.
func (l Line) Len() int { return len(l.X) }

// XY returns the parameter and the mean at the point with index i.
func (l Line) XY(i int) (x, y float64) { return l.X[i], l.Mean[i] }

// Line gives a metric's mean and interval at each point, against a numeric parameter. They are
// NaN at a point where some run has no value, because the other runs alone would mislead.
// [Results.Series] keeps and marks such points. Line panics on an unknown name, listing the names
// that exist.
func (rs Results) Line(param, metric string) Line {
	var l Line
	for _, r := range rs {
		m := r.Metric(metric)
		if m.Missing > 0 {
			m = summarize(Metric{}, nil)
		}
		l.X = append(l.X, r.number(param))
		l.Mean = append(l.Mean, m.Mean)
		l.Low = append(l.Low, m.CI95[0])
		l.High = append(l.High, m.CI95[1])
	}
	return l
}

// Series returns a metric's mean and 95 % interval against a numeric parameter, for chart.Lines.
// If some runs have no value, the series' name counts them. A point is then hollow, or a gap if
// none of its runs has a value. Series panics on an unknown name, listing the names that exist.
func (rs Results) Series(name, param, metric string) chart.Series {
	s := chart.Series{Name: name, Interval: "95 % interval"}
	ascending := func(a, b *Result) int { return cmp.Compare(a.number(param), b.number(param)) }
	for _, r := range slices.SortedStableFunc(slices.Values(rs), ascending) {
		m := r.Metric(metric)
		if math.IsInf(m.Mean, 0) {
			m.Mean = math.NaN()
		}
		if math.IsNaN(m.CI95[0]) {
			m.CI95 = [2]float64{m.Mean, m.Mean}
		}
		s.Add(r.number(param), m.Mean)
		s.Low, s.High = append(s.Low, m.CI95[0]), append(s.High, m.CI95[1])
		s.Hollow = append(s.Hollow, m.Missing > 0 && m.N > 0)
	}
	if lack := rs.Lacking(metric); lack != "" {
		s.Name = cmp.Or(name, metric) + ": " + lack
	}
	return s
}

// Lacking says how many runs have no value of a metric, for a title or a legend. It returns "" if
// every run has one.
func (rs Results) Lacking(metric string) string {
	runs, missing, unrecorded := 0, 0, 0
	for _, r := range rs {
		m := r.Metric(metric)
		runs += r.Runs()
		missing += m.Missing
		unrecorded += r.Runs() - m.N - m.Missing
	}
	var parts []string
	if missing > 0 {
		parts = append(parts, fmt.Sprintf("no value in %d of %d runs", missing, runs))
	}
	if unrecorded > 0 {
		parts = append(parts, fmt.Sprintf("not recorded in %d of %d runs", unrecorded, runs))
	}
	return strings.Join(parts, ", ")
}

// number returns the value of a numeric parameter, and panics for any other.
func (r *Result) number(param string) float64 {
	v := r.Param(param)
	if v.Text != "" {
		panic(fmt.Sprintf("experiment: %s is not a number, so it cannot be the X of a line: draw a line or a bar for each of its values", param))
	}
	return v.Number
}
