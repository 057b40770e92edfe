package experiment

import (
	"time"

	"github.com/faultline-go/faultline/pkg/consensus/paxos"
	"github.com/faultline-go/faultline/pkg/sim"
)

var fastPaxos = &Experiment{
	Name:  "fast-paxos",
	About: "In Fast Paxos, several proposers send their values straight to the acceptors at the same time (Lamport 2006).",
	Runs:  10_000,
	Params: []Param{
		{Name: "nodes", Kind: Integer, Unit: "acceptors", Default: 4, Min: 1, Max: 100, About: "How many acceptors there are."},
		{Name: "proposers", Kind: Integer, Default: 2, Min: 1, Max: 100, About: "How many proposers there are, each with its own value."},
		{Name: "delay", Unit: "ms", Default: 10, Min: 0.001, Max: hour, About: "The mean one-way delay of a message."},
		{Name: "law", Kind: Choice, Choices: []string{"exponential", "uniform", "constant"},
			About: "How delays vary: exponentially, uniformly from 0 to twice the mean, or not at all."},
		{Name: "recovery", Kind: Choice, Choices: []string{"coordinated", "timeout"},
			About: "How a collision is resolved: by the coordinator as soon as it sees it, or by the first acceptor that times out."},
		Param{Name: "patience", Unit: "ms", Default: 100, Min: 0.001, Max: hour, About: "An acceptor waits for a decision for between one and two times this long, and then runs a classic round."}.following(10),
	},
	Metrics: []Metric{
		{Name: "quorum", Unit: "acceptors", About: "How many acceptors form a fast quorum."},
		{Name: "collided", About: "Whether no value gets the votes of a fast quorum.", Chance: true},
		{Name: "time", Unit: "ms", About: "The time from the proposals until the first acceptor learns the chosen value."},
		{Name: "delays", Unit: "one-way delays", About: "The same time as a multiple of the delay."},
		{Name: "disagree", About: "Whether two acceptors learn different values.", Chance: true},
	},
	Perform: performFastPaxos,
}

// suggester is a proposer: it sends its value to every acceptor.
type suggester struct{ value, acceptors int }

func (suggester) Receive(sim.Env, sim.ID, any) {}
func (suggester) Timer(sim.Env, string)        {}
func (s suggester) Start(env sim.Env) {
	for id := range sim.ID(s.acceptors) {
		env.Send(id, paxos.Suggest{Value: s.value})
	}
}

func performFastPaxos(t *Trial) error {
	n := t.Int("nodes")
	patience := t.Time("patience")
	nodes := make([]*paxos.Fast, n)
	w := Must(t.World(sim.Config{Nodes: n, Clients: t.Int("proposers"), Link: sim.Link{Latency: lawOf(t)}}, func(id sim.ID) sim.Node {
		if int(id) >= n {
			return suggester{int(id) - n + 1, n}
		}
		nodes[id] = paxos.NewFast(paxos.FastConfig{Retry: sim.Uniform(patience, 2*patience), Recover: t.Choice("recovery") == "coordinated"})
		return nodes[id]
	}))
	must(w.RunUntil(func(w *sim.World) bool { return len(w.Outputs()) == n }).Err)
	votes, most := map[any]int{}, 0
	for _, node := range nodes {
		if v := node.Vote(); v != nil {
			votes[v]++
			most = max(most, votes[v])
		}
	}
	outs := w.Outputs()
	t.Measure("quorum", float64(paxos.FastQuorum(n)))
	t.MeasureIf("collided", most < paxos.FastQuorum(n))
	t.Measure("time", float64(outs[0].At)/float64(time.Millisecond))
	t.Measure("delays", float64(outs[0].At)/float64(t.Time("delay")))
	t.MeasureIf("disagree", differ(outs))
	return nil
}
