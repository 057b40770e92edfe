package check_test

import (
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/sim"
)

// lagging is a register that sometimes answers a read with an older value.
type lagging struct {
	forgetful
	stale  float64
	values map[string][]any
}

type numbered struct {
	Op    uint64
	Input any
}

func (l *lagging) Receive(env sim.Env, from sim.ID, m any) {
	request := m.(numbered)
	if w, writes := request.Input.(check.Write); writes {
		l.values[w.Key] = append(l.values[w.Key], w.Value)
		env.Send(from, answer{request.Op, nil})
		return
	}
	values := l.values[request.Input.(check.Read).Key]
	if env.Rand().Bool(l.stale) {
		values = values[:1+env.Rand().IntN(len(values))]
	}
	env.Send(from, answer{request.Op, values[len(values)-1]})
}

// TestStrongerModelsImplyWeakerOnes uses default clients, whose operations touch in time.
func TestStrongerModelsImplyWeakerOnes(t *testing.T) {
	var strongest [4]int
	for seed := range uint64(sample.Size(16_000)) {
		latency := []sim.Law{{}, sim.Constant(time.Millisecond), sim.Exponential(time.Millisecond)}[seed%3]
		w, err := sim.New(sim.Config{Nodes: 1, Clients: 3, Seed: seed, Link: sim.Link{Latency: latency, Loss: float64(seed%2) / 20}}, func(id sim.ID) sim.Node {
			if id == 0 {
				return &lagging{stale: float64(seed%5) / 5, values: map[string][]any{"x": {0}, "y": {0}}}
			}
			return &sim.Client{Operations: 4,
				Answer: func(m any) (uint64, any, bool) { return m.(answer).Op, m.(answer).Value, true },
				Request: func(op uint64) any {
					r := sim.NewRand(seed<<8 | uint64(id)<<4 | op)
					key := []string{"x", "y"}[r.IntN(2)]
					return numbered{op, []any{rd(key), wr(key, int(id)*10+int(op))}[r.IntN(2)]}
				}}
		})
		if err != nil {
			t.Fatal(err)
		}
		if stop := w.Run(time.Second); stop.Err != nil {
			t.Fatal(stop.Err)
		}
		history := sim.Operations(w.Outputs())
		for i := range history {
			history[i].Input = history[i].Input.(numbered).Input
		}
		verdicts := []check.Verdict{check.Linearizable(check.Registers(0), history), check.Sequential(check.Registers(0), history), check.Causal(0, history)}
		failed := 0
		for i, v := range verdicts {
			if !v.Passed() {
				if failed++; failed != i+1 {
					t.Fatalf("seed %d: %v, but %v", seed, verdicts[i-1], v)
				}
			}
		}
		strongest[failed]++
		// Once all writes are over, linearizable reads agree.
		var calm time.Duration
		for _, o := range history {
			if _, writes := o.Input.(check.Write); writes && o.Pending {
				calm = time.Hour
			} else if writes {
				calm = max(calm, o.Returned+1)
			}
		}
		if v := check.Eventual(0, history, calm); failed == 0 && v.Outcome == check.Violated {
			t.Fatalf("seed %d: linearizable, but %v", seed, v)
		}
	}
	if t.Logf("linearizable, sequential, causal, none: %v", strongest); min(strongest[0], strongest[1], strongest[2], strongest[3]) == 0 {
		t.Error("the histories do not separate the models")
	}
}
