package experiment

import (
	"fmt"
	"time"

	checks "github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/internal/library/stats"
	"github.com/faultline-go/faultline/pkg/internal/system/convert"
	"github.com/faultline-go/faultline/pkg/register"
	"github.com/faultline-go/faultline/pkg/sim"
)

var capTheorem = &Experiment{
	Name:  "cap",
	About: "Clients read and write a replicated register, and for a while the network is partitioned in two (Gilbert & Lynch 2002).",
	Runs:  200,
	Params: []Param{
		{Name: "mode", Kind: Choice, Choices: []string{"cp", "ap"},
			About: "The register: cp is atomic (ABD), ap answers from the nearest copy and lets the last writer win (Dynamo)."},
		{Name: "nodes", Kind: Integer, Default: 5, Min: 2, Max: 25, About: "How many servers have a copy."},
		{Name: "split", Kind: Integer, Default: 3, Min: 1, Max: 24, About: "How many servers are on the first side of the partition."},
		{Name: "partition_share", Default: .5, Max: .9, About: "The share of the run during which the network is partitioned; the partition is in the middle of the run."},
		{Name: "duration", Unit: "s", Default: 10, Min: 1, Max: 3600, About: "How long the clients keep sending requests."},
		{Name: "clients", Kind: Choice, Choices: []string{"uniform", "pair"},
			About: "uniform: every server has a client, and all behave alike; pair: one write at one server and, once it has finished or timed out, one read at another, both during the partition."},
		{Name: "writer", Kind: Integer, Max: 24, About: "With clients=pair: the server that receives the write; servers are numbered from 0, starting on the first side."},
		{Name: "reader", Kind: Integer, Max: 24, About: "With clients=pair: the server that receives the read."},
		{Name: "rate", Unit: "per s", Default: 5, Min: .1, Max: 1000, About: "With clients=uniform: how many operations a client starts per second, at random moments."},
		{Name: "writes", Default: .3, Max: 1, About: "With clients=uniform: the share of operations that are writes."},
		{Name: "keys", Kind: Integer, Default: 3, Min: 1, Max: 100, About: "How many registers there are."},
		{Name: "delay", Unit: "ms", Default: 10, Max: 10_000, About: "The mean one-way delay; each delay is between 0.5 and 1.5 times this."},
		{Name: "bound", Unit: "ms", Default: 500, Min: 1, Max: hour, About: "How long a client waits for an answer before the request counts as unanswered."},
		{Name: "hand_off", Unit: "ms", Default: 200, Max: hour, About: "With mode=ap: the interval at which a server resends a value to servers that have not confirmed it. 0: never."},
		{Name: "read_repair", Kind: Choice, Choices: []string{"yes", "no"}, About: "With mode=ap: whether a read compares all copies after it has answered."},
	},
	Metrics: []Metric{
		{Name: "availability", share: true, About: "The share of requests made during the partition that were answered within the bound."},
		{Name: "availability_all", share: true, About: "The share of all requests that were answered within the bound."},
		{Name: "unexpected", Unit: "requests", About: "How many requests during the partition had an unexpected outcome. cp: answered on a side without a majority, or unanswered on a side with one; ap: unanswered."},
		{Name: "linearizable", About: "Whether the history of all requests is linearizable.", Chance: true},
		{Name: "stale", share: true, About: "The share of reads that returned an old value although a newer one had been written before they began."},
		{Name: "latency", Unit: "ms", About: "The median latency of the requests answered while there is no partition."},
		{Name: "latency_p99", Unit: "ms", About: "The 99th percentile of those requests."},
		{Name: "latency_split", Unit: "ms", About: "The median latency of the requests answered during the partition."},
		{Name: "latency_split_p99", Unit: "ms", About: "The 99th percentile of those requests."},
		{Name: "converged", About: "Whether all copies are equal at the end.", Chance: true},
		{Name: "convergence", Unit: "ms", About: "With clients=pair: the time from the end of the partition until all copies are equal, if they converge."},
	},
	Perform: performCap,
}

// capRun is one run's times and servers.
type capRun struct {
	nodes, split  int
	from, to, end time.Duration
	bound         time.Duration
	keys          []string
	cp, pair      bool
	history       []sim.Operation
}

func performCap(t *Trial) error {
	run := &capRun{nodes: t.Int("nodes"), split: t.Int("split"), end: t.Time("duration"), bound: t.Time("bound"),
		cp: t.Choice("mode") == "cp", pair: t.Choice("clients") == "pair"}
	if run.split >= run.nodes {
		return fmt.Errorf("split is %d of %d nodes: make it smaller, so that the other side has at least one server", run.split, run.nodes)
	}
	if writer, reader := int(t.peek("writer")), int(t.peek("reader")); writer >= run.nodes || reader >= run.nodes {
		return fmt.Errorf("writer is %d and reader is %d: choose servers from 0 to %d", writer, reader, run.nodes-1)
	}
	for i := range t.Int("keys") {
		run.keys = append(run.keys, fmt.Sprintf("x%d", i))
	}
	length := time.Duration(t.Number("partition_share") * float64(run.end))
	run.from = (run.end - length) / 2
	run.to = run.from + length
	w := Must(t.World(run.config(t), run.node(t)))
	must(w.Run(run.end + 2*run.bound + 10*t.Time("hand_off")).Err)
	run.measure(t, w.Outputs())
	return nil
}

