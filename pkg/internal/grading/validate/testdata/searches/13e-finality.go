// Refutes: no-sync forgets-source previous-vote-only

package main

import (
	"errors"
	"fmt"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/finality"
	"github.com/faultline-go/faultline/pkg/lesson"
	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/simtest"
)

const (
	cheatID    sim.ID = 3
	faultsLast        = 5 * finality.Length
)

// cheat votes in each epoch. From the fourth on, it also sends V0 a rival of its first vote.
type cheat struct{ lesson.Idle }

func (cheat) Start(env sim.Env) { finality.Next(env) }

func (cheat) Timer(env sim.Env, _ string) {
	finality.Next(env)
	target := finality.Current(env)
	sim.Broadcast(env, finality.Vote{Validator: cheatID, Target: target})
	if target.Epoch > 3 {
		env.Send(0, finality.Vote{Validator: cheatID, Target: finality.Checkpoint{Epoch: 1, Block: "rival"}})
	}
}

// innocent requires that there is no evidence against the first so many validators.
func innocent(validators sim.ID) func(simtest.State) error {
	return func(s simtest.State) error {
		for _, e := range lesson.Outputs[finality.Evidence](s) {
			if e.A.Validator < validators || e.B.Validator < validators {
				return errors.New(finality.Label(e))
			}
		}
		return nil
	}
}

// advances requires that V0, V1 and V2 finalise an epoch after the faults.
func advances(s simtest.State) error {
	var finalised [finality.Validators]int
	for out, status := range lesson.Outputs[finality.Status](s) {
		finalised[out.Node] = status.Finalised.Epoch
	}
	for id, epoch := range finalised[:cheatID] {
		if epoch <= int(faultsLast/finality.Length) {
			return fmt.Errorf("V%d has only finalised epoch %d", id, epoch)
		}
	}
	return nil
}

// convicted requires evidence from each honest validator, and that finality advances.
func convicted(s simtest.State) error {
	accusers := map[sim.ID]bool{}
	for out := range lesson.Outputs[finality.Evidence](s) {
		accusers[out.Node] = true
	}
	if len(accusers) < int(cheatID) {
		return fmt.Errorf("only %d validators have convicted the cheat", len(accusers))
	}
	return advances(s)
}

func attacks() []attack {
	honest := simtest.Spec{
		Nodes:      finality.Validators,
		New:        func(sim.ID) sim.Node { return new(Validator) },
		Latency:    sim.Uniform(time.Millisecond, 150*time.Millisecond),
		Faults:     simtest.Faults{Crashes: 10, Partitions: 2, Loss: 0.3, Duplication: 0.3, Reordering: 0.3},
		Invariant:  innocent(finality.Validators),
		Eventually: advances,
		Duration:   faultsLast,
		Timed:      true, // the epochs follow the clock
		Runs:       200,
	}

	rivals := honest
	rivals.Runs = 50
	for i := range 200 {
		at := time.Duration(i) * faultsLast / 200
		target := finality.Checkpoint{Epoch: int(at/finality.Length) + i%3 - 1, Block: []string{"red", "blue"}[i/7%2]}
		rivals.Requests = append(rivals.Requests, lesson.Requests(at, finality.Offer{Target: target}, sim.ID(i%4))...)
	}

	cheating := honest
	cheating.New = func(id sim.ID) sim.Node { return lesson.If[sim.Node](id == cheatID, cheat{}, new(Validator)) }
	cheating.Faults = simtest.Faults{Duplication: 0.3, Reordering: 0.3} // only the cheat has its first vote, so none may be lost
	cheating.Invariant = innocent(cheatID)
	cheating.Eventually = convicted
	cheating.Runs = 50
	return []attack{{"restarts", honest}, {"rival targets", rivals}, {"a cheat", cheating}}
}
