package check_test

import (
	"context"
	"math"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/sim"
)

// command is an operation on a store of strings.
type command struct{ op, key, value string }

func stringStore() check.Model {
	return check.Model{Initial: "", Key: func(input any) string { return input.(command).key }, Apply: func(state, input any) (any, any) {
		switch c := input.(command); c.op {
		case "put":
			return c.value, nil
		case "append":
			return state.(string) + c.value, nil
		case "swap":
			return c.value, state
		}
		return state, state
	}}
}

func isGet(input any) bool { return input.(command).op == "get" }

// appends are n overlapping appends, and then a read that no order explains.
func appends(n int) (history []sim.Operation) {
	for i := range n {
		history = append(history, op(sim.ID(i), 1, 10, command{"append", "hard", string(rune('a' + i))}, nil))
	}
	return append(history, op(0, 20, 30, command{op: "get", key: "hard"}, "a"))
}

func TestOverlappingAppends(t *testing.T) {
	if v := check.Linearizable(stringStore(), appends(8)); v.Offending != 8 {
		t.Error(v)
	}
}

// TestLimitBoundsTheWork uses states that are slow to compare, and states that never
// compare as equal. A search that compared each state with all others would take minutes.
func TestLimitBoundsTheWork(t *testing.T) {
	for name, apply := range map[string]func(state, input any) (any, any){
		"lists": func(state, input any) (any, any) {
			list, _ := state.([]string)
			return append(slices.Clip(list), input.(command).value), nil
		},
		"NaN": func(any, any) (any, any) { return math.NaN(), nil },
	} {
		calls := 0
		m := check.Model{States: 30_000, Apply: func(state, input any) (any, any) { calls++; return apply(state, input) }}
		for _, v := range []check.Verdict{check.Linearizable(m, appends(12)), check.Sequential(m, appends(12))} {
			if v.Outcome != check.Unknown || calls > 2*13*m.States {
				t.Errorf("%s: %v after %d calls", name, v, calls)
			}
		}
	}
}

func TestHardKeyHidesNothing(t *testing.T) {
	m, calls := stringStore(), 0
	apply := m.Apply
	m.Apply = func(state, input any) (any, any) { calls++; return apply(state, input) }
	history := append(appends(20), op(1, 40, 41, command{"put", "easy", "new"}, nil), op(1, 42, 43, command{op: "get", key: "easy"}, ""))
	for _, m.States = range []int{0, 20} {
		if v := check.Linearizable(m, history); v.Offending != len(history)-1 || calls > 10_000 {
			t.Errorf("%v after %d calls", v, calls)
		}
	}
}

func TestCancel(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	m, calls := stringStore(), 0
	apply := m.Apply
	m.Apply = func(state, input any) (any, any) {
		if calls++; calls == 5000 {
			cancel()
		}
		return apply(state, input)
	}
	if v := check.LinearizableContext(ctx, m, appends(20)); v.Outcome != check.Unknown || !strings.Contains(v.Reason, "interrupted") || calls > 6000 {
		t.Errorf("%v after %d calls", v, calls)
	}
	cancel()
}

// noisyHistory is linearizable, but for one answer that may have been changed. Some
// operations are pending, and may or may not have taken effect.
func noisyHistory(r *sim.Rand, n, keys int) (history []sim.Operation) {
	m, states := stringStore(), map[string]any{"x": "", "y": ""}
	for i := range n {
		c := command{[]string{"get", "get", "put", "append", "swap"}[r.IntN(5)], []string{"x", "y"}[r.IntN(keys)], []string{"a", "b"}[r.IntN(2)]}
		at := time.Duration(10 + 2*i)
		next, output := m.Apply(states[c.key], c)
		o := op(sim.ID(i), at-time.Duration(r.IntN(4)), at+time.Duration(r.IntN(4)), c, output)
		if r.Bool(0.1) {
			o = op(o.Client, o.Invoked, 0, c, nil)
		}
		if history = append(history, o); !o.Pending || r.Bool(0.5) {
			states[c.key] = next
		}
	}
	if o := &history[r.IntN(n)]; o.Output != nil {
		o.Output = []string{"", "a", "b", "ab"}[r.IntN(4)]
	}
	return history
}

// exhaustive decides by the definition, remembering only where it has failed.
func exhaustive(history []sim.Operation) bool {
	type place struct {
		done uint64
		x, y any
	}
	m, failed := stringStore(), map[place]bool{}
	var from func(place) bool
	from = func(p place) bool {
		deadline := time.Duration(math.MaxInt64)
		for i, o := range history {
			if p.done>>i&1 == 0 && !o.Pending {
				deadline = min(deadline, o.Returned)
			}
		}
		for i, o := range history {
			if p.done>>i&1 != 0 || o.Invoked > deadline || deadline == math.MaxInt64 {
				continue
			}
			next := place{p.done | 1<<i, p.x, p.y}
			state, output := &next.x, any(nil)
			if o.Input.(command).key == "y" {
				state = &next.y
			}
			if *state, output = m.Apply(*state, o.Input); (o.Pending || output == o.Output) && !failed[next] && from(next) {
				return true
			}
		}
		failed[p] = true
		return deadline == math.MaxInt64
	}
	return from(place{0, "", ""})
}

// upTo is a history as it stood when an operation returned, or just before that.
func upTo(history []sim.Operation, last int, included bool) (cut []sim.Operation) {
	for i, o := range history {
		end := history[last].Returned
		o.Pending = o.Pending || o.Returned > end || o.Returned == end && (i > last || i == last && !included)
		if o.Invoked <= end {
			cut = append(cut, o)
		}
	}
	return cut
}

// TestShortcutsAgainstTheDefinition uses histories that are too long for the plain search.
func TestShortcutsAgainstTheDefinition(t *testing.T) {
	var count [3]int
	for seed := range uint64(600) {
		r := sim.NewRand(seed)
		m, history := stringStore(), noisyHistory(r, 36+r.IntN(10), 1+int(seed%5/4))
		if seed%2 == 0 {
			m.Reads = isGet
		}
		v := check.Linearizable(m, history)
		if count[v.Outcome]++; v.Passed() {
			verifyOrder(t, m, history, v.Order)
		} else if v.Outcome != check.Violated || exhaustive(upTo(history, v.Offending, true)) || !exhaustive(upTo(history, v.Offending, false)) {
			t.Fatalf("seed %d: %v", seed, v)
		}
	}
	if count[check.Holds] < 50 || count[check.Violated] < 50 {
		t.Errorf("%v histories are unknown, hold and do not", count)
	}
}

// verifyOrder checks that an order has every completed operation, respects real time
// within each key, and explains the answers.
func verifyOrder(t *testing.T, m check.Model, history []sim.Operation, order []int) {
	t.Helper()
	states, begun := map[string]any{"x": "", "y": ""}, map[string]time.Duration{}
	for _, i := range order {
		o, output := history[i], any(nil)
		key := m.Key(o.Input)
		if states[key], output = m.Apply(states[key], o.Input); !o.Pending && (output != o.Output || o.Returned < begun[key]) {
			t.Fatalf("operation %d does not fit into %v", i, order)
		}
		begun[key] = max(begun[key], o.Invoked)
	}
	for i, o := range history {
		if !o.Pending && !slices.Contains(order, i) {
			t.Fatalf("operation %d is not in %v", i, order)
		}
	}
}
