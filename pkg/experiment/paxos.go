package experiment

import (
	"time"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/consensus/paxos"
	"github.com/faultline-go/faultline/pkg/consensus/raft"
	"github.com/faultline-go/faultline/pkg/sim"
)

// laws are the choices of how delays vary around their mean.
var laws = []string{"constant", "exponential", "uniform"}

func lawOf(t *Trial) sim.Law {
	d := t.Time("delay")
	switch t.Choice("law") {
	case "exponential":
		return sim.Exponential(d)
	case "uniform":
		return sim.Uniform(0, 2*d)
	}
	return sim.Constant(d)
}

var lawParam = Param{Name: "law", Kind: Choice, Choices: laws, About: "How delays vary: not at all, exponentially, or uniformly from 0 to twice the mean."}

var paxosSteps = &Experiment{
	Name:  "paxos",
	About: "One client sends commands to the servers, one after the other, and no server fails.",
	Runs:  100,
	Params: []Param{
		{Name: "protocol", Kind: Choice, Choices: []string{"multi-paxos", "paxos", "raft"},
			About: "Multi-Paxos and Raft keep the same leader after the first command; Paxos runs both phases for a single command."},
		{Name: "nodes", Kind: Integer, Unit: "servers", Default: 5, Min: 1, Max: 100, About: "How many servers there are."},
		{Name: "delay", Unit: "ms", Default: 10, Min: 0.001, Max: hour, About: "The mean one-way delay of a message, including the client's messages."},
		lawParam,
		{Name: "commands", Kind: Integer, Default: 10, Min: 2, Max: 1000, About: "How many commands the client sends; always one with protocol=paxos."},
	},
	Metrics: []Metric{
		{Name: "latency", Unit: "ms", About: "The mean time from a request to its answer, not counting the first command; with protocol=paxos, the time for the only command."},
		{Name: "delays", Unit: "one-way delays", About: "The same time as a multiple of the delay."},
		{Name: "messages", Unit: "per command", About: "The mean number of messages between servers needed to decide each of these commands; messages that only announce the decision are not counted."},
		{Name: "first_messages", About: "Messages between servers until the first answer, including the leader election or phase 1."},
	},
	Perform: performPaxos,
}

func performPaxos(t *Trial) error {
	n, commands := t.Int("nodes"), 1
	if t.Choice("protocol") != "paxos" {
		commands = t.Int("commands")
	}
	w := Must(t.World(sim.Config{
		Nodes: n, Clients: 1, Link: sim.Link{Latency: lawOf(t)}, Record: sim.Everything,
	}, func(id sim.ID) sim.Node {
		if int(id) == n && t.Choice("protocol") == "paxos" {
			return singleClient(t)
		}
		if int(id) == n {
			return clientOf(t, uint64(commands))
		}
		return serverOf(t, id)
	}))
	returned := func(w *sim.World) bool {
		outs := w.Outputs()
		if len(outs) == 0 {
			return false
		}
		r, ok := outs[len(outs)-1].Value.(sim.Return)
		return ok && r.Op == uint64(commands)
	}
	must(w.RunUntil(returned).Err)
	measureSteps(t, sim.Operations(w.Outputs()), w.Trace())
	return nil
}

// measureSteps reads off what each command took.
func measureSteps(t *Trial, operations []sim.Operation, trace *sim.Trace) {
	steady := operations
	if len(operations) > 1 {
		steady = operations[1:]
	}
	sum := time.Duration(0)
	for _, o := range steady {
		sum += o.Latency()
	}
	mean := float64(sum) / float64(len(steady))
	first, late := 0, 0
	for _, e := range trace.Events {
		if _, news := e.Value.(paxos.Chosen); e.Kind != sim.EventSend || news || int(e.Node) >= trace.Servers || int(e.Peer) >= trace.Servers {
			continue
		}
		if e.At <= operations[0].Returned {
			first++
		}
		if e.At >= steady[0].Invoked {
			late++
		}
	}
	t.Measure("latency", mean/float64(time.Millisecond))
	t.Measure("delays", mean/float64(t.Time("delay")))
	t.Measure("messages", float64(late)/float64(len(steady)))
	t.Measure("first_messages", float64(first))
}

// clientOf makes a client that asks server 0, and retries only after a very long
// wait.
func clientOf(t *Trial, commands uint64) *sim.Client {
	return &sim.Client{Operations: commands, Answer: consensus.Answered, Timeout: 200 * t.Time("delay"), Request: func(op uint64) any {
		return consensus.Request{Op: op, Command: consensus.Add{Key: "x", Amount: 1}}
	}}
}

// singleClient makes a client that asks single-decree Paxos to choose one value.
func singleClient(t *Trial) *sim.Client {
	c := clientOf(t, 1)
	c.Request = func(op uint64) any { return paxos.Propose{Value: op} }
	c.Answer = func(message any) (op uint64, answer any, ok bool) {
		m, ok := message.(paxos.Chosen)
		return 1, m.Value, ok
	}
	return c
}

// serverOf makes server 0 the permanent leader: no other server ever times out.
func serverOf(t *Trial, id sim.ID) sim.Node {
	const never = 1000 * time.Hour
	first := never
	if id == 0 {
		first = 20 * t.Time("delay")
	}
	switch t.Choice("protocol") {
	case "paxos":
		return paxos.NewSingle(paxos.SingleConfig{Retry: sim.Constant(never)})
	case "raft":
		return consensus.NewServer(&consensus.Store{}, false, func(app consensus.ReadApplication) consensus.Log {
			return raft.New(raft.Config{ElectionMin: first, Heartbeat: never}, app)
		})
	}
	return consensus.NewServer(&consensus.Store{}, false, func(app consensus.ReadApplication) consensus.Log {
		return paxos.New(paxos.Config{Timeout: never, Heartbeat: never, Eager: id == 0}, app)
	})
}
