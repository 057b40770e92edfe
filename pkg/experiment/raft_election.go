package experiment

import (
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/consensus/raft"
	"github.com/faultline-go/faultline/pkg/sim"
)

// timeoutParams are those of Raft's election timeout.
var timeoutParams = []Param{
	{Name: "timeout_min", Unit: "ms", Default: 150, Min: 1, Max: hour, About: "The shortest election timeout."},
	{Name: "timeout_max", Unit: "ms", Default: 300, Min: 1, Max: hour, About: "The longest election timeout; each timeout is drawn uniformly between the two."},
}

var raftElection = &Experiment{
	Name:  "raft-election",
	About: "The leader of a Raft cluster crashes between two heartbeats, and the other servers elect another (Ongaro and Ousterhout 2014, section 9.3).",
	Runs:  1000,
	Params: slices.Concat([]Param{
		{Name: "nodes", Kind: Integer, Default: 5, Min: 1, Max: 101, About: "How many servers the cluster has, including the crashed leader and the servers that are down."},
		{Name: "failed", Kind: Integer, Max: 50, About: "How many randomly chosen servers are down for the whole run, in addition to the leader that crashes."},
	}, timeoutParams, []Param{
		{Name: "start", Kind: Choice, Choices: []string{"crash", "fresh"},
			About: "crash: server 0 sends a heartbeat to all servers and crashes before the next one, and time is measured from the crash; fresh: there is no leader yet, and all timers and the measurement start at 0."},
		{Name: "heartbeat", Unit: "ms", Max: hour, About: "The interval between heartbeats; the crash happens at a random moment in it. 0: half of timeout_min."},
		{Name: "log_lengths", Kind: Choice, Choices: []string{"distinct", "equal"},
			About: "Whether the servers' logs have different lengths, so that servers with shorter logs cannot win, or are all equally long."},
		{Name: "pre_vote", Kind: Choice, Choices: []string{"off", "on"}, About: "Whether servers ask if they could win before they begin a term."},
	}, delaysLike("exponential", 1, 2.5)),
	Metrics: []Metric{
		{Name: "time", Unit: "ms", About: "The time from the crash, or from 0, until a server is elected."},
		{Name: "terms", About: "How many terms were started by then."},
		{Name: "split", Chance: true, About: "Whether the first term ended without a leader."},
		{Name: "messages", About: "How many messages were sent by then, including the new leader's first messages."},
	},
	Perform: performRaftElection,
}

// delaysLike returns the delayParams with different defaults for law, least and
// mean.
func delaysLike(law string, least, mean float64) []Param {
	params := slices.Clone(delayParams)
	for i := range params {
		switch p := &params[i]; p.Name {
		case "law":
			p.Choices = append([]string{law}, slices.DeleteFunc(slices.Clone(p.Choices), func(c string) bool { return c == law })...)
		case "least":
			p.Default = least
		case "mean":
			p.Default = mean
		}
	}
	return params
}

// oldLeader sends a heartbeat to all, and nothing more.
type oldLeader struct{}

func (oldLeader) Start(env sim.Env)              { sim.Broadcast(env, raft.AppendEntries{Term: 1}) }
func (oldLeader) Receive(sim.Env, sim.ID, any)   {}
func (oldLeader) Timer(env sim.Env, name string) {}

// unapplied is an application that ignores everything.
type unapplied struct{}

func (unapplied) Deliver(sim.Env, consensus.Entry) {}
func (unapplied) Snapshot() any                    { return nil }
func (unapplied) Restore(sim.Env, any)             {}
func (unapplied) Readable(sim.Env, uint64, bool)   {}

// election is one race for the leadership.
type election struct {
	config   sim.Config
	raft     raft.Config
	first    sim.Node // replaces server 0; nil: an ordinary server
	distinct bool
	from     time.Duration // when the measurement starts
	term     uint64        // the term before the election
}

func performRaftElection(t *Trial) error {
	law := delayOf(t)
	e := election{config: sim.Config{Nodes: t.Int("nodes"), Link: sim.Link{Latency: law}}, distinct: t.Choice("log_lengths") == "distinct"}
	e.raft.PreVote = t.Choice("pre_vote") == "on"
	e.timeouts(t)
	crashed := t.Choice("start") == "crash"
	if crashed {
		e.crashLeader(t)
	}
	e.fail(t, t.Int("failed"), crashed)
	e.measure(t)
	return nil
}

