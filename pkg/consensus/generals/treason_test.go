package generals

import (
	"slices"
	"testing"

	"github.com/faultline-go/faultline/pkg/sim"
)

// TestOneOrderInTheLastRound: with all mixtures of reports tried, the same
// conditions break as without those that tellLies leaves out.
func TestOneOrderInTheLastRound(t *testing.T) {
	for _, c := range []struct{ m, n, f int }{{1, 3, 1}, {1, 4, 1}, {1, 5, 2}, {1, 6, 2}, {2, 5, 2}} {
		for _, traitors := range who(c.f) {
			all := Oral(c.m)
			all.Treason = func(b Battle, choose func(k int) int) Treason {
				var words Words
				for r := range b.Protocol.Rounds {
					for _, to := range b.lieutenants() {
						words = b.lie(words, r, to, func() Order { return orders[choose(2)] })
					}
				}
				return words
			}
			few, many := breaks(t, Oral(c.m), c.n, traitors), breaks(t, all, c.n, traitors)
			if few != many {
				t.Errorf("OM(%d), %d generals, traitors %v: %q, and with all mixtures %q", c.m, c.n, traitors, few, many)
			}
		}
	}
}

// TestSilenceIsRetreat: traitors of OM who say nothing do no more than those who
// say Retreat, so that two choices for each message are all.
func TestSilenceIsRetreat(t *testing.T) {
	for _, traitors := range who(2) {
		for b := range Oral(1).Battles(5, traitors) {
			said, err := b.Run()
			if err != nil {
				t.Fatal(err)
			}
			b.Treason = slices.DeleteFunc(slices.Clone(b.Treason.(Words)), func(w Word) bool { return w.Message.(Hearsay).Order == Retreat })
			silent, err := b.Run()
			if err != nil || !slices.Equal(said.Does, silent.Does) {
				t.Fatalf("%v: %v, and with silence %v (%v)", said.Battle, said.Does, silent.Does, err)
			}
		}
	}
}

// TestWhatTheLoyalIgnore: reports that are not their sender's to make, that come
// twice, or at the wrong time.
func TestWhatTheLoyalIgnore(t *testing.T) {
	b := Battle{Protocol: Oral(1), Generals: 4, Order: Attack, Traitors: sim.Group{1}}
	lie := func(round int, path ...sim.ID) Word { return Word{round, 1, 3, Hearsay{path, Retreat}} }
	for _, words := range []Words{
		{lie(0, 0)}, {lie(0, 1)}, {lie(1, 0, 2)}, {lie(1, 0, 1), lie(1, 0, 1), lie(1, 0, 1)}, {lie(1, 0)}, {lie(0, 0, 1), lie(0, 0, 2)}, {lie(1)},
		{{1, 1, 3, Letter{Order: Retreat}}},
	} {
		b.Treason = words
		if o, err := b.Run(); err != nil || o.Broken() != Whole {
			t.Errorf("%v: %q, %v", b, o.Broken(), err)
		}
	}
}

// TestNobodyForges: letters with signatures that were not made for them.
func TestNobodyForges(t *testing.T) {
	b := Battle{Protocol: Signed(1), Generals: 3, Order: Attack, Traitors: sim.Group{1}}
	for _, letter := range []Letter{{Order: Retreat}, {Retreat, make([]sim.Signature, 1)}, {Retreat, make([]sim.Signature, 2)}} {
		for round := range 2 {
			b.Treason = Words{{round, 1, 2, letter}}
			if o, err := b.Run(); err != nil || o.Broken() != Whole {
				t.Errorf("%v: %q, %v", b, o.Broken(), err)
			}
		}
	}
	b.Treason = relabelled{}
	if o, err := b.Run(); err != nil || o.Broken() != Whole {
		t.Errorf("%v: %q, %v", b, o.Broken(), err)
	}
}

// relabelled puts the commander's signature under another order.
type relabelled struct{}

func (relabelled) String() string                  { return "L1 writes another order above the signature." }
func (relabelled) Traitor(id sim.ID) sim.RoundNode { return relabelled{} }
func (relabelled) Round(env sim.Env, _ int, in []sim.Received) {
	for _, m := range in {
		letter := m.Message.(Letter)
		env.Send(2, Letter{Retreat, letter.Signatures}.signed(env))
	}
}

// TestMistakesAreCaught, each by its battle, and the right protocol keeps both
// conditions in it.
func TestMistakesAreCaught(t *testing.T) {
	seen := map[string]bool{}
	for _, m := range Mistakes() {
		o, err := m.Caught()
		if err != nil {
			t.Error(err)
		}
		if t.Log(m.Name, o.Battle); seen[m.Name] || m.Story == "" {
			t.Errorf("%s is there twice, or has no story", m.Name)
		}
		seen[m.Name] = true
	}
}

// TestSays: the same words as written out.
func TestSays(t *testing.T) {
	commander, lieutenant := Says(0, []Order{2: Attack, 1: Retreat}).String(), Says(2, []Order{1: Retreat, 3: Attack}).String()
	if commander != "the commander tells L1 retreat; the commander tells L2 attack." ||
		lieutenant != "L2 tells L1 that the commander said retreat; L2 tells L3 that the commander said attack." {
		t.Error(commander, lieutenant)
	}
}
