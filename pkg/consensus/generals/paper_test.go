package generals

import (
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/sim"
)

// who are the possible traitors: some of the lieutenants, or the commander and
// some of them. Lieutenants differ in their names only.
func who(f int) []sim.Group {
	var with, without sim.Group
	for i := range sim.ID(f) {
		with, without = append(with, i), append(without, i+1)
	}
	return []sim.Group{with, without}
}

// breaks fights all battles and says which condition breaks first, if any does.
func breaks(t *testing.T, p Protocol, n int, traitors sim.Group) Condition {
	t.Helper()
	o, fought, err := Search(p, n, traitors)
	if err != nil {
		t.Fatal(err)
	}
	t.Logf("%s, %d generals, traitors %v: %d battles, %q", p.Name, n, traitors, fought, o.Broken())
	return o.Broken()
}

// TestTheorem1 (LSP §3): OM(m) keeps both conditions with more than 3m generals
// and at most m traitors, whatever these do.
func TestTheorem1(t *testing.T) {
	for _, c := range []struct{ m, n, f int }{{0, 2, 0}, {0, 4, 0}, {1, 4, 0}, {1, 4, 1}, {1, 5, 1}, {1, 6, 1}} {
		for _, traitors := range who(c.f) {
			if broken := breaks(t, Oral(c.m), c.n, traitors); broken != Whole {
				t.Errorf("OM(%d) with %d generals and traitors %v breaks %s", c.m, c.n, traitors, broken)
			}
		}
	}
	for _, c := range []struct{ m, n, f int }{{0, 3, 1}, {1, 3, 1}, {1, 5, 2}, {1, 6, 2}, {2, 6, 2}} {
		if breaks(t, Oral(c.m), c.n, who(c.f)[0]) == Whole && breaks(t, Oral(c.m), c.n, who(c.f)[1]) == Whole {
			t.Errorf("OM(%d) survives %d traitors of %d", c.m, c.f, c.n)
		}
	}
}

// TestTheorem1ForTwo: OM(2) among seven. Lieutenants differ in their names only, so
// a treacherous commander need only choose how many he tells to attack.
func TestTheorem1ForTwo(t *testing.T) {
	sample.Slow(t)
	sorted := func(b Battle) bool {
		last := Attack
		for _, w := range b.Treason.(Words) {
			if order := w.Message.(Hearsay).Order; w.Round == 0 && order != last {
				if order == Attack {
					return false
				}
				last = order
			}
		}
		return true
	}
	for _, traitors := range who(2) {
		fought := 0
		for b := range Oral(2).Battles(7, traitors) {
			if !sorted(b) {
				continue
			}
			fought++
			if o, err := b.Run(); err != nil || o.Broken() != Whole {
				t.Fatal(b, o.Broken(), err)
			}
		}
		t.Logf("traitors %v: %d battles", traitors, fought)
	}
}

// TestTheorem2 (LSP §4): SM(m) keeps both conditions with at most m traitors among
// any number of generals. DS §3: with fewer than f + 1 rounds no protocol does.
func TestTheorem2(t *testing.T) {
	for f := 1; f <= 3; f++ {
		for _, newProtocol := range []func(int) Protocol{Signed, DolevStrong} {
			for _, traitors := range who(f) {
				if broken := breaks(t, newProtocol(f), f+2, traitors); broken != Whole {
					t.Errorf("%s breaks %s with traitors %v", newProtocol(f).Name, broken, traitors)
				}
			}
			if breaks(t, newProtocol(f-1), f+2, who(f)[0]) != IC1 {
				t.Errorf("%s survives %d traitors", newProtocol(f-1).Name, f)
			}
		}
	}
}

