package detector

import (
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/sim"
)

var rules = map[string]func() Rule{
	"timeout": func() Rule { return &Timeout{After: 500 * ms} },
	"nfd-s":   func() Rule { return &NFDS{Eta: 100 * ms, Delta: 400 * ms} },
	"nfd-e":   func() Rule { return &NFDE{Eta: 100 * ms, Alpha: 400 * ms} },
	"phi":     func() Rule { return &Accrual{Threshold: 8, First: 100 * ms, Least: 30 * ms} },
}

// detectors are all of them as group members.
func detectors() map[string]func(sim.ID) sim.Node {
	all := map[string]func(sim.ID) sim.Node{}
	for name, rule := range rules {
		all[name] = func(sim.ID) sim.Node { return &Member{Heart{Every: 100 * ms}, Monitor{Rule: rule}} }
	}
	for name, inTurn := range map[string]bool{"swim": false, "swim in turn": true} {
		all[name] = func(sim.ID) sim.Node {
			return &SWIM{Period: 200 * ms, Wait: 50 * ms, Indirect: 3, Suspicion: time.Second, RoundRobin: inTurn}
		}
	}
	return all
}

// TestCompleteAndAccurate: where delays are bounded and nothing is lost, every
// detector is perfect, whoever crashes.
func TestCompleteAndAccurate(t *testing.T) {
	for name, newNode := range detectors() {
		t.Run(name, func(t *testing.T) {
			rapid.Check(sample.Seeded(t), func(t *rapid.T) {
				n := rapid.IntRange(3, 7).Draw(t, "n")
				c := sim.Config{Nodes: n, Seed: rapid.Uint64().Draw(t, "seed"), Link: sim.Link{Latency: sim.Uniform(0, 20*ms)}, Check: true}
				crashed := make([]time.Duration, n)
				for i := range crashed {
					if crashed[i] = -1; i > 0 && rapid.Bool().Draw(t, "crashes") {
						crashed[i] = time.Duration(rapid.IntRange(500, 3000).Draw(t, "at")) * ms
						c.Faults = append(c.Faults, sim.Crash(crashed[i], sim.ID(i)))
					}
				}
				v := judged(t, c, 15*time.Second, crashed, newNode)
				if !v.Completeness || v.Mistakes > 0 || !v.Eventually || !v.Spared {
					t.Fatalf("crashed at %v: %v", crashed, v)
				}
			})
		})
	}
}

// TestCompleteEvenIfInaccurate: losses and long delays make mistakes, and no
// crash stays unnoticed for all that.
func TestCompleteEvenIfInaccurate(t *testing.T) {
	for name, newNode := range detectors() {
		mistakes := 0
		for seed := range uint64(20) {
			link := sim.Link{Latency: sim.Exponential(60 * ms), Loss: .4}
			c := sim.Config{Nodes: 5, Seed: seed, Link: link, Faults: []sim.Fault{sim.Crash(5*time.Second, 4)}}
			v := judged(t, c, 30*time.Second, []time.Duration{-1, -1, -1, -1, 5 * time.Second}, newNode)
			if mistakes += v.Mistakes; !v.Completeness {
				t.Errorf("%s, seed %d: %v", name, seed, v)
			}
		}
		if mistakes == 0 {
			t.Errorf("%s: no mistake in 20 runs with a loss of 0.4: does anything go wrong in them?", name)
		}
	}
}

func judged(t interface{ Fatal(...any) }, c sim.Config, d time.Duration, crashed []time.Duration, newNode func(sim.ID) sim.Node) Verdict {
	w, err := sim.New(c, newNode)
	if err != nil {
		t.Fatal(err)
	}
	if stop := w.Run(d); stop.Err != nil {
		t.Fatal(stop.Err)
	}
	return Judge(w.Outputs(), crashed)
}

// TestForgives: a process that was paused, cut off or restarted is suspected,
// and trusted again soon after.
func TestForgives(t *testing.T) {
	troubles := map[string][]sim.Fault{
		"pause":   {sim.Pause(2*time.Second, 2), sim.Resume(2800*ms, 2)},
		"cut":     {sim.Partition(2*time.Second, sim.Group{2}, sim.Group{0, 1}), sim.Heal(2800 * ms)},
		"restart": {sim.Crash(2*time.Second, 2), sim.Restart(2800*ms, 2)},
	}
	for name, newNode := range detectors() {
		for trouble, faults := range troubles {
			w, err := sim.New(sim.Config{Nodes: 3, Seed: 7, Link: sim.Link{Latency: sim.Constant(10 * ms)}, Faults: faults}, newNode)
			if err != nil {
				t.Fatal(err)
			}
			w.Run(10 * time.Second)
			trusted := strings.HasPrefix(name, "swim")
			q := QualityOf(w.Outputs(), 0, 2, trusted, time.Second, 10*time.Second)
			if q.Mistakes < 1 || q.Accuracy < .8 {
				t.Errorf("%s, %s: %+v", name, trouble, q)
			}
			if q = QualityOf(w.Outputs(), 0, 2, trusted, 5*time.Second, 10*time.Second); q.Accuracy != 1 {
				t.Errorf("%s, %s: not forgiven after seconds: %+v", name, trouble, q)
			}
		}
	}
}

func TestJudgeByHand(t *testing.T) {
	at := func(s int, by sim.ID, v any) sim.Out {
		return sim.Out{Node: by, At: time.Duration(s) * time.Second, Value: v}
	}
	outs := []sim.Out{
		at(1, 0, Trust{1}), at(1, 0, Trust{2}), at(1, 1, Trust{0}), at(1, 1, Trust{2}),
		at(3, 0, Suspect{1}), at(4, 0, Trust{1}), at(7, 0, Suspect{2}), at(9, 1, Suspect{2}), at(9, 1, Failed{2}),
	}
	crashed := []time.Duration{-1, -1, 5 * time.Second}
	want := Verdict{Completeness: true, Slowest: 4 * time.Second, Mistakes: 1, Eventually: true, Last: 4 * time.Second, Spared: true}
	if got := Judge(outs, crashed); got != want {
		t.Errorf("%+v, want %+v", got, want)
	}
	missed := Judge(outs[:7], crashed)
	if missed.Completeness {
		t.Error("process 1 trusts the crashed one to the end, and that counts as complete")
	}
	if stuck := Judge(outs[:5], []time.Duration{-1, -1, -1}); stuck.Eventually || stuck.Mistakes != 1 || !stuck.Spared {
		t.Errorf("%+v", stuck)
	}
}

// TestDeterministic also finds messages that are shared and changed.
func TestDeterministic(t *testing.T) {
	for name, newNode := range detectors() {
		c := sim.Config{Nodes: 5, Seed: 3, Link: sim.Link{Latency: sim.Exponential(60 * ms), Loss: .3}, Check: true}
		if err := sim.Deterministic(c, newNode, func(w *sim.World) { w.Run(10 * time.Second) }); err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
}
