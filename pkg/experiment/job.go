package experiment

import (
	"context"
	"fmt"
	"math"
	"runtime"
	"strings"
	"sync/atomic"

	"github.com/faultline-go/faultline/pkg/internal/system/parallel"
)

// Job is an experiment to be run many times.
type Job struct {
	Experiment *Experiment
	Set        Set
	// Axes are the parameters to sweep. Each combination of their values is a point with its
	// own Result. Without Axes there is one point.
	Axes []Axis
	// Runs is the number of runs at each point. Zero means the experiment's default.
	Runs int
	// Seed is the seed of the first run; run i of every point has Seed + i.
	Seed uint64
	// Workers is how many runs are made in parallel. Zero means one per core. The results do
	// not depend on it.
	Workers int
	// Progress, if not nil, is called with the number of finished runs and the
	// total: after each run, or about once a millisecond if runs are shorter than
	// that. Calls do not overlap.
	Progress func(done, total int)
	// Warn is told, after the last run, of each parameter that is set or swept but that no
	// run has read. If it is nil, these warnings go to standard error.
	Warn func(text string)

	used usage
}

// mostValues bounds the measurements that one job keeps in memory: 800 MB.
const mostValues = 100_000_000

// Check reports what is wrong with the job, if anything, without running it.
func (j Job) Check() error {
	_, err := j.points()
	return err
}

// Do makes all runs. It checks the job before the first run. If the context
// ends, the error is an [*Interrupted], which has the finished runs and wraps context.Cause.
// Runs that then need more than another second finish in the background, and are discarded.
func (j Job) Do(ctx context.Context) (Results, error) {
	points, err := j.points()
	if err != nil {
		return nil, err
	}
	if j.Runs == 0 {
		j.Runs = j.Experiment.Runs
	}
	j.used = make(usage, len(j.Experiment.Params))
	rows, err := j.perform(ctx, points)
	if err != nil {
		return nil, err
	}
	j.warnOfUnused(points[0])
	return j.results(points, rows), nil
}

// results summarises the rows of all runs.
func (j Job) results(points [][]Value, rows [][]float64) Results {
	results := make(Results, len(points))
	for i, values := range points {
		results[i] = newResult(j.Experiment, values, j.Seed, rows[i*j.Runs:(i+1)*j.Runs])
	}
	return results
}

// points checks the whole job and returns the parameter values of every point.
func (j Job) points() ([][]Value, error) {
	points, err := j.Experiment.points(j.Set, j.Axes)
	if err != nil {
		return nil, err
	}
	runs := j.Runs
	if runs == 0 {
		runs = j.Experiment.Runs
	}
	if runs < 1 {
		return nil, fmt.Errorf("cannot make %d runs: ask for at least one", runs)
	}
	if j.Seed > math.MaxUint64-uint64(runs) {
		return nil, fmt.Errorf("%d runs starting at seed %d would pass the largest seed: start at a lower seed", runs, j.Seed)
	}
	if values := float64(len(points)) * float64(runs) * float64(len(j.Experiment.Metrics)); values > mostValues {
		return nil, fmt.Errorf("%d points with %d runs each would need too much memory: ask for fewer at a time", len(points), runs)
	}
	return points, nil
}

// Run makes the given number of runs, with seeds starting at 1, and returns what
// they measured. Zero runs means the experiment's default.
func Run(name string, set Set, runs int) (*Result, error) {
	e, err := Find(name)
	if err != nil {
		return nil, err
	}
	results, err := Job{Experiment: e, Set: set, Runs: runs, Seed: 1}.Do(context.Background())
	if err != nil {
		return nil, err
	}
	return results[0], nil
}

// Sweep is like Run, but repeats the runs for each value of one parameter. Results.Series
// turns the results into a line for a chart.
func Sweep(name string, set Set, param string, values []float64, runs int) (Results, error) {
	e, err := Find(name)
	if err != nil {
		return nil, err
	}
	axis := Axis{Param: param}
	for _, v := range values {
		axis.Values = append(axis.Values, v)
	}
	return Job{Experiment: e, Set: set, Axes: []Axis{axis}, Runs: runs, Seed: 1}.Do(context.Background())
}

// Must returns the value, or panics with the error. It is meant for a notebook
// cell, which cannot return an error, and for an Experiment's Perform, whose run
// then fails with that error.
func Must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// perform makes the runs of all points, point by point, and returns what each
// measured. The error is that of the first run that fails, in this order.
func (j Job) perform(ctx context.Context, points [][]Value) ([][]float64, error) {
	total, width := len(points)*j.Runs, len(j.Experiment.Metrics)
	rows, values := make([][]float64, total), make([]float64, total*width)
	for i := range rows {
		rows[i] = values[i*width : (i+1)*width]
	}
	if j.delegate(ctx, points, rows) {
		return rows, nil
	}
	defer runtime.KeepAlive(newBallast())
	made, ended := make([]atomic.Bool, total), make(chan error, 1)
	progress, mute := mutable(j.Progress)
	defer mute()
	go func() {
		_, err := parallel.Each(ctx, j.Workers, total, progress, func(i int) error {
			err := j.run(points, i, rows[i])
			made[i].Store(err == nil)
			return err
		})
		ended <- err
	}()
	if err := await(ctx, ended); err != nil {
		return nil, err
	}
	if ctx.Err() != nil {
		if stopped := newInterrupted(j, rows, made, context.Cause(ctx)); stopped.Done < total {
			return nil, stopped
		}
	}
	return rows, nil
}

// run makes run number i of the whole job, and writes what it measured to row.
func (j Job) run(points [][]Value, i int, row []float64) error {
	t := newTrial(j.Experiment, points[i/j.Runs], j.seedOf(i), row)
	t.used = j.used
	return t.perform()
}

func (j Job) seedOf(run int) uint64 { return j.Seed + uint64(run%j.Runs) }

// newBallast allocates memory that is never read or written, so it costs only
// address space. The garbage collector starts when the heap has doubled. The
// worlds of a sweep are small and short-lived: without ballast it would start
// every four megabytes, thousands of times a second, and each time all workers
// would wait for each other.
func newBallast() *strings.Builder {
	var b strings.Builder
	b.Grow(64 << 20) // unlike make, a Builder does not zero its spare capacity
	return &b
}
