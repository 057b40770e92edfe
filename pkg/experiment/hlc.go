package experiment

import (
	"time"

	"github.com/faultline-go/faultline/pkg/clock"
)

var hlc = &Experiment{
	Name:   "hlc",
	About:  "Processes whose clocks differ send each other messages at random and stamp every event with a hybrid logical clock (Kulkarni et al. 2014).",
	Runs:   200,
	Params: graphParams,
	Metrics: []Metric{
		{Name: "lead", Unit: "ms", About: "The furthest that a timestamp was ahead of its process's clock: max(l − pt)."},
		{Name: "skew", Unit: "ms", About: "The largest difference between any two clocks: the paper's ε."},
		{Name: "lead_violations", Unit: "events", About: "How many timestamps were behind their process's clock, or more than ε ahead of it."},
		{Name: "order_violations", Unit: "pairs", About: "How many pairs there are in which e happened before f but HLC(e) is not less than HLC(f)."},
		{Name: "clock_violations", Unit: "pairs", About: "The same count, using the processes' physical clocks instead of the HLC."},
		{Name: "ordered", Unit: "pairs", About: "How many pairs there are in which one event happened before the other."},
		{Name: "counter", About: "The largest counter c."},
	},
	Perform: performHLC,
}

func performHLC(t *Trial) error {
	events, past, apart := scribes(t)
	var lead time.Duration
	var leads, wrong, clocks, ordered float64
	var counter uint64
	for i, e := range events {
		ahead := e.Hybrid.L - e.Clock
		lead, counter = max(lead, ahead), max(counter, e.Hybrid.C)
		if ahead < 0 || ahead > apart {
			leads++
		}
		for _, f := range events[i+1:] {
			// An event of the trace never happened before an earlier one.
			if past.Order(e.index, f.index) != clock.Before {
				continue
			}
			ordered++
			if !e.Hybrid.Before(f.Hybrid) {
				wrong++
			}
			if e.Clock >= f.Clock {
				clocks++
			}
		}
	}
	t.Measure("lead", ms(lead))
	t.Measure("skew", ms(apart))
	t.Measure("lead_violations", leads)
	t.Measure("order_violations", wrong)
	t.Measure("clock_violations", clocks)
	t.Measure("ordered", ordered)
	t.Measure("counter", float64(counter))
	return nil
}
