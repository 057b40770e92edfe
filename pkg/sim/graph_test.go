package sim

import (
	"math"
	"runtime"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/system/cputime"
)

func drawn(t testing.TB, g Graph, n int, seed uint64) *graph {
	t.Helper()
	if err := (&Config{Nodes: n, Graph: g}).validateGraph(); err != nil {
		t.Fatal(err)
	}
	made, err := g.draw(n, seed)
	if err != nil {
		t.Fatal(err)
	}
	for a := range ID(n) {
		for i, b := range made.peers(a) {
			if b == a || made.slot(b, a) < 0 || made.slot(a, b) != int(made.start[a])+i {
				t.Fatalf("%v: %d lists %d among %v, and %d lists %v", g, a, b, made.peers(a), b, made.peers(b))
			}
		}
	}
	return made
}

func TestGraphsHaveTheNeighboursOfTheirKind(t *testing.T) {
	for _, c := range []struct {
		graph Graph
		nodes int
		want  [][]ID // of the first few
	}{
		{Graph{Kind: Ring, Size: 1}, 5, [][]ID{{1, 4}, {2, 0}, {3, 1}, {4, 2}, {0, 3}}},
		{Graph{Kind: Ring, Size: 2}, 4, [][]ID{{1, 2, 3}, {2, 3, 0}}},
		{Graph{Kind: Ring, Size: 1}, 2, [][]ID{{1}, {0}}},
		{Graph{Kind: Grid, Size: 3}, 8, [][]ID{{1, 3}, {2, 4, 0}, {5, 1}, {4, 6, 0}, {5, 7, 1, 3}, {2, 4}, {7, 3}, {4, 6}}},
		{Graph{Kind: Grid, Size: 1}, 3, [][]ID{{1}, {2, 0}, {1}}},
		{Graph{Kind: Given, Edges: [][2]ID{{2, 0}, {1, 2}}}, 4, [][]ID{{2}, {2}, {0, 1}, {}}},
		{Graph{Kind: SmallWorld, Size: 2}, 4, [][]ID{{1, 3}, {2, 0}}},
		{Graph{Kind: RandomRegular, Size: 3}, 4, [][]ID{{1, 2, 3}, {2, 3, 0}}},
		{Graph{Kind: RandomRegular, Size: 1}, 2, [][]ID{{1}, {0}}},
	} {
		g := drawn(t, c.graph, c.nodes, 1)
		for id, want := range c.want {
			if got := g.peers(ID(id)); !slices.Equal(got, want) {
				t.Errorf("%+v of %d: neighbours of %d are %v, want %v", c.graph, c.nodes, id, got, want)
			}
		}
	}
}

func TestRandomGraphsKeepTheirPromises(t *testing.T) {
	for n := 4; n < 40; n++ {
		for size := 2; size < n; size++ {
			for seed := range uint64(3) {
				if n*size%2 == 0 {
					g := drawn(t, Graph{Kind: RandomRegular, Size: size}, n, seed)
					for id := range ID(n) {
						if len(g.peers(id)) != size {
							t.Fatalf("%d of %d nodes has %d neighbours, want %d", id, n, len(g.peers(id)), size)
						}
					}
					if !g.connected() {
						t.Fatalf("a regular graph of %d nodes and degree %d is not connected", n, size)
					}
				}
				if size%2 == 0 {
					g := drawn(t, Graph{Kind: SmallWorld, Size: size, Chance: 0.3}, n, seed)
					if len(g.to) != n*size || !g.connected() {
						t.Fatalf("a small world of %d nodes and degree %d has %d directions", n, size, len(g.to))
					}
				}
			}
		}
	}
}

func TestGraphsDependOnTheSeedAlone(t *testing.T) {
	for _, g := range []Graph{{Kind: RandomRegular, Size: 4}, {Kind: SmallWorld, Size: 4, Chance: 0.5}} {
		a, b, c := drawn(t, g, 100, 1), drawn(t, g, 100, 1), drawn(t, g, 100, 2)
		if !slices.Equal(a.to, b.to) || slices.Equal(a.to, c.to) {
			t.Errorf("%v: the same seed gives the same: %v, another seed: %v", g, slices.Equal(a.to, b.to), slices.Equal(a.to, c.to))
		}
	}
}

