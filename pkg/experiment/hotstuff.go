package experiment

import (
	"fmt"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/consensus/hotstuff"
	"github.com/faultline-go/faultline/pkg/sim"
)

var hotStuff = &Experiment{
	Name:  "hotstuff",
	About: "One client sends commands to HotStuff, one after the other, while some servers stay silent, even when it is their turn to lead.",
	Runs:  20,
	Params: []Param{
		{Name: "protocol", Kind: Choice, Choices: []string{"basic", "chained"}, About: "basic: a view runs all phases; chained: a view runs one phase, which also serves as a later phase for the preceding proposals."},
		{Name: "nodes", Kind: Integer, Unit: "servers", Default: 4, Min: 1, Max: 100, About: "How many servers there are."},
		{Name: "faulty", Kind: Integer, Unit: "servers", Max: 99, About: "How many of them stay silent, even as leader."},
		{Name: "term", Kind: Integer, Unit: "views", Max: 1000, About: "How many views in a row a server leads. 0: one view with basic, eight with chained."},
		{Name: "delay", Unit: "ms", Default: 10, Min: 0.001, Max: hour, About: "The mean one-way delay of a message, including the client's messages."},
		lawParam,
		Param{Name: "timeout", Unit: "ms", Default: 500, Min: 0.001, Max: hour, About: "How long a server waits before it abandons a view; this doubles after each failed view."}.following(50),
		{Name: "commands", Kind: Integer, Default: 10, Min: 2, Max: 1000, About: "How many commands the client sends."},
	},
	Metrics: []Metric{
		{Name: "messages", Unit: "per node", About: "Messages between servers per proposal (a node of the tree), counted from the second view to the last view with a command."},
		{Name: "latency", Unit: "ms", About: "The mean time from a request to its answer, not counting the first command."},
		{Name: "delays", Unit: "one-way delays", About: "The same time as a multiple of the delay."},
		{Name: "stalled", Chance: true, About: "Whether 100 timeouts passed without an answer."},
	},
	Perform: performHotStuff,
}

func performHotStuff(t *Trial) error {
	n, commands := t.Int("nodes"), t.Int("commands")
	if t.Int("faulty") >= n {
		return fmt.Errorf("all %d servers are silent: set faulty to less than nodes", n)
	}
	w := Must(t.World(sim.Config{Nodes: n, Clients: 1, Link: sim.Link{Latency: lawOf(t)}, Record: sim.Everything}, func(id sim.ID) sim.Node {
		if int(id) == n {
			return quorumClient(n, clientOf(t, uint64(commands)))
		}
		return hotStuffServer(t, id)
	}))
	answered := untilAnswered(w, commands, 100*t.Time("timeout"))
	if t.MeasureIf("stalled", !answered); !answered {
		return nil
	}
	must(w.Run(20 * t.Time("delay")).Err) // for the remaining messages about the last command
	measureLatency(t, w)
	t.Measure("messages", perNode(w.Trace()))
	return nil
}

func hotStuffServer(t *Trial, id sim.ID) sim.Node {
	c := hotstuff.Config{Chained: t.Choice("protocol") == "chained", Term: t.Int("term"), Timeout: t.Time("timeout")}
	server := consensus.NewServer(&consensus.Store{}, false, func(app consensus.ReadApplication) consensus.Log { return hotstuff.New(c, app) })
	if int(id) >= t.Int("nodes")-t.Int("faulty") {
		return sim.SilenceAll(server)
	}
	return server
}

// perNode counts what servers sent to each other, by views, and divides it by
// the number of proposals.
func perNode(trace *sim.Trace) float64 {
	sent, proposed, end := map[uint64]int{}, map[uint64]bool{}, uint64(0)
	for _, e := range trace.Events {
		if e.Kind != sim.EventSend || int(e.Node) >= trace.Servers || int(e.Peer) >= trace.Servers {
			continue
		}
		switch m := e.Value.(type) {
		case hotstuff.Msg:
			sent[m.View]++
			proposed[m.View] = proposed[m.View] || m.Node.View == m.View
			if len(m.Node.Commands) > 0 {
				end = max(end, m.View)
			}
		case hotstuff.Vote:
			sent[m.View]++
		case hotstuff.Wish:
			sent[m.At]++
		}
	}
	messages, nodes := 0, 0
	for view := uint64(2); view <= end; view++ {
		messages += sent[view]
		if proposed[view] {
			nodes++
		}
	}
	return float64(messages) / float64(nodes)
}
