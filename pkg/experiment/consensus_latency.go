package experiment

import (
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/consensus/casper"
	"github.com/faultline-go/faultline/pkg/consensus/nakamoto"
	"github.com/faultline-go/faultline/pkg/internal/library/protocols"
	"github.com/faultline-go/faultline/pkg/internal/library/stats"
	"github.com/faultline-go/faultline/pkg/internal/library/twins"
	"github.com/faultline-go/faultline/pkg/internal/system/convert"
	"github.com/faultline-go/faultline/pkg/sim"
)

var consensusLatency = &Experiment{
	Name:  "consensus-latency",
	About: "Clients in a closed loop write to a replicated store: what does a commit cost with each algorithm, and how long is the store unavailable when the leader crashes or is cut off?",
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
		{Name: "operations", Kind: Integer, Default: 200, Min: 1, Max: 1_000_000, About: "How many answers are measured, after each client's first; with a partition, this is the minimum."},
		{Name: "service", Unit: "ms", Max: hour, About: "How long a server takes to process each incoming message."},
		{Name: "client_delay", Unit: "ms", Default: 0.5, Min: 0.001, Max: hour, About: "How long a message between a client and a server takes; these messages are never lost."},
		{Name: "regions", Kind: Table, About: "The one-way delays between regions, with a row for each. Servers are dealt out to the regions in turn, and clients are in the first. The other delays are added to these."},
	}, serverDelayParams(), chainParams, []Param{
		{Name: "timeout", Unit: "ms", Min: 1, Max: hour, rule: "30 mean delays", follow: func(t *Trial) time.Duration { return paceOf(t).timeout() },
			About: "How long a leader must be silent, at least, before it is suspected; also how long before a message that has not been ordered is resent. With casper, a slot is a third of this, and an epoch has four slots."},
		{Name: "retry", Unit: "ms", Min: 1, Max: hour, rule: "20 mean delays", follow: func(t *Trial) time.Duration { return paceOf(t).retry() },
			About: "How long a client waits before it tries another server. With nakamoto, the default is six intervals."},
		{Name: "limit", Unit: "s", Min: 0.1, Max: 1_000_000, rule: "3000 mean delays", follow: func(t *Trial) time.Duration { return paceOf(t).limit(t.Time("timeout")) },
			About: "The run counts as stalled if no client gets an answer for this long. The default is at least 100 timeouts, and 100 of nakamoto's intervals."},
	}, partitionParams),
	Metrics: []Metric{
		{Name: "commit", Unit: "ms", About: "The mean time from when a request can reach a server until the first correct server commits it."},
		{Name: "latency", Unit: "ms", About: "The mean time from a client's request to its answer. Like the other costs, it has no value in a run that stalls."},
		{Name: "latency_p50", Unit: "ms", About: "The median of that time over the run's requests."},
		{Name: "latency_p99", Unit: "ms", About: "Its 99th percentile over the run's requests; with fewer than 100 of them, this is the maximum."},
		{Name: "latency_max", Unit: "ms", About: "The time that the run's slowest request took."},
		{Name: "messages", About: "How many messages the servers sent each other per answer."},
		{Name: "throughput", Unit: "1/s", About: "Answers per second, over all clients."},
		{Name: "stalled", Chance: true, About: "Whether the run stalled before all answers were measured."},
		{Name: "unanswered", Unit: "requests", About: "How many requests had no answer when the run stalled, including those that were never sent."},
		{Name: "downtime", Unit: "ms", About: "The longest time without a commit, from the crash until the servers have recovered, that is, committed twice as many new requests as there are servers. Not measured if they never recover."},
		{Name: "dead", Chance: true, About: "Whether the servers never recover after the crash."},
		{Name: "forked", Chance: true, About: "Whether two correct servers committed different requests at the same log position, or one reverted a commit; this is more likely in a longer run."},
	},
	Perform:    func(t *Trial) error { return newLatencyRun(t, networkOf(t)).measure() },
	partitions: true,
}

// serverDelayParams returns the delayParams for a constant 5 ms, which a table of regions replaces.
func serverDelayParams() []Param {
	params := delaysLike("constant", 5, 5)
	least := &params[slices.IndexFunc(params, func(p Param) bool { return p.Name == "least" })]
	least.rule = "5, or 0 with regions"
	least.follow = func(t *Trial) time.Duration {
		if regionsOf(t) != nil {
			return 0
		}
		return 5 * time.Millisecond
	}
	return params
}

