package experiment

import (
	"fmt"

	"github.com/faultline-go/faultline/pkg/consensus/generals"
	"github.com/faultline-go/faultline/pkg/sim"
)

var byzantineQuorums = &Experiment{
	Name:  "quorums",
	About: "Message delays have no known bound: generals vote for the order that they hear and obey the order that gets a quorum of votes, while traitors vote twice or not at all.",
	Runs:  1000,
	Params: []Param{
		{Name: "nodes", Kind: Integer, Unit: "generals", Default: 4, Min: 2, Max: 200, About: "How many generals there are, including the commander and the traitors."},
		{Name: "traitors", Kind: Integer, Unit: "generals", Default: 1, Max: 199, About: "How many of them are traitors."},
		{Name: "quorum", Kind: Integer, Unit: "votes", Default: 0, Max: 200, About: "How many votes an order needs. 0: as many as there are loyal generals."},
		{Name: "attack", Kind: Choice, Choices: []string{"split", "silent"},
			About: "What the traitors do. split: the commander is one of them, and they all send votes for one order to some generals and for the other order to the rest; silent: the commander is loyal, and they send nothing."},
		{Name: "told", Kind: Integer, Unit: "generals", Default: -1, Min: -1, Max: 200, About: "With attack=split: how many loyal lieutenants are told to attack. -1: half of them."},
		{Name: "delay", Unit: "ms", Default: 20, Max: hour, About: "The mean one-way delay; delays are exponentially distributed."},
	},
	Metrics: []Metric{
		{Name: "fork", Chance: true, About: "Whether two loyal generals obey different orders."},
		{Name: "decided", Chance: true, About: "Whether all loyal generals obey some order."},
		{Name: "obeying", Unit: "generals", About: "How many loyal generals obey some order."},
		{Name: "time", Unit: "ms", About: "When the last loyal general obeys, in runs where all do."},
	},
	Perform: performQuorums,
}

func performQuorums(t *Trial) error {
	n, f, quorum := t.Int("nodes"), t.Int("traitors"), t.Int("quorum")
	if f >= n {
		return fmt.Errorf("%d of %d generals are traitors: leave at least one loyal general", f, n)
	}
	if quorum == 0 {
		quorum = n - f
	}
	c := sim.Config{Nodes: n, Link: sim.Link{Latency: sim.Exponential(t.Time("delay"))}}
	split := t.Choice("attack") == "split"
	if !split {
		for i := range f {
			c.Faults = append(c.Faults, sim.Crash(0, sim.ID(n-1-i)))
		}
	}
	told := toldToAttack(t, n, f)
	w := Must(t.World(c, func(id sim.ID) sim.Node {
		if split && int(id) < f {
			return generals.Splitter{Left: told}
		}
		return &generals.Voter{Quorum: quorum, Order: generals.Attack}
	}))
	must(w.RunUntil(nil).Err)
	measureVote(t, w.Outputs(), n-f)
	return nil
}

// toldToAttack are the first of the loyal lieutenants.
func toldToAttack(t *Trial, n, f int) sim.Group {
	told := t.Int("told")
	if told < 0 {
		told = (n - f) / 2
	}
	return group(f, min(f+told, n))
}

func measureVote(t *Trial, outs []sim.Out, loyal int) {
	t.MeasureIf("fork", differ(outs))
	t.MeasureIf("decided", len(outs) == loyal)
	t.Measure("obeying", float64(len(outs)))
	if len(outs) == loyal {
		t.Measure("time", outs[loyal-1].At.Seconds()*1000)
	}
}
