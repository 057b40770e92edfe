package experiment

import (
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/consensus/casper"
	"github.com/faultline-go/faultline/pkg/consensus/nakamoto"
	"github.com/faultline-go/faultline/pkg/internal/library/protocols"
	"github.com/faultline-go/faultline/pkg/internal/library/twins"
	"github.com/faultline-go/faultline/pkg/sim"
)

var consensusLatency = &Experiment{
	Name:  "consensus-latency",
	About: "Clients in a closed loop write to a replicated store: what does a commit cost with each algorithm, and how long is the store unavailable when the leader crashes?",
	Runs:  20,
	Params: slices.Concat([]Param{
		{Name: "algorithm", Kind: Choice, Choices: protocols.Names(protocols.Broadcast, protocols.Crash, protocols.ProofOfWork, protocols.Byzantine, protocols.ProofOfStake), About: "The algorithm that the servers use to agree on the next command."},
		{Name: "nodes", Kind: Integer, Default: 5, Min: 1, Max: 101, About: "How many servers there are."},
		{Name: "faulty", Kind: Integer, Max: 100, About: "How many of them are faulty from the start: they are down, or do whatever is worst for the algorithm."},
		{Name: "fault", Kind: Choice, Choices: []string{"worst", "two-faced", "crash"},
			About: "What faulty servers do. worst: as described for faulty; two-faced: each tells one story to half of the correct servers and clients, and another to the rest; crash: they are down, even with nakamoto."},
		{Name: "clients", Kind: Integer, Default: 1, Min: 1, Max: 1000, About: "How many clients there are; each sends its next request as soon as it has an answer."},
		{Name: "batch", Kind: Integer, Default: 1, Min: 1, Max: 1000, About: "How many commands go into one log entry."},
		{Name: "linger", Unit: "ms", Default: 5, Max: hour, About: "The longest that a command waits for its batch to fill."},
		{Name: "loss", Max: 0.9, About: "The probability that a message between servers is lost."},
		{Name: "crash", Kind: Choice, Choices: []string{"none", "leader"}, About: "Whether the leader crashes after the other measurements, so that the downtime can be measured; if there is no leader, server 0 crashes."},
		{Name: "operations", Kind: Integer, Default: 200, Min: 1, Max: 1_000_000, About: "How many answers are measured, after each client's first."},
		{Name: "service", Unit: "ms", Max: hour, About: "How long a server takes to process each incoming message."},
		{Name: "client_delay", Unit: "ms", Default: 0.5, Min: 0.001, Max: hour, About: "How long a message between a client and a server takes; these messages are never lost."},
		{Name: "timeout", Unit: "ms", Default: 150, Min: 1, Max: hour, About: "How long a leader must be silent, at least, before it is suspected; also how long before a message that has not been ordered is resent. With casper, a slot is a third of this, and an epoch has four slots."},
		{Name: "retry", Unit: "ms", Default: 100, Min: 1, Max: hour, About: "How long a client waits before it tries another server."},
		{Name: "limit", Unit: "s", Default: 10, Min: 0.1, Max: 1_000_000, About: "The run counts as stalled if no client gets an answer for this long."},
	}, delaysLike("constant", 5, 5), chainParams),
	Metrics: []Metric{
		{Name: "commit", Unit: "ms", About: "The mean time from when a request can reach a server until the first correct server commits it."},
		{Name: "latency", Unit: "ms", About: "The mean time from a client's request to its answer."},
		{Name: "messages", About: "How many messages the servers sent each other per answer."},
		{Name: "throughput", Unit: "1/s", About: "Answers per second, over all clients."},
		{Name: "stalled", Chance: true, About: "Whether the run stalled before all answers were measured."},
		{Name: "downtime", Unit: "ms", About: "The longest time without a commit, from the crash until the servers have recovered, that is, committed twice as many new requests as there are servers. Not measured if they never recover."},
		{Name: "dead", Chance: true, About: "Whether the servers never recover after the crash."},
		{Name: "forked", Chance: true, About: "Whether two correct servers committed different requests at the same log position, or one reverted a commit; this is more likely in a longer run."},
	},
	Perform: performConsensusLatency,
}

