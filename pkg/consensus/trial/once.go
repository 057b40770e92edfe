package trial

import (
	"time"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Once makes a Service of servers that keep no log and serve no clients: they
// decide on one value, output it, and are judged as consensus.
type Once struct {
	// Config is the world of a seed. A server that is down at the end has failed.
	Config func(seed uint64) sim.Config
	// Proposed are the servers' inputs, as they would output them.
	Proposed []any
	// Length is how long a run takes.
	Length time.Duration
}

func (o *Once) perform(c sim.Config, newNode func(sim.ID) sim.Node) (Report, error) {
	w, err := sim.New(c, newNode)
	if err != nil {
		return Report{}, err
	}
	report := Report{Seed: c.Seed, World: w}
	if stop := w.Run(o.Length); stop.Err != nil {
		return report, stop.Err
	}
	report.Verdicts, report.Ended = o.verdicts(w), w.Now()
	if len(w.Outputs()) > 0 {
		report.Decided = 1
	}
	return report, nil
}

func (o *Once) verdicts(w *sim.World) []check.Verdict {
	d := check.Decision{Proposed: o.Proposed, Outputs: w.Outputs()}
	for id := range sim.ID(len(o.Proposed)) {
		if w.Up(id) {
			d.Correct = append(d.Correct, id)
		}
	}
	return check.Consensus(d)
}
