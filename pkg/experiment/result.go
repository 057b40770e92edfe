package experiment

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"text/tabwriter"

	"gonum.org/v1/gonum/mathext"

	"github.com/faultline-go/faultline/pkg/internal/library/stats"
	"github.com/faultline-go/faultline/pkg/internal/system/shard"
)

// Result holds the measurements of all runs with one setting of the parameters.
type Result struct {
	Experiment *Experiment
	// Values are the parameters' values, in the order of Experiment.Params.
	Values []Value
	// Seeds identify the runs, in ascending order.
	Seeds []uint64
	// Metrics are summaries, in the order of Experiment.Metrics.
	Metrics []Summary

	samples [][]float64 // by metric, then by run
}

func newResult(e *Experiment, values []Value, seed uint64, rows [][]float64) *Result {
	seeds := make([]uint64, len(rows))
	for i := range seeds {
		seeds[i] = seed + uint64(i)
	}
	return resultOf(e, values, seeds, rows)
}

func resultOf(e *Experiment, values []Value, seeds []uint64, rows [][]float64) *Result {
	r := &Result{Experiment: e, Values: values, Seeds: seeds}
	for i, m := range e.Metrics {
		column := make([]float64, len(rows))
		for run, row := range rows {
			column[run] = row[i]
		}
		r.samples = append(r.samples, column)
		r.Metrics = append(r.Metrics, summarize(m, column))
	}
	return r
}

// Runs returns how many runs were made.
func (r *Result) Runs() int { return len(r.Seeds) }

// Metric returns the summary of a metric. It panics on an unknown name, listing
// the names that exist.
func (r *Result) Metric(name string) Summary { return r.Metrics[r.index(name)] }

// Mean returns the mean of a metric over all runs.
func (r *Result) Mean(name string) float64 { return r.Metric(name).Mean }

// Samples returns a metric's value in each run, in the order of the seeds. The value is
// NaN for a run that did not measure it. Do not modify the slice.
func (r *Result) Samples(name string) []float64 { return r.samples[r.index(name)] }

// Measured returns the Samples without the NaNs, ready for a histogram.
func (r *Result) Measured(name string) []float64 {
	var values []float64
	for _, x := range r.Samples(name) {
		if !math.IsNaN(x) {
			values = append(values, x)
		}
	}
	return values
}

// Param returns a parameter's value. It panics on an unknown name, listing the
// names that exist.
func (r *Result) Param(name string) Value {
	i, err := r.Experiment.param(name)
	if err != nil {
		panic(err)
	}
	return r.Values[i]
}

func (r *Result) index(metric string) int {
	i, err := r.Experiment.metric(metric)
	if err != nil {
		panic(err)
	}
	return i
}

// String formats the result as a table: a line with the parameters, then a line for each
// metric.
func (r *Result) String() string {
	var b strings.Builder
	fmt.Fprintf(&b, "%s: %s\n%d runs, seeds %s\n\n", r.Experiment.Name, r.settings(), r.Runs(), shard.Seeds(r.Seeds))
	w := tabwriter.NewWriter(&b, 0, 0, 2, ' ', 0)
	fmt.Fprintln(w, "metric\tmean\t95 % interval\tmin\tp10\tp50\tp90\tp99\tmax\tunit")
	for _, m := range r.Metrics {
		fmt.Fprintf(w, "%s\t%s\t%s", m.Name, show(m.Mean), Interval(m.CI95))
		for _, x := range []float64{m.Min, m.P10, m.P50, m.P90, m.P99, m.Max} {
			fmt.Fprintf(w, "\t%s", show(x))
		}
		fmt.Fprintf(w, "\t%s\n", m.Unit)
	}
	w.Flush()
	return b.String()
}

func (r *Result) settings() string { return r.Experiment.settings(r.Values) }

func (e *Experiment) settings(values []Value) string {
	parts := make([]string, len(values))
	for i, p := range e.Params {
		if parts[i] = fmt.Sprintf("%s=%v", p.Name, values[i]); units[p.Unit] > 0 {
			parts[i] += p.Unit
		}
	}
	return strings.Join(parts, " ")
}

// Interval formats an interval as "lo … hi", or as a dash if it is undefined.
func Interval(ci [2]float64) string {
	if math.IsNaN(ci[0]) || math.IsNaN(ci[1]) {
		return "–"
	}
	return show(ci[0]) + " … " + show(ci[1])
}

func show(x float64) string {
	if math.IsNaN(x) {
		return "–"
	}
	return fmt.Sprintf("%.6g", x)
}

// Results holds one Result for each point of a sweep, in order.
type Results []*Result

// Line holds a metric as a function of a parameter, ready for a chart.
type Line struct {
	X, Mean, Low, High []float64 // Low and High bound the 95 % interval
}

