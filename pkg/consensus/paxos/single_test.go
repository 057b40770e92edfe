package paxos_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus/paxos"
	"github.com/faultline-go/faultline/pkg/explore"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/sim"
)

// calm is when the last fault is over in the tests of single decisions.
const calm = 2 * time.Second

// rough is a world of n processes whose network and processes fail until it
// is calm.
func rough(n int, seed uint64) sim.Config {
	r := sim.NewRand(seed)
	link := sim.Link{Latency: sim.Exponential(15 * time.Millisecond).Plus(time.Millisecond)}
	all := make(sim.Group, n)
	for i := range all {
		all[i] = sim.ID(i)
	}
	c := sim.Config{Nodes: n, Seed: seed, Link: link, Clock: sim.DriftUpTo(500 * sim.PPM), Budget: sim.Budget{Events: 200_000},
		Disk: sim.DiskLaw{Torn: r.Float64(), Sync: sim.Constant(time.Duration(r.IntN(3)) * time.Millisecond)}}
	c.Link.Loss, c.Link.Duplicate, c.Link.Reorder = 0.4*r.Float64(), 0.2*r.Float64(), 0.2*r.Float64()
	at := func() time.Duration { return time.Duration(r.IntN(int(calm - time.Millisecond))) }
	for range r.IntN(8) {
		id, down := sim.ID(r.IntN(n)), at()
		c.Faults = append(c.Faults, sim.CrashAfter(down, id, 1+r.IntN(5)), sim.Restart(down+time.Duration(r.IntN(int(300*time.Millisecond))), id))
	}
	for range r.IntN(4) {
		cut := r.IntN(n-1) + 1
		order := r.Perm(n)
		var a, b sim.Group
		for i, id := range order {
			if i < cut {
				a = append(a, sim.ID(id))
			} else {
				b = append(b, sim.ID(id))
			}
		}
		from := at()
		c.Faults = append(c.Faults, sim.OneWay(from, a, b), sim.Heal(from+time.Duration(r.IntN(int(500*time.Millisecond)))))
	}
	for id := range sim.ID(n) {
		// Whoever is to crash in an event that has not come yet does so now.
		c.Faults = append(c.Faults, sim.Crash(calm-1, id), sim.Restart(calm, id))
	}
	c.Faults = append(c.Faults, sim.Heal(calm), sim.SetLink(calm, all, all, link))
	return c
}

// decide runs processes that each propose their own number, and says what is
// wrong: two values chosen, a value that nobody proposed, or a process that
// does not learn within 30 s of calm.
func decide(n int, seed uint64, newNode func(id sim.ID) sim.Node) error {
	w, err := sim.New(rough(n, seed), newNode)
	if err != nil {
		return err
	}
	learnt := map[sim.ID]bool{}
	seen := 0
	stop := w.RunUntil(func(w *sim.World) bool {
		for ; seen < len(w.Outputs()); seen++ {
			if o := w.Outputs()[seen]; o.At > calm {
				learnt[o.Node] = true
			}
		}
		return len(learnt) == n || w.Now() > calm+30*time.Second
	})
	if stop.Err != nil {
		return stop.Err
	}
	for _, o := range w.Outputs() {
		first, value := w.Outputs()[0].Value.(paxos.Chosen).Value, o.Value.(paxos.Chosen).Value
		if value != first {
			return fmt.Errorf("agreement: process %d learnt %v, and %v was chosen", o.Node, value, first)
		}
		if v, ok := value.(int); !ok || v < 100 || v >= 100+n {
			return fmt.Errorf("validity: %v was proposed by nobody", value)
		}
	}
	if len(learnt) < n {
		return fmt.Errorf("termination: %d of %d processes learnt the value in 30 s of calm", len(learnt), n)
	}
	return nil
}

func singles(m paxos.Mutant) func(sim.ID) sim.Node {
	return func(id sim.ID) sim.Node {
		return paxos.NewSingle(paxos.SingleConfig{Value: 100 + int(id), First: time.Duration(id) * 5 * time.Millisecond, Mutant: m})
	}
}

// TestSingleAgrees tries single decisions in thousands of rough runs.
func TestSingleAgrees(t *testing.T) {
	runs := 6000
	if !sample.All() {
		runs = 600
	}
	result, err := explore.Seeds(t.Context(), explore.Options{First: sample.Seed(t), Runs: runs}, func(seed uint64) error {
		return decide(3+int(seed%3), seed, singles(paxos.Right))
	})
	if err != nil || len(result.Failures) > 0 {
		t.Error(result, err)
	}
}

// TestSingleMutants expects a disagreement from each mistake.
func TestSingleMutants(t *testing.T) {
	for m := paxos.ForgetsPromise; m <= paxos.MixesBallots; m++ {
		result, err := explore.Seeds(t.Context(), explore.Options{Runs: 20_000}, func(seed uint64) error {
			return decide(3+int(seed%3), seed, singles(m))
		})
		if err != nil || len(result.Failures) == 0 {
			t.Errorf("mutant %d: %v %v", m, result, err)
		}
		t.Log(m, result)
	}
}
