package experiment

import (
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/broadcast"
	"github.com/faultline-go/faultline/pkg/sim"
)

var broadcasting = &Experiment{
	Name:  "broadcast",
	About: "One process broadcasts a value while some processes fail by crashing, omitting messages or lying (Bracha 1987).",
	Runs:  1000,
	Params: []Param{
		{Name: "protocol", Kind: Choice, Choices: []string{"best-effort", "eager", "consistent", "bracha"}, About: "How the value is broadcast."},
		{Name: "failure", Kind: Choice, Choices: []string{"none", "crash", "omission", "byzantine", "silent"},
			About: "What the faulty processes do. crash: stop after some of their sends; omission: drop messages at random; byzantine: tell each process one of two values; silent: send nothing."},
		{Name: "nodes", Kind: Integer, Unit: "processes", Default: 4, Min: 2, Max: 100, About: "How many processes there are."},
		{Name: "faulty", Kind: Integer, Unit: "processes", Default: 1, Max: 99, About: "How many of them fail; at least one stays correct."},
		{Name: "tolerate", Kind: Integer, Unit: "processes", Default: -1, Min: -1, Max: 99,
			About: "How many faulty processes the protocols consistent and bracha are set up to tolerate. -1: the most that n > 3f allows."},
		{Name: "sender", Kind: Choice, Choices: []string{"faulty", "correct"}, About: "Whether the sender is faulty or correct; if no process is faulty, it is correct."},
		{Name: "omit", Default: 0.5, Max: 1, About: "The probability that a process with omission failures drops a message that it should send."},
		{Name: "delay", Unit: "ms", Default: 20, Max: hour, About: "The mean of the exponentially distributed one-way delay; 1 ms is added to every delay."},
	},
	Metrics: []Metric{
		{Name: "disagree", About: "Whether correct processes deliver different values, or only some of them deliver.", Chance: true},
		{Name: "differ", About: "Whether two correct processes deliver different values.", Chance: true},
		{Name: "some", About: "Whether some correct processes deliver and others never do.", Chance: true},
		{Name: "stuck", About: "Whether the sender is correct but some correct process never delivers its value.", Chance: true},
		{Name: "messages", About: "How many messages are sent."},
	},
	Perform: performBroadcast,
}

// betrayal says which processes fail in a run: those with the lowest IDs. The
// last process is always correct. Traitors tell the truth to the processes in
// left.
type betrayal struct {
	faulty, correct, left sim.Group
	sender                sim.ID
}

func betrayalOf(t *Trial, r *sim.Rand) (b betrayal) {
	n := t.Int("nodes")
	bad := 0
	if t.Choice("failure") != "none" {
		bad = min(t.Int("faulty"), n-1)
	}
	for id := range sim.ID(n) {
		if int(id) < bad {
			b.faulty = append(b.faulty, id)
			continue
		}
		b.correct = append(b.correct, id)
		if r.Bool(0.5) {
			b.left = append(b.left, id)
		}
	}
	if t.Choice("sender") == "correct" {
		b.sender = sim.ID(n - 1)
	}
	return b
}

// faults returns the faults of the faulty processes. Lies are not among them:
// the nodes themselves tell those.
func (b betrayal) faults(t *Trial, r *sim.Rand) (faults []sim.Fault) {
	for _, id := range b.faulty {
		switch t.Choice("failure") {
		case "crash":
			faults = append(faults, sim.CrashAfter(0, id, 1+r.IntN(t.Int("nodes")-1)))
		case "omission":
			faults = append(faults, sim.OmitSend(0, id, t.Number("omit")))
		case "silent":
			faults = append(faults, sim.Crash(0, id))
		}
	}
	return faults
}

func performBroadcast(t *Trial) error {
	r := t.Rand()
	b := betrayalOf(t, r)
	n := t.Int("nodes")
	c := sim.Config{
		Nodes:    n,
		Link:     sim.Link{Latency: sim.Exponential(t.Time("delay")).Plus(time.Millisecond)},
		Requests: []sim.Request{{To: b.sender, Message: broadcast.Say{Value: "attack"}}},
		Faults:   b.faults(t, r),
		Budget:   sim.Budget{Events: 1000 + 20*uint64(n)*uint64(n)},
	}
	w := Must(t.World(c, func(id sim.ID) sim.Node {
		if t.Choice("failure") == "byzantine" && slices.Contains(b.faulty, id) {
			return &broadcast.Traitor{Left: b.left, Friends: b.faulty, Truth: "attack", Lie: "retreat"}
		}
		return protocolOf(t)
	}))
	must(w.RunUntil(nil).Err)
	broken := broadcast.Broken(w.Outputs(), c.Requests, b.correct)
	t.MeasureIf("disagree", !broadcast.Agreed(broken))
	t.MeasureIf("differ", slices.Contains(broken, broadcast.Consistency))
	t.MeasureIf("some", slices.Contains(broken, broadcast.Totality))
	t.MeasureIf("stuck", slices.Contains(broken, broadcast.Validity))
	t.Measure("messages", float64(w.Stats().Sent))
	return nil
}

func protocolOf(t *Trial) sim.Node {
	switch t.Choice("protocol") {
	case "best-effort":
		return &broadcast.BestEffort{}
	case "eager":
		return &broadcast.Eager{}
	}
	f := t.Int("tolerate")
	if f < 0 {
		f = (t.Int("nodes") - 1) / 3
	}
	if t.Choice("protocol") == "consistent" {
		return &broadcast.Consistent{F: f}
	}
	return &broadcast.Bracha{F: f}
}