// In a random regular graph every pair is an edge equally often.
func TestRandomRegularGraphsAreUniform(t *testing.T) {
	const n = 12
	rounds := draws / 18 // edges each
	counts, pairs := [n][n]int{}, []int{}
	for seed := range uint64(rounds) {
		g := drawn(t, Graph{Kind: RandomRegular, Size: 3}, n, seed)
		for a := range ID(n) {
			for _, b := range g.peers(a) {
				counts[a][b]++
			}
		}
	}
	for a := range n {
		pairs = append(pairs, counts[a][a+1:]...)
	}
	if p := chiSquare(pairs, func(int) float64 { return float64(rounds) * 3.0 / (n - 1) }); p < unlikely {
		t.Errorf("pairs %v have chance %.2g", pairs, p)
	}
}

// A small world rewires as many edges as it should, to everybody alike. It is
// large, so that hardly a rewired edge leads to a neighbour of the ring again.
func TestSmallWorldsRewireAtTheirRateToEverybodyAlike(t *testing.T) {
	const n, edges, chance = 2001, 2 * 2001, 0.2
	rounds, rewired := draws/edges+1, 0
	far := make([]int, n/2-2) // by distance on the ring, from 3 on
	for seed := range rounds {
		g := drawn(t, Graph{Kind: SmallWorld, Size: 4, Chance: chance}, n, uint64(seed))
		for a := range ID(n) {
			for _, b := range g.peers(a) {
				if d := min(steps(a, b, n), steps(b, a, n)); a < b && d > 2 {
					rewired++
					far[d-3]++
				}
			}
		}
	}
	wantRate(t, "rewired", rewired, rounds*edges, chance)
	if p := chiSquare(far, func(int) float64 { return float64(rewired) / float64(len(far)) }); p < unlikely {
		t.Errorf("distances of far neighbours have chance %.2g", p)
	}
}

// A dense small world is the same model in another form: it keeps its number
// of edges, and rewires at its rate.
func TestDenseSmallWorldsRewireAtTheirRate(t *testing.T) {
	const n, degree, chance = 2001, 64, 0.2
	rewired, edges := 0, 0
	for seed := range uint64(draws/(n*degree/2) + 1) {
		g := drawn(t, Graph{Kind: SmallWorld, Size: degree, Chance: chance}, n, seed)
		if len(g.to) != n*degree {
			t.Fatalf("%d directions, want %d", len(g.to), n*degree)
		}
		gone := 0
		for a := range n {
			for d := 1; d <= degree/2; d++ {
				if edges++; !g.linked(ID(a), ID((a+d)%n)) {
					gone++
				}
			}
		}
		rewired += gone
	}
	// A few come back: of a node's 2000 - 64 strangers, 64 · 0.2 at the end.
	back := chance * chance / 2 * degree / (n - degree)
	wantRate(t, "rewired", rewired, edges, chance-back)
}

// However dense a random graph is, drawing it costs a small multiple of the densest ring lattice.
func TestDenseGraphsAreDrawnAtOnce(t *testing.T) {
	start := cputime.Self()
	newGraph(lattice(1001, 499))
	plain := cputime.Self() - start
	for _, g := range []Graph{
		{Kind: SmallWorld, Size: 998, Chance: 1}, {Kind: SmallWorld, Size: 500, Chance: 0.5}, {Kind: SmallWorld, Size: 64, Chance: 1},
		{Kind: RandomRegular, Size: 998}, {Kind: RandomRegular, Size: 500}, {Kind: RandomRegular, Size: 498},
	} {
		start := cputime.Self()
		got := drawn(t, g, 1001, 1)
		if took := cputime.Self() - start; took > 40*plain || len(got.to) != 1001*g.Size {
			t.Errorf("%v: %d directions, in %v; the lattice took %v", g, len(got.to), took, plain)
		}
	}
}

// Watts and Strogatz (1998), figure 2: clustering falls as (1−p)³.
func TestSmallWorldsClusterAsPublished(t *testing.T) {
	const n, degree = 1000, 10
	clustering := func(p float64) float64 {
		g, sum := drawn(t, Graph{Kind: SmallWorld, Size: degree, Chance: p}, n, 1), 0.0
		for a := range ID(n) {
			peers, linked := g.peers(a), 0
			for i, b := range peers {
				for _, c := range peers[:i] {
					if g.slot(b, c) >= 0 {
						linked++
					}
				}
			}
			sum += float64(linked) / float64(len(peers)*(len(peers)-1)/2)
		}
		return sum / n
	}
	lattice := clustering(0)
	if want := 3.0 * (degree - 2) / (4 * (degree - 1)); math.Abs(lattice-want) > 1e-9 {
		t.Errorf("a lattice clusters by %v, want %v", lattice, want)
	}
	for _, p := range []float64{0.01, 0.1, 0.3} {
		if got, want := clustering(p)/lattice, math.Pow(1-p, 3); math.Abs(got-want) > 0.05 {
			t.Errorf("at %v clustering is %.3f of the lattice's, want %.3f", p, got, want)
		}
	}
}

