package chart

import (
	"math"
	"slices"
	"sort"
)

// pointBudget is how many points the lines of one chart have together, more or
// less: enough for every pixel, and a small file.
const pointBudget = 1800

// thin keeps about budget points of a line, those that tell most.
func thin(x, y []float64, budget int, log bool) []xy {
	var out []xy
	for _, i := range thinned(x, y, budget, log) {
		out = append(out, xy{X: x[i], Y: y[i]})
	}
	return out
}

// thinned are the indices of about budget points of a line, those that tell most. Where X grows it
// takes columns of equal width, otherwise runs of neighbours; of each it keeps
// the first, lowest, highest and last point, so that no peak is lost.
func thinned(x, y []float64, budget int, log bool) (out []int) {
	if len(x) <= budget {
		for i := range x {
			out = append(out, i)
		}
		return out
	}
	for _, r := range runs(x, max(budget/4, 1), log) {
		low, high := r[0], r[0]
		for i := r[0]; i < r[1]; i++ {
			if y[i] < y[low] {
				low = i
			}
			if y[i] > y[high] {
				high = i
			}
		}
		last := -1
		for _, i := range []int{r[0], min(low, high), max(low, high), r[1] - 1} {
			if i > last {
				out, last = append(out, i), i
			}
		}
	}
	return out
}

// runs cuts the indices of x into at most n runs, each [from, to).
func runs(x []float64, n int, log bool) [][2]int {
	column := func(i int) int { return i * n / len(x) }
	if slices.IsSorted(x) && x[0] < x[len(x)-1] {
		scale := func(v float64) float64 { return v }
		if log {
			scale = math.Log
		}
		first, width := scale(x[0]), scale(x[len(x)-1])-scale(x[0])
		column = func(i int) int { return min(int((scale(x[i])-first)/width*float64(n)), n-1) }
	}
	var out [][2]int
	for from := 0; from < len(x); {
		// The columns never decrease, so a binary search finds the end of a run.
		current := column(from)
		to := from + sort.Search(len(x)-from, func(i int) bool { return column(from+i) != current })
		out, from = append(out, [2]int{from, to}), to
	}
	return out
}

// thinBand keeps about budget points of an interval around a line: of each of
// thin's columns or runs the lowest and the highest value.
func thinBand(s Series, budget int, log bool) (x, low, high []float64) {
	if len(s.X) <= budget/2 {
		return s.X, s.Low, s.High
	}
	for _, r := range runs(s.X, max(budget/4, 1), log) {
		x = append(x, s.X[r[0]])
		low, high = append(low, slices.Min(s.Low[r[0]:r[1]])), append(high, slices.Max(s.High[r[0]:r[1]]))
	}
	// The band reaches as far as the line.
	last := len(low) - 1
	return append(x, s.X[len(s.X)-1]), append(low, low[last]), append(high, high[last])
}
