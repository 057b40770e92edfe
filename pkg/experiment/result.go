package experiment

import (
	"cmp"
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

// Mean returns the mean of a metric over the runs that have a value, or NaN if none has. If only
// some have, it says so on standard error, whereas [Result.Metric] leaves that to the caller.
func (r *Result) Mean(name string) float64 {
	m := r.Metric(name)
	if m.Missing > 0 && m.N > 0 {
		warnOnce(fmt.Sprintf("warning: the mean of %s in %s leaves out the %d of %d runs that have no value", name, r.Experiment.Name, m.Missing, r.Runs()))
	}
	return m.Mean
}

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
	fmt.Fprintln(w, "metric\truns\tmean\t95 % interval\tmin of runs\tp10 of runs\tp50 of runs\tp90 of runs\tp99 of runs\tmax of runs\tunit")
	for _, m := range r.Metrics {
		fmt.Fprintf(w, "%s\t%s\t%s\t%s", m.Name, cmp.Or(r.counted(m), fmt.Sprint(m.N)), show(m.Mean), Interval(m.CI95))
		for _, x := range []float64{m.Min, m.P10, m.P50, m.P90, m.P99, m.Max} {
			fmt.Fprintf(w, "\t%s", show(x))
		}
		fmt.Fprintf(w, "\t%s\n", m.Unit)
	}
	w.Flush()
	return b.String() + "\nEach run gives at most one value of a metric. The columns describe those values, not single requests.\n"
}

// counted says how many runs a summary stands for. It returns "" if those are all runs.
func (r *Result) counted(m Summary) string {
	switch recorded := m.N + m.Missing; {
	case m.N == r.Runs():
		return ""
	case recorded == 0:
		return "not recorded"
	case recorded < r.Runs():
		return fmt.Sprintf("%d of %d recorded", m.N, recorded)
	}
	return fmt.Sprintf("%d of %d", m.N, r.Runs())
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

// String formats the means as a table, with a line for each point and a column for each
// metric. A mean that stands for only some of the runs is followed by their number.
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
			mean := show(m.Mean)
			if counted := r.counted(m); counted != "" {
				mean += " (" + counted + ")"
			}
			fmt.Fprintf(w, "%s\t%s\t", mean, Interval(m.CI95))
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

// Summary describes the values of one metric in the runs of a Result, at most one for each run.
// If no run has a value, all statistics are NaN. If only one has, the standard error and
// Student's interval are NaN.
type Summary struct {
	Name, Unit string
	// N is how many runs have a value, and Missing is how many ended without one. Any other runs
	// were read from a file that is older than the metric, and did not record it.
	N, Missing int
	// Mean is the average, StdErr its standard error, and CI95 its 95 % confidence
	// interval: Student's, or Wilson's if Metric.Chance is set. It leaves out impossible values;
	// see Metric.Signed.
	Mean, StdErr float64
	CI95         [2]float64
	// Min, P10, P50, P90, P99 and Max are quantiles of the runs' values, by the nearest-rank
	// method. If a run's value is a mean over requests, they say nothing about single requests.
	Min, P10, P50, P90, P99, Max float64
}

// summarize takes the values of a metric in the order of seeds.
func summarize(m Metric, values []float64) Summary {
	sorted, missing := make([]float64, 0, len(values)), 0
	for _, v := range values {
		if !math.IsNaN(v) {
			sorted = append(sorted, v)
		} else if isRecorded(v) {
			missing++
		}
	}
	slices.Sort(sorted)
	nan, n := math.NaN(), len(sorted)
	s := Summary{
		Name: m.Name, Unit: m.Unit, N: n, Missing: missing, Mean: nan, StdErr: nan, CI95: [2]float64{nan, nan},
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
	if !m.Signed && s.Min >= 0 {
		s.CI95[0] = max(s.CI95[0], 0)
	}
	if m.share && s.Max <= 1 {
		s.CI95[1] = min(s.CI95[1], 1)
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
