package chart

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/sim"
)

// TestGalleryAnything draws whatever data comes: a picture in which texts have
// their room, twice with the same bytes, or one sentence of error.
func TestGalleryAnything(t *testing.T) {
	for name, drawer := range drawers {
		t.Run(name, func(t *testing.T) {
			drawn := 0
			rapid.Check(sample.Seeded(t), func(t *rapid.T) {
				s := anySpec(t)
				p := drawer(t, s)
				if err := p.Err(); err != nil {
					if strings.Contains(err.Error(), "\n") || !strings.HasPrefix(err.Error(), "chart: ") {
						t.Fatalf("not one sentence: %q", err)
					}
					return
				}
				drawn++
				first, err := p.SVG()
				second, again := p.SVG()
				if err != nil || again != nil || !bytes.Equal(first, second) {
					t.Fatalf("drawn twice, it differs: %v, %v", err, again)
				}
				if s.Width != 240 && s.Height == 0 {
					if err := checkPicture(p); err != nil {
						t.Fatal(err)
					}
				}
			})
			if drawn == 0 {
				t.Error("nothing was drawn: the test's data is nonsense")
			}
		})
	}
}

// TestElection: the winning branch is one path from the first block with the
// most work, and what was replaced is not on it.
func TestElection(t *testing.T) {
	rapid.Check(sample.Seeded(t), func(t *rapid.T) {
		f := Forks{Blocks: []Block{{ID: "0"}}}
		for i := 1; i < rapid.IntRange(1, 120).Draw(t, "blocks"); i++ {
			f.Blocks = append(f.Blocks, Block{ID: fmt.Sprint(i), Parent: fmt.Sprint(rapid.IntRange(max(0, i-6), i-1).Draw(t, "parent")),
				Work: float64(rapid.IntRange(0, 4).Draw(t, "work"))})
		}
		x := &tree{Forks: f}
		if err := x.check(); err != nil {
			t.Fatal(err)
		}
		x.elect()
		on := map[int]bool{}
		for b := x.tip; b >= 0; b = x.parent[b] {
			on[b] = true
		}
		for i := range f.Blocks {
			if x.winning[i] != on[i] || x.winning[i] && x.replaced[i] || x.total[i] > x.total[x.tip] {
				t.Fatalf("block %d: winning %v, on the way to the tip %v, replaced %v, work %v of %v", i, x.winning[i], on[i], x.replaced[i], x.total[i], x.total[x.tip])
			}
			if x.total[i] == x.total[x.tip] && i < x.tip {
				t.Fatalf("block %d had as much work as the tip %d, and came first", i, x.tip)
			}
		}
	})
}

// TestShades: darker with every class, so that grey paper keeps the order.
func TestShades(t *testing.T) {
	before := 256.0
	for i := range 101 {
		l := luminance(shadeAt(float64(i) / 100))
		if l >= before {
			t.Fatalf("at %d %% the scale has luminance %v after %v", i, l, before)
		}
		before = l
	}
	rapid.Check(sample.Seeded(t), func(t *rapid.T) {
		a, b := rapid.Float64Range(1e-9, 1e9).Draw(t, "a"), rapid.Float64Range(1e-9, 1e9).Draw(t, "b")
		k := classesOf(Axis{Log: rapid.Bool().Draw(t, "log")}, min(a, b), max(a, b))
		if n := len(k.edges) - 1; !slices.IsSorted(k.edges) || n < 1 || n > 20 || len(k.colours) != n || k.edges[0] > min(a, b)*(1+1e-9) || k.edges[n] < max(a, b)*(1-1e-9) {
			t.Fatalf("classes %v of %v to %v", k.edges, a, b)
		}
	})
}

// TestSharedNodes judges intersections of quorums in words.
func TestSharedNodes(t *testing.T) {
	nodes := []string{"a", "b", "c", "d"}
	for want, p := range map[string]*Picture{
		"Q1 ∩ Q2 = {b, c}: 2 nodes, 1 of them correct":     Quorums(Spec{}, nodes, []int{1}, Quorum{"", []int{0, 1, 2}}, Quorum{"", []int{1, 2, 3}}),
		"Q1 ∩ Q2 = {b}: 1 node, none correct":              Quorums(Spec{}, nodes, []int{1}, Quorum{"", []int{0, 1}}, Quorum{"", []int{1, 2}}),
		"Q1 ∩ Q2 is empty: the two can decide differently": Quorums(Spec{}, nodes, nil, Quorum{"", []int{0, 1}}, Quorum{"", []int{3, 2}}),
		"Q1 has 3 of 4 nodes, 2 of them correct":           Quorums(Spec{}, nodes, []int{0}, Quorum{"", []int{0, 1, 3}}),
	} {
		if !strings.Contains(p.Text(), want) {
			t.Errorf("%q does not say %q", p.Text(), want)
		}
	}
}

// TestLogVerdicts: an entry that differs from a committed one is a conflict,
// and two committed ones that differ are a disagreement.
func TestLogVerdicts(t *testing.T) {
	text := Logs(Spec{}, figureLogs()...).Text()
	if !strings.Contains(text, "8 conflicting entries will have to be overwritten") || strings.Contains(text, "disagree") {
		t.Errorf("the figure says %q", text)
	}
	text = gallery()["logs-broken"].Text()
	if !strings.Contains(text, "Committed entries that contradict another replica: 2.") {
		t.Errorf("two commits say %q", text)
	}
}

// TestNetworkOf takes the links from the graph that a world has.
func TestNetworkOf(t *testing.T) {
	n := network(sim.Ring, 6, 1)
	if len(n.Links) != 6 || len(n.Nodes) != 6 || !slices.Equal(n.Down, []int{4}) || len(n.Sides) != 2 {
		t.Errorf("a ring of six: %+v", n)
	}
	if n := network(sim.Complete, 5, 0); len(n.Links) != 10 {
		t.Errorf("a complete graph of five has %d links", len(n.Links))
	}
	if err := Topology(Spec{}, network(sim.Ring, 6, 9)).Err(); err == nil || !strings.Contains(err.Error(), "Graph.Size is 9") {
		t.Errorf("an impossible ring: %v", err)
	}
}

// TestStatesOf reads a trace: statuses, crashes and pauses.
func TestStatesOf(t *testing.T) {
	want := []string{
		"ann follower 0s 62ms", "ann leader 62ms 92ms", "bob down 30ms 50ms", "cho paused 52ms 74ms",
	}
	var got []string
	for _, s := range StatesOf(everything(), nil) {
		got = append(got, fmt.Sprint(s.Name, " ", s.State, " ", s.From, " ", s.To))
	}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
	leaders := StatesOf(everything(), func(e sim.Event) (string, bool) { return "spoke", e.Kind == sim.EventOutput })
	if len(leaders) == 0 || leaders[len(leaders)-1].State != "spoke" && leaders[0].State != "spoke" {
		t.Errorf("by outputs: %v", leaders)
	}
}
