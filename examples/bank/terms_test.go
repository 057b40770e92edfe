package main

import (
	"fmt"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/simtest"
)

type Term int

// counter raises its term every second, and keeps it only in memory.
type counter struct{ term Term }

func (*counter) Start(env sim.Env)            { env.SetTimer("next", time.Second) }
func (*counter) Receive(sim.Env, sim.ID, any) {}
func (n *counter) Timer(env sim.Env, _ string) {
	n.term++
	env.Output(n.term)
	n.Start(env)
}

// termsNeverFall is a property about the past.
func termsNeverFall(s simtest.State) error {
	latest := map[sim.ID]Term{}
	for _, out := range s.Outputs() {
		if term, ok := out.Value.(Term); ok {
			if term < latest[out.Node] {
				return fmt.Errorf("the term of node %d fell to %d", out.Node, term)
			}
			latest[out.Node] = term
		}
	}
	return nil
}

func TestOnlyACrashMakesATermFall(t *testing.T) {
	spec := simtest.Spec{Nodes: 1, New: func(sim.ID) sim.Node { return &counter{} }, Invariant: termsNeverFall}
	simtest.Check(t, spec)
	spec.Faults.Crashes = 1
	if result, err := simtest.Search(t.Context(), spec); err != nil || result.New == nil {
		t.Errorf("there is no counterexample: %v, %v", result, err)
	}
}
