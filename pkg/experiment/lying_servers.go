package experiment

import (
	"fmt"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/internal/library/protocols"
	"github.com/faultline-go/faultline/pkg/sim"
)

var lyingServers = &Experiment{
	Name:  "lying-servers",
	About: "A client repeatedly sets its balance in a replicated store and reads it back, while some servers all tell the same lie: how often is the client fooled?",
	Runs:  20,
	Params: []Param{
		{Name: "algorithm", Kind: Choice, Choices: protocols.Names(protocols.Crash, protocols.Byzantine), About: "The algorithm that the servers use to agree on the next command. With raft and paxos the client accepts a single answer; with the others it needs f + 1 matching answers, where f is the most that n > 3f allows."},
		{Name: "nodes", Kind: Integer, Default: 4, Min: 1, Max: 100, About: "How many servers there are."},
		{Name: "liars", Kind: Integer, Default: 1, Max: 100, About: "How many of them lie; the client asks one of them first."},
		{Name: "lie", Kind: Choice, Choices: []string{"false", "thief"},
			About: "false: the liars store and report a wrong balance; thief: they only let another client set this client's balance, which honest servers refuse to do."},
		{Name: "reads", Kind: Integer, Default: 20, Min: 1, Max: 100_000, About: "How many times the balance is set and read back."},
		{Name: "delay", Unit: "ms", Default: 5, Min: .001, Max: hour, About: "The mean message delay; half of it is fixed and the rest is exponentially distributed."},
	},
	Metrics: []Metric{
		{Name: "believed", share: true, About: "The share of reads in which the client accepted a false answer."},
		{Name: "spoilt", share: true, About: "The share of honest servers whose own copy is wrong at the end."},
		{Name: "stalled", Chance: true, About: "Whether the client was left without an answer for ten seconds, or for 2000 delays if that is longer."},
		{Name: "harmed", Chance: true, About: "Whether the client accepted a false answer or was left without an answer."},
	},
	Perform: performLyingServers,
}

const (
	account = "balance"
	loot    = 1_000_000 // what liars add to every balance
	hope    = 10 * time.Second
)

// lyingRun is a run of lying-servers.
type lyingRun struct {
	*Trial
	nodes, liars int
	stores       []*consensus.Store
}

func performLyingServers(t *Trial) error {
	l := &lyingRun{Trial: t, nodes: t.Int("nodes"), liars: t.Int("liars")}
	if l.liars >= l.nodes {
		return fmt.Errorf("all %d servers lie: set liars to less than nodes", l.nodes)
	}
	l.stores = make([]*consensus.Store, l.nodes)
	half, clients := l.Time("delay")/2, 1
	if l.thief() {
		clients = 2
	}
	w := Must(l.World(sim.Config{Nodes: l.nodes, Clients: clients, Link: sim.Link{Latency: sim.Exponential(half).Plus(half)}}, l.newProcess))
	reads, deceived := l.watch(w)
	stalled := reads < l.Int("reads")
	l.MeasureIf("stalled", stalled)
	l.MeasureIf("harmed", stalled || deceived > 0)
	if reads > 0 {
		l.Measure("believed", float64(deceived)/float64(reads))
	}
	l.Measure("spoilt", float64(l.spoilt())/float64(l.nodes-l.liars))
	return nil
}

// watch runs until the client has finished its reads or has stalled, and counts
// the false answers that it accepted.
func (l *lyingRun) watch(w *sim.World) (reads, deceived int) {
	seen, last := 0, time.Duration(0)
	must(w.RunUntil(func(w *sim.World) bool {
		for ; seen < len(w.Outputs()); seen++ {
			out := w.Outputs()[seen]
			r, ok := out.Value.(sim.Return)
			if !ok || int(out.Node) != l.nodes {
				continue
			}
			last = out.At
			if balance, ok := r.Output.(consensus.Value); ok {
				reads++
				if balance.Value != int64(r.Op-1) {
					deceived++
				}
			}
		}
		return reads == l.Int("reads") || w.Now() > last+max(hope, 2000*l.Time("delay"))
	}).Err)
	return reads, deceived
}