func TestPeersAreNeighboursAndClientsReachAll(t *testing.T) {
	w := newWorld(t, Config{Nodes: 5, Clients: 1, Graph: Graph{Kind: Ring, Size: 1}}, func(id ID) Node {
		return &script{start: func(env Env) {
			env.Output(len(env.Peers()))
			Broadcast(env, number{int(id)})
			env.Send(5, number{})
		}}
	})
	runAll(t, w)
	for id := range ID(5) {
		wantOutputs(t, w, id, 2)
	}
	wantOutputs(t, w, 5, 5)
	if s := w.Stats(); s.Delivered != 5*2+5+6 {
		t.Errorf("%v", s)
	}
}

func TestSendingToAStrangerIsMisuse(t *testing.T) {
	w := newWorld(t, Config{Nodes: 5, Graph: Graph{Kind: Ring, Size: 1}}, cast(script{start: func(env Env) { env.Send(2, number{}) }}))
	stop := w.RunUntil(nil)
	if stop.Why != Failed || !strings.Contains(stop.Err.Error(), "n0 sent to n2, to which Config.Graph gives it no link") {
		t.Errorf("%v", stop)
	}
}

// Who answers a forged sender cannot know that there is no link.
func TestAnAnswerToAForgedStrangerIsCutOff(t *testing.T) {
	w := newWorld(t, Config{Nodes: 5, Forgeable: true, Graph: Graph{Kind: Ring, Size: 1}}, cast(
		script{start: func(env Env) { Forge(env, 3, 1, number{}) }},
		script{receive: func(env Env, from ID, m any) { env.Output(from); env.Send(from, m) }},
	))
	runAll(t, w)
	wantOutputs(t, w, 1, ID(3))
	if s := w.Stats(); s.Cut != 1 {
		t.Errorf("%v", s)
	}
}

func TestADecisionNeedsALink(t *testing.T) {
	_, err := New(Config{Nodes: 5, Graph: Graph{Kind: Ring, Size: 1}, Decisions: []Decision{{Message: MessageName{0, 2, 1}}}}, cast())
	if err == nil || !strings.Contains(err.Error(), "sim.Config: Decisions[0]: there is no message 0>2#1") {
		t.Error(err)
	}
}

func TestASmallWorldThatCannotBeConnectedIsRefused(t *testing.T) {
	_, err := New(Config{Nodes: 2000, Seed: 3, Graph: Graph{Kind: SmallWorld, Size: 2, Chance: 1}}, cast())
	if err == nil || !strings.Contains(err.Error(), "sim.Config: Graph: none of 20 random graphs was connected") {
		t.Error(err)
	}
}

// Links of a graph number and remember for themselves, however many there are.
func TestLinkStateIsDenseByEdge(t *testing.T) {
	g := drawn(t, Graph{Kind: RandomRegular, Size: 6}, 2000, 1)
	table := newTable[int](2000, g)
	for a := range ID(2000) {
		for i, b := range g.peers(a) {
			*place(&table, a, b) = int(a)*10 + i
		}
		*place(&table, a, a) = -int(a)
	}
	for a := range ID(2000) {
		for i, b := range g.peers(a) {
			if *place(&table, a, b) != int(a)*10+i {
				t.Fatalf("%d>%d forgot", a, b)
			}
		}
	}
	if len(table.edges) != 12_000 || table.used != 2000 {
		t.Errorf("%d places by edge, %d others", len(table.edges), table.used)
	}
}

func TestAGraphOfAHundredThousandNodesIsSmall(t *testing.T) {
	const n, degree = 100_000, 8
	var before, after runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&before)
	g := drawn(t, Graph{Kind: RandomRegular, Size: degree}, n, 1)
	runtime.GC()
	runtime.ReadMemStats(&after)
	if bytes := (int64(after.HeapAlloc) - int64(before.HeapAlloc)) / n; bytes > 4*degree+16 {
		t.Errorf("%d bytes a node for %d neighbours", bytes, degree)
	}
	runtime.KeepAlive(g)
}