// TestMessages counts what loyal generals send.
func TestMessages(t *testing.T) {
	for _, c := range []struct {
		p    Protocol
		n    int
		want uint64
	}{
		{Oral(0), 4, 3}, {Oral(1), 4, 9}, {Oral(2), 7, 156}, {Oral(3), 10, 9 + 72 + 504 + 3024},
		{Signed(1), 4, 9}, {Signed(2), 7, 36}, {DolevStrong(3), 10, 81},
	} {
		o, err := Battle{Protocol: c.p, Generals: c.n, Order: Attack}.Run()
		if err != nil || o.Broken() != Whole || o.Messages != c.want {
			t.Errorf("%s among %d: %d messages, want %d; %q %v", c.p.Name, c.n, o.Messages, c.want, o.Broken(), err)
		}
	}
	for n := 2; n <= 7; n++ {
		for m := range 4 {
			o, err := Battle{Protocol: Oral(m), Generals: n, Order: Attack}.Run()
			if want := OralMessages(n, m); err != nil || float64(o.Messages) != want {
				t.Errorf("OM(%d) among %d: %d messages, want %g (%v)", m, n, o.Messages, want, err)
			}
		}
	}
}

// TestManyOrders: a commander who signs ten orders makes the lieutenants of SM
// pass on ten, and those of DS two.
func TestManyOrders(t *testing.T) {
	const n, signed = 7, 10
	var leaks Leaks
	for i := range signed {
		for to := range sim.ID(n) {
			if to != Commander {
				leaks = append(leaks, Leak{Order: Order(rune('a' + i)), Signers: []sim.ID{Commander}, To: to})
			}
		}
	}
	for _, c := range []struct {
		p      Protocol
		passed int
	}{{Signed(2), signed}, {DolevStrong(2), 2}} {
		o, err := Battle{Protocol: c.p, Generals: n, Traitors: sim.Group{Commander}, Treason: leaks}.Run()
		want := uint64((n-1)*signed + (n-1)*(n-2)*c.passed)
		if err != nil || o.Broken() != Whole || o.Messages != want {
			t.Errorf("%s: %d messages, want %d; %q %v", c.p.Name, o.Messages, want, o.Broken(), err)
		}
	}
}

// inWeather makes the battle on a network that does all that the algorithms allow
// (LSP §3, A1 to A3; §6): messages take any time from a millisecond to almost a
// round, come twice, and overtake each other, and clocks drift.
func inWeather(t *testing.T, b Battle, seed uint64) Outcome {
	t.Helper()
	c := b.Config()
	c.Seed, c.Clock = seed, sim.DriftUpTo(100*sim.PPM)
	c.Link = sim.Link{Latency: sim.Uniform(time.Millisecond, Round*9/10), Duplicate: .2}
	w, err := sim.New(c, b.Node)
	if err != nil {
		t.Fatal(err)
	}
	if stop := w.Run(b.Length()); stop.Err != nil {
		t.Fatal(stop.Err)
	}
	return b.Judge(w)
}

// TestStorms makes up treasons by chance where there are too many to try all.
func TestStorms(t *testing.T) {
	sample.Slow(t)
	const seeds = 10_000
	for _, c := range []struct {
		p    Protocol
		n, f int
		safe bool
	}{{Oral(1), 4, 1, true}, {Oral(2), 7, 2, true}, {Signed(3), 6, 3, true}, {DolevStrong(3), 6, 3, true}, {Oral(1), 7, 2, false}, {Signed(2), 6, 3, false}} {
		broken := 0
		for seed := range uint64(seeds) {
			r := sim.NewRand(seed)
			b := Battle{Protocol: c.p, Generals: c.n, Order: orders[r.IntN(2)], Traitors: who(c.f)[r.IntN(2)]}
			if inWeather(t, b.Scheming(r), seed).Broken() != Whole {
				broken++
			}
		}
		t.Logf("%s, %d traitors of %d: %d of %d battles broken", c.p.Name, c.f, c.n, broken, seeds)
		if c.safe != (broken == 0) {
			t.Errorf("%s, %d traitors of %d: %d of %d battles broken", c.p.Name, c.f, c.n, broken, seeds)
		}
	}
}
