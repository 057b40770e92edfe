package experiment

import (
	"time"

	"github.com/faultline-go/faultline/pkg/detector"
	"github.com/faultline-go/faultline/pkg/sim"
)

var nfds = &Experiment{
	Name:  "nfd-s",
	About: "Chen's failure detector NFD-S monitors a process over a lossy link until the process crashes: how often and for how long is it wrong, and how quickly does it detect the crash (Chen, Toueg and Aguilera 2002)?",
	Runs:  100,
	Params: []Param{
		{Name: "eta", Unit: "s", Default: 1, Min: 0.001, Max: 1e6, About: "η, the time between heartbeats."},
		{Name: "loss", Default: 0.01, Max: 1, About: "The probability that a heartbeat is lost, independently of the others."},
		{Name: "delay_mean", Unit: "s", Default: 0.02, Max: 1e6, About: "The mean delay of a heartbeat; delays are exponentially distributed."},
		{Name: "delta", Unit: "s", Default: 0.5, Max: 1e6, About: "δ, how long the detector waits for a heartbeat, counted from when it was sent."},
		{Name: "beats", Kind: Integer, Default: 10_000, Min: 1, Max: 1_000_000, About: "How many heartbeats there are before the crash."},
	},
	Metrics: []Metric{
		{Name: "recurrence", Unit: "s", About: "The time from the start of one mistake to the start of the next, T_MR."},
		{Name: "duration", Unit: "s", About: "How long a mistake lasts, T_M."},
		{Name: "accuracy", share: true, About: "The share of the time during which the detector is right, P_A."},
		{Name: "wrong", share: true, About: "The share of the time during which it is wrong, 1 − P_A."},
		{Name: "mistakes", About: "How many times the detector starts to suspect the process while it is up."},
		{Name: "detection", Unit: "s", About: "The time from the crash, which happens at a random moment, until the process is suspected permanently, T_D."},
	},
	Perform: performNFDS,
}

// performNFDS starts measuring after ten heartbeats, when the start of the run
// no longer has any effect.
func performNFDS(t *Trial) error {
	eta, delta, beats := t.Time("eta"), t.Time("delta"), t.Int("beats")
	crash := eta*time.Duration(beats+10) + t.Rand().Duration(sim.Uniform(1, eta))
	w := Must(t.World(sim.Config{
		Nodes: 2, Names: []string{"watched", "monitor"},
		Link:   sim.Link{Latency: sim.Exponential(t.Time("delay_mean")), Loss: t.Number("loss")},
		Faults: []sim.Fault{sim.Crash(crash, 0)},
		Budget: sim.Budget{Events: 1000 + 10*uint64(beats)},
	}, func(id sim.ID) sim.Node {
		if id == 0 {
			return &detector.Heart{Every: eta}
		}
		return &detector.Monitor{Rule: func() detector.Rule { return &detector.NFDS{Eta: eta, Delta: delta} }}
	}))
	must(w.RunUntil(nil).Err)
	q := detector.QualityOf(w.Outputs(), 1, 0, false, 10*eta, crash)
	if q.Mistakes > 1 {
		t.Measure("recurrence", q.Recurrence.Seconds())
		t.Measure("duration", q.Duration.Seconds())
	}
	t.Measure("accuracy", q.Accuracy)
	t.Measure("wrong", 1-q.Accuracy)
	t.Measure("mistakes", float64(q.Mistakes))
	if took, detected := detector.DetectionOf(w.Outputs(), 1, 0, crash); detected {
		t.Measure("detection", took.Seconds())
	}
	return nil
}
