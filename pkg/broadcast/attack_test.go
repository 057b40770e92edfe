package broadcast

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/sim"
)

// draw makes a world of n processes of which some fail: their IDs, and those
// of the correct ones.
func draw(t *rapid.T, n, most int) (c sim.Config, faulty, correct sim.Group) {
	c = sim.Config{
		Nodes: n, Seed: rapid.Uint64().Draw(t, "seed"), Check: true,
		Link: sim.Link{Latency: sim.Exponential(20 * ms).Plus(ms)}, Budget: sim.Budget{Events: 100_000},
	}
	bad := rapid.IntRange(0, most).Draw(t, "faulty")
	for i, p := range sim.NewRand(c.Seed).Perm(n) {
		if i < bad {
			faulty = append(faulty, sim.ID(p))
		} else {
			correct = append(correct, sim.ID(p))
		}
	}
	for i := range rapid.IntRange(1, 4).Draw(t, "broadcasts") {
		to := sim.ID(rapid.IntRange(0, n-1).Draw(t, "sender"))
		c.Requests = append(c.Requests, ask(time.Duration(i)*30*ms, to, fmt.Sprint("value ", i)))
	}
	return c, faulty, correct
}

// attack is a Byzantine process of any of the kinds.
func attack(kind int, r *sim.Rand, honest func() sim.Node, friends, correct sim.Group) sim.Node {
	cut := r.IntN(len(correct) + 1)
	left, right := correct[:cut], correct[cut:]
	switch kind {
	case 0:
		return sim.SilenceAll(honest())
	case 1:
		return sim.Silence(honest(), right)
	case 2:
		return sim.Equivocate(honest(), right, Lie("a lie"))
	case 3:
		return &Traitor{Left: left, Friends: friends, Truth: "one", Lie: "two"}
	case 4:
		return sim.Replay(sim.Delay(honest(), sim.Exponential(50*ms)), 0.5)
	case 5:
		return sim.Mutate(honest(), func(env sim.Env, _ sim.ID, m any) any {
			return Lie(fmt.Sprint("lie ", env.Rand().IntN(3)))(env, m)
		})
	case 6: // one value for all, but only every other message is sent
		return sim.Mutate(&Traitor{Left: left, Friends: friends, Truth: "one", Lie: "one"}, func(env sim.Env, _ sim.ID, m any) any {
			if env.Rand().Bool(0.5) {
				return nil
			}
			return m
		})
	case 7: // votes as often as it can
		return sim.Replay(sim.Replay(&Traitor{Left: left, Friends: friends, Truth: "one", Lie: "two"}, 1), 1)
	}
	return sim.Twins(honest(), honest(), left, right)
}

const attacks = 9

// TestBrachaKeepsEverything lets up to f < n/3 processes attack in every way
// that we know.
func TestBrachaKeepsEverything(t *testing.T) {
	rapid.Check(sample.Seeded(t), func(t *rapid.T) {
		n := rapid.IntRange(1, 10).Draw(t, "n")
		f := (n - 1) / 3
		c, faulty, correct := draw(t, n, f)
		kind := rapid.IntRange(0, attacks-1).Draw(t, "attack")
		w := play(t, c, func(id sim.ID) sim.Node {
			if slices.Contains(faulty, id) {
				return attack(kind, sim.NewRand(c.Seed), func() sim.Node { return &Bracha{F: f} }, faulty, correct)
			}
			return &Bracha{F: f}
		})
		if broken := Broken(w.Outputs(), c.Requests, correct); len(broken) > 0 {
			t.Fatalf("n = %d, traitors %v, attack %d: broken %q", n, faulty, kind, broken)
		}
	})
}

// TestConsistentKeepsAllButTotality under the same attacks.
func TestConsistentKeepsAllButTotality(t *testing.T) {
	rapid.Check(sample.Seeded(t), func(t *rapid.T) {
		n := rapid.IntRange(1, 10).Draw(t, "n")
		f := (n - 1) / 3
		c, faulty, correct := draw(t, n, f)
		kind := rapid.IntRange(0, attacks-1).Draw(t, "attack")
		w := play(t, c, func(id sim.ID) sim.Node {
			if slices.Contains(faulty, id) {
				return attack(kind, sim.NewRand(c.Seed), func() sim.Node { return &Consistent{F: f} }, faulty, correct)
			}
			return &Consistent{F: f}
		})
		for _, p := range Broken(w.Outputs(), c.Requests, correct) {
			if p != Totality {
				t.Fatalf("n = %d, traitors %v, attack %d: broken %q", n, faulty, kind, p)
			}
		}
	})
}

// TestEagerSurvivesCrashesAndOmissions of any number of processes, even all
// but one.
func TestEagerSurvivesCrashesAndOmissions(t *testing.T) {
	rapid.Check(sample.Seeded(t), func(t *rapid.T) {
		n := rapid.IntRange(1, 8).Draw(t, "n")
		c, faulty, correct := draw(t, n, n-1)
		for _, id := range faulty {
			switch k := rapid.IntRange(0, 2*n).Draw(t, "fault"); k {
			case 0:
				c.Faults = append(c.Faults, sim.OmitSend(0, id, 0.6), sim.OmitReceive(0, id, 0.3))
			default:
				c.Faults = append(c.Faults, sim.CrashAfter(0, id, k))
			}
		}
		w := play(t, c, func(sim.ID) sim.Node { return &Eager{} })
		if broken := Broken(w.Outputs(), c.Requests, correct); len(broken) > 0 {
			t.Fatalf("n = %d, faulty %v: broken %q", n, faulty, broken)
		}
	})
}

// TestOneTraitorTooMany finds, for f of n = 3f + 1 reckoned with and f + 1
// there, a run in which Bracha's broadcast disagrees; and for n = 3f one in
// which f that are silent keep a correct process from being heard.
func TestOneTraitorTooMany(t *testing.T) {
	for f := 1; f <= 3; f++ {
		n := 3*f + 1
		var traitors, correct sim.Group
		for id := range sim.ID(n) {
			if int(id) <= f {
				traitors = append(traitors, id)
			} else {
				correct = append(correct, id)
			}
		}
		c := sim.Config{Nodes: n, Link: sim.Link{Latency: sim.Constant(ms)}, Requests: []sim.Request{ask(0, 0, "attack")}}
		w := play(t, c, func(id sim.ID) sim.Node {
			if int(id) <= f {
				return &Traitor{Left: correct[:len(correct)/2], Friends: traitors, Truth: "attack", Lie: "retreat"}
			}
			return &Bracha{F: f}
		})
		if broken := Broken(w.Outputs(), c.Requests, correct); !slices.Contains(broken, Consistency) {
			t.Errorf("%d traitors of %d: broken %q", f+1, n, broken)
		}

		c = sim.Config{Nodes: 3 * f, Requests: []sim.Request{ask(0, 0, "attack")}}
		for id := range f {
			c.Faults = append(c.Faults, sim.Crash(0, sim.ID(3*f-1-id)))
		}
		w = play(t, c, func(sim.ID) sim.Node { return &Bracha{F: f} })
		if broken := Broken(w.Outputs(), c.Requests, sim.Group{0}); !slices.Contains(broken, Validity) {
			t.Errorf("%d silent of %d: broken %q", f, 3*f, broken)
		}
	}
}
