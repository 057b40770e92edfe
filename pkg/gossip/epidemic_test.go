package gossip

import (
	"math"
	"testing"

	"pgregory.net/rapid"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/sim"
)

// mean is the average of something over so many runs of cycles.
func mean(t *testing.T, e Epidemic, runs int, of func(Course) float64) float64 {
	t.Helper()
	sum := 0.0
	for seed := range uint64(runs) {
		course, err := e.Cycles(sim.NewRand(seed))
		if err != nil {
			t.Fatal(err)
		}
		sum += of(course)
	}
	return sum / float64(runs)
}

func residue(c Course) float64  { return c.Residue }
func messages(c Course) float64 { return c.Messages }
func last(c Course) float64     { return c.Last }

// TestTables2And3 has the variants of Demers et al. 1987 whose Table 1 is among
// the reproduced results: push, blind, coin and pull, feedback, counter.
func TestTables2And3(t *testing.T) {
	sample.Slow(t)
	coin := func(k int) Rule { return Rule{Style: Push, Blind: true, Forget: Coin, K: k} }
	pull := func(k int) Rule { return Rule{Style: Pull, Forget: Counter, K: k} }
	for _, c := range []struct {
		rule             Rule
		residue, message float64
	}{
		{coin(1), .96, .04}, {coin(2), .20, 1.6}, {coin(3), .060, 2.8}, {coin(4), .021, 3.9}, {coin(5), .008, 4.9},
		{pull(1), 3.1e-2, 2.7}, {pull(2), 5.8e-4, 4.5},
	} {
		e := Epidemic{Sites: 1000, Rule: c.rule}
		if got := mean(t, e, 600, residue); math.Abs(got-c.residue) > .12*c.residue {
			t.Errorf("%+v: residue %.4g, want %g", c.rule, got, c.residue)
		}
		if got := mean(t, e, 300, messages); math.Abs(got-c.message) > .03*c.message {
			t.Errorf("%+v: %.4g messages per site, want %g", c.rule, got, c.message)
		}
	}
}

// TestLateCycles compares the last susceptible sites of a simple epidemic with
// §1.3: by pull their share is squared in each cycle, by push it shrinks by
// (1−1/n)^(n(1−p)).
func TestLateCycles(t *testing.T) {
	const n = 20_000
	for _, c := range []struct {
		style Style
		next  func(p float64) float64
	}{
		{Pull, func(p float64) float64 { return p * p }},
		{Push, func(p float64) float64 { return p * math.Pow(1-1.0/n, n*(1-p)) }},
	} {
		course, err := Epidemic{Sites: n, Rule: Rule{Style: c.style, Forget: Never}}.Cycles(sim.NewRand(7))
		if err != nil {
			t.Fatal(err)
		}
		compared := 0
		for i := range course.Known[1:] {
			p, next := 1-float64(course.Known[i])/n, 1-float64(course.Known[i+1])/n
			want := c.next(p)
			if p > .9 || want < .005 {
				continue
			}
			compared++
			if bound := 5 * math.Sqrt(want*(1-want)/n); math.Abs(next-want) > bound {
				t.Errorf("%v: from %.4f to %.4f, want %.4f ± %.4f", c.style, p, next, want, bound)
			}
		}
		if compared < 3 {
			t.Errorf("%v: only %d cycles compared", c.style, compared)
		}
	}
}

// TestPushPullIsFaster: push-pull takes log₃ n and a little more (Karp et al.
// 2000), push log₂ n + ln n (Pittel 1987), pull lies between them.
func TestPushPullIsFaster(t *testing.T) {
	rounds := func(s Style) float64 {
		return mean(t, Epidemic{Sites: 3000, Rule: Rule{Style: s, Forget: Never}}, 50, last)
	}
	push, pull, both := rounds(Push), rounds(Pull), rounds(PushPull)
	if theory := math.Log2(3000) + math.Log(3000); !(both < pull && pull < push && math.Abs(push-theory) < 2) {
		t.Errorf("push %.2f, pull %.2f, push-pull %.2f", push, pull, both)
	}
	if theory := math.Log(3000) / math.Log(3); both < theory || both > theory+4 {
		t.Errorf("push-pull %.2f, log₃ n is %.2f", both, theory)
	}
}

var rules = rapid.Custom(func(t *rapid.T) Rule {
	return Rule{
		Style: Style(rapid.IntRange(0, 2).Draw(t, "style")), Blind: rapid.Bool().Draw(t, "blind"),
		Forget: Forget(rapid.IntRange(0, 2).Draw(t, "forget")), K: rapid.IntRange(1, 4).Draw(t, "k"), Fanout: rapid.IntRange(0, 3).Draw(t, "fanout"),
	}
})

// TestEveryRuleEnds runs any rule on any connected graph: the sites that know
// it only grow, and what is reported adds up.
func TestEveryRuleEnds(t *testing.T) {
	rapid.Check(sample.Seeded(t), func(t *rapid.T) {
		e := Epidemic{Sites: rapid.IntRange(5, 40).Draw(t, "sites"), Rule: rules.Draw(t, "rule")}
		graph := rapid.SampledFrom([]sim.Graph{{}, {Kind: sim.Ring, Size: 1}, {Kind: sim.Grid, Size: 3}, {Kind: sim.RandomRegular, Size: 4}}).Draw(t, "graph")
		seed := rapid.Uint64().Draw(t, "seed")
		var err error
		if e.Peers, err = Neighbours(e.Sites, graph, seed); err != nil {
			t.Fatal(err)
		}
		course, err := e.Cycles(sim.NewRand(seed))
		if err != nil {
			t.Fatal(err)
		}
		known := course.Known
		for i := range known[1:] {
			if known[i+1] < known[i] || course.Infective[i+1] > known[i+1] {
				t.Fatalf("%d, then %d sites know it, %d pass it on", known[i], known[i+1], course.Infective[i+1])
			}
		}
		share := float64(known[len(known)-1]) / float64(e.Sites)
		if math.Abs(course.Residue-(1-share)) > 1e-9 || course.Messages < share-1/float64(e.Sites)-1e-9 || course.Average > course.Last {
			t.Fatalf("%+v", course)
		}
		if e.Rule.Forget == Never && course.Residue > 0 {
			t.Fatalf("the simple epidemic leaves %v out", course.Residue)
		}
		single, err := e.Contacts(sim.NewRand(seed))
		if err != nil || e.Rule.Forget == Never && single.Residue > 0 || single.Residue+single.Messages < 1-1/float64(e.Sites)-1e-9 {
			t.Fatalf("%+v, %v", single, err)
		}
	})
}

func TestTwoSites(t *testing.T) {
	e := Epidemic{Sites: 2, Rule: Rule{Forget: Counter, K: 1}}
	course, err := e.Cycles(sim.NewRand(1))
	if err != nil || course.Residue != 0 || course.Messages != 1.5 || course.Last != 1 || len(course.Known) != 3 {
		t.Errorf("%+v, %v: want one needed message, then one from each in vain", course, err)
	}
}
