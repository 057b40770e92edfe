package gossip

import (
	"math"
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/sim"
)

const ms = time.Millisecond

func newWorld(t interface{ Fatal(...any) }, c sim.Config, p Plan) *sim.World {
	w, err := sim.New(c, func(sim.ID) sim.Node { return NewSite(p) })
	if err != nil {
		t.Fatal(err)
	}
	return w
}

func store(w *sim.World, id sim.ID) *Store { return &w.Node(id).(*Site).Store }

// agree says whether all sites hold the same items.
func agree(w *sim.World, n int) bool {
	for id := range sim.ID(n) {
		if !slices.Equal(store(w, id).Items(), store(w, 0).Items()) {
			return false
		}
	}
	return true
}

// TestMessagesFollowTheTheory: with sites that act at moments of their own and a
// network that takes next to no time, contacts are nearly single ones.
func TestMessagesFollowTheTheory(t *testing.T) {
	const n, runs = 1000, 20
	heard := 0
	for seed := range uint64(runs) {
		w := newWorld(t, sim.Config{
			Nodes: n, Seed: seed, Link: sim.Link{Latency: sim.Constant(time.Microsecond)},
			Requests: []sim.Request{{Message: Write{"k", "v"}}},
		}, Plan{Rule: Rule{Forget: Coin, K: 2}, Every: 100 * ms})
		if stop := w.RunUntil(nil); stop.Why != sim.Quiet {
			t.Fatalf("a site that only pushes falls silent: %v", stop)
		}
		heard += len(w.Outputs())
	}
	residue, theory := 1-float64(heard)/(n*runs), 0.05952 // e^(−3(1−s))
	if math.Abs(residue-theory) > .1*theory {
		t.Errorf("residue %.4f, want %.4f", residue, theory)
	}
}

// TestAntiEntropyLeavesNobodyOut: under loss, a partition and a crash, whatever
// the style, all stores agree in the end.
func TestAntiEntropyLeavesNobodyOut(t *testing.T) {
	rapid.Check(sample.Seeded(t), func(t *rapid.T) {
		const n = 6
		c := sim.Config{
			Nodes: n, Seed: rapid.Uint64().Draw(t, "seed"), Check: true,
			Link: sim.Link{Latency: sim.Uniform(ms, 30*ms), Loss: .2, Duplicate: .1},
			Faults: []sim.Fault{
				sim.Partition(0, sim.Group{0, 1, 2}, sim.Group{3, 4, 5}), sim.Heal(5 * time.Second),
				sim.Crash(2*time.Second, 4), sim.Restart(3*time.Second, 4),
			},
		}
		writes := rapid.IntRange(1, 8).Draw(t, "writes")
		for range writes {
			c.Requests = append(c.Requests, sim.Request{
				When:    sim.When{At: time.Duration(rapid.IntRange(3100, 4900).Draw(t, "at")) * ms},
				To:      sim.ID(rapid.IntRange(0, n-1).Draw(t, "to")),
				Message: Write{rapid.SampledFrom([]string{"a", "b", "c"}).Draw(t, "key"), rapid.String().Draw(t, "value")},
			})
		}
		plan := Plan{Repair: Style(rapid.IntRange(0, 2).Draw(t, "style")), RepairEvery: 200 * ms}
		w := newWorld(t, c, plan)
		w.Run(30 * time.Second)
		if !agree(w, n) || len(store(w, 0).Items()) == 0 {
			t.Fatalf("%v: stores differ 25 s after the partition", plan.Repair)
		}
		before := w.Steps()
		w.Run(time.Second)
		if perSite := float64(w.Steps()-before) / n; perSite > 12 {
			t.Fatalf("equal stores exchange more than checksums: %.1f events per site and second", perSite)
		}
	})
}

