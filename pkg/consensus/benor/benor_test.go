package benor_test

import (
	"fmt"
	"math"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/consensus/benor"
	"github.com/faultline-go/faultline/pkg/explore"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/sim"
)

// storm is a world in which up to t of n processes crash, in the middle of what
// they say too, others pause, and messages take their time, come twice and
// overtake each other. None is lost: the model's network is reliable.
func storm(n, t int, seed uint64) (sim.Config, sim.Group) {
	r := sim.NewRand(seed)
	link := sim.Link{Latency: sim.Lognormal(10*time.Millisecond, 2*r.Float64()), Duplicate: .2 * r.Float64(), Reorder: .2 * r.Float64()}
	c := sim.Config{Nodes: n, Seed: seed, Link: link, Budget: sim.Budget{Events: 100_000}}
	at := func() time.Duration { return time.Duration(r.IntN(int(100 * time.Millisecond))) }
	order := r.Perm(n)
	down := r.IntN(t + 1)
	correct := sim.Group{}
	for i, id := range order {
		switch id := sim.ID(id); {
		case i < down:
			c.Faults = append(c.Faults, sim.CrashAfter(at(), id, 1+r.IntN(n+1)))
		case r.Bool(.3):
			from := at()
			c.Faults = append(c.Faults, sim.Pause(from, id), sim.Resume(from+at(), id))
			fallthrough
		default:
			correct = append(correct, id)
		}
	}
	return c, correct
}

// decide makes one run and is what it violates.
func decide(seed uint64, mutant benor.Mutant) error {
	n := 2 + int(seed%6)
	t := (n - 1) / 2
	r := sim.NewRand(^seed)
	c, correct := storm(n, t, seed)
	d := check.Decision{Correct: correct, Assuming: "with probability 1, if at most t processes crash and every message arrives"}
	w, err := sim.New(c, func(sim.ID) sim.Node {
		x := r.IntN(2)
		d.Proposed = append(d.Proposed, benor.Decided{Value: x})
		return benor.New(benor.Config{X: x, T: t, Mutant: mutant})
	})
	if err != nil {
		return err
	}
	if stop := w.RunUntil(nil); stop.Why != sim.Quiet {
		return fmt.Errorf("%v: %w", stop.Why, stop.Err)
	}
	d.Outputs = w.Outputs()
	for _, v := range check.Consensus(d) {
		if !v.Passed() {
			return fmt.Errorf("%v", v)
		}
	}
	return nil
}

func TestStorm(t *testing.T) {
	runs := 10_000
	if !sample.All() {
		runs = 1000
	}
	result, err := explore.Seeds(t.Context(), explore.Options{First: sample.Seed(t), Runs: runs}, func(seed uint64) error { return decide(seed, benor.Right) })
	if err != nil || len(result.Failures) > 0 {
		t.Error(result, err)
	}
}

// TestMutants expects each mistake to break what it must break.
func TestMutants(t *testing.T) {
	for mutant, property := range map[benor.Mutant]string{
		benor.CountsHeard: check.Agreement, benor.DecidesOnOne: check.Agreement, benor.ForgetsProposals: check.Agreement,
		benor.HaltsAtOnce: check.Termination, benor.WaitsForAll: check.Termination,
	} {
		result, err := explore.Seeds(t.Context(), explore.Options{Runs: 5000}, func(seed uint64) error {
			if err := decide(seed, mutant); err != nil && strings.HasPrefix(err.Error(), property) {
				return err
			}
			return nil
		})
		if err != nil || len(result.Failures) == 0 {
			t.Errorf("mutant %d: %v %v", mutant, result, err)
		}
		t.Log(mutant, result)
	}
}

// TestSplitTakesExponentialTime: all coins must fall alike.
func TestSplitTakesExponentialTime(t *testing.T) {
	for n, want := range map[int]float64{3: 5, 5: 17} {
		const runs = 1500
		sum := 0.0
		for seed := range uint64(runs) {
			sum += float64(first(t, n, seed, benor.Split()))
		}
		// The rounds but one are geometric, with a deviation close to their mean.
		if mean := sum / runs; math.Abs(mean-want) > 4*want/math.Sqrt(runs) {
			t.Errorf("n = %d: %.2f rounds on average, want %.0f", n, mean, want)
		}
	}
}

// first is the round of the first decision against an adversary.
func first(t *testing.T, n int, seed uint64, a sim.Adversary) int {
	t.Helper()
	processes := make([]*benor.Process, n)
	w, err := sim.New(sim.Config{Nodes: n, Seed: seed, Timing: sim.Timing{Model: sim.Asynchronous, ToSelf: seed%2 == 0}}, func(id sim.ID) sim.Node {
		processes[id] = benor.New(benor.Config{X: int(id) % 2, T: (n - 1) / 2})
		return processes[id]
	})
	if err == nil {
		err = w.Oppose(a)
	}
	if err != nil {
		t.Fatal(err)
	}
	if stop := w.RunUntil(func(w *sim.World) bool { return len(w.Outputs()) > 0 }); stop.Why != sim.Met {
		t.Fatal(stop)
	}
	return processes[w.Outputs()[0].Node].Round()
}

// TestATapeIsACoin: written coins are fair, and no two processes share one.
func TestATapeIsACoin(t *testing.T) {
	ones, same := 0, 0
	w, err := sim.New(sim.Config{Nodes: 2}, func(sim.ID) sim.Node { return flipper{} })
	if err != nil {
		t.Fatal(err)
	}
	w.RunUntil(nil)
	a, b := w.Outputs()[0].Value.(string), w.Outputs()[1].Value.(string)
	for i := range a {
		if a[i] == '1' {
			ones++
		}
		if a[i] == b[i] {
			same++
		}
	}
	if bound := 4 * math.Sqrt(flips) / 2; math.Abs(float64(ones)-flips/2) > bound || math.Abs(float64(same)-flips/2) > bound {
		t.Errorf("%d ones, %d equal of %d", ones, same, flips)
	}
}

const flips = 2000

type flipper struct{}

func (flipper) Receive(sim.Env, sim.ID, any) {}
func (flipper) Timer(sim.Env, string)        {}
func (flipper) Start(env sim.Env) {
	text := ""
	for r := range flips {
		text += fmt.Sprint(benor.Tape(7)(env, r))
	}
	env.Output(text)
}
