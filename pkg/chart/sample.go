package chart

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/library/stats"
)

// Sample is a list of measured values, one per run, in any order.
type Sample struct {
	// Name is the entry in the legend. A sample without a name has no entry.
	Name string
	// Values are the results of the runs. One that is NaN or +Inf counts as unfinished.
	Values []float64
	// Unfinished is the number of further runs that gave no value, for example because they
	// hit their time limit. A cumulative distribution then ends below 1, and a histogram
	// states their number.
	Unfinished int
}

// Len returns the number of values, which leaves out the unfinished runs. With Value, it
// makes a Sample a plotter.Valuer of gonum/plot.
func (s Sample) Len() int { return len(s.Values) }

// Value returns the value with index i.
func (s Sample) Value(i int) float64 { return s.Values[i] }

func isUnfinished(v float64) bool { return math.IsNaN(v) || math.IsInf(unlessNever(v), 1) }

// sorted returns a copy with the values in order, in which all runs without a value are Unfinished.
func (s Sample) sorted() Sample {
	values := slices.DeleteFunc(slices.Clone(s.Values), isUnfinished)
	slices.Sort(values)
	return Sample{s.Name, values, s.Unfinished + len(s.Values) - len(values)}
}

// quantile returns a quantile of a sorted sample by nearest rank, or false if it
// lies among the unfinished runs.
func (s Sample) quantile(p float64) (float64, bool) {
	rank := stats.Rank(p, len(s.Values)+s.Unfinished)
	if rank > len(s.Values) {
		return 0, false
	}
	return s.Values[rank-1], true
}

// extentOf returns the range of the values of sorted samples. If they have none, it is a range that any axis admits.
func extentOf(samples []Sample) extent {
	e := nothing()
	for _, s := range samples {
		e.add(s.Values...)
	}
	if e == nothing() {
		e.add(1)
	}
	return e
}

func checkSamples(kind string, spec Spec, samples []Sample) error {
	if err := spec.check(); err != nil {
		return fmt.Errorf("%s: %w", kind, err)
	}
	if len(samples) == 0 {
		return fmt.Errorf("%s: there is no sample: give at least one", kind)
	}
	for i, s := range samples {
		if len(s.Values) == 0 && s.Unfinished == 0 {
			return fmt.Errorf("%s: sample %s has no values: give at least one", kind, named(s.Name, i))
		}
		if s.Unfinished < 0 {
			return fmt.Errorf("%s: sample %s has %d unfinished runs: give 0 or more", kind, named(s.Name, i), s.Unfinished)
		}
		for k, v := range s.Values {
			if err := spec.X.admits(v); err != nil && !isUnfinished(v) {
				return fmt.Errorf("%s: sample %s: value %d %w", kind, named(s.Name, i), k, err)
			}
		}
	}
	return nil
}

// describe gives the quantiles of a sorted sample, in which unfinished runs are larger than any value.
func (s Sample) describe() string {
	if len(s.Values) == 0 {
		return fmt.Sprintf("no values, %d not finished", s.Unfinished)
	}
	quantile := func(p float64, known, unknown string) string {
		if v, ok := s.quantile(p); ok {
			return fmt.Sprintf("%s %.4g", known, v)
		}
		return unknown
	}
	text := fmt.Sprintf("%d values, %s, %s, %s, from %.4g to %.4g", len(s.Values),
		quantile(0.5, "median", "median not finished"),
		quantile(0.1, "10% up to", "10th percentile not finished"),
		quantile(0.9, "90% up to", "90th percentile not finished"),
		s.Values[0], s.Values[len(s.Values)-1])
	if s.Unfinished > 0 {
		text += fmt.Sprintf(", %d not finished", s.Unfinished)
	}
	return text
}

func samplesText(spec Spec, kind string, sorted []Sample) string {
	var parts []string
	for i, s := range sorted {
		parts = append(parts, called(s.Name, "sample", i)+": "+s.describe())
	}
	return headline(spec) + fmt.Sprintf("%s of %s. ", kind, cmp.Or(spec.X.name(), "the values")) + strings.Join(parts, "; ") + "."
}
