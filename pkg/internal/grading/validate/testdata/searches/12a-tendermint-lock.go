// Refutes: no-memory saves-lock-only

package main

import (
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/locking"
	"github.com/faultline-go/faultline/pkg/lesson"
	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/simtest"
)

// observed is a Validator that also outputs its prevotes, and each Wish that it has handled.
type observed struct{ Validator }

type observer struct{ sim.Env }

func (o observer) Send(to sim.ID, message any) {
	o.Env.Send(to, message)
	if _, ok := message.(locking.Prevote); ok && to == 0 {
		o.Output(message)
	}
}

func (o *observed) Receive(env sim.Env, from sim.ID, message any) {
	o.Validator.Receive(observer{env}, from, message)
	if _, ok := message.(locking.Wish); ok {
		env.Output(message)
	}
}

// emptyLiar proposes the empty value in its rounds, and votes for it.
type emptyLiar struct{ lesson.Idle }

func (emptyLiar) Start(env sim.Env) { locking.Next(env) }

func (emptyLiar) Timer(env sim.Env, _ string) {
	locking.Next(env)
	if round := locking.Current(env); locking.Proposer(round) == env.ID() {
		lesson.SendAll(env, locking.Propose{Round: round})
		lesson.SendAll(env, locking.Prevote{Round: round})
		lesson.SendAll(env, locking.Precommit{Round: round})
	}
}

// safe requires that the latest output is no second prevote in a round, and no empty or different decision.
func safe(s simtest.State) error {
	outs := s.Outputs()
	if len(outs) == 0 {
		return nil
	}
	last := outs[len(outs)-1]
	switch m := last.Value.(type) {
	case locking.Prevote:
		for out, earlier := range lesson.Outputs[locking.Prevote](s) {
			if out.Node == last.Node && earlier.Round == m.Round && out.Step < last.Step {
				return fmt.Errorf("V%d prevotes twice in round %d", out.Node, m.Round)
			}
		}
	case locking.Decided:
		for _, earlier := range lesson.Outputs[locking.Decided](s) {
			if earlier != m || m.Value == "" {
				return fmt.Errorf("%q and %q are decided", earlier.Value, m.Value)
			}
		}
	}
	return nil
}

// decide requires a decision of each of these validators, unless crashes have lost every Wish.
func decide(ids ...sim.ID) func(simtest.State) error {
	return func(s simtest.State) error {
		var missing []sim.ID
		for range lesson.Outputs[locking.Wish](s) {
			missing = slices.Clone(ids)
			break
		}
		for out := range lesson.Outputs[locking.Decided](s) {
			missing = slices.DeleteFunc(missing, func(id sim.ID) bool { return id == out.Node })
		}
		if len(missing) > 0 {
			return fmt.Errorf("V%d has not decided", missing[0])
		}
		return nil
	}
}

func attacks() []attack {
	honest := simtest.Spec{
		Nodes:      locking.Validators,
		New:        func(sim.ID) sim.Node { return new(observed) },
		Latency:    sim.Uniform(time.Millisecond, 30*time.Millisecond),
		Faults:     simtest.Faults{Crashes: 8, Partitions: 3, Loss: 0.3, Duplication: 0.3, Reordering: 0.2},
		Invariant:  safe,
		Eventually: decide(0, 1, 2, 3),
		Duration:   600 * time.Millisecond,
		Timed:      true, // the clocks are in step
		Runs:       1000,
	}
	for id, value := range []string{"red", "blue", "green", "gold"} {
		honest.Requests = append(honest.Requests, lesson.Requests(0, locking.Wish{Value: value}, sim.ID(id))...)
	}

	twins := honest
	twins.Faults.Byzantine = sim.Group{0}
	twins.Eventually = decide(1, 2, 3)

	empty := twins
	empty.Faults.Byzantine = nil
	empty.New = func(id sim.ID) sim.Node { return lesson.If[sim.Node](id == 0, emptyLiar{}, new(observed)) }

	busy := honest
	busy.Runs = 100
	busy.Requests = nil
	for i := range 300 {
		wish := locking.Wish{Value: fmt.Sprint("block ", i)}
		busy.Requests = append(busy.Requests, lesson.Requests(time.Duration(i)*2*time.Millisecond, wish, sim.ID(i%4))...)
	}
	return []attack{{"restarts", honest}, {"twins", twins}, {"empty proposals", empty}, {"steady load", busy}}
}
