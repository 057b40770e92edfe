package chart

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/library/stats"
)

// Sample is a list of measured values, one per run, in any order.
type Sample struct {
	// Name is the entry in the legend. A sample without a name has no entry.
	Name string
	// Values are the results of the runs that finished. There must be at least one.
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

func checkSamples(kind string, spec Spec, samples []Sample) error {
	if err := spec.check(); err != nil {
		return fmt.Errorf("%s: %w", kind, err)
	}
	if len(samples) == 0 {
		return fmt.Errorf("%s: there is no sample: give at least one", kind)
	}
	for i, s := range samples {
		if len(s.Values) == 0 {
			return fmt.Errorf("%s: sample %s has no values: give at least one", kind, named(s.Name, i))
		}
		if s.Unfinished < 0 {
			return fmt.Errorf("%s: sample %s has %d unfinished runs: give 0 or more", kind, named(s.Name, i), s.Unfinished)
		}
		for k, v := range s.Values {
			if err := spec.X.admits(v); err != nil {
				return fmt.Errorf("%s: sample %s: value %d %w", kind, named(s.Name, i), k, err)
			}
		}
	}
	return nil
}

func samplesText(spec Spec, kind string, samples []Sample) string {
	var parts []string
	for i, s := range samples {
		sorted := slices.Sorted(slices.Values(s.Values))
		part := fmt.Sprintf("%s: %d values, median %.4g, 10%% up to %.4g, 90%% up to %.4g, from %.4g to %.4g",
			called(s.Name, "sample", i), len(sorted), stats.Quantile(sorted, 0.5), stats.Quantile(sorted, 0.1), stats.Quantile(sorted, 0.9), sorted[0], sorted[len(sorted)-1])
		if s.Unfinished > 0 {
			part += fmt.Sprintf(", %d not finished", s.Unfinished)
		}
		parts = append(parts, part)
	}
	return headline(spec) + fmt.Sprintf("%s of %s. ", kind, cmp.Or(spec.X.name(), "the values")) + strings.Join(parts, "; ") + "."
}
