package adversary

import (
	"encoding/json"
	"reflect"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/sim"
)

// TestTheOldestFirstDecides: delivering the oldest message first earns nothing.
func TestTheOldestFirstDecides(t *testing.T) {
	report := Check(func(Flood) []Crash { return nil }, func(View) int { return 0 })
	for _, r := range report.Results {
		if r.Passed || r.Happened == "" {
			t.Errorf("%+v", r)
		}
	}
}

// TestAMessageThatIsKeptIsNamed: delivering the newest message first is not fair.
func TestAMessageThatIsKeptIsNamed(t *testing.T) {
	r := Check(nil, func(v View) int {
		for i, m := range v.Messages {
			if m.From == 0 && m.To == 1 || len(v.Messages) == i+1 {
				continue
			}
			return i
		}
		return len(v.Messages) - 1
	}, "thousand").Results[0]
	if r.Passed || !strings.Contains(r.Message, "the report of round 1 from S1 to S2 waiting for more than 20 deliveries") || r.Symptom != "unfair" {
		t.Errorf("%+v", r)
	}
}

// TestAViewArrivesAsItWas sends the views of a run through their encoding.
func TestAViewArrivesAsItWas(t *testing.T) {
	h := newHarness(1, randomCoins(1))
	seen := 0
	err := h.world.Oppose(func(pending []sim.Pending) int {
		v, back := h.view(pending), View{}
		data, err := json.Marshal(v)
		if err == nil {
			err = json.Unmarshal(data, &back)
		}
		if err != nil || !reflect.DeepEqual(v, back) {
			t.Fatalf("%+v came as %+v: %v", v, back, err)
		}
		seen++
		return seen * 7 % len(pending)
	})
	if err != nil {
		t.Fatal(err)
	}
	if h.world.RunUntil(nil); seen < 10 {
		t.Errorf("%d views", seen)
	}
	for _, wrong := range []string{`[]`, `[3,1]`, `[0,1]`, `"x"`, `[-1]`} {
		if json.Unmarshal([]byte(wrong), new(View)) == nil {
			t.Errorf("%s is taken for a view", wrong)
		}
	}
}