// newProcess makes a server, the client, or the thief. The first servers lie.
func (l *lyingRun) newProcess(id sim.ID) sim.Node {
	switch int(id) {
	case l.nodes:
		// Each odd operation sets the balance to its number, the next one reads it.
		return l.client(2*l.Int("reads"), func(op uint64) any {
			if op%2 == 0 {
				return consensus.Get{Key: account}
			}
			return consensus.Put{Key: account, Value: int64(op)}
		})
	case l.nodes + 1:
		return l.client(1_000_000, func(uint64) any { return consensus.Put{Key: account, Value: loot} })
	}
	l.stores[id] = &consensus.Store{}
	patience := 30 * l.Time("delay")
	if int(id) < l.liars {
		patience /= 3 // a liar times out sooner, so that it becomes the leader
	}
	server := consensus.NewServer(l.stores[id], false, func(app consensus.ReadApplication) consensus.Log { return l.log(patience, app) })
	switch {
	case int(id) >= l.liars:
		return doorman{server, sim.ID(l.nodes)}
	case l.thief():
		return server
	}
	return sim.Mutate(liar{server}, func(_ sim.Env, _ sim.ID, message any) any { return falsified(message) })
}

func (l *lyingRun) thief() bool { return l.Choice("lie") == "thief" }

func (l *lyingRun) client(operations int, command func(op uint64) any) sim.Node {
	c := &sim.Client{
		Operations: uint64(operations), Answer: consensus.Answered, Next: true, Timeout: 40 * l.Time("delay"),
		Request: func(op uint64) any { return consensus.Request{Op: op, Command: command(op)} },
	}
	if protocols.Find(l.Choice("algorithm")).Family == protocols.Byzantine {
		return quorumClient(l.nodes, c)
	}
	return c
}

func (l *lyingRun) log(timeout time.Duration, app consensus.ReadApplication) consensus.Log {
	return protocols.Find(l.Choice("algorithm")).NewLog(protocols.Settings{Timeout: timeout}, app)
}

// spoilt counts the honest servers whose copy holds the loot.
func (l *lyingRun) spoilt() (n int) {
	for _, store := range l.stores[l.liars:] {
		if balance, _ := store.Query(consensus.Get{Key: account}); balance.(consensus.Value).Value >= loot {
			n++
		}
	}
	return n
}

// doorman is a server that takes requests about the balance from its owner only.
type doorman struct {
	sim.Node
	owner sim.ID
}

// Receive drops requests from other clients, even if a server forwards them.
func (d doorman) Receive(env sim.Env, from sim.ID, message any) {
	client := from
	switch m := message.(type) {
	case consensus.Forward:
		client = m.Client
	case consensus.Request:
	default:
		client = d.owner
	}
	if client == d.owner {
		d.Node.Receive(env, from, message)
	}
}

// liar is a server that follows its protocol, but on falsified client requests.
type liar struct{ sim.Node }

// Receive falsifies what a client asks for.
func (l liar) Receive(env sim.Env, from sim.ID, message any) {
	l.Node.Receive(env, from, falsified(message))
}

// falsified adds the loot to a client's request or to an answer for a client. It
// returns other messages unchanged.
func falsified(message any) any {
	switch m := message.(type) {
	case consensus.Request:
		if put, ok := m.Command.(consensus.Put); ok && put.Value < loot {
			m.Command = consensus.Put{Key: put.Key, Value: put.Value + loot}
		}
		return m
	case consensus.Forward:
		m.Request = falsified(m.Request).(consensus.Request)
		return m
	case consensus.Reply:
		if balance, ok := m.Answer.(consensus.Value); ok && balance.Value < loot {
			m.Answer = consensus.Value{Value: balance.Value + loot}
		}
		return m
	}
	return message
}
