package check_test

import (
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/sim"
)

func wr(key string, v any) check.Write { return check.Write{Key: key, Value: v} }
func rd(key string) check.Read         { return check.Read{Key: key} }

// TestConsistencyLadder writes down one history for each step between the
// models: what a stronger one forbids and the next weaker one allows.
func TestConsistencyLadder(t *testing.T) {
	for name, c := range map[string]struct {
		history                    []sim.Operation
		linear, sequential, causal check.Outcome
	}{
		"all": {[]sim.Operation{op(0, 1, 2, wr("x", 1), nil), op(1, 3, 4, rd("x"), 1)}, check.Holds, check.Holds, check.Holds},
		"old news": {[]sim.Operation{op(0, 1, 2, wr("x", 1), nil), op(1, 3, 4, rd("x"), 0)},
			check.Violated, check.Holds, check.Holds},
		"two registers, each writer misses the other's write": { // Dekker's: sequential consistency is not local
			[]sim.Operation{op(0, 1, 2, wr("x", 1), nil), op(1, 1, 2, wr("y", 1), nil), op(0, 3, 4, rd("y"), 0), op(1, 3, 4, rd("x"), 0)},
			check.Violated, check.Violated, check.Holds},
		"two readers disagree on the order of two writes": {
			[]sim.Operation{op(0, 1, 2, wr("x", 1), nil), op(1, 1, 2, wr("x", 2), nil),
				op(2, 3, 4, rd("x"), 1), op(2, 5, 6, rd("x"), 2), op(3, 3, 4, rd("x"), 2), op(3, 5, 6, rd("x"), 1)},
			check.Violated, check.Violated, check.Holds},
		"an answer without its question": {
			[]sim.Operation{op(0, 1, 2, wr("question", 1), nil), op(1, 3, 4, rd("question"), 1), op(1, 5, 6, wr("answer", 2), nil),
				op(2, 7, 8, rd("answer"), 2), op(2, 9, 10, rd("question"), 0)},
			check.Violated, check.Violated, check.Violated},
		"own write forgotten": {
			[]sim.Operation{op(0, 1, 2, wr("x", 1), nil), op(0, 3, 4, rd("x"), 0)}, check.Violated, check.Violated, check.Violated},
		"from nowhere": {[]sim.Operation{op(0, 3, 4, rd("x"), 9)}, check.Violated, check.Violated, check.Violated},
		"an effect before its cause": {
			[]sim.Operation{op(0, 1, 2, rd("x"), 1), op(0, 3, 4, wr("y", 1), nil), op(1, 1, 2, rd("y"), 1), op(1, 3, 4, wr("x", 1), nil)},
			check.Violated, check.Violated, check.Violated},
		"a write that never returned was seen": {
			[]sim.Operation{op(0, 1, 0, wr("x", 1), nil), op(1, 3, 4, rd("x"), 1)}, check.Holds, check.Holds, check.Holds},
	} {
		m := check.Registers(0)
		for want, v := range map[string]struct {
			outcome check.Outcome
			got     check.Verdict
		}{
			"linearizable": {c.linear, check.Linearizable(m, c.history)},
			"sequential":   {c.sequential, check.Sequential(m, c.history)},
			"causal":       {c.causal, check.Causal(0, c.history)},
		} {
			if v.got.Outcome != v.outcome {
				t.Errorf("%s, %s: %v", name, want, v.got)
			}
			if v.outcome == check.Violated && (v.got.Reason == "" || v.got.Offending < 0) {
				t.Errorf("%s, %s: no reason: %+v", name, want, v.got)
			}
		}
	}
}

// TestOrdersExplain replays every order that a check gives: it must keep what
// it has to keep and give every answer.
func TestOrdersExplain(t *testing.T) {
	rapid.Check(sample.Seeded(t), func(t *rapid.T) {
		h := randomHistory(t)
		m := check.Registers(0)
		lin, seq := check.Linearizable(m, h), check.Sequential(m, h)
		if lin.Passed() && !seq.Passed() {
			t.Fatalf("linearizable, and yet %v", seq)
		}
		if seq.Passed() && check.Causal(0, h).Outcome == check.Violated {
			t.Fatalf("sequentially consistent, and yet %v", check.Causal(0, h))
		}
		for _, v := range []check.Verdict{lin, seq} {
			if v.Passed() {
				explains(t, v, h)
			}
		}
	})
}

