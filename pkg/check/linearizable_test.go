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

// op is an operation of a history that a test writes down; to 0: pending.
func op(client sim.ID, from, to time.Duration, input, output any) sim.Operation {
	o := sim.Operation{Client: client, Input: input, Invoked: from, Returned: to, Output: output}
	if to == 0 {
		o.Pending, o.Output = true, nil
	}
	return o
}

func write(v any) check.Write { return check.Write{Key: "x", Value: v} }

var x = check.Read{Key: "x"}

func TestLinearizable(t *testing.T) {
	for name, c := range map[string]struct {
		history []sim.Operation
		want    check.Outcome
		says    string
	}{
		"nothing":         {nil, check.Holds, ""},
		"one by one":      {[]sim.Operation{op(0, 1, 2, write(1), nil), op(1, 3, 4, x, 1)}, check.Holds, ""},
		"stale":           {[]sim.Operation{op(0, 1, 2, write(1), nil), op(1, 3, 4, x, 0)}, check.Violated, "client 1's read of x (it returned 0), begun at 0s, answered at 0s. The last write to finish before it began was client 0's write of 1 to x"},
		"overlapping":     {[]sim.Operation{op(0, 1, 5, write(1), nil), op(1, 2, 3, x, 1), op(2, 2, 4, x, 0)}, check.Holds, ""},
		"new then old":    {[]sim.Operation{op(0, 1, 9, write(1), nil), op(1, 2, 3, x, 1), op(1, 4, 5, x, 0)}, check.Violated, "it returned 0"},
		"pending took":    {[]sim.Operation{op(0, 1, 0, write(1), nil), op(1, 5, 6, x, 0), op(1, 7, 8, x, 1)}, check.Holds, ""},
		"pending did not": {[]sim.Operation{op(0, 1, 0, write(1), nil), op(1, 5, 6, x, 0)}, check.Holds, ""},
		"pending read":    {[]sim.Operation{op(0, 1, 0, x, nil), op(1, 5, 6, x, 0)}, check.Holds, ""},
		"back and forth":  {[]sim.Operation{op(0, 1, 0, write(1), nil), op(1, 5, 6, x, 1), op(1, 7, 8, x, 0)}, check.Violated, "it returned 0"},
		"from nowhere":    {[]sim.Operation{op(1, 5, 6, x, 7)}, check.Violated, "it returned 7"},
		"no history":      {[]sim.Operation{op(1, 5, 4, x, 0)}, check.Unknown, "the history is not valid"},
		"another type":    {[]sim.Operation{op(0, 1, 2, write(1), nil), op(1, 3, 4, x, "1")}, check.Violated, "It has type string, but the 1 in the register has type int."},
		"initial type":    {[]sim.Operation{op(1, 3, 4, x, int64(0))}, check.Violated, "It has type int64, but the 0 in the register has type int."},
		"from the future": {[]sim.Operation{op(1, 1, 2, x, 1), op(0, 3, 4, write(1), nil)}, check.Violated, "it returned 1"},
		"only pending":    {[]sim.Operation{op(0, 1, 0, x, nil), op(1, 1, 0, write(1), nil), op(2, 1, 0, write(1), nil)}, check.Holds, ""},
		"two at once":     {[]sim.Operation{op(0, 1, 5, write(1), nil), op(0, 2, 4, write(2), nil)}, check.Holds, ""},
		"at that moment":  {[]sim.Operation{op(0, 1, 2, write(1), nil), op(1, 2, 3, x, 0)}, check.Holds, ""},
		"write answers":   {[]sim.Operation{op(0, 1, 2, write(1), "ok")}, check.Violated, "write of 1"},
		"no comparison":   {[]sim.Operation{op(0, 1, 2, write([]int{1}), nil), op(1, 3, 4, x, []int{1})}, check.Holds, ""},
		// github.com/jepsen-io/knossos/issues/10: writes that timed out take effect much later.
		"late writes": {[]sim.Operation{
			op(0, 1, 2, write(4), nil), op(0, 3, 4, x, 4), op(0, 5, 0, write(4), nil), op(1, 6, 7, x, 4), op(1, 8, 0, write(0), nil),
			op(2, 9, 10, x, 4), op(2, 11, 0, write(0), nil), op(3, 12, 13, x, 0), op(3, 14, 15, x, 0), op(3, 16, 0, write(0), nil),
			op(4, 17, 18, x, 4), op(4, 19, 0, write(1), nil), op(5, 20, 21, x, 0),
		}, check.Holds, ""},
		// github.com/anishathalye/porcupine/issues/8: an unanswered write explains one change of mind, not two.
		"there and back": {[]sim.Operation{op(0, 1, 2, write(1), nil), op(1, 3, 0, write(2), nil), op(2, 4, 5, x, 2), op(2, 6, 7, x, 1)}, check.Violated, "it returned 1"},
	} {
		v := check.Linearizable(check.Registers(0), c.history)
		if v.Outcome != c.want || !strings.Contains(v.Reason, c.says) || v.Passed() != (c.want == check.Holds) {
			t.Errorf("%s: %v", name, v)
		}
		if (v.Offending >= 0) != (c.want == check.Violated) {
			t.Errorf("%s: operation %d", name, v.Offending)
		}
	}
}

