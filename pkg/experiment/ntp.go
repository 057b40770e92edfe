package experiment

import (
	"fmt"
	"math"

	"github.com/faultline-go/faultline/pkg/clock"
	"github.com/faultline-go/faultline/pkg/sim"
)

var ntp = &Experiment{
	Name:  "ntp",
	About: "A client estimates the error of its clock from several exchanges with a server, using the exchange with the smallest delay (RFC 5905).",
	Runs:  1000,
	Params: append(append([]Param{}, delayParams...),
		Param{Name: "out", Unit: "ms", Max: hour, About: "Added to every delay on the way to the server."},
		Param{Name: "back", Unit: "ms", Max: hour, About: "Added to every delay on the way back."},
		Param{Name: "samples", Kind: Integer, Default: clock.Stages, Min: 1, Max: 1000, About: "The client uses the best of this many exchanges. 1: no filtering."},
		Param{Name: "rounds", Kind: Integer, Default: 20, Min: 1, Max: 100_000, About: "How many estimates the client makes in one run."},
		Param{Name: "gap", Unit: "s", Max: 1e5, About: "The pause between two exchanges; in NTP it is 64 s or more."},
		Param{Name: "work", Unit: "ms", Max: hour, About: "How long the server takes to answer; it reports this time, so the results should not depend on it."},
		Param{Name: "rate_ppm", Unit: "ppm", Min: -100_000, Max: 100_000, About: "The rate error of the client's clock, which makes older exchanges less accurate."},
		Param{Name: "offset", Unit: "s", Default: 10, Max: 1e6, About: "At the start, the client's clock is up to this far ahead or behind."},
	),
	Metrics: []Metric{
		{Name: "error", Unit: "ms", About: "The mean absolute error of the estimates."},
		{Name: "bias", Unit: "ms", Signed: true, About: "The mean signed error: the part that no number of samples can remove."},
		{Name: "max_error", Unit: "ms", About: "The largest error of an estimate."},
		{Name: "delay", Unit: "ms", About: "The mean round-trip delay of the exchanges that the client uses."},
	},
	Perform: performNTP,
}

func performNTP(t *Trial) error {
	law := delayOf(t)
	rounds, samples := t.Int("rounds"), t.Int("samples")
	rate := sim.Rate(math.Round(t.Number("rate_ppm") * float64(sim.PPM)))
	w := Must(t.World(sim.Config{
		Nodes: 1, Clients: 1, Names: []string{"server", "client"},
		Links: []sim.LinkRule{
			{From: 1, To: 0, Link: sim.Link{Latency: law.Plus(t.Time("out"))}},
			{From: 0, To: 1, Link: sim.Link{Latency: law.Plus(t.Time("back"))}},
		},
		Clocks: []sim.ClockRule{{Node: 1, Clock: sim.Clock{OffsetUpTo: t.Time("offset"), Rate: rate}}},
		Budget: sim.Budget{Events: 1000 + 10*uint64(rounds)*uint64(samples)},
	}, func(id sim.ID) sim.Node {
		if id == 0 {
			return clock.Server{Work: sim.Constant(t.Time("work"))}
		}
		return &clock.Client{Samples: samples, Rounds: rounds, Gap: t.Time("gap"), Every: t.Time("gap"), Watch: true}
	}))
	if stop := w.RunUntil(func(w *sim.World) bool { return len(w.Outputs()) == rounds }); stop.Why != sim.Met {
		return fmt.Errorf("only %d of %d estimates were made (%v)", len(w.Outputs()), rounds, stop.Why)
	}
	measureNTP(t, w.Outputs())
	return nil
}

// measureNTP judges where the clock would be if it were corrected; the server's
// clock is true time.
func measureNTP(t *Trial, outputs []sim.Out) {
	var sum, signed, worst, delay float64
	for _, out := range outputs {
		e := out.Value.(clock.Estimate)
		wrong := ms(e.Clock + e.Offset() - out.At)
		sum, signed, worst = sum+math.Abs(wrong), signed+wrong, max(worst, math.Abs(wrong))
		delay += ms(e.Delay())
	}
	n := float64(len(outputs))
	t.Measure("error", sum/n)
	t.Measure("bias", signed/n)
	t.Measure("max_error", worst)
	t.Measure("delay", delay/n)
}