// TestRumoursWithRepair is §1.5: what mongering misses, anti-entropy finds.
func TestRumoursWithRepair(t *testing.T) {
	for _, style := range []Style{Push, Pull, PushPull} {
		for _, blind := range []bool{false, true} {
			plan := Plan{Rule: Rule{Style: style, Blind: blind, Forget: Counter, K: 1}, Every: 50 * ms, Repair: PushPull, RepairEvery: time.Second}
			c := sim.Config{Nodes: 30, Seed: 3, Check: true, Link: sim.Link{Latency: sim.Uniform(ms, 30*ms), Loss: .1, Duplicate: .1}}
			for i := range sim.ID(5) {
				c.Requests = append(c.Requests, sim.Request{When: sim.When{At: time.Duration(i) * 100 * ms}, To: i, Message: Write{"key", "value"}})
			}
			w := newWorld(t, c, plan)
			w.Run(20 * time.Second)
			if !agree(w, 30) {
				t.Errorf("%v, blind %v: stores differ", style, blind)
			}
			if hot := w.Node(0).(*Site).Hot(); hot > 0 {
				t.Errorf("%v, blind %v: %d rumours are still hot", style, blind, hot)
			}
		}
	}
}

func TestSiteIsDeterministic(t *testing.T) {
	c := sim.Config{Nodes: 10, Seed: 5, Link: sim.Link{Latency: sim.Exponential(20 * ms), Loss: .1}, Requests: []sim.Request{{Message: Write{"k", "v"}}}}
	plan := Plan{Rule: Rule{Style: PushPull, Forget: Coin, K: 2}, Every: 50 * ms, RepairEvery: 300 * ms}
	if err := sim.Deterministic(c, func(sim.ID) sim.Node { return NewSite(plan) }, func(w *sim.World) { w.Run(3 * time.Second) }); err != nil {
		t.Error(err)
	}
}

// TestComparisonSettles: giving and fetching by one digest makes two stores the
// same, and equal checksums go with equal stores.
func TestComparisonSettles(t *testing.T) {
	fill := func(t *rapid.T, name string) *Store {
		s := &Store{}
		for range rapid.IntRange(0, 8).Draw(t, name) {
			key := rapid.SampledFrom([]string{"a", "b", "c", "d", "e"}).Draw(t, "key")
			stamp := Stamp{int64(rapid.IntRange(0, 3).Draw(t, "time")), sim.ID(rapid.IntRange(0, 2).Draw(t, "site"))}
			s.Take(Item{key, "", stamp})
		}
		return s
	}
	rapid.Check(sample.Seeded(t), func(t *rapid.T) {
		a, b := fill(t, "a"), fill(t, "b")
		if same := slices.Equal(a.Items(), b.Items()); same != (a.Sum() == b.Sum()) {
			t.Fatalf("equal: %v, sums %x and %x", same, a.Sum(), b.Sum())
		}
		give, want := a.Compare(b.Digest())
		for _, key := range want {
			item, found := b.Get(key)
			if !found || !a.Take(item) {
				t.Fatalf("%s was asked for and not needed", key)
			}
		}
		for _, item := range give {
			if !b.Take(item) {
				t.Fatalf("%v was given and not needed", item)
			}
		}
		if !slices.Equal(a.Items(), b.Items()) || a.Sum() != b.Sum() {
			t.Fatalf("%v and %v", a.Items(), b.Items())
		}
	})
}

// TestALaterWriteWins even where the clock is behind.
func TestALaterWriteWins(t *testing.T) {
	var s Store
	s.Take(Item{"k", "old", Stamp{100, 1}})
	s.Write("k", "new", 5, 0)
	if got, _ := s.Get("k"); got.Value != "new" || got.Stamp.Time != 101 {
		t.Errorf("%+v", got)
	}
}

func TestNeighbours(t *testing.T) {
	peers, err := Neighbours(5, sim.Graph{Kind: sim.Ring, Size: 1}, 1)
	if err != nil || !slices.Equal(peers[0], []sim.ID{1, 4}) {
		t.Errorf("%v, %v", peers, err)
	}
	if peers, err := Neighbours(5, sim.Graph{}, 1); peers != nil || err != nil {
		t.Errorf("%v, %v: a complete graph has no lists", peers, err)
	}
	if _, err := Neighbours(5, sim.Graph{Kind: sim.Ring, Size: 9}, 1); err == nil {
		t.Error("a ring of 5 with 9 on each side is refused")
	}
}