func (run *capRun) config(t *Trial) sim.Config {
	delay := t.Time("delay")
	c := sim.Config{Nodes: run.nodes, Clients: run.nodes, Link: sim.Link{Latency: sim.Uniform(delay/2, delay+delay/2)}, Budget: sim.Budget{Events: 100_000_000}}
	if run.pair {
		c.Clients = 2
	}
	if run.to > run.from {
		c.Faults = []sim.Fault{sim.Partition(run.from, group(0, run.split), group(run.split, run.nodes)), sim.Heal(run.to)}
	}
	return c
}

func (run *capRun) side(server sim.ID) int {
	if int(server) < run.split {
		return 0
	}
	return 1
}

// server returns the server that a client sends its requests to.
func (run *capRun) server(t *Trial, client sim.ID) sim.ID {
	i := client - sim.ID(run.nodes)
	if run.pair {
		return []sim.ID{sim.ID(t.Int("writer")), sim.ID(t.Int("reader"))}[i]
	}
	return i
}

func (run *capRun) node(t *Trial) func(sim.ID) sim.Node {
	base := register.Server{Replica: register.Replica{Volatile: true, Tell: true}, Resend: max(10*t.Time("delay"), time.Millisecond)}
	return func(id sim.ID) sim.Node {
		switch {
		case int(id) < run.nodes && run.cp:
			return &register.Atomic{Server: base}
		case int(id) < run.nodes:
			return &register.Dynamo{Server: base, HandOff: t.Time("hand_off"), Repair: t.Choice("read_repair") == "yes"}
		}
		plan := register.Plan{Server: run.server(t, id), Keys: run.keys, Patience: run.bound, Operations: 1}
		switch {
		case !run.pair:
			plan.Writes, plan.Values = t.Number("writes"), 1+1_000_000*int(id)
			plan.Operations, plan.Arrivals = 1_000_000, sim.Exponential(time.Duration(float64(time.Second)/t.Number("rate")))
		case int(id) == run.nodes:
			plan.Writes, plan.Values, plan.Arrivals = 1, 1, sim.Constant(run.from+time.Millisecond)
		default:
			plan.Arrivals = sim.Constant(run.from + 2*time.Millisecond + run.bound)
		}
		return closing{register.NewClient(plan), run.end}
	}
}

// closing is a client that starts no operations after a given time.
type closing struct {
	*sim.OpenClient
	at time.Duration
}

func (c closing) Timer(env sim.Env, name string) {
	if name != "arrival" || env.Elapsed() < c.at {
		c.OpenClient.Timer(env, name)
	}
}

func (run *capRun) measure(t *Trial, outs []sim.Out) {
	var whole, split []sim.Operation
	run.history = register.History(outs)
	for _, o := range run.history {
		// An operation that begins shortly before the network changes goes in neither
		// list.
		switch next := o.Invoked + run.bound; {
		case o.Invoked >= run.from && next < run.to:
			split = append(split, o)
		case next < run.from || o.Invoked >= run.to:
			whole = append(whole, o)
		}
	}
	share := func(name string, from, to time.Duration) {
		if answered, asked := checks.Availability(run.history, run.bound, from, to); asked > 0 {
			t.Measure(name, float64(answered)/float64(asked))
		}
	}
	share("availability", run.from, max(run.from, run.to-run.bound))
	share("availability_all", 0, run.end)
	t.Measure("unexpected", float64(run.unexpected(t, split)))
	t.MeasureIf("linearizable", checks.Linearizable(checks.Registers(0), run.history).Passed())
	if stale, reads := register.Stale(run.history); reads > 0 {
		t.Measure("stale", float64(stale)/float64(reads))
	}
	latency := func(of []sim.Operation, median, tail string) {
		if l := sim.Measure(of, 0, run.end); l.Returned > 0 {
			answered := convert.All(l.Latencies, ms)
			t.Measure(median, stats.Quantile(answered, .5))
			t.Measure(tail, stats.Quantile(answered, .99))
		}
	}
	latency(whole, "latency", "latency_p99")
	latency(split, "latency_split", "latency_split_p99")
	run.convergence(t, outs)
}

// unexpected counts the requests whose outcome is not what the mode, CP or AP,
// promises.
func (run *capRun) unexpected(t *Trial, during []sim.Operation) (n int) {
	sizes := [2]int{run.split, run.nodes - run.split}
	for _, o := range during {
		promised := !run.cp || 2*sizes[run.side(run.server(t, o.Client))] > run.nodes
		if answered := !o.Pending && o.Latency() <= run.bound; answered != promised {
			n++
		}
	}
	return n
}

func (run *capRun) convergence(t *Trial, outs []sim.Out) {
	servers := make([]sim.ID, run.nodes)
	for i := range servers {
		servers[i] = sim.ID(i)
	}
	latest, all := run.to, true
	for _, key := range run.keys {
		at, ok := checks.Convergence(register.Readings(outs, key, servers), servers)
		latest, all = max(latest, at), all && ok
	}
	t.MeasureIf("converged", all)
	if all && run.pair {
		t.Measure("convergence", ms(latest-run.to))
	}
}