// Len returns the number of points. With XY, it makes a Line a plotter.XYer of gonum/plot.
func (l Line) Len() int { return len(l.X) }

// XY returns the parameter and the mean at the point with index i.
func (l Line) XY(i int) (x, y float64) { return l.X[i], l.Mean[i] }

// Line gives a metric's mean and interval at each point, against a numeric
// parameter. It panics on an unknown name, listing the names that exist.
func (rs Results) Line(param, metric string) Line {
	var l Line
	for _, r := range rs {
		m := r.Metric(metric)
		l.X = append(l.X, r.Param(param).Number)
		l.Mean = append(l.Mean, m.Mean)
		l.Low = append(l.Low, m.CI95[0])
		l.High = append(l.High, m.CI95[1])
	}
	return l
}

// String formats the means as a table, with a line for each point and a column for each
// metric.
func (rs Results) String() string {
	if len(rs) == 0 {
		return ""
	}
	var b strings.Builder
	varied := rs.varied()
	w := tabwriter.NewWriter(&b, 0, 0, 2, ' ', 0)
	for _, i := range varied {
		fmt.Fprintf(w, "%s\t", withUnit(rs[0].Experiment.Params[i].Name, rs[0].Experiment.Params[i].Unit))
	}
	for _, m := range rs[0].Metrics {
		fmt.Fprintf(w, "%s\t95 %% interval\t", withUnit(m.Name, m.Unit))
	}
	fmt.Fprintln(w)
	for _, r := range rs {
		for _, i := range varied {
			fmt.Fprintf(w, "%v\t", r.Values[i])
		}
		for _, m := range r.Metrics {
			fmt.Fprintf(w, "%s\t%s\t", show(m.Mean), Interval(m.CI95))
		}
		fmt.Fprintln(w)
	}
	w.Flush()
	return b.String()
}

func withUnit(name, unit string) string {
	if unit == "" {
		return name
	}
	return name + " (" + unit + ")"
}

// varied are the indices of the parameters that differ between points.
func (rs Results) varied() []int {
	var at []int
	for i := range rs[0].Values {
		for _, r := range rs {
			if r.Values[i] != rs[0].Values[i] {
				at = append(at, i)
				break
			}
		}
	}
	return at
}

// Summary describes one metric over all runs of a Result. If no run measured the metric,
// all statistics are NaN. If only one did, the standard error and Student's interval are
// NaN.
type Summary struct {
	Name, Unit string
	// N is how many runs measured the metric.
	N int
	// Mean is the average, StdErr its standard error, and CI95 its 95 % confidence
	// interval: Student's, or Wilson's if Metric.Chance is set.
	Mean, StdErr float64
	CI95         [2]float64
	// Min, P10, P50, P90, P99 and Max are quantiles by the nearest-rank method. Each is the
	// smallest measured value that is at least as large as the given share of all values.
	Min, P10, P50, P90, P99, Max float64
}

// summarize takes the values of a metric in the order of seeds.
func summarize(m Metric, values []float64) Summary {
	sorted := make([]float64, 0, len(values))
	for _, v := range values {
		if !math.IsNaN(v) {
			sorted = append(sorted, v)
		}
	}
	slices.Sort(sorted)
	nan, n := math.NaN(), len(sorted)
	s := Summary{
		Name: m.Name, Unit: m.Unit, N: n, Mean: nan, StdErr: nan, CI95: [2]float64{nan, nan},
		Min: nan, P10: nan, P50: nan, P90: nan, P99: nan, Max: nan,
	}
	if n == 0 {
		return s
	}
	quantile := func(p float64) float64 { return stats.Quantile(sorted, p) }
	s.Min, s.Max = sorted[0], sorted[n-1]
	s.P10, s.P50, s.P90, s.P99 = quantile(.1), quantile(.5), quantile(.9), quantile(.99)
	var variance float64
	s.Mean, variance = stats.MeanVariance(sorted)
	if s.Min == s.Max { // avoid rounding errors from adding equal numbers
		s.Mean, variance = s.Min, 0
	}
	if n > 1 {
		s.StdErr = math.Sqrt(variance) / math.Sqrt(float64(n))
		s.CI95 = student(s.Mean, s.StdErr, n)
	}
	if m.Chance {
		s.CI95[0], s.CI95[1] = stats.Wilson(s.Mean, n)
	}
	return s
}

func student(mean, stdErr float64, n int) [2]float64 {
	t := stats.Z95
	if n < 10_000 {
		// With f degrees of freedom, f/(f+t²) has the distribution Beta(f/2, 1/2).
		f := float64(n - 1)
		t = math.Sqrt(f/mathext.InvRegIncBeta(f/2, .5, .05) - f)
	}
	return [2]float64{mean - t*stdErr, mean + t*stdErr}
}
