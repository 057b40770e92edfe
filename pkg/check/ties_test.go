package check_test

import (
	"errors"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/sim"
)

// forgetful acknowledges writes, and answers every read with 0.
type forgetful struct{}

type answer struct {
	Op    uint64
	Value any
}

func (forgetful) Start(sim.Env)         {}
func (forgetful) Timer(sim.Env, string) {}
func (forgetful) Receive(env sim.Env, from sim.ID, m any) {
	if _, read := m.(check.Read); read {
		env.Send(from, answer{2, 0})
	} else {
		env.Send(from, answer{1, nil})
	}
}

func TestAWorldOrdersEqualTimes(t *testing.T) {
	w, err := sim.New(sim.Config{Nodes: 1, Clients: 1, Link: sim.Link{Latency: sim.Constant(time.Millisecond)}}, func(id sim.ID) sim.Node {
		if id == 0 {
			return forgetful{}
		}
		return &sim.Client{Operations: 2,
			Request: func(op uint64) any { return []any{wr("x", 1), rd("x")}[op-1] },
			Answer:  func(m any) (uint64, any, bool) { return m.(answer).Op, m.(answer).Value, true }}
	})
	if err != nil {
		t.Fatal(err)
	}
	w.Run(time.Second)
	if v := check.Linearizable(check.Registers(0), sim.Operations(w.Outputs())); v.Outcome != check.Violated {
		t.Errorf("a stale read in a world: %v", v)
	}
	outside := []sim.Operation{op(1, 1, 2, wr("x", 1), nil), op(1, 2, 3, rd("x"), 0)}
	if v := check.Linearizable(check.Registers(0), outside); !v.Passed() {
		t.Errorf("equal times in a history from outside: %v", v)
	}
}

func TestAnswersAreComparedByContent(t *testing.T) {
	empty := check.Model{Apply: func(state, _ any) (any, any) { return state, errors.New("empty") }}
	for text, want := range map[string]check.Outcome{"empty": check.Holds, "full": check.Violated} {
		if v := check.Linearizable(empty, []sim.Operation{op(0, 1, 2, "pop", errors.New(text))}); v.Outcome != want {
			t.Errorf("%s: %v", text, v)
		}
	}
}

// TestCausalWithAWriteOfTheInitialValue: the read may have either source, so it is not stale.
func TestCausalWithAWriteOfTheInitialValue(t *testing.T) {
	for value, want := range map[int]check.Outcome{0: check.Unknown, 2: check.Violated} {
		history := []sim.Operation{op(0, 1, 2, wr("x", 1), nil), op(0, 3, 4, wr("x", value), nil), op(0, 5, 6, rd("x"), 0)}
		if v := check.Causal(0, history); v.Outcome != want {
			t.Errorf("a read of 0 after a write of %d: %v", value, v)
		}
	}
}
