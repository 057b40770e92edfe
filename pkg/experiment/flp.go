package experiment

import (
	"errors"

	"github.com/faultline-go/faultline/pkg/consensus/benor"
	"github.com/faultline-go/faultline/pkg/consensus/flp"
	"github.com/faultline-go/faultline/pkg/sim"
)

var flpAdversary = &Experiment{
	Name:  "flp",
	About: "An adversary delivers every message and crashes no process, yet keeps a deterministic protocol from deciding (Fischer, Lynch and Paterson 1985). The protocol is Ben-Or's with the coin flips fixed in advance, so each seed gives a different protocol.",
	Runs:  20,
	Params: []Param{
		{Name: "steps", Kind: Integer, Unit: "events", Default: 1000, Min: 1, Max: 1_000_000, About: "How many events the adversary orders before it gives up."},
		{Name: "nodes", Kind: Integer, Unit: "processes", Default: 3, Min: 3, Max: 7, About: "How many processes there are; the protocol tolerates crashes of fewer than half, but none crashes."},
		{Name: "coins", Kind: Choice, Choices: []string{"known", "secret"}, About: "Whether the coin flips are fixed in advance, or unknown until they happen, which makes the protocol randomised."},
		{Name: "fair", Kind: Integer, Unit: "events", Default: 500, Min: 10, Max: 10_000, About: "Every message must arrive within this many events; otherwise the run fails."},
	},
	Metrics: []Metric{
		{Name: "undecided", Chance: true, About: "Whether no process has decided when the adversary gives up."},
		{Name: "disagree", Chance: true, About: "Whether two processes decide on different values, before or after the adversary gives up."},
		{Name: "waited", Unit: "events", About: "The longest time that a message was in transit while the adversary was in control."},
		{Name: "decided", Unit: "events", About: "When the first process decided, if one did while the adversary was in control."},
		{Name: "released", Unit: "events", About: "How many more events it takes for all processes to decide once messages arrive in the order they were sent."},
	},
	Perform: performFLP,
}

func performFLP(t *Trial) error {
	n := t.Int("nodes")
	ones := undecidedInputs(t, n)
	a := flp.Against(t.flpProcess(n, ones))
	w := Must(t.World(sim.Config{Nodes: n, Timing: sim.Timing{Model: sim.Asynchronous, Fair: uint64(t.Int("fair"))}}, a.Node))
	given := uint64(t.Int("steps"))
	must(w.Oppose(func(pending []sim.Pending) int {
		if w.Steps() >= given {
			return 0
		}
		return a.Deliver(pending)
	}))
	must(w.RunUntil(func(w *sim.World) bool { return w.Steps() >= given }).Err)
	outputs := w.Outputs()
	t.MeasureIf("undecided", len(outputs) == 0)
	t.Measure("waited", float64(a.Waited))
	if len(outputs) > 0 {
		t.Measure("decided", float64(outputs[0].Step))
	}
	must(w.RunUntil(func(w *sim.World) bool { return len(w.Outputs()) == n }).Err)
	t.Measure("released", float64(w.Steps()-min(given, w.Steps())))
	t.MeasureIf("disagree", differ(w.Outputs()))
	return nil
}

// flpProcess makes the processes, of which the first few have the input 1.
func (t *Trial) flpProcess(n, ones int) func(sim.ID) flp.Process {
	c := benor.Config{T: (n - 1) / 2}
	if t.Choice("coins") == "known" {
		c.Coin = benor.Tape(t.Seed)
	}
	return func(id sim.ID) flp.Process {
		c := c
		if int(id) < ones {
			c.X = 1
		}
		return benor.New(c)
	}
}

// undecidedInputs returns how many processes must have the input 1 for both
// decisions to remain possible.
func undecidedInputs(t *Trial, n int) int {
	for ones := 1; ones < n; ones++ {
		if flp.Bivalent(n, t.flpProcess(n, ones)) {
			return ones
		}
	}
	panic(errors.New("found no inputs that leave both decisions possible: try another seed"))
}