func performConsensusLatency(t *Trial) error { return newLatencyRun(t, delayOf(t)).measure() }

func newLatencyRun(t *Trial, delay sim.Law) *latencyRun {
	return &latencyRun{Trial: t, delay: delay, algorithm: protocols.Find(t.Choice("algorithm")), nodes: t.Int("nodes"), faulty: t.Int("faulty"), begun: map[operation]time.Duration{}, committed: map[operation]time.Duration{}, log: map[uint64]operation{}}
}

func (l *latencyRun) measure() error {
	if l.faulty >= l.nodes {
		return fmt.Errorf("all %d servers are faulty: set faulty to less than nodes", l.nodes)
	}
	l.build()
	l.run()
	l.MeasureIf("forked", l.forked)
	return nil
}

// operation identifies one operation of a client.
type operation struct {
	client sim.ID
	op     uint64
}

// latencyRun is a run of consensus-latency under way.
type latencyRun struct {
	*Trial
	algorithm     protocols.Protocol
	nodes, faulty int
	delay         sim.Law
	names         []string      // nil for the simulator's own
	casper        casper.Config // zero for the default timing
	world         *sim.World
	sent          uint64 // by servers to servers

	began      time.Duration // when the measurement began
	sentBefore uint64        // until then
	latencies  []time.Duration

	read      int // outputs
	last      time.Duration
	answers   int
	greeted   int // clients that have had an answer
	begun     map[operation]time.Duration
	committed map[operation]time.Duration
	log       map[uint64]operation // what was committed first at each place
	forked    bool
	latency   time.Duration // of all answers together
	commit    time.Duration // of those that were committed
	honest    int           // how many those are

	crashed time.Duration // 0: no crash yet
	moved   time.Duration // when something was committed last
	pause   time.Duration // the longest since the crash
	fresh   int           // requests made since, and committed
}

func (l *latencyRun) build() {
	clients := l.Int("clients")
	c := sim.Config{Nodes: l.nodes, Clients: clients, Names: l.names, Link: sim.Link{Latency: l.delay, Loss: l.Number("loss")}, Budget: sim.Budget{Events: 100_000_000}}
	near := sim.Link{Latency: sim.Constant(l.Time("client_delay"))}
	for id := l.nodes; id < l.nodes+clients; id++ {
		c.Links = append(c.Links, sim.LinkRule{From: sim.ID(id), To: sim.Any, Link: near}, sim.LinkRule{From: sim.Any, To: sim.ID(id), Link: near})
	}
	for id := l.nodes - l.faulty; id < l.nodes && l.faultyCrash(); id++ {
		c.Faults = append(c.Faults, sim.Crash(0, sim.ID(id)))
	}
	l.world = Must(l.World(c, l.newProcess))
}

// faultyCrash reports whether the faulty servers are down from the start.
func (l *latencyRun) faultyCrash() bool {
	fault := l.Choice("fault")
	return fault == "crash" || fault == "worst" && l.algorithm.Family != protocols.ProofOfWork
}

// firstCorrect returns the lowest ID of the correct servers, which are consecutive. A coalition of
// two-faced servers comes first, because it needs the leader to fork a Byzantine algorithm.
func (l *latencyRun) firstCorrect() int {
	if l.faulty > 1 && l.Choice("fault") == "two-faced" {
		return l.faulty
	}
	return 0
}

func (l *latencyRun) isCorrectServer(id sim.ID) bool {
	place := int(id) - l.firstCorrect()
	return place >= 0 && place < l.nodes-l.faulty
}

