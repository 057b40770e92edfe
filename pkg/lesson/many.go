package lesson

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/chart"
	"github.com/faultline-go/faultline/pkg/internal/library/stats"
)

// Values measures something in each of so many runs, in the order of seeds. If
// that will take minutes, it says so on stderr.
func Values(runs int, measure func(seed uint64) float64) []float64 {
	if runs < 1 {
		panic(fmt.Sprintf("%d runs: ask for at least one", runs))
	}
	values := make([]float64, runs)
	p := patience{begun: time.Now()}
	for i := range values {
		values[i] = measure(uint64(i) + 1)
		p.done(i+1, runs)
	}
	return values
}

// Mean is the average; NaN of nothing.
func Mean(values []float64) float64 {
	mean, _ := stats.MeanVariance(values)
	return mean
}

// Quantile returns the p-quantile by the nearest-rank method: 0.5 gives the median, and 1 the
// maximum. A NaN stands for a run without a result, and counts as larger than any value. The
// result is NaN if the quantile lies among those, or if there are no values. Quantile panics
// unless p is from 0 to 1.
func Quantile(values []float64, p float64) float64 {
	measured := slices.DeleteFunc(slices.Clone(values), math.IsNaN)
	rank := stats.Rank(p, len(values))
	if rank > len(measured) {
		return math.NaN()
	}
	slices.Sort(measured)
	return measured[rank-1]
}

// Portion returns the share of the values that equal x, which may be NaN. It returns NaN if
// there are no values.
func Portion(values []float64, x float64) float64 {
	count := 0
	for _, v := range values {
		if cmp.Compare(v, x) == 0 {
			count++
		}
	}
	return float64(count) / float64(len(values))
}

// Interval is the 95 % interval of a share that was counted in so many runs:
// Wilson's (1927), which is right near 0 and 1 too.
func Interval(share float64, runs int) (low, high float64) { return stats.Wilson(share, runs) }

// Share makes, for each x, so many runs, and counts in what share of them
// something holds: a line with its 95 % intervals, ready for chart.Lines. The points
// are joined only if there are several, in ascending order.
func Share(xs []float64, runs int, holds func(x float64, seed uint64) bool) chart.Series {
	s := chart.Series{Name: "measured", X: xs, Interval: "95 % confidence interval"}
	s.Points = len(xs) < 2 || !slices.IsSorted(xs)
	for _, x := range xs {
		values := valuesAt(x, runs, func(seed uint64) float64 { return One(holds(x, seed)) })
		share := Portion(values, 1)
		if math.IsNaN(values[0]) {
			share = values[0]
		}
		low, high := Interval(share, runs)
		s.Y, s.Low, s.High = append(s.Y, share), append(s.Low, low), append(s.High, high)
	}
	return s
}

// One is 1 for true and 0 for false, for counting.
func One(is bool) float64 {
	if is {
		return 1
	}
	return 0
}

// Spread makes, for each x, so many runs, and measures something in each: the
// means, with whiskers from the least value to the greatest. If a run measures NaN,
// its x has no value, and a chart shows a gap there.
func Spread(xs []float64, runs int, measure func(x float64, seed uint64) float64) chart.Series {
	s := chart.Series{Name: "measured", Points: true, X: xs, Interval: "range of all runs"}
	for _, x := range xs {
		values := valuesAt(x, runs, func(seed uint64) float64 { return measure(x, seed) })
		low, high := slices.Min(values), slices.Max(values)
		mean := max(low, min(high, Mean(values)))
		s.Y, s.Low, s.High = append(s.Y, mean), append(s.Low, low), append(s.High, high)
	}
	return s
}

// steps is into how many pieces Curve cuts its range.
const steps = 50

// Curve is a line of theory to lay beside measured points: f from one x to
// another, in equal steps. A range of more than a factor of a hundred is for a
// logarithmic axis, and is cut into equal ratios.
func Curve(name string, from, to float64, f func(x float64) float64) chart.Series {
	s := chart.Series{Name: "theory: " + name}
	for i := range steps + 1 {
		part := float64(i) / steps
		x := from + (to-from)*part
		if from > 0 && to > 100*from {
			x = from * math.Pow(to/from, part)
		}
		s.X, s.Y = append(s.X, x), append(s.Y, f(x))
	}
	return s
}

// Spec is a chart's title, what its axes show, and the small line below it;
// lower than usual, so that a page holds chart and text.
func Spec(title, x, y, note string) chart.Spec {
	return chart.Spec{Title: title, X: chart.Axis{Label: x}, Y: chart.Axis{Label: y}, Note: note, Height: 320}
}
