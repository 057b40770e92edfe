package experiment

import (
	"time"

	"github.com/faultline-go/faultline/pkg/consensus/paxos"
	"github.com/faultline-go/faultline/pkg/sim"
)

var duel = &Experiment{
	Name:  "duel",
	About: "Several Paxos proposers each try to get their own value chosen, and interrupt each other.",
	Runs:  1000,
	Params: []Param{
		{Name: "proposers", Kind: Integer, Default: 2, Min: 1, Max: 100, About: "How many processes propose; if this exceeds nodes, all of them do."},
		{Name: "nodes", Kind: Integer, Unit: "processes", Default: 3, Min: 1, Max: 100, About: "How many processes there are; each is an acceptor."},
		{Name: "delay", Unit: "ms", Default: 10, Max: hour, About: "The mean one-way delay of a message."},
		lawParam,
		{Name: "stagger", Unit: "ms", Default: 15, Max: hour, About: "How long after the previous proposer each proposer starts."},
		Param{Name: "retry", Unit: "ms", Default: 30, Min: 0.001, Max: hour, About: "The shortest time that a proposer waits before it tries a higher number."}.following(3),
		{Name: "spread", Unit: "ms", Max: hour, About: "The largest random extra wait; it is drawn again for each attempt."},
		{Name: "loss", Max: 0.99, About: "The probability that a message is lost."},
		Param{Name: "limit", Unit: "s", Default: 10, Min: 0.001, Max: 3600, About: "The run is abandoned if there is no decision after this long."}.following(1000),
		{Name: "rule", Kind: Choice, Choices: []string{"highest", "any", "own"},
			About: "Which value a proposer picks when the promises report accepted values. highest: the one with the highest number, as Paxos requires; any: the one reported last; own: its own value."},
	},
	Metrics: []Metric{
		{Name: "decided", About: "Whether all processes learn a value before the limit.", Chance: true},
		{Name: "time", Unit: "ms", About: "When the first process learns it, in runs where one does."},
		{Name: "attempts", About: "How many proposal numbers the proposers have tried."},
		{Name: "disagree", About: "Whether two processes learn different values.", Chance: true},
	},
	Perform: performDuel,
}

func performDuel(t *Trial) error {
	n, proposers := t.Int("nodes"), min(t.Int("proposers"), t.Int("nodes"))
	c := paxos.SingleConfig{
		Retry:  sim.Uniform(t.Time("retry"), t.Time("retry")+t.Time("spread")),
		Mutant: map[string]paxos.Mutant{"any": paxos.ReproposesAny, "own": paxos.ForgetsReproposal}[t.Choice("rule")],
	}
	nodes := make([]*paxos.Single, n)
	w := Must(t.World(sim.Config{Nodes: n, Link: sim.Link{Latency: lawOf(t), Loss: t.Number("loss")}}, func(id sim.ID) sim.Node {
		c := c
		if int(id) < proposers {
			c.Value, c.First = int(id)+1, time.Duration(id)*t.Time("stagger")
		}
		nodes[id] = paxos.NewSingle(c)
		return nodes[id]
	}))
	limit := t.Time("limit")
	stop := w.RunUntil(func(w *sim.World) bool { return len(w.Outputs()) == n || w.Now() >= limit })
	if stop.Err != nil {
		return stop.Err
	}
	attempts := 0
	for _, node := range nodes {
		attempts += node.Attempts()
	}
	outs := w.Outputs()
	t.MeasureIf("decided", len(outs) == n)
	t.Measure("attempts", float64(attempts))
	t.MeasureIf("disagree", differ(outs))
	if len(outs) > 0 {
		t.Measure("time", float64(outs[0].At)/float64(time.Millisecond))
	}
	return nil
}
