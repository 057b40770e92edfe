package experiment

import (
	"time"

	"github.com/faultline-go/faultline/pkg/detector"
	"github.com/faultline-go/faultline/pkg/sim"
)

var phi = &Experiment{
	Name:  "phi",
	About: "A φ-accrual detector monitors a process until it crashes; the gaps between its heartbeats are normally distributed (Hayashibara et al. 2004).",
	Runs:  100,
	Params: []Param{
		{Name: "mean", Unit: "ms", Default: 1000, Min: 1, Max: hour, About: "The mean gap between heartbeats."},
		{Name: "sd", Unit: "ms", Default: 100, Min: 0.001, Max: hour, About: "The standard deviation of the gaps; a negative gap is replaced by 0."},
		{Name: "threshold", Default: 1, Min: 0.01, Max: 300, About: "Φ: the process is suspected when φ exceeds this."},
		{Name: "window", Kind: Integer, Default: 0, Max: 100_000,
			About: "How many gaps the detector remembers to estimate their distribution. 0: it is given the true distribution."},
		{Name: "beats", Kind: Integer, Default: 10_000, Min: 3, Max: 1_000_000, About: "How many heartbeats there are before the crash."},
	},
	Metrics: []Metric{
		{Name: "suspected", Unit: "of the gaps", share: true, About: "The share of gaps in which φ exceeded the threshold although the process was up."},
		{Name: "deadline", Unit: "ms", About: "How long after the last heartbeat φ reached the threshold."},
		{Name: "detection", Unit: "ms", About: "The time from the crash, which happens at a random moment in a gap, until the process is suspected."},
	},
	Perform: performPhi,
}

// irregular sends a given number of heartbeats with random gaps, and crashes at
// a uniformly random moment in the gap after the last one.
type irregular struct {
	gap         sim.Law
	beats, sent int64
}

// lastBeat is its output with the last heartbeat: when it will crash.
type lastBeat struct{ Crash time.Duration }

func (i *irregular) Start(env sim.Env)            { env.SetTimer("gap", env.Rand().Duration(i.gap)) }
func (i *irregular) Receive(sim.Env, sim.ID, any) {}

func (i *irregular) Timer(env sim.Env, _ string) {
	i.sent++
	env.Send(1, detector.Heartbeat{Seq: i.sent})
	if i.sent < i.beats {
		i.Start(env)
		return
	}
	gap := env.Rand().Duration(i.gap)
	env.Output(lastBeat{env.Now() + env.Rand().Duration(sim.Uniform(0, gap))})
}

func performPhi(t *Trial) error {
	mean, deviation, beats := t.Time("mean"), t.Time("sd"), t.Int("beats")
	rule := &detector.Accrual{Threshold: t.Number("threshold"), Window: t.Int("window"), First: mean}
	if rule.Window == 0 {
		rule.Mean, rule.Deviation = mean, deviation
	}
	w := Must(t.World(sim.Config{
		Nodes: 2, Names: []string{"watched", "monitor"}, Budget: sim.Budget{Events: 1000 + 10*uint64(beats)},
	}, func(id sim.ID) sim.Node {
		if id == 0 {
			return &irregular{gap: sim.Normal(mean, deviation), beats: int64(beats)}
		}
		return &detector.Monitor{Of: []sim.ID{0}, Rule: func() detector.Rule { return rule }}
	}))
	must(w.RunUntil(nil).Err)
	t.measurePhi(w.Outputs())
	return nil
}

// measurePhi counts the suspicions before the crash as mistakes; the last
// suspicion is caused by the crash.
func (t *Trial) measurePhi(outputs []sim.Out) {
	mistakes := -1.0
	var suspected, last, crash time.Duration
	for _, out := range outputs {
		switch v := out.Value.(type) {
		case detector.Suspect:
			suspected = out.At
			mistakes++
		case lastBeat:
			last, crash = out.At, v.Crash
		}
	}
	t.Measure("suspected", mistakes/float64(t.Int("beats")-1))
	t.Measure("deadline", ms(suspected-last))
	t.Measure("detection", ms(max(0, suspected-crash)))
}
