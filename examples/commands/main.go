// Command commands gives an experiment, a protocol and a mutant of its own to Faultline's
// commands run, trace, zoo, play and replay. See docs/library/search.md.
package main

import (
	"os"
	"time"

	"github.com/faultline-go/faultline/pkg/cli"
	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/consensus/trial"
	"github.com/faultline-go/faultline/pkg/experiment"
	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/zoo"
)

// Counter is a server that adds up amounts. If it deduplicates, it ignores a retried request.
type Counter struct{ deduplicates bool }

// State is the counter's value, and each client's latest reply.
type State struct {
	Sum    int64
	Latest map[sim.ID]consensus.Reply
}

func (Counter) Start(sim.Env)         {}
func (Counter) Timer(sim.Env, string) {}

func (c Counter) Receive(env sim.Env, client sim.ID, message any) {
	request := message.(consensus.Request)
	state := State{Latest: map[sim.ID]consensus.Reply{}}
	env.Disk().Get("state", &state)
	if request.Op > state.Latest[client].Op || !c.deduplicates {
		state.Sum += request.Command.(consensus.Add).Amount
		state.Latest[client] = consensus.Reply{Op: request.Op, Answer: consensus.Value{Value: state.Sum}}
		env.Disk().Put("state", state)
	}
	env.Disk().Sync()
	env.Send(client, state.Latest[client])
}

func counter(deduplicates bool) trial.Service {
	return trial.Service{
		Servers: 1, Clients: 1,
		New:     func(sim.ID) sim.Node { return Counter{deduplicates} },
		Command: func(int, uint64) any { return consensus.Add{Key: "x", Amount: 1} },
	}
}

var retries = &experiment.Experiment{
	Name:    "counter-retries",
	About:   "A client increments a counter four times over a lossy link.",
	Params:  []experiment.Param{{Name: "loss", Default: 0.2, Max: 0.9, About: "The probability that a message is lost."}},
	Metrics: []experiment.Metric{{Name: "messages", About: "The number of messages that were sent."}},
	Runs:    100,
	Perform: func(t *experiment.Trial) error {
		link := sim.Link{Latency: sim.Constant(10 * time.Millisecond), Loss: t.Number("loss")}
		w, err := t.World(sim.Config{Nodes: 1, Clients: 1, Link: link}, counter(true).Node)
		if err != nil {
			return err
		}
		stop := w.Run(time.Hour)
		t.Measure("messages", float64(w.Stats().Sent))
		return stop.Err
	},
}

func main() {
	own := cli.Extension{
		Experiments: []*experiment.Experiment{retries},
		Protocols:   map[string]trial.Service{"counter": counter(true)},
		Mutants: []zoo.Mutant{{
			Protocol: "counter", Name: "adds-twice", Service: counter(false),
			Story: "The server applies a retried request again.", Property: "linearizability", Seed: 1,
		}},
	}
	os.Exit(cli.MainWith(own, os.Args[1:], os.Stdout, os.Stderr))
}
