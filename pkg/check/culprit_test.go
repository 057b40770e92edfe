package check_test

import (
	"cmp"
	"slices"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/sim"
)

// cutAt returns a history as it stood at a time.
func cutAt(history []sim.Operation, at time.Duration) (cut []sim.Operation) {
	for _, o := range history {
		if o.Invoked > at {
			continue
		}
		if o.Returned > at {
			o.Pending, o.Returned, o.Output = true, 0, nil
		}
		cut = append(cut, o)
	}
	return cut
}

// A swap both changes the state and has an answer, so an operation that returns later with a wrong
// answer can be what keeps an earlier part of the history linearizable.
func TestTheCulpritIsTheFirstReturnThatNoOrderExplains(t *testing.T) {
	swap := check.Model{Initial: 0, Apply: func(state, input any) (any, any) { return input, state }}
	violated := 0
	for seed := range uint64(600) {
		r := sim.NewRand(seed)
		var history []sim.Operation
		state, n := 0, []int{7, 40}[seed%2]
		for i := range n {
			at, unique := 10+3*i, time.Duration(i)
			o := sim.Operation{Client: sim.ID(i), Input: r.IntN(4), Output: state, Pending: r.Bool(0.03)}
			o.Invoked, o.Returned = time.Duration(100*(at-r.IntN(10))), time.Duration(100*(at+r.IntN(10)))+unique
			if state = o.Input.(int); i > n-7 && r.Bool(0.4) {
				o.Output = r.IntN(5)
			}
			history = append(history, o)
		}
		v := check.Linearizable(swap, history)
		if v.Outcome != check.Violated {
			continue
		}
		violated++
		holds := func(h []sim.Operation) bool { return check.Linearizable(swap, h).Passed() }
		if n < 10 {
			holds = func(h []sim.Operation) bool { return brute(swap, h, true) }
		}
		returns := slices.DeleteFunc(slices.Clone(history), func(o sim.Operation) bool { return o.Pending })
		slices.SortFunc(returns, func(a, b sim.Operation) int { return cmp.Compare(a.Returned, b.Returned) })
		first := slices.IndexFunc(returns, func(o sim.Operation) bool { return !holds(cutAt(history, o.Returned)) })
		if first < 0 || int(returns[first].Client) != v.Offending {
			t.Fatalf("seed %d: operation %d is blamed instead of return %d in %+v", seed, v.Offending, first, history)
		}
	}
	if violated < 200 {
		t.Errorf("only %d histories are not linearizable", violated)
	}
}
