package experiment

import (
	"fmt"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/sim"
)

// traitorParams returns the parameters of experiments in which clients send
// commands to servers that tolerate traitors. The arguments describe the
// parameters faulty, attack and timeout, and list the attacks.
func traitorParams(faulty, attack, timeout string, attacks []string) []Param {
	return []Param{
		{Name: "nodes", Kind: Integer, Unit: "servers", Default: 4, Min: 1, Max: 100, About: "How many servers there are."},
		{Name: "faulty", Kind: Integer, Unit: "servers", Max: 99, About: faulty},
		{Name: "attack", Kind: Choice, Choices: attacks, About: attack},
		{Name: "faults", Kind: Integer, Unit: "servers", Max: 99, About: "How many traitors the servers are set up to tolerate, f. 0: as many as they can tolerate."},
		{Name: "quorum", Kind: Integer, Unit: "servers", Max: 100, About: "How many servers must agree. 0: enough for any two quorums to share an honest server, which is 2f + 1 out of 3f + 1."},
		{Name: "delay", Unit: "ms", Default: 10, Min: 0.001, Max: hour, About: "The mean one-way delay of a message, including the clients' messages."},
		lawParam,
		Param{Name: "timeout", Unit: "ms", Default: 500, Min: 0.001, Max: hour, About: timeout}.following(50),
		{Name: "clients", Kind: Integer, Default: 1, Min: 1, Max: 100, About: "How many clients there are."},
		{Name: "commands", Kind: Integer, Default: 10, Min: 2, Max: 1000, About: "How many commands each client sends."},
	}
}

// traitorMetrics are what amongTraitors measures, and convicted.
var traitorMetrics = []Metric{
	{Name: "latency", Unit: "ms", About: "The mean time from a request to its answer, not counting each client's first command. A run that stalls has no value."},
	{Name: "delays", Unit: "one-way delays", About: "The same time as a multiple of the delay."},
	{Name: "stalled", Chance: true, About: "Whether 100 timeouts passed without an answer."},
	{Name: "fork", Chance: true, About: "Whether two honest servers committed different commands at the same log position."},
	{Name: "convicted", Unit: "servers", About: "How many servers are proved faulty by messages that they signed."},
}

// amongTraitors runs until all clients have their answers or the run stalls. The
// first servers are the traitors; server creates the server with a given ID.
func amongTraitors(t *Trial, server func(sim.ID) sim.Node) *sim.World {
	n, faulty, clients := t.Int("nodes"), t.Int("faulty"), t.Int("clients")
	if faulty >= n {
		must(fmt.Errorf("all %d servers are traitors: set faulty to less than nodes", n))
	}
	w := Must(t.World(sim.Config{Nodes: n, Clients: clients, Link: sim.Link{Latency: lawOf(t)}, Record: sim.Everything}, func(id sim.ID) sim.Node {
		if int(id) >= n {
			return waryClient(t)
		}
		return server(id)
	}))
	answered := untilAnswered(w, clients*t.Int("commands"), 100*t.Time("timeout"))
	must(w.Run(20 * t.Time("delay")).Err) // for what is still under way
	t.MeasureIf("stalled", !answered)
	t.MeasureIf("fork", forked(w, faulty))
	if answered {
		measureLatency(t, w)
	}
	return w
}

// waryClient accepts an answer once f + 1 servers have given it.
func waryClient(t *Trial) sim.Node {
	return &consensus.QuorumClient{Need: faults(t) + 1, Client: clientOf(t, uint64(t.Int("commands")))}
}

// faults returns f, the number of traitors that the servers are set up to
// tolerate.
func faults(t *Trial) int {
	if f := t.Int("faults"); f > 0 {
		return f
	}
	return consensus.Tolerable(t.Int("nodes"))
}

// liars are the first servers.
func liars(t *Trial) sim.Group { return group(0, t.Int("faulty")) }

// deceived is the last third of the servers.
func deceived(t *Trial) sim.Group {
	n := t.Int("nodes")
	return group(n-max(n/3, 1), n)
}
