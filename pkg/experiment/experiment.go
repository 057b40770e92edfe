// Package experiment runs named experiments, which take parameters and measure metrics. An
// [Experiment] is a pure function of its parameters and a seed, and performs one simulated
// run. This package does the rest: it runs many seeds on all cores, sweeps parameters,
// computes confidence intervals and quantiles, and writes CSV and JSON.
//
// Start with [Run] and [Sweep], or use a [Job] for full control. [All] lists the
// experiments.
//
// Each run gives one value of a metric, or none, for example if it stalls. A [Summary] describes
// those values and counts the runs without one, and [Results.Series] shows both in a chart.
//
//	r, err := experiment.Run("retransmit", experiment.Set{"loss": 0.3}, 1000)
//	fmt.Println(r)               // a table of every metric
//	fmt.Println(r.Mean("sends")) // 2.04…
//
// A parameter that is set but that no run reads, such as the mean of a constant delay, gets
// a warning on standard error. [Consensus] compares the consensus protocols with Go values
// instead of named parameters.
//
// Run i of a job uses the job's seed plus i, and results are merged in the order of their
// seeds. A job's results are therefore the same on any number of cores, and runs from
// several machines can be combined by concatenation (see [MergeFiles]). [Job.Record] writes runs
// to a file as they finish, and can resume a job or do one shard of it.
package experiment

import (
	"fmt"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/system/convert"
)

// Experiment is a named experiment. Its function must be pure: the same
// parameters and seed give the same measurements.
type Experiment struct {
	// Name identifies it on the command line: lower case, with dashes.
	Name string
	// About says in one sentence what one run does.
	About string
	// Params are the parameters, in the order shown.
	Params []Param
	// Metrics are what a run may measure, in the order shown.
	Metrics []Metric
	// Runs is the default number of runs.
	Runs int
	// Perform makes one run: it reads the parameters from the trial and records its
	// measurements there. An error stops the whole job; see also Must. It should read a
	// parameter only where it uses it, so that setting an unused one gets a warning.
	Perform func(*Trial) error

	partitions bool // it has the partitionParams, and Perform sets Trial.latency
}

// Metric is one thing that a run measures.
type Metric struct {
	Name  string
	Unit  string // empty for a plain number
	About string // a one-sentence description
	// Chance is true if each run measures 0 or 1. The mean is then a proportion, and gets a
	// Wilson interval.
	Chance bool
	// Signed is true if the metric can be negative. Otherwise its interval ends at 0, unless a
	// run measures a negative value.
	Signed bool

	share bool // it cannot exceed 1
}

// Own holds the experiments that a program has passed to cli.MainWith, while that runs.
var Own []*Experiment

// All returns Faultline's experiments, followed by those in [Own].
func All() []*Experiment { return slices.Concat(all, Own) }

// Find returns the experiment with that name. If there is none, the error lists
// the names that exist.
func Find(name string) (*Experiment, error) {
	list := All()
	i, err := lookUp(list, func(e *Experiment) string { return e.Name }, name, "there is no experiment")
	if err != nil {
		return nil, err
	}
	return list[i], nil
}

// Metric returns the metric with that name. If there is none, the error lists
// the names that exist.
func (e *Experiment) Metric(name string) (Metric, error) {
	i, err := e.metric(name)
	if err != nil {
		return Metric{}, err
	}
	return e.Metrics[i], nil
}

func (e *Experiment) param(name string) (int, error) {
	return lookUp(e.Params, func(p Param) string { return p.Name }, name, e.Name+" has no parameter")
}

func (e *Experiment) metric(name string) (int, error) {
	return lookUp(e.Metrics, func(m Metric) string { return m.Name }, name, e.Name+" has no metric")
}

// lookUp returns the index of a name in a list. The error begins with the text
// missing and ends with the names that exist.
func lookUp[T any](list []T, nameOf func(T) string, name, missing string) (int, error) {
	if i := slices.IndexFunc(list, func(one T) bool { return nameOf(one) == name }); i >= 0 {
		return i, nil
	}
	names := convert.All(list, nameOf)
	return 0, fmt.Errorf("%s %q%s: choose from %s", missing, name, suggest(name, names), strings.Join(names, ", "))
}
