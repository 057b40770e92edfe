// Refutes: forgets-prepared agrees-twice stays-behind

package main

import (
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/certificate"
	"github.com/faultline-go/faultline/pkg/lesson"
	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/simtest"
)

// observed is a Replica that also outputs its Prepares.
type observed struct{ Replica }

type observer struct{ sim.Env }

func (o observer) Send(to sim.ID, message any) {
	o.Env.Send(to, message)
	if _, ok := message.(certificate.Prepare); ok && to == 0 {
		o.Output(message)
	}
}

func (o *observed) Receive(env sim.Env, from sim.ID, message any) {
	o.Replica.Receive(observer{env}, from, message)
}

// chatterer is a Byzantine replica that never stops sending messages, none of which helps.
type chatterer struct{ lesson.Idle }

func (c chatterer) Start(env sim.Env) { c.Timer(env, "") }

func (chatterer) Timer(env sim.Env, _ string) {
	env.SetTimer("again", 10*time.Millisecond)
	view, value := env.Rand().Uint64N(3), fmt.Sprint("grey ", env.Elapsed())
	forged := certificate.Certificate{View: view, Value: value, Votes: []certificate.Vote{{From: env.ID(), View: view, Value: value}}}
	messages := []any{
		certificate.Prepare{View: view, Value: value},
		certificate.Commit{View: view, Value: value},
		certificate.ViewChange{View: view + 1, Prepared: forged},
		certificate.NewView{View: 4 * view, Value: value},
	}
	sim.Broadcast(env, messages[env.Rand().IntN(len(messages))])
}

// safe requires that a replica prepares one non-empty value in each view, in the order of the views, and
// decides once, on the same value as the others.
func safe(s simtest.State) error {
	latest := map[sim.ID]certificate.Prepare{}
	var deciders []sim.ID
	var decision string
	for _, out := range s.Outputs() {
		switch m := out.Value.(type) {
		case certificate.Prepare:
			if old, ok := latest[out.Node]; m.Value == "" || ok && m != old && m.View <= old.View {
				return fmt.Errorf("R%d prepares %q in view %d, after %+v", out.Node, m.Value, m.View, old)
			}
			latest[out.Node] = m
		case certificate.Decided:
			if slices.Contains(deciders, out.Node) || deciders != nil && m.Value != decision {
				return fmt.Errorf("R%d decides %q, after %v decided %q", out.Node, m.Value, deciders, decision)
			}
			deciders, decision = append(deciders, out.Node), m.Value
		}
	}
	return nil
}

// decide requires so many decisions.
func decide(replicas int) func(simtest.State) error {
	return func(s simtest.State) error {
		decisions := 0
		for range lesson.Outputs[certificate.Decided](s) {
			decisions++
		}
		if decisions < replicas {
			return fmt.Errorf("only %d replicas have decided", decisions)
		}
		return nil
	}
}

// wishes gives each replica a value at a time.
func wishes(at time.Duration) (requests []sim.Request) {
	for id, value := range []string{"red", "blue", "green", "gold"} {
		requests = append(requests, lesson.Requests(at, certificate.Wish{Value: value}, sim.ID(id))...)
	}
	return requests
}

func attacks() []attack {
	honest := simtest.Spec{
		Nodes:      certificate.Replicas,
		New:        func(sim.ID) sim.Node { return new(observed) },
		Requests:   wishes(0),
		Faults:     simtest.Faults{Partitions: 3, Pauses: 2, Loss: 0.3, Duplication: 0.3, Reordering: 0.3},
		Invariant:  safe,
		Eventually: decide(4),
		Duration:   time.Second,
		Runs:       1000,
	}

	late := honest
	late.Requests = wishes(certificate.Patience + 10*time.Millisecond)

	twins := honest
	twins.Requests = append(wishes(0), lesson.Requests(time.Millisecond, certificate.Wish{Value: "pink"}, 0)...)
	twins.Faults.Byzantine = sim.Group{0}
	twins.Eventually = decide(3)

	busy := honest
	busy.New = func(id sim.ID) sim.Node { return lesson.If[sim.Node](id == 0, chatterer{}, new(observed)) }
	busy.Eventually = decide(3)
	busy.Runs = 100
	return []attack{{"faulty network", honest}, {"late clients", late}, {"twins", twins}, {"steady load", busy}}
}