// TestCulprit expects the operation with which the violation is complete, not
// a later one.
func TestCulprit(t *testing.T) {
	history := []sim.Operation{
		op(0, 1, 2, write(1), nil), op(1, 3, 4, x, 1), op(1, 5, 6, x, 0), op(0, 7, 8, write(2), nil), op(1, 9, 10, x, 1),
	}
	if v := check.Linearizable(check.Registers(0), history); v.Offending != 2 {
		t.Errorf("%v: operation %d", v, v.Offending)
	}
}

// brute decides by trying every order: the definition, word for word.
func brute(m check.Model, history []sim.Operation, realTime bool) bool {
	return bruteFrom(m, history, m.Initial, make([]bool, len(history)), realTime)
}

func bruteFrom(m check.Model, history []sim.Operation, state any, done []bool, realTime bool) bool {
	complete := true
	for i, o := range history {
		complete = complete && (done[i] || o.Pending)
	}
	if complete {
		return true
	}
	for i, o := range history {
		if done[i] || !mayGo(history, done, i, realTime) {
			continue
		}
		next, output := m.Apply(state, o.Input)
		if !o.Pending && output != o.Output {
			continue
		}
		done[i] = true
		if bruteFrom(m, history, next, done, realTime) {
			return true
		}
		done[i] = false
	}
	return false
}

// mayGo says whether nothing that is left must come before operation i: in
// real time, or in its client's own order, in which a pending operation may
// never have happened.
func mayGo(history []sim.Operation, done []bool, i int, realTime bool) bool {
	for k, o := range history {
		first := !o.Pending && o.Returned < history[i].Invoked
		if !realTime {
			first = first && o.Client == history[i].Client
		}
		if !done[k] && k != i && first {
			return false
		}
	}
	return true
}

// histories calls f with every history of up to 4 operations of 2 processes on
// a register with values 0 and 1: every way to interleave beginnings and
// returns, a process's last operation pending or not, every read's answer.
func histories(f func([]sim.Operation)) {
	inputs := []any{x, write(0), write(1)}
	var grow func(h []sim.Operation, open [2]int, now time.Duration)
	grow = func(h []sim.Operation, open [2]int, now time.Duration) {
		f(h)
		for p := range 2 {
			switch {
			case open[p] > 0:
				i := open[p] - 1
				answers := []any{nil}
				if h[i].Input == any(x) {
					answers = []any{0, 1}
				}
				for _, a := range answers {
					next := append([]sim.Operation(nil), h...)
					next[i].Pending, next[i].Returned, next[i].Output = false, now, a
					closed := open
					closed[p] = 0
					grow(next, closed, now+1)
				}
			case len(h) < 4:
				for _, input := range inputs {
					next := append(append([]sim.Operation(nil), h...), sim.Operation{Client: sim.ID(p), Input: input, Invoked: now, Pending: true})
					opened := open
					opened[p] = len(next)
					grow(next, opened, now+1)
				}
			}
		}
	}
	grow(nil, [2]int{}, 1)
}