func newLatencyRun(t *Trial, n network) *latencyRun {
	t.latency = &latencyRun{
		Trial: t, network: n, algorithm: protocols.Find(t.Choice("algorithm")), nodes: t.Int("nodes"), faulty: t.Int("faulty"),
		begun: map[operation]time.Duration{}, committed: map[operation]time.Duration{}, log: map[uint64]operation{}, resumed: map[sim.ID]bool{},
	}
	return t.latency
}

func (l *latencyRun) measure() (err error) {
	if l.faulty >= l.nodes {
		return fmt.Errorf("all %d servers are faulty: set faulty to less than nodes", l.nodes)
	}
	if l.partition, err = partitionOf(l.Trial, l.network); err != nil {
		return err
	}
	l.build()
	l.run()
	l.MeasureIf("forked", l.result.Forked)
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
	network
	algorithm     protocols.Protocol
	nodes, faulty int
	partition     Partition
	names         []string      // nil for the simulator's own
	casper        casper.Config // zero for the default timing
	world         *sim.World
	reach         time.Duration // the time that a request needs to the nearest server
	sent          uint64        // by servers to servers

	began  time.Duration // when the measurement began
	result ConsensusResult

	read      int // outputs
	last      time.Duration
	greeted   int // clients that have had an answer
	begun     map[operation]time.Duration
	committed map[operation]time.Duration
	log       map[uint64]operation // what was committed first at each place
	commit    time.Duration        // of all answers that were committed
	honest    int                  // how many those are

	healed  time.Duration   // 0: no partition has ended yet
	resumed map[sim.ID]bool // the clients that have had an answer since

	crashed time.Duration // 0: no crash yet
	moved   time.Duration // when something was committed last
	pause   time.Duration // the longest since the crash
	fresh   int           // requests made since, and committed
}

func (l *latencyRun) build() {
	c := sim.Config{Nodes: l.nodes, Clients: l.Int("clients"), Names: l.names, Budget: sim.Budget{Events: 100_000_000}}
	l.connect(&c, l.Number("loss"), l.Time("client_delay"))
	l.reach = l.Time("client_delay") + l.nearest(l.nodes)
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
	want, sentBefore, r := l.Int("operations"), l.sent, &l.result
	l.began, l.commit, l.honest = l.world.Now(), 0, 0
	r.Latencies, r.answeredAt = nil, nil
	if !stalled && l.partition.Servers > 0 {
		if stalled = l.split(); stalled {
			r.Unanswered = l.Int("clients") - len(l.resumed)
		}
	}
	if !stalled {
		stalled = l.until(func() bool { return len(r.Latencies) >= want })
	}
	r.Unanswered = max(r.Unanswered, want-len(r.Latencies))
	r.Elapsed, r.Messages = l.world.Now()-l.began, int(l.sent-sentBefore)
	l.MeasureIf("stalled", stalled)
	l.Measure("unanswered", float64(r.Unanswered))
	if stalled {
		return
	}
	l.measureCosts()
	if l.Choice("crash") == "leader" {
		l.crash()
	}
}

func (l *latencyRun) measureCosts() {
	r, n := l.result, float64(len(l.result.Latencies))
	var sum time.Duration
	for _, latency := range r.Latencies {
		sum += latency
	}
	sorted := convert.All(slices.Sorted(slices.Values(r.Latencies)), ms)
	l.Measure("commit", ms(l.commit)/float64(l.honest))
	l.Measure("latency", ms(sum)/n)
	l.Measure("latency_p50", stats.Quantile(sorted, .5))
	l.Measure("latency_p99", stats.Quantile(sorted, .99))
	l.Measure("latency_max", stats.Quantile(sorted, 1))
	l.Measure("messages", float64(r.Messages)/n)
	l.Measure("throughput", n/r.Elapsed.Seconds())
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
		stalled = w.Now() > max(l.last, l.healed)+limit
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
		l.result.Forked = true
	case sim.Return:
		o := operation{out.Node, v.Op}
		l.last = out.At
		l.result.Latencies = append(l.result.Latencies, out.At-l.begun[o])
		l.result.answeredAt = append(l.result.answeredAt, out.At-l.began)
		if l.healed > 0 && out.At > l.healed {
			l.resumed[out.Node] = true
		}
		if at, known := l.committed[o]; known { // else a liar has answered
			l.commit += at - l.begun[o] - l.reach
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
		l.result.Forked = true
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
