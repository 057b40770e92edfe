package chart

import (
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/sim"
)

// staleAmong is a history on two keys in which one read in the middle returns a very old value.
func staleAmong(n, clients int) (history []sim.Operation) {
	values := map[string]any{"x": 0, "y": 0}
	for i := range n {
		key, at := []string{"x", "y"}[i/3%2], time.Duration(10*i)*ms
		o := sim.Operation{Client: sim.ID(i % clients), Input: check.Read{Key: key}, Output: values[key], Invoked: at, Returned: at + time.Duration(8+i%3*9)*ms}
		if i%3 == 0 {
			o.Input, o.Output, values[key] = check.Write{Key: key, Value: i + 1}, nil, i+1
		}
		history = append(history, o)
	}
	history[n/12*6+2].Output = 7
	return history
}

func TestHistoryExcerpt(t *testing.T) {
	for _, c := range []struct{ operations, clients int }{{100_000, 5}, {301, 5}, {120, 100}} {
		ops := staleAmong(c.operations, c.clients)
		v := check.Linearizable(check.Registers(0), ops)
		p := History(Spec{Title: "A stale read"}, ops, v)
		if _, err := p.SVG(); err != nil || !strings.Contains(p.Text(), "Shown are 24 of the") {
			t.Fatal(err, p.Text())
		}
		part := (&history{ops: ops, verdict: v}).excerpt()
		if part.ops[part.verdict.Offending] != ops[v.Offending] || part.ops[0].Input != (check.Write{Key: "x", Value: 7}) || part.keyed || part.to-part.from > time.Second {
			t.Errorf("%v: the excerpt goes from %v to %v: %v", c, part.from, part.to, part.ops)
		}
	}
	if History(Spec{Title: "No verdict"}, staleAmong(301, 5), check.Verdict{}).Err() == nil {
		t.Error("a long history without a violation was drawn")
	}
}