func (l *latencyRun) newProcess(id sim.ID) sim.Node {
	s := setting{trial: l.Trial, id: id, nodes: l.nodes, faulty: l.faulty, timeout: l.Time("timeout"), casper: l.casper}
	working := l.nodes - l.faulty
	switch {
	case l.isCorrectServer(id):
		return l.server(s)
	case int(id) < l.nodes && l.Choice("fault") == "two-faced":
		return l.twoFaced(s)
	case int(id) < l.nodes && !l.faultyCrash():
		return censor(s)
	case int(id) < l.nodes:
		return l.server(s) // and crashes at once
	}
	c := &sim.Client{
		Operations: 1 << 40, Answer: consensus.Answered, To: sim.ID(l.firstCorrect() + int(id)%working), Next: true, Timeout: l.Time("retry"),
		Request: func(op uint64) any {
			return consensus.Request{Op: op, Command: consensus.Put{Key: "x", Value: int64(op)}}
		},
	}
	if l.algorithm.Family == protocols.Byzantine || l.algorithm.Family == protocols.ProofOfStake {
		return quorumClient(l.nodes, c)
	}
	return loyal{c}
}

func (l *latencyRun) server(s setting) sim.Node {
	newLog := func(app consensus.ReadApplication) consensus.Log { return s.newLog(l.algorithm, app) }
	if !l.algorithm.Batches && l.Int("batch") > 1 {
		newLog = batches(l.Int("batch"), l.Time("linger"), newLog)
	}
	return metered{consensus.NewServer(&consensus.Store{}, false, newLog), l.Time("service"), l.nodes, &l.sent}
}

// twoFaced makes two copies of a server. One talks to the correct servers and
// clients with even IDs, the other to those with odd IDs. The faulty servers cooperate: each
// copy also talks to the copies that have the same audience.
func (l *latencyRun) twoFaced(s setting) sim.Node {
	var audiences [2]sim.Group
	var coalition sim.Group
	processes := l.nodes + l.Int("clients")
	for id := range processes {
		if l.isCorrectServer(sim.ID(id)) || id >= l.nodes {
			audiences[id%2] = append(audiences[id%2], sim.ID(id))
		} else {
			coalition = append(coalition, sim.ID(id))
		}
	}
	node := twins.New(l.server(s), l.server(s), coalition, processes)
	node.Audiences = twins.Audiences{A: append(audiences[0], coalition...), B: append(audiences[1], coalition...)}
	return node
}

// run waits for each client's first answer, measures, and then crashes the
// leader if asked to.
func (l *latencyRun) run() {
	stalled := l.until(func() bool { return l.greeted == l.Int("clients") })
	want := l.Int("operations")
	l.began, l.sentBefore, l.latencies = l.world.Now(), l.sent, nil
	l.answers, l.latency, l.commit, l.honest = 0, 0, 0, 0
	if !stalled {
		stalled = l.until(func() bool { return l.answers >= want })
	}
	l.MeasureIf("stalled", stalled)
	if n := float64(l.answers); !stalled {
		l.Measure("commit", ms(l.commit)/float64(l.honest))
		l.Measure("latency", ms(l.latency)/n)
		l.Measure("messages", float64(l.sent-l.sentBefore)/n)
		l.Measure("throughput", n/(l.world.Now()-l.began).Seconds())
	}
	if l.Choice("crash") == "leader" && !stalled {
		l.crash()
	}
}

// crash crashes the leader at a random moment and measures the downtime.
func (l *latencyRun) crash() {
	moment := l.world.Now() + l.Rand().Duration(sim.Uniform(0, l.Time("timeout")))
	l.until(func() bool { return l.world.Now() >= moment })
	at := l.world.Now()
	must(l.world.Apply(sim.Crash(at, l.leader())))
	l.crashed, l.moved, l.last = at, at, at
	dead := l.until(func() bool { return l.fresh >= 2*l.nodes })
	l.MeasureIf("dead", dead)
	if !dead {
		l.Measure("downtime", ms(l.pause))
	}
}

// leader is a server that says it leads, or server 0.
func (l *latencyRun) leader() sim.ID {
	for id := range sim.ID(l.nodes) {
		if s, ok := l.world.Node(id).(metered); ok && leads(s.Log, id) {
			return id
		}
	}
	return 0
}

