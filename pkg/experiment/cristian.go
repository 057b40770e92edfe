package experiment

import (
	"fmt"
	"math"
	"time"

	"github.com/faultline-go/faultline/pkg/clock"
	"github.com/faultline-go/faultline/pkg/sim"
)

var cristian = &Experiment{
	Name:  "cristian",
	About: "A client with a wrong clock asks a server for the time and adds half of the round trip (Cristian 1989).",
	Runs:  1000,
	Params: append(append([]Param{}, delayParams...),
		Param{Name: "samples", Kind: Integer, Default: 100, Min: 1, Max: 100_000, About: "How many times the client asks in one run."},
		Param{Name: "claimed_least", Unit: "ms", Default: -1, Min: -1, Max: hour,
			About: "The smallest one-way delay that the client assumes. -1: the true minimum."},
		Param{Name: "offset", Unit: "s", Default: 10, Max: 1e6, About: "The client's clock is up to this far ahead or behind."},
	),
	Metrics: []Metric{
		{Name: "error", Unit: "ms", About: "The mean absolute error of the client's estimates."},
		{Name: "max_error", Unit: "ms", About: "The largest error among the samples."},
		{Name: "best_error", Unit: "ms", About: "The error of the sample with the shortest round trip."},
		{Name: "bound", Unit: "ms", About: "The client's error bound, on average: half the round trip, minus the smallest delay."},
		{Name: "bound_violations", Unit: "samples", About: "How many estimates were worse than their bound."},
		{Name: "round_trip", Unit: "ms", About: "The mean round-trip time."},
	},
	Perform: performCristian,
}

func performCristian(t *Trial) error {
	law := delayOf(t)
	samples := t.Int("samples")
	w := Must(t.World(sim.Config{
		Nodes: 1, Clients: 1, Names: []string{"server", "client"},
		Link:   sim.Link{Latency: law},
		Clocks: []sim.ClockRule{{Node: 1, Clock: sim.Clock{OffsetUpTo: t.Time("offset")}}},
		Budget: sim.Budget{Events: 1000 + 10*uint64(samples)},
	}, func(id sim.ID) sim.Node {
		if id == 0 {
			return clock.Server{}
		}
		return &clock.Client{Rounds: samples, Watch: true}
	}))
	if stop := w.RunUntil(func(w *sim.World) bool { return len(w.Outputs()) == samples }); stop.Why != sim.Met {
		return fmt.Errorf("only %d of %d answers arrived (%v)", len(w.Outputs()), samples, stop.Why)
	}
	least := law.Least()
	if claimed := t.Time("claimed_least"); claimed >= 0 {
		least = claimed
	}
	measureCristian(t, w.Outputs(), least)
	return nil
}

// measureCristian judges each estimate at the moment that it was made: the
// server's clock is right, so true time is what the client should have found.
// Everything is doubled, so that half of a round trip stays a whole number.
func measureCristian(t *Trial, outputs []sim.Out, least time.Duration) {
	var errors, bounds, trips, worst, best, violations float64
	shortest := time.Duration(math.MaxInt64)
	for _, out := range outputs {
		e := out.Value.(clock.Estimate)
		trip := e.Delay()
		twice := 2*e.T3 + trip - 2*out.At
		bound := trip - 2*least
		wrong := ms(max(twice, -twice)) / 2
		if max(twice, -twice) > bound {
			violations++
		}
		if trip < shortest {
			shortest, best = trip, wrong
		}
		worst = max(worst, wrong)
		errors, bounds, trips = errors+wrong, bounds+ms(bound)/2, trips+ms(trip)
	}
	n := float64(len(outputs))
	t.Measure("error", errors/n)
	t.Measure("max_error", worst)
	t.Measure("best_error", best)
	t.Measure("bound", bounds/n)
	t.Measure("bound_violations", violations)
	t.Measure("round_trip", trips/n)
}