// TestAgainstBruteForce compares the checks with the definitions on all
// histories of up to 4 operations, 2 processes and 2 values.
func TestAgainstBruteForce(t *testing.T) {
	m := check.Registers(0)
	n, wrong, bad := 0, 0, [2]int{}
	histories(func(h []sim.Operation) {
		n++
		for k, v := range []check.Verdict{check.Linearizable(m, h), check.Sequential(m, h)} {
			want := check.Violated
			if brute(m, h, k == 0) {
				want = check.Holds
			} else {
				bad[k]++
			}
			if v.Outcome != want {
				if wrong++; wrong < 5 {
					t.Errorf("%v; by trying every order it %v: %+v", v, want, h)
				}
			}
		}
	})
	t.Logf("%d histories, of which %d are not linearizable and %d not sequentially consistent; %d verdicts wrong", n, bad[0], bad[1], wrong)
	if bad[0] < 1000 || bad[1] < 100 || bad[1] >= bad[0] {
		t.Errorf("%v of %d histories are bad", bad, n)
	}
}

// searched are registers that the check takes for an object like any other.
func searched() check.Model {
	m := check.Registers(0)
	apply := m.Apply
	m.Apply = func(state, input any) (next, output any) { return apply(state, input) }
	return m
}

// TestValuesAgainstTheSearch compares the check of registers whose values are
// written once with the search for an order, and the operations that they name.
func TestValuesAgainstTheSearch(t *testing.T) {
	if testing.Short() {
		t.Skip("under -short, rapid draws too few cases for the count at the end")
	}
	var count [3]int
	rapid.Check(sample.Seeded(t), func(t *rapid.T) {
		var history []sim.Operation
		writes := 0
		for range rapid.IntRange(0, 9).Draw(t, "operations") {
			from := time.Duration(rapid.IntRange(0, 12).Draw(t, "from"))
			to := from + time.Duration(rapid.IntRange(1, 5).Draw(t, "long"))
			if rapid.IntRange(0, 5).Draw(t, "pending") == 0 {
				to = 0
			}
			key := rapid.SampledFrom([]string{"x", "x", "x", "y"}).Draw(t, "key")
			o := op(sim.ID(len(history)), from, to, rd(key), rapid.IntRange(0, 4).Draw(t, "value"))
			if rapid.Bool().Draw(t, "write") {
				writes++
				o.Input, o.Output = wr(key, writes), nil
			}
			history = append(history, o)
		}
		fast, slow := check.Linearizable(check.Registers(0), history), check.Linearizable(searched(), history)
		if fast.Outcome != slow.Outcome || fast.Offending != slow.Offending {
			t.Fatalf("%v; the search says %v", fast, slow)
		}
		if fast.Passed() {
			explains(t, fast, history)
		}
		count[fast.Outcome]++
	})
	if count[check.Holds] < 10 || count[check.Violated] < 10 {
		t.Errorf("%v histories are unknown, hold and do not: the test's data is nonsense", count)
	}
}

// crowd is a history of clients that all write at once and then all read, again
// and again. The first client's write comes last each time, which a search
// tries last.
func crowd(clients, each int) []sim.Operation {
	var h []sim.Operation
	for i := range each {
		for c := range clients {
			now := time.Duration(2*clients*i + c + 1)
			h = append(h, op(sim.ID(c), now, now+time.Duration(clients)-1, write(clients*i+c+1), nil))
		}
		for c := range clients {
			now := time.Duration(2*clients*i + clients + c + 1)
			h = append(h, op(sim.ID(c), now, now+time.Duration(clients)-1, x, clients*i+1))
		}
	}
	return h
}

