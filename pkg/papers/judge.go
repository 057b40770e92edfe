package papers

import (
	"fmt"
	"math"

	"github.com/faultline-go/faultline/pkg/experiment"
)

// Estimate is our number for a figure.
type Estimate struct {
	Value float64
	// StdErr is its standard error and CI95 its 95 % interval. For a count or a
	// bound, StdErr is 0 and both ends of CI95 equal Value.
	StdErr float64
	CI95   [2]float64
	// N is how many runs it comes from.
	N int
}

// exact makes a figure that a metric must equal exactly in every run.
func exact(metric string, published float64, name string, about ...any) Figure {
	return Figure{Name: fmt.Sprintf(name, about...), Published: published, Of: farthest(metric, published), Judge: exactly}
}

// never makes a figure for something that must not happen in any run.
func never(metric, name string, about ...any) Figure {
	return Figure{Name: fmt.Sprintf(name, about...), Of: total(metric), Judge: exactly}
}

// average makes a figure that is compared with a metric's mean.
func average(metric string, published float64, judge Judge, name string, about ...any) Figure {
	return Figure{Name: fmt.Sprintf(name, about...), Published: published, Of: mean(metric), Judge: judge}
}

// sharp returns the figure with Sharp set.
func (f Figure) sharp(share float64) Figure {
	f.Sharp = share
	return f
}

// from returns the figure with Source set.
func (f Figure) from(s Source) Figure {
	f.Source = s
	return f
}

// differing returns the figure with a known reason why our number differs.
func (f Figure) differing(why string) Figure {
	f.Differs = why
	return f
}

// Judge says how far our number may be from the published one.
type Judge struct {
	Rule string // in words
	// Tolerance is that distance.
	Tolerance func(published float64, ours Estimate) float64
}

// exactly allows no difference: for counts, bounds and impossibilities.
var exactly = Judge{"exact", func(float64, Estimate) float64 { return 0 }}

// within allows a fixed difference.
func within(difference float64, rule string) Judge {
	return Judge{rule, func(float64, Estimate) float64 { return difference }}
}

// distance allows a fixed difference, or 4 standard errors if that is wider, as
// it is at quick size.
func distance(difference float64) Judge {
	return Judge{fmt.Sprintf("±%g, or 4 standard errors if wider", difference), func(_ float64, ours Estimate) float64 {
		return max(difference, 4*ours.StdErr)
	}}
}

// proportion allows 4·√(p(1−p)/N), where N is the number of trials per run times
// the number of runs.
func proportion(perRun int) Judge {
	return Judge{"4·√(p(1−p)/N)", func(p float64, ours Estimate) float64 {
		return 4 * math.Sqrt(p*(1-p)/float64(ours.N*perRun))
	}}
}

// standardErrors allows 4 standard errors of our mean.
var standardErrors = Judge{"4 standard errors", func(_ float64, ours Estimate) float64 { return 4 * ours.StdErr }}

// percent allows a share of the published number, or 4 standard errors if that
// is wider, as it is at quick size for the rarer events.
func percent(share float64) Judge {
	return Judge{fmt.Sprintf("±%g %%, or 4 standard errors if wider", share), func(published float64, ours Estimate) float64 {
		return max(share/100*math.Abs(published), 4*ours.StdErr)
	}}
}

// share allows a share of the published number, with no allowance for sampling
// error.
func share(percent float64) Judge {
	return Judge{fmt.Sprintf("±%g %%", percent), func(published float64, _ Estimate) float64 {
		return percent / 100 * math.Abs(published)
	}}
}

// supremum is for an upper bound: our number must not exceed it, and may be
// below it by up to the given percentage.
func supremum(share float64) Judge {
	return Judge{fmt.Sprintf("never above, at most %g %% below", share), func(published float64, ours Estimate) float64 {
		if ours.Value > published {
			return 0
		}
		return share / 100 * published
	}}
}

// mean is a metric's mean at the only point. It is NaN if some run has no value.
func mean(metric string) func(experiment.Results) Estimate {
	return func(rs experiment.Results) Estimate {
		m := rs[0].Metric(metric)
		if m.Missing > 0 {
			return count(math.NaN(), rs)
		}
		return Estimate{m.Mean, m.StdErr, m.CI95, m.N}
	}
}

// count makes an Estimate without sampling error.
func count(x float64, rs experiment.Results) Estimate {
	n := 0
	for _, r := range rs {
		n += r.Runs()
	}
	return Estimate{Value: x, CI95: [2]float64{x, x}, N: n}
}

// gathered folds a metric's values, from all runs of all points, into one
// number. That is NaN if some run has no value.
func gathered(metric string, start float64, with func(sofar, x float64) float64) func(experiment.Results) Estimate {
	return func(rs experiment.Results) Estimate {
		sofar := start
		for _, r := range rs {
			for _, x := range r.Samples(metric) {
				if math.IsNaN(x) {
					return count(x, rs)
				}
				sofar = with(sofar, x)
			}
		}
		return count(sofar, rs)
	}
}

// total is a metric summed over all runs of all points.
func total(metric string) func(experiment.Results) Estimate {
	return gathered(metric, 0, func(sum, x float64) float64 { return sum + x })
}

// runs counts the runs, over all points, in which a metric satisfies a
// condition.
func runs(metric string, is func(x float64) bool) func(experiment.Results) Estimate {
	return gathered(metric, 0, func(n, x float64) float64 {
		if is(x) {
			return n + 1
		}
		return n
	})
}

// farthest finds the value of a metric that is farthest from the given one, over
// all runs of all points. The two are equal only if every run has that value.
func farthest(metric string, from float64) func(experiment.Results) Estimate {
	return gathered(metric, from, func(worst, x float64) float64 {
		if math.Abs(x-from) > math.Abs(worst-from) {
			return x
		}
		return worst
	})
}

// largest is the largest value of a metric over all runs of all points.
func largest(metric string) func(experiment.Results) Estimate {
	return gathered(metric, math.Inf(-1), math.Max)
}