// randomHistory has clients whose operations follow each other, on two keys;
// every write is of a value of its own, so that Causal can be asked, too.
func randomHistory(t *rapid.T) []sim.Operation {
	var h []sim.Operation
	next := map[sim.ID]time.Duration{}
	for i := range rapid.IntRange(1, 8).Draw(t, "operations") {
		client := sim.ID(rapid.IntRange(0, 2).Draw(t, "client"))
		from := next[client] + time.Duration(rapid.IntRange(1, 5).Draw(t, "pause"))
		to := from + time.Duration(rapid.IntRange(1, 9).Draw(t, "takes"))
		next[client] = to
		key := rapid.SampledFrom([]string{"x", "y"}).Draw(t, "key")
		switch rapid.IntRange(0, 4).Draw(t, "kind") {
		case 0:
			h = append(h, op(client, from, 0, wr(key, i+1), nil))
		case 1, 2:
			h = append(h, op(client, from, to, wr(key, i+1), nil))
		default:
			h = append(h, op(client, from, to, rd(key), rapid.IntRange(0, i).Draw(t, "answer")))
		}
	}
	return h
}

func explains(t *rapid.T, v check.Verdict, h []sim.Operation) {
	state := map[string]any{}
	place := map[int]int{}
	for at, i := range v.Order {
		place[i] = at
		switch input := h[i].Input.(type) {
		case check.Write:
			state[input.Key] = input.Value
		case check.Read:
			value, written := state[input.Key]
			if !written {
				value = 0
			}
			if value != h[i].Output {
				t.Fatalf("%v: its order %v does not explain operation %d of %+v", v, v.Order, i, h)
			}
		}
	}
	for i, a := range h {
		for k, b := range h {
			pi, known := place[i]
			pk, also := place[k]
			ordered := !a.Pending && a.Returned < b.Invoked
			if v.Property == "linearizability" {
				ordered = ordered && keyOf(a) == keyOf(b)
			} else {
				ordered = ordered && a.Client == b.Client
			}
			if known && also && ordered && pi > pk {
				t.Fatalf("%v: its order %v turns operations %d and %d of %+v around", v, v.Order, i, k, h)
			}
		}
		if _, known := place[i]; !known && !a.Pending {
			t.Fatalf("%v: its order %v leaves out operation %d", v, v.Order, i)
		}
	}
}

func keyOf(o sim.Operation) string {
	if w, ok := o.Input.(check.Write); ok {
		return w.Key
	}
	return o.Input.(check.Read).Key
}

// TestTwoAtOnce: a client that has two operations under way has not ordered them.
// Where it has, the same values are a violation.
func TestTwoAtOnce(t *testing.T) {
	for _, c := range []struct {
		name   string
		second time.Duration // when the second write begins; the first ends at 5
		want   check.Outcome
	}{{"at once", 2, check.Holds}, {"one after the other", 6, check.Violated}} {
		h := []sim.Operation{op(0, 1, 5, wr("x", 1), nil), op(0, c.second, c.second+2, wr("x", 2), nil),
			op(1, 10, 11, rd("x"), 2), op(1, 12, 13, rd("x"), 1)}
		for _, v := range []check.Verdict{check.Sequential(check.Registers(0), h), check.Causal(0, h)} {
			if v.Outcome != c.want {
				t.Errorf("%s: %v", c.name, v)
			}
		}
		last := []sim.Operation{h[0], h[1], op(1, 10, 11, rd("x"), 1)}
		if v := check.Linearizable(check.Registers(0), last); v.Outcome != c.want {
			t.Errorf("%s: %v", c.name, v)
		}
	}
}

