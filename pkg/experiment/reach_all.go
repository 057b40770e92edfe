package experiment

import (
	"fmt"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

var reachAll = &Experiment{
	Name:  "reach-all",
	About: "A sender sends a message to all receivers, and resends it in each round to those that have not yet acknowledged it.",
	Runs:  1000,
	Params: []Param{
		{Name: "receivers", Kind: Integer, Unit: "receivers", Default: 5, Min: 1, Max: 10_000, About: "How many receivers there are."},
		{Name: "loss", Default: 0.1, Max: 0.95, About: "The probability that a message is lost, independently of the others."},
		{Name: "ack_loss", Max: 0.95, About: "The probability that an acknowledgement is lost."},
	},
	Metrics: []Metric{
		{Name: "rounds", Unit: "rounds", About: "The round in which the last receiver gets the message, counting from 1."},
		{Name: "known", Unit: "rounds", About: "The round after which the sender knows that all receivers have it."},
		{Name: "sends", Unit: "per receiver", About: "How many times the message is sent."},
	},
	Perform: performReachAll,
}

// A round is as long as a message and its acknowledgement take, and a little
// longer.
const (
	reachDelay = 10 * time.Millisecond
	reachRound = 25 * time.Millisecond
)

type (
	tell struct{}
	told struct{}
	// spread is the sender's output when all have acknowledged.
	spread struct{ Rounds, Sends int }
)

// spreader is the sender. It resends only to receivers that have not
// acknowledged.
type spreader struct {
	missing       []sim.ID
	rounds, sends int
}

func (s *spreader) Start(env sim.Env) {
	s.missing = append(s.missing, env.Peers()...)
	s.Timer(env, "round")
}

func (s *spreader) Timer(env sim.Env, _ string) {
	s.rounds++
	for _, id := range s.missing {
		env.Send(id, tell{})
		s.sends++
	}
	env.SetTimer("round", reachRound)
}

func (s *spreader) Receive(env sim.Env, from sim.ID, _ any) {
	for i, id := range s.missing {
		if id == from {
			s.missing = append(s.missing[:i], s.missing[i+1:]...)
			break
		}
	}
	if len(s.missing) == 0 {
		env.CancelTimer("round")
		env.Output(spread{s.rounds, s.sends})
	}
}

// listener outputs the message the first time, and acknowledges it each time.
type listener struct{ heard bool }

func (*listener) Start(sim.Env)         {}
func (*listener) Timer(sim.Env, string) {}
func (l *listener) Receive(env sim.Env, from sim.ID, message any) {
	if !l.heard {
		l.heard = true
		env.Output(message)
	}
	env.Send(from, told{})
}

func performReachAll(t *Trial) error {
	receivers := t.Int("receivers")
	w := Must(t.World(sim.Config{
		Nodes: receivers + 1,
		Link:  sim.Link{Latency: sim.Constant(reachDelay), Loss: t.Number("loss")},
		Links: []sim.LinkRule{{From: sim.Any, To: 0, Link: sim.Link{Latency: sim.Constant(reachDelay), Loss: t.Number("ack_loss")}}},
	}, func(id sim.ID) sim.Node {
		if id == 0 {
			return &spreader{}
		}
		return &listener{}
	}))
	if stop := w.RunUntil(nil); stop.Why != sim.Quiet {
		return fmt.Errorf("not every receiver acknowledged (%v): make the loss smaller", stop.Why)
	}
	last := time.Duration(0)
	for _, out := range w.Outputs() {
		if end, ok := out.Value.(spread); ok {
			t.Measure("known", float64(end.Rounds))
			t.Measure("sends", float64(end.Sends)/float64(receivers))
			continue
		}
		last = out.At
	}
	t.Measure("rounds", float64(last/reachRound)+1)
	return nil
}
