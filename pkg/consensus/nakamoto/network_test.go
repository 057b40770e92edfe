package nakamoto

import (
	"math"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

const minute = time.Minute

// world has nodes of the given powers; a block takes ten minutes on average.
func world(t *testing.T, c sim.Config, rules Config, powers ...uint64) (*sim.World, []*Replica) {
	t.Helper()
	total := uint64(0)
	for _, p := range powers {
		total += p
	}
	rules.Difficulty = total * 600
	replicas := make([]*Replica, len(powers))
	c.Nodes = len(powers)
	c.Budget = sim.Budget{Events: 1 << 40}
	w, err := sim.New(c, func(id sim.ID) sim.Node {
		own := rules
		own.Power = powers[id]
		replicas[id] = New(own, nil)
		return replicas[id]
	})
	if err != nil {
		t.Fatal(err)
	}
	return w, replicas
}

func run(t *testing.T, w *sim.World, d time.Duration) {
	t.Helper()
	if stop := w.Run(d); stop.Err != nil {
		t.Fatal(stop.Err)
	}
}

func TestUniformDelayForksAsComputed(t *testing.T) {
	// Very many miners, every block everywhere after a delay D, x = λD.
	for _, x := range []float64{.0189474, .2} {
		delay := time.Duration(x * float64(10*minute))
		w, r := world(t, sim.Config{Seed: 3, Link: sim.Link{Latency: sim.Constant(delay / 2)}}, Config{Crowd: true, Mirror: true, Quiet: true}, 1000, 0)
		run(t, w, 100_000*10*minute)
		c := r[0].Census(10)
		n := float64(c.Heights)
		forked, want := float64(c.Forked)/n, 1-math.Exp(-x)
		if math.Abs(forked-want) > 4.5*math.Sqrt(want/n) {
			t.Errorf("x = %g: forked %.5f, computed %.5f", x, forked, want)
		}
		stale, wantStale := float64(c.Stale())/float64(c.Blocks), x/(1+x)
		if math.Abs(stale-wantStale) > 4.5*math.Sqrt(wantStale/n) {
			t.Errorf("x = %g: stale %.5f, computed %.5f", x, stale, wantStale)
		}
		growth, wantGrowth := n/c.Span.Minutes()*10, 1/(1+x)
		if math.Abs(growth-wantGrowth) > 4.5/math.Sqrt(n) {
			t.Errorf("x = %g: growth %.5f of λ, computed %.5f", x, growth, wantGrowth)
		}
	}
}

func TestEverybodyComesToAgree(t *testing.T) {
	c := sim.Config{Seed: 1, Check: true, Graph: sim.Graph{Kind: sim.RandomRegular, Size: 4}, Link: sim.Link{Latency: sim.Exponential(10 * time.Second), Loss: .2, Duplicate: .1}}
	w, r := world(t, c, Config{}, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10)
	run(t, w, 500*10*minute)
	for id := range r {
		a, b := r[0].Main(), r[id].Main()
		n := min(len(a), len(b)) - 6
		if n < 400 || a[n-1].ID != b[n-1].ID {
			t.Errorf("nodes 0 and %d have %d and %d blocks, and differ at %d", id, len(a), len(b), n)
		}
	}
}

func TestPartitionIsHealedByTheBranchWithMoreWork(t *testing.T) {
	c := sim.Config{Seed: 4, Link: sim.Link{Latency: sim.Constant(time.Second)}, Faults: []sim.Fault{
		sim.Partition(1000*minute, sim.Group{0, 1}, sim.Group{2, 3, 4}), sim.Heal(2000 * minute),
	}}
	w, r := world(t, c, Config{}, 1, 1, 1, 1, 1)
	run(t, w, 1999*minute)
	if r[0].Tip().ID == r[2].Tip().ID {
		t.Fatal("both sides agree while they are cut off")
	}
	run(t, w, 500*minute)
	deepest := 0
	for _, out := range w.Outputs() {
		if re, ok := out.Value.(Reorganised); ok && out.Node < 2 {
			deepest = max(deepest, re.Undone)
		}
	}
	// 2/5 of a hundred blocks are expected on the smaller side.
	if r[0].Tip().ID != r[2].Tip().ID || deepest < 20 || deepest > 60 {
		t.Errorf("after the heal: tips %v and %v, %d blocks given up", r[0].Tip().ID, r[2].Tip().ID, deepest)
	}
}

func TestReorganisationsUndoAndRedoPayments(t *testing.T) {
	c := sim.Config{Seed: 5, Check: true, Link: sim.Link{Latency: sim.Constant(time.Second)}, Faults: []sim.Fault{
		sim.Partition(0, sim.Group{0}, sim.Group{1, 2, 3}), sim.Heal(100 * minute),
	}, Requests: []sim.Request{
		{When: sim.When{At: time.Second}, To: 0, Message: Payment{100, 101, 40}},
		{When: sim.When{At: time.Second}, To: 1, Message: Payment{100, 102, 70}},
	}}
	w, r := world(t, c, Config{Balances: []Balance{{100, 100}}, Reward: 50}, 1, 1, 1, 1)
	for r[0].height() < 1 || r[0].Balance(101) != 40 {
		run(t, w, minute)
	}
	if at := w.Now(); at > 100*minute {
		t.Fatalf("the smaller side had no block before it healed")
	}
	run(t, w, 400*minute)
	for id, x := range r {
		if x.Balance(100) != 30 || x.Balance(101) != 0 || x.Balance(102) != 70 {
			t.Errorf("node %d: %d, %d, %d; the payment of 40 was undone and cannot be redone", id, x.Balance(100), x.Balance(101), x.Balance(102))
		}
		paid := int64(0)
		for miner := range 4 {
			paid += x.Balance(Account(miner))
		}
		if paid != 50*int64(x.height()) {
			t.Errorf("node %d: %d paid to miners for %d blocks", id, paid, x.height())
		}
	}
}

func TestDifficultyFollowsPower(t *testing.T) {
	// The difficulty is that of a tenth of the power that there is.
	w, r := world(t, sim.Config{Seed: 6, Link: sim.Link{Latency: sim.Constant(time.Second)}}, Config{Adjust: 100}, 1, 1)
	for _, x := range r {
		x.config.Power = 10
		x.digging = 0
	}
	run(t, w, 1200*10*minute)
	got := float64(r[0].Tip().Difficulty) / (600 * 20)
	if got < .6 || got > 1.6 {
		t.Errorf("the difficulty is %.2f of what ten minutes take", got)
	}
}

func TestSelfishPoolEarnsMoreThanItsShare(t *testing.T) {
	const n, alpha = 8, .4
	c := sim.Config{Nodes: n, Seed: 7, Link: sim.Link{Latency: sim.Constant(10 * time.Millisecond)}, Budget: sim.Budget{Events: 1 << 40}}
	var watcher *Replica
	w, err := sim.New(c, func(id sim.ID) sim.Node {
		own := Config{Power: 60, Difficulty: 600 * (7*60 + 280), Quiet: true}
		if id == 0 {
			own.Power = 280
			return NewSelfish(own)
		}
		watcher = New(own, nil)
		return watcher
	})
	if err != nil {
		t.Fatal(err)
	}
	run(t, w, 40_000*10*minute)
	mine, main := 0, watcher.Main()
	for _, b := range main {
		if b.Miner == 0 {
			mine++
		}
	}
	// Others hear of each other's block first: γ is nearly nothing.
	if got, want := float64(mine)/float64(len(main)), Revenue(alpha, 0); math.Abs(got-want) > .01 {
		t.Errorf("a selfish share of %.4f of %d blocks, equation 8 has %.4f", got, len(main), want)
	}
}
