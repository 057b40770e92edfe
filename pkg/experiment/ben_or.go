package experiment

import (
	"fmt"

	"github.com/faultline-go/faultline/pkg/consensus/benor"
	"github.com/faultline-go/faultline/pkg/consensus/flp"
	"github.com/faultline-go/faultline/pkg/sim"
)

var benOr = &Experiment{
	Name:  "ben-or",
	About: "Processes decide between 0 and 1 using reports, proposals and coin flips; fewer than half of them may crash, and an adversary picks the order of all messages (Ben-Or 1983).",
	Runs:  10_000,
	Params: []Param{
		{Name: "nodes", Kind: Integer, Unit: "processes", Default: 3, Min: 2, Max: 50, About: "How many processes there are."},
		{Name: "faults", Kind: Integer, Unit: "processes", Default: -1, Min: -1, Max: 24, About: "How many crashes the protocol tolerates, f, which must be less than half of n; a process waits for n − f messages. -1: as many as possible."},
		{Name: "crashes", Kind: Integer, Unit: "processes", Default: 0, Max: 24, About: "How many processes actually crash, each partway through one of its first rounds."},
		{Name: "adversary", Kind: Choice, Choices: []string{"chance", "split", "flp"},
			About: "How messages are ordered. chance: randomly, one step at a time; split: an adversary reads them and delivers the rarer value first; flp: the adversary of the flp experiment, which looks ahead but cannot predict coin flips."},
		{Name: "own", Kind: Choice, Choices: []string{"travels", "at-hand"},
			About: "Whether a process's message to itself travels like any other and may arrive too late to count, or always counts. With the flp adversary it always counts."},
		{Name: "inputs", Kind: Choice, Choices: []string{"alternate", "equal"}, About: "Whether the inputs are 0, 1, 0 … or all 1."},
	},
	Metrics: []Metric{
		{Name: "first", Unit: "rounds", About: "The round in which the first process decides."},
		{Name: "last", Unit: "rounds", About: "The round in which the last surviving process decides."},
		{Name: "messages", About: "How many messages have arrived by then."},
		{Name: "disagree", Chance: true, About: "Whether two processes decide on different values."},
	},
	Perform: performBenOr,
}

func performBenOr(t *Trial) error {
	n, faults := t.Int("nodes"), t.Int("faults")
	if faults < 0 {
		faults = (n - 1) / 2
	}
	if crashes := t.Int("crashes"); 2*faults >= n || crashes > faults {
		return fmt.Errorf("nodes is %d, faults is %d and crashes is %d: keep faults below half of nodes, and crashes no larger than faults", n, faults, crashes)
	}
	c := sim.Config{Nodes: n, Timing: sim.Timing{Model: sim.Asynchronous, ToSelf: t.Choice("own") == "travels"}}
	processes := make([]*benor.Process, n)
	create := func(id sim.ID) flp.Process {
		x := 1
		if t.Choice("inputs") == "alternate" {
			x = int(id) % 2
		}
		processes[id] = benor.New(benor.Config{X: x, T: faults})
		return processes[id]
	}
	newNode := func(id sim.ID) sim.Node { return create(id) }
	var adversary sim.Adversary
	switch t.Choice("adversary") {
	case "chance":
		adversary = benor.Chance(t.Rand().Uint64())
	case "split":
		adversary = benor.Split()
	case "flp":
		a := flp.Against(create)
		adversary, newNode, c.Timing.ToSelf = a.Deliver, a.Node, false
	}
	correct := crashSome(t, &c)
	w := Must(t.World(c, newNode))
	must(w.Oppose(adversary))
	measureBenOr(t, w, processes, correct)
	return nil
}

// crashSome makes some processes crash while they are sending, and returns the
// others.
func crashSome(t *Trial, c *sim.Config) (correct sim.Group) {
	r := t.Rand()
	for i, id := range r.Perm(c.Nodes) {
		if i < t.Int("crashes") {
			c.Faults = append(c.Faults, sim.CrashAfter(0, sim.ID(id), 1+r.IntN(4*c.Nodes)))
		} else {
			correct = append(correct, sim.ID(id))
		}
	}
	return correct
}

func measureBenOr(t *Trial, w *sim.World, processes []*benor.Process, correct sim.Group) {
	decided := func(w *sim.World) bool {
		for _, id := range correct {
			if !processes[id].Decided() {
				return false
			}
		}
		return true
	}
	must(w.RunUntil(decided).Err)
	first, last := 0, 0
	for _, o := range w.Outputs() {
		round := processes[o.Node].Round()
		if last = max(last, round); first == 0 || round < first {
			first = round
		}
	}
	t.Measure("first", float64(first))
	t.Measure("last", float64(last))
	t.Measure("messages", float64(w.Stats().Delivered))
	t.MeasureIf("disagree", differ(w.Outputs()))
}