// leads reports whether the server with this log and ID considers itself the
// leader.
func leads(log consensus.Log, id sim.ID) bool {
	if b, ok := log.(*batched); ok {
		log = b.Log
	}
	who := log.Leader
	if hidden, ok := log.(interface{ Decider() (sim.ID, bool) }); ok {
		who = hidden.Decider
	}
	leader, known := who()
	return known && leader == id
}

// until runs until the condition holds, or no client has had an answer for so
// long that the run has stalled.
func (l *latencyRun) until(met func() bool) (stalled bool) {
	limit := l.Time("limit")
	stop := l.world.RunUntil(func(w *sim.World) bool {
		for ; l.read < len(w.Outputs()); l.read++ {
			l.note(w.Outputs()[l.read])
		}
		stalled = w.Now() > l.last+limit
		return stalled || met()
	})
	if stop.Why == sim.Failed || stop.Why == sim.BudgetSpent {
		must(fmt.Errorf("the run ended at %v: %v %v", l.world.Now(), stop.Why, stop.Err))
	}
	return stalled || stop.Why != sim.Met
}

// note processes one output.
func (l *latencyRun) note(out sim.Out) {
	switch v := out.Value.(type) {
	case sim.Invoke:
		l.begun[operation{out.Node, v.Op}] = out.At
	case consensus.Delivered:
		p, ok := v.Entry.Command.(consensus.Proposal)
		if ok && l.isCorrectServer(out.Node) {
			l.commits(v.Entry.Index, operation{p.Client, p.Op}, out.At)
		}
	case nakamoto.Broken:
		l.forked = true
	case sim.Return:
		o := operation{out.Node, v.Op}
		l.last = out.At
		l.answers++
		l.latency += out.At - l.begun[o]
		l.latencies = append(l.latencies, out.At-l.begun[o])
		if at, known := l.committed[o]; known { // else a liar has answered
			l.commit += at - l.begun[o] - l.Time("client_delay")
			l.honest++
		}
		if v.Op == 1 {
			l.greeted++
		}
	}
}

// commits records what a server has committed, and the time if it is the first
// to do so.
func (l *latencyRun) commits(index uint64, o operation, at time.Duration) {
	if first, known := l.log[index]; !known {
		l.log[index] = o
	} else if first != o {
		l.forked = true
	}
	if _, before := l.committed[o]; before {
		return
	}
	l.committed[o] = at
	if l.crashed > 0 {
		l.pause, l.moved = max(l.pause, at-l.moved), at
		if l.begun[o] >= l.crashed {
			l.fresh++
		}
	}
}

// metered is a server that takes time to process each incoming message, and
// counts the messages that it sends to other servers.
type metered struct {
	*consensus.Server
	busy   time.Duration
	nodes  int
	toPeer *uint64 // of all servers together
}

// Start boots the server.
func (m metered) Start(env sim.Env) { m.Server.Start(counting{env, m}) }

// Receive spends the processing time, and then handles the message.
func (m metered) Receive(env sim.Env, from sim.ID, message any) {
	env.Busy(m.busy)
	m.Server.Receive(counting{env, m}, from, message)
}

// Timer passes the timer on to the server.
func (m metered) Timer(env sim.Env, name string) { m.Server.Timer(counting{env, m}, name) }

// counting is the Env of a metered server.
type counting struct {
	sim.Env
	meter metered
}

func (c counting) Send(to sim.ID, message any) {
	if int(to) < c.meter.nodes {
		*c.meter.toPeer++
	}
	c.Env.Send(to, message)
}

// loyal is a client that sends its next request to the server that answered the
// last one. If there is a leader, that is the leader.
type loyal struct{ *sim.Client }

// Receive remembers which server answered.
func (l loyal) Receive(env sim.Env, from sim.ID, message any) {
	if _, _, ok := consensus.Answered(message); ok {
		l.To = from
	}
	l.Client.Receive(env, from, message)
}
