package check

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

// causalByDefinition is Causal with a matrix, whose transitive closure takes cubic time.
func causalByDefinition(history []sim.Operation) Verdict {
	c, problem := newCausal(0, history)
	if problem != nil {
		return *problem
	}
	n := len(c.ops)
	before := make([][]bool, n)
	for p := range n {
		before[p] = make([]bool, n)
		for i := range n {
			before[p][i] = p == c.source[i] || p < i && !c.ops[p].Pending && follows(&c.ops[i], &c.ops[p])
		}
	}
	for k := range n {
		for i := range n {
			for j := range n {
				before[i][j] = before[i][j] || before[i][k] && before[k][j]
			}
		}
	}
	outcome := Holds
	for i, o := range c.ops {
		if before[i][i] {
			return violated(causality, o.index, "%s depends on itself.", capital(Say(o.Operation)))
		}
		read, isRead := o.Input.(Read)
		from := c.source[i]
		for k, w := range c.ops {
			write, isWrite := w.Input.(Write)
			if !isRead || !isWrite || write.Key != read.Key || k == from || !before[k][i] || from >= 0 && !before[from][k] {
				continue
			}
			if from >= 0 || !slices.ContainsFunc(c.ops, func(o operation) bool { return o.Input == Write{read.Key, 0} }) {
				return violated(causality, o.index, "%s, is stale: it causally follows a later write, %s.", capital(Say(o.Operation)), Say(w.Operation))
			}
			outcome = Unknown
		}
	}
	return Verdict{Outcome: outcome}
}

// randomHistory has overlapping and pending operations. A read returns the latest value or,
// with that probability, any value of its key, even a future one.
func randomHistory(r *sim.Rand, n, clients, keys int, wrong float64) []sim.Operation {
	history := make([]sim.Operation, n)
	latest, values := map[string]int{}, map[string][]int{}
	first := 1
	if wrong > 0 && r.Bool(0.5) {
		first = 0 // which is also the initial value
	}
	for i := range history {
		at, key := time.Duration(i), fmt.Sprint(r.IntN(keys))
		o := sim.Operation{Client: sim.ID(r.IntN(clients)), Op: uint64(i), Invoked: at, Returned: at + time.Duration(r.IntN(5)), Pending: r.Bool(0.1)}
		o.Input, o.Output = Read{key}, latest[key]
		if r.Bool(0.5) {
			o.Input, o.Output = Write{key, first + i}, nil
			latest[key], values[key] = first+i, append(values[key], first+i)
		}
		history[i] = o
	}
	for i, o := range history {
		if read, ok := o.Input.(Read); ok && r.Bool(wrong) {
			choices := append([]int{0}, values[read.Key]...)
			history[i].Output = choices[r.IntN(len(choices))]
		}
	}
	return history
}

func TestCausalAgreesWithItsDefinition(t *testing.T) {
	kinds := map[string]int{}
	for seed := range uint64(3000) {
		r := sim.NewRand(seed)
		n := 1 + r.IntN(25)
		if seed%50 == 0 {
			n += 120 // more than one word of a bit set
		}
		history := randomHistory(r, n, 1+r.IntN(4), 1+r.IntN(3), 10*r.Float64()/float64(n+9))
		got, want := Causal(0, history), causalByDefinition(history)
		if got.Outcome != want.Outcome || want.Outcome == Violated && got.String() != want.String() {
			t.Fatalf("seed %d: %v, want %v", seed, got, want)
		}
		kinds[fmt.Sprint(got.Outcome, strings.Contains(got.Reason, "itself"))]++
	}
	if len(kinds) != 4 {
		t.Errorf("want histories that hold, are ambiguous, are stale and have cycles, but got %v", kinds)
	}
}

func TestCausalChecksLongHistoriesUpToItsLimit(t *testing.T) {
	history := randomHistory(sim.NewRand(1), longestCausal+1, 5, 1, 0)
	if v := Causal(-1, history); v.Outcome != Unknown || !strings.Contains(v.Reason, "at most 30000") {
		t.Errorf("beyond the limit: %v", v)
	}
	if v := Causal(0, history[:10_000]); !v.Passed() {
		t.Errorf("within the limit: %v", v)
	}
}

func BenchmarkCausal(b *testing.B) {
	for _, c := range []struct{ n, clients, keys int }{{10_000, 1, 1}, {10_000, 5, 1}, {10_000, 1000, 1}, {10_000, 5, 100}, {longestCausal, 5, 1}} {
		history := randomHistory(sim.NewRand(1), c.n, c.clients, c.keys, 0)
		b.Run(fmt.Sprintf("operations=%d/clients=%d/keys=%d", c.n, c.clients, c.keys), func(b *testing.B) {
			for b.Loop() {
				if v := Causal(0, history); !v.Passed() {
					b.Fatal(v)
				}
			}
		})
	}
}