// timeouts reads timeoutParams.
func (e *election) timeouts(t *Trial) {
	e.raft.ElectionMin, e.raft.ElectionMax = t.Time("timeout_min"), t.Time("timeout_max")
	if e.raft.ElectionMax < e.raft.ElectionMin {
		must(fmt.Errorf("timeout_min is %v but timeout_max is only %v: make timeout_max the larger of the two", e.raft.ElectionMin, e.raft.ElectionMax))
	}
}

// crashLeader makes server 0 a leader of term 1 that crashes.
func (e *election) crashLeader(t *Trial) {
	interval := t.Time("heartbeat")
	if interval == 0 {
		interval = e.raft.ElectionMin / 2
	}
	e.from = t.Rand().Duration(sim.Uniform(0, interval))
	e.first, e.term = oldLeader{}, 1
	e.config.Faults = append(e.config.Faults, sim.Crash(e.from, 0))
}

// fail takes servers down permanently, in addition to the leader if that
// crashes.
func (e *election) fail(t *Trial, failed int, crashed bool) {
	n, first := e.config.Nodes, 0
	if crashed {
		first = 1
	}
	if up := n - first - failed; up <= n/2 {
		must(fmt.Errorf("of %d servers only %d are up, but a leader needs %d votes: make failed smaller or add nodes", n, max(up, 0), n/2+1))
	}
	r := sim.NewRand(t.Seed + 1<<63)
	var candidates []sim.ID
	for id := first; id < n; id++ {
		candidates = append(candidates, sim.ID(id))
	}
	for i := range failed {
		j := i + r.IntN(len(candidates)-i)
		candidates[i], candidates[j] = candidates[j], candidates[i]
		e.config.Faults = append(e.config.Faults, sim.Crash(0, candidates[i]))
	}
}

// longestElection is when an election is abandoned. If messages take longer than
// the timeouts, it may never end.
const longestElection = 10 * time.Minute

func (e *election) node(id sim.ID) sim.Node {
	if id == 0 && e.first != nil {
		return e.first
	}
	c := e.raft
	c.Term = e.term
	if e.distinct {
		c.Term = 1
		c.Log = slices.Repeat([]raft.Entry{{Term: 1}}, int(id)+1)
	}
	return raft.New(c, unapplied{})
}

// run runs until a server is elected, and returns its term.
func (e *election) run(t *Trial) (*sim.World, uint64) {
	w := Must(t.World(e.config, e.node))
	must(w.RunUntil(func(w *sim.World) bool { return len(w.Outputs()) > 0 || w.Now() > longestElection }).Err)
	if len(w.Outputs()) == 0 {
		must(fmt.Errorf("no leader was elected within %v: shorten the message delays, or make the timeouts longer and their range wider", longestElection))
	}
	return w, w.Outputs()[0].Value.(raft.Elected).Term
}

func (e *election) measure(t *Trial) {
	w, term := e.run(t)
	before := e.term
	if e.distinct {
		before = 1
	}
	t.Measure("time", ms(w.Now()-e.from))
	t.Measure("terms", float64(term-before))
	t.MeasureIf("split", term-before > 1)
	t.Measure("messages", float64(w.Stats().Sent))
}

var raftSplit = &Experiment{
	Name:  "raft-split",
	About: "The servers of a Raft cluster all restart their timers together and hold an election: does the first term end in a split vote (Ongaro 2014, chapter 9)?",
	Runs:  10_000,
	Params: slices.Concat([]Param{
		{Name: "nodes", Kind: Integer, Default: 5, Min: 1, Max: 101, About: "How many servers the cluster has, including those that are down."},
		{Name: "failed", Kind: Integer, Default: 1, Max: 50, About: "How many servers are down."},
		{Name: "latency", Default: 0.1, Max: 0.99, About: "The one-way delay as a share of the range of the timeouts, timeout_max − timeout_min."},
	}, timeoutParams),
	Metrics: []Metric{
		{Name: "split", Chance: true, About: "Whether the first term ended without a leader."},
		{Name: "terms", About: "How many terms the election took."},
		{Name: "time", Unit: "ms", About: "The time until a server was elected."},
	},
	Perform: performRaftSplit,
}

func performRaftSplit(t *Trial) error {
	var e election
	e.timeouts(t)
	delay := time.Duration(t.Number("latency") * float64(e.raft.ElectionMax-e.raft.ElectionMin))
	e.config = sim.Config{Nodes: t.Int("nodes"), Link: sim.Link{Latency: sim.Constant(delay)}}
	e.fail(t, t.Int("failed"), false)
	w, term := e.run(t)
	t.Measure("time", ms(w.Now()))
	t.Measure("terms", float64(term))
	t.MeasureIf("split", term > 1)
	return nil
}