func TestEventual(t *testing.T) {
	writes := []sim.Operation{op(0, 1, 2, wr("x", 1), nil), op(1, 1, 2, wr("x", 2), nil), op(0, 3, 4, rd("x"), 1), op(1, 3, 4, rd("x"), 2)}
	for name, c := range map[string]struct {
		late []sim.Operation
		want check.Outcome
		says string
	}{
		"agree":        {[]sim.Operation{op(0, 11, 12, rd("x"), 2), op(1, 11, 12, rd("x"), 2)}, check.Holds, ""},
		"disagree":     {[]sim.Operation{op(0, 11, 12, rd("x"), 1), op(1, 11, 12, rd("x"), 2)}, check.Violated, "all reads should agree"},
		"nobody wrote": {[]sim.Operation{op(0, 11, 12, rd("x"), 3)}, check.Violated, "no client ever wrote"},
		"another key":  {[]sim.Operation{op(0, 11, 12, rd("y"), 0)}, check.Holds, ""},
		"no read":      {nil, check.Unknown, "read every key"},
		"no answer":    {[]sim.Operation{op(0, 11, 0, rd("x"), nil)}, check.Unknown, "read every key"},
	} {
		if v := check.Eventual(0, append(writes[:4:4], c.late...), 10); v.Outcome != c.want || !strings.Contains(v.Reason, c.says) {
			t.Errorf("%s: %v", name, v)
		}
	}
}

func TestCausalNeedsDistinctValues(t *testing.T) {
	twice := []sim.Operation{op(0, 1, 2, wr("x", 1), nil), op(1, 1, 2, wr("x", 1), nil)}
	if v := check.Causal(0, twice); v.Outcome != check.Unknown || !strings.Contains(v.Reason, "a different value") {
		t.Error(v)
	}
}

// TestWhatCannotBeChecked: a client's own messages in place of reads and
// writes, and a model that says nothing, are no pass, and the verdict has the cure.
func TestWhatCannotBeChecked(t *testing.T) {
	own := []sim.Operation{op(0, 1, 2, "?", nil)}
	for want, verdicts := range map[string][]check.Verdict{
		"operation 0 is a string": {check.Linearizable(check.Registers(0), own), check.Sequential(check.Registers(0), own),
			check.Causal(0, own), check.Eventual(0, own, 0)},
		"has no Apply": {check.Linearizable(check.Model{}, own), check.Sequential(check.Model{}, own)},
	} {
		for _, v := range verdicts {
			if v.Outcome != check.Unknown || !strings.Contains(v.Reason, want) {
				t.Errorf("%v; want it to say %q", v, want)
			}
		}
	}
}

// TestModelWithoutKeys checks a counter, whose state is no register.
func TestModelWithoutKeys(t *testing.T) {
	counter := check.Model{Initial: 0, Apply: func(state, input any) (any, any) {
		n := state.(int) + input.(int)
		return n, n
	}}
	for _, v := range []check.Verdict{check.Linearizable(counter, nil), check.Sequential(counter, nil), check.Linearizable(counter, []sim.Operation{op(0, 1, 0, 5, nil)})} {
		if !v.Passed() {
			t.Error(v)
		}
	}
	good := []sim.Operation{op(0, 1, 4, 1, 2), op(1, 2, 5, 1, 1), op(2, 3, 0, 5, nil), op(0, 6, 7, 1, 8)}
	if v := check.Linearizable(counter, good); !v.Passed() {
		t.Error(v)
	}
	lost := []sim.Operation{op(0, 1, 2, 1, 1), op(1, 3, 4, 1, 1)}
	for _, v := range []check.Verdict{check.Linearizable(counter, lost), check.Sequential(counter, lost)} {
		if v.Outcome != check.Violated {
			t.Error(v)
		}
	}
}

func TestAvailability(t *testing.T) {
	h := []sim.Operation{op(0, 1, 2, x, 0), op(0, 3, 9, x, 0), op(0, 5, 0, x, nil), op(0, 20, 21, x, 0)}
	if answered, asked := check.Availability(h, 4, 0, 10); answered != 1 || asked != 3 {
		t.Error(answered, asked)
	}
}

func TestConvergence(t *testing.T) {
	replicas := []sim.ID{0, 1}
	readings := []check.Reading{{1, 0, "a"}, {2, 1, "a"}, {3, 1, "b"}, {4, 0, "b"}, {5, 0, "b"}}
	if at, ok := check.Convergence(readings, replicas); at != 4 || !ok {
		t.Error(at, ok)
	}
	if _, ok := check.Convergence(readings[:3], replicas); ok {
		t.Error("they differ")
	}
	if _, ok := check.Convergence(readings, []sim.ID{0, 1, 2}); ok {
		t.Error("one was never read")
	}
}
