package nakamoto

import (
	"errors"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/explore"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/sim"
)

var errStolen = errors.New("stolen")

var (
	bought = Payment{100, 101, 60}
	kept   = Payment{100, 102, 60}
)

// theft is a world in which node 0 tries to spend twice, and the others are
// honest.
func theft(t *testing.T, seed uint64, q float64, plan Theft, graph sim.Graph, nodes int) (w *sim.World, replicas []*Replica) {
	const hashes = 1_000_000
	c := sim.Config{Nodes: nodes, Seed: seed, Graph: graph, Budget: sim.Budget{Events: 1 << 30},
		Requests: []sim.Request{{When: sim.When{At: time.Second}, To: 0, Message: plan.Public}}}
	replicas = make([]*Replica, nodes)
	w, err := sim.New(c, func(id sim.ID) sim.Node {
		own := Config{Difficulty: hashes * 600, Balances: []Balance{{100, 100}}}
		if id == 0 {
			own.Power = uint64(q * hashes)
			replicas[id] = NewThief(own, plan)
		} else {
			if id != plan.Victim { // who buys and sells need not mine
				own.Power = uint64((1-q)*hashes) / uint64(nodes-1)
			}
			replicas[id] = New(own, nil)
		}
		return replicas[id]
	})
	if err != nil {
		t.Fatal(err)
	}
	return w, replicas
}

func TestDoubleSpendsSucceedAsOftenAsComputed(t *testing.T) {
	sample.Slow(t)
	const runs = 4000
	for _, c := range []struct {
		q float64
		z uint32
	}{{.3, 1}, {.3, 3}, {.1, 1}} {
		result, err := explore.Seeds(t.Context(), explore.Options{Runs: runs, All: true}, func(seed uint64) error {
			w, replicas := theft(t, seed, c.q, Theft{Public: bought, Secret: kept, Depth: c.z, GiveUp: 25, Victim: sim.Outside}, sim.Graph{}, 3)
			stop := w.RunUntil(func(*sim.World) bool { return replicas[0].strategy.(*theftStrategy).phase == over })
			if stop.Err != nil {
				return stop.Err
			}
			w.Run(time.Second)
			if replicas[1].Balance(102) == 60 {
				return errStolen
			}
			return nil
		})
		if err != nil {
			t.Fatal(err)
		}
		expect(t, "network double spend", len(result.Failures), runs, DoubleSpend(c.q, int(c.z), Ahead))
	}
}

func TestWhoSeesOnlyAttackersIsToldAnything(t *testing.T) {
	// A tenth of all power is far from a half, and enough for a victim whose only
	// neighbour has it.
	w, replicas := theft(t, 1, .1, Theft{Public: kept, Secret: bought, Victim: 1},
		sim.Graph{Kind: sim.Given, Edges: [][2]sim.ID{{0, 1}, {0, 2}, {0, 3}, {2, 3}}}, 4)
	run(t, w, 40*10*time.Minute*10)
	victim, other := replicas[1], replicas[2]
	if victim.Balance(101) != 60 || victim.Balance(102) != 0 {
		t.Errorf("the victim sees %d and %d", victim.Balance(101), victim.Balance(102))
	}
	if other.Balance(101) != 0 || other.Balance(102) != 60 {
		t.Errorf("everybody else sees %d and %d", other.Balance(101), other.Balance(102))
	}
	if other.height() < 2*victim.height() {
		t.Errorf("the victim is at height %d, everybody else at %d: it could wonder", victim.height(), other.height())
	}
}

// depths is how deep each reorganisation was that node 0 saw.
func depths(w *sim.World) (deepest, all int) {
	for _, out := range w.Outputs() {
		if r, ok := out.Value.(Reorganised); ok && out.Node == 0 {
			deepest = max(deepest, r.Undone)
			all++
		}
	}
	return deepest, all
}

func TestNothingAtStakeKeepsBranchesAlive(t *testing.T) {
	try := func(stakeless bool) (deepest, all int) {
		w, err := sim.New(sim.Config{Nodes: 6, Seed: 1, Link: sim.Link{Latency: sim.Constant(time.Minute)}, Budget: sim.Budget{Events: 1 << 30}}, func(id sim.ID) sim.Node {
			c := Config{Power: 100, Difficulty: 600 * 600}
			if stakeless && id > 0 {
				return NewNothingAtStake(c, 10)
			}
			return New(c, nil)
		})
		if err != nil {
			t.Fatal(err)
		}
		run(t, w, 700*10*time.Minute)
		return depths(w)
	}
	honestDeepest, honestAll := try(false)
	deepest, all := try(true)
	if deepest < 2*honestDeepest || all < 2*honestAll {
		t.Errorf("deepest reorganisation of %d, of %d honest: %d and %d; lots that cost nothing make them deeper", deepest, all, honestDeepest, honestAll)
	}
}

func TestTimesFromTheFutureThrowTheDifficultyAbout(t *testing.T) {
	// The least and the greatest difficulty, as a ratio, in 20 periods.
	try := func(m Mutant) float64 {
		var last *Replica
		w, err := sim.New(sim.Config{Nodes: 3, Seed: 2, Link: sim.Link{Latency: sim.Constant(time.Second)}, Budget: sim.Budget{Events: 1 << 20}}, func(id sim.ID) sim.Node {
			c := Config{Power: 100, Difficulty: 300 * 600, Adjust: 50, Mutant: m}
			if id == 0 {
				return NewFuture(c, 48*time.Hour)
			}
			last = New(c, nil)
			return last
		})
		if err != nil {
			t.Fatal(err)
		}
		stop := w.RunUntil(func(w *sim.World) bool { return last.height() > 1000 || w.Now() > 2000*10*time.Minute })
		if stop.Err != nil {
			t.Fatal(m, stop.Err, last.height(), last.Tip(), len(last.early), w.Stats())
		}
		least, most := uint64(1<<63), uint64(0)
		for _, b := range last.Main() {
			least, most = min(least, b.Difficulty), max(most, b.Difficulty)
		}
		return float64(most) / float64(least)
	}
	if right, wrong := try(0), try(FutureAccepted); right > 3 || wrong < 10 {
		t.Errorf("the difficulty varies by a factor of %.1f where the future is refused, of %.1f where it is not", right, wrong)
	}
}

func TestGHOSTCountsSideBranches(t *testing.T) {
	// 0 ← 1 ← 2, and 0 ← 3 with the children 4, 5, 6: the second branch is shorter by
	// nothing, and has more work behind it.
	for _, c := range []struct {
		rule Rule
		want int32
	}{{MostWork, 3}, {GHOST, 5}} {
		tr := newTree(Config{Rule: c.rule})
		for n, parent := range []ID{0, 1, 2, 0, 4, 4, 4} {
			b := Block{ID: ID(n + 1), Parent: parent, Difficulty: 1}
			place := int32(parent) // they come in order
			tr.best = tr.choice(tr.grow(place, b, b))
		}
		if tr.best != c.want {
			t.Errorf("rule %d holds place %d for the end, want %d", c.rule, tr.best, c.want)
		}
	}
}