// TestLinearizableAnswers asks what a search alone does not answer in its
// lifetime.
func TestLinearizableAnswers(t *testing.T) {
	m, slow := check.Registers(0), searched()
	m.States, slow.States = 1000, 1000
	if v, without := check.Linearizable(m, crowd(30, 100)), check.Linearizable(slow, crowd(30, 100)); !v.Passed() || without.Outcome != check.Unknown {
		t.Errorf("%v; the search says %v", v, without)
	}
	wrong := crowd(30, 5)
	wrong[len(wrong)-1].Output = 2
	if v := check.Linearizable(m, wrong); v.Offending != len(wrong)-1 {
		t.Error(v)
	}
	var lost []sim.Operation // pairs of equal writes, of which nobody knows whether they happened
	for i := range 40 {
		lost = append(lost, op(sim.ID(i), 1, 0, write(i/2+1), nil))
	}
	for i := range 6 {
		lost = append(lost, op(100, time.Duration(2+2*i), time.Duration(3+2*i), x, i+1))
	}
	if v := check.Linearizable(m, append(lost, op(100, 20, 21, x, 9999))); v.Offending != len(lost) || !strings.Contains(v.Reason, "no client ever wrote") {
		t.Error(v)
	}
}

// TestStates bounds the searches.
func TestStates(t *testing.T) {
	m := searched()
	good := []sim.Operation{op(0, 1, 2, write(1), nil), op(0, 3, 4, x, 1), op(0, 5, 6, x, 1)}
	for states, want := range map[int]check.Outcome{3: check.Unknown, 4: check.Holds} {
		m.States = states
		for _, v := range []check.Verdict{check.Linearizable(m, good), check.Sequential(m, good)} {
			if v.Outcome != want || want == check.Unknown && !strings.Contains(v.Reason, "its limit of 3 states") {
				t.Errorf("%d states: %v", states, v)
			}
		}
	}
}

// BenchmarkLinearizable measures how many times longer the search takes than
// the check of registers, where both find an answer.
func BenchmarkLinearizable(b *testing.B) {
	history := crowd(8, 20)
	var spent [2]time.Duration
	for b.Loop() {
		for i, m := range []check.Model{check.Registers(0), searched()} {
			start := time.Now()
			if v := check.Linearizable(m, history); !v.Passed() {
				b.Fatal(v)
			}
			spent[i] += time.Since(start)
		}
	}
	b.ReportMetric(float64(spent[1])/float64(spent[0]), "search/values")
}

// A register whose answers somebody changed is another object.
func TestRegistersMayBeChanged(t *testing.T) {
	m := check.Registers(0)
	m.Apply = func(state, _ any) (any, any) { return state, 7 }
	history := []sim.Operation{{Client: 1, Input: check.Read{"x"}, Output: 7, Returned: 1}}
	if v := check.Linearizable(m, history); v.Outcome != check.Holds {
		t.Error(v)
	}
}

func TestWritesMustAnswerNil(t *testing.T) {
	const hint = ` A Write must answer nil, but client 0's write returned "ok": set its Output to nil.`
	read, own := check.Read{Key: "x"}, check.Model{Apply: func(state, _ any) (any, any) { return state, "done" }}
	for _, c := range []struct {
		name    string
		model   check.Model
		history []sim.Operation
		hinted  bool
	}{
		{"a write alone", check.Registers(0), []sim.Operation{op(0, 0, 1, write(1), "ok")}, true},
		{"a write that is read", check.Registers(0), []sim.Operation{op(1, 0, 2, read, 1), op(0, 1, 3, write(1), "ok")}, true},
		{"another mistake", check.Registers(0), []sim.Operation{op(0, 0, 1, write(1), nil), op(0, 2, 3, read, 0)}, false},
		{"another model", own, []sim.Operation{op(0, 0, 1, write(1), "ok")}, false},
	} {
		for _, v := range []check.Verdict{check.Linearizable(c.model, c.history), check.Sequential(c.model, c.history)} {
			if v.Outcome != check.Violated || strings.HasSuffix(v.Reason, hint) != c.hinted {
				t.Errorf("%s: %v", c.name, v)
			}
		}
	}
}
