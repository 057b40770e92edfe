package experiment

import (
	"fmt"
	"math"
	"runtime"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/viewer/lines"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Trial is one run of an experiment: it provides the parameters and records the
// measurements. It panics if asked for a parameter or metric that the experiment
// does not declare.
type Trial struct {
	// Seed identifies the run.
	Seed uint64

	experiment *Experiment
	values     []Value
	used       usage // nil if nobody asks which parameters are read
	measured   []float64
	record     sim.Recording
	world      *sim.World
	latency    *latencyRun // only in consensus-latency
}

// newTrial makes a trial that measures into the given row, a value per metric.
func newTrial(e *Experiment, values []Value, seed uint64, row []float64) *Trial {
	for i := range row {
		row[i] = math.NaN()
	}
	return &Trial{Seed: seed, experiment: e, values: values, measured: row}
}

func (t *Trial) value(name string) (Param, Value) {
	i, err := t.experiment.param(name)
	if err != nil {
		panic(err)
	}
	t.used.mark(i)
	return t.experiment.Params[i], t.values[i]
}

// peek returns a number in order to validate it, which does not count as using it.
func (t *Trial) peek(name string) float64 { return t.values[Must(t.experiment.param(name))].Number }

// Number returns the value of a parameter of the kind Number.
func (t *Trial) Number(name string) float64 {
	_, v := t.value(name)
	return v.Number
}

// Int returns the value of a parameter of the kind Integer.
func (t *Trial) Int(name string) int { return int(t.Number(name)) }

// Choice returns the value of a parameter of the kind Choice, or the text of a Table.
func (t *Trial) Choice(name string) string {
	_, v := t.value(name)
	return v.Text
}

// choiceOf returns the element of the list whose String is the value of a
// Choice.
func choiceOf[T fmt.Stringer](t *Trial, name string, list []T) T {
	choice := t.Choice(name)
	return list[slices.IndexFunc(list, func(one T) bool { return one.String() == choice })]
}

// Time returns the value of a parameter with a unit of time, to the nanosecond.
func (t *Trial) Time(name string) time.Duration {
	p, v := t.value(name)
	unit, ok := units[p.Unit]
	if !ok {
		panic(fmt.Sprintf("experiment: %s has no unit of time", name))
	}
	return time.Duration(math.Round(v.Number * float64(unit)))
}

// Measure records a metric's value for this run. If a run records nothing or NaN, it has
// no value: tables and charts count it as such, and the metric's statistics leave it out.
func (t *Trial) Measure(name string, x float64) {
	i, err := t.experiment.metric(name)
	if err != nil {
		panic(err)
	}
	t.measured[i] = x
}

// Measured returns the value that Measure last recorded for a metric, or NaN if there is
// none.
func (t *Trial) Measured(name string) float64 {
	i, err := t.experiment.metric(name)
	if err != nil {
		panic(err)
	}
	return t.measured[i]
}

// MeasureIf records 1 for a metric if the condition is true, and 0 otherwise.
func (t *Trial) MeasureIf(name string, holds bool) {
	if holds {
		t.Measure(name, 1)
	} else {
		t.Measure(name, 0)
	}
}

// Rand returns a random stream for the experiment's own use, such as drawing a
// schedule of faults. The world's streams do not depend on it.
func (t *Trial) Rand() *sim.Rand { return sim.NewRand(^t.Seed) }

// World makes the run's world. It fills in the seed, and turns on recording if a
// trace is wanted. An experiment that reads its own trace must ask for recording
// in the Config.
func (t *Trial) World(c sim.Config, newNode func(sim.ID) sim.Node) (*sim.World, error) {
	c.Seed, c.Record = t.Seed, max(c.Record, t.record)
	w, err := sim.New(c, newNode)
	t.world = w
	return w, err
}

// must ends the run if something went wrong, and with it the job. Must does the
// same for a call that returns a value.
func must(err error) {
	if err != nil {
		panic(err)
	}
}

// attempt calls do, and returns a panic as an error.
func attempt(do func() error) (err error) {
	defer func() {
		switch r := recover().(type) {
		case nil:
		case runtime.Error:
			err = fmt.Errorf("panic: %w%s", r, lines.PanicPlace())
		case error:
			err = r
		default:
			err = fmt.Errorf("panic: %v%s", r, lines.PanicPlace())
		}
	}()
	return do()
}

// perform makes the run. An error in it, returned or thrown, names the seed.
func (t *Trial) perform() error {
	err := attempt(func() error {
		if err := t.experiment.Perform(t); err != nil || t.world == nil {
			return err
		}
		// Perform may have overlooked that a node has panicked. This takes no further step.
		if stop := t.world.RunUntil(func(*sim.World) bool { return true }); stop.Why == sim.Failed {
			return stop.Err
		}
		return nil
	})
	if err != nil {
		return fmt.Errorf("%s, seed %d: %w", t.experiment.Name, t.Seed, err)
	}
	return nil
}

// Trace makes one run of the experiment and returns everything that happened in
// it. If the experiment makes several worlds, this is the trace of the last one.
// If it makes none, Trace returns an error.
func Trace(name string, set Set, seed uint64) (*sim.Trace, error) {
	w, err := lastWorld(name, set, seed, true)
	if err != nil {
		return nil, err
	}
	return w.Trace(), nil
}

// Outputs makes the same run as Trace, but returns only what the processes output,
// which is much cheaper. sim.Operations turns the outputs into clients' operations.
func Outputs(name string, set Set, seed uint64) ([]sim.Out, error) {
	w, err := lastWorld(name, set, seed, false)
	if err != nil {
		return nil, err
	}
	return w.Outputs(), nil
}

// lastWorld makes one run of the experiment and returns the last world that it made.
func lastWorld(name string, set Set, seed uint64, traced bool) (*sim.World, error) {
	e, err := Find(name)
	if err != nil {
		return nil, err
	}
	values, err := e.Resolve(set)
	if err != nil {
		return nil, err
	}
	t := newTrial(e, values, seed, make([]float64, len(e.Metrics)))
	t.used = make(usage, len(e.Params))
	if traced {
		t.record = sim.Everything
	}
	if err := t.perform(); err != nil {
		return nil, err
	}
	if t.world == nil {
		return nil, fmt.Errorf("%s has no trace: it only calculates, and does not simulate any processes", e.Name)
	}
	Job{Experiment: e, Set: set, used: t.used}.warnOfUnused(values)
	return t.world, nil
}
