package twogenerals

import (
	"math"
	"testing"

	"pgregory.net/rapid"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

// anyBattle is one of RandomAttack's.
func anyBattle(t *rapid.T) Battle {
	r := rapid.IntRange(1, 12).Draw(t, "rounds")
	p := RandomAttack(r, rapid.IntRange(1, 2*r).Draw(t, "keys"))
	key := rapid.IntRange(1, p.Keys).Draw(t, "key")
	wants := inputs[rapid.IntRange(0, 3).Draw(t, "wants")]
	return p.Play(wants, key, Slots(rapid.Uint64().Draw(t, "caught"))&All(r))
}

// TestLevelsDifferByAtMostOne is Lemma 5.3's claim, and §5.2.2's definition: a
// level is 1 more than the highest of the other's levels that one has heard of.
func TestLevelsDifferByAtMostOne(t *testing.T) {
	rapid.Check(sample.Seeded(t), func(t *rapid.T) {
		b := anyBattle(t)
		a, c := b.Views[A].Level(), b.Views[B].Level()
		if a-c > 1 || c-a > 1 {
			t.Fatalf("%v: levels %d and %d", b, a, c)
		}
		shown := b.Levels()
		levels := [2]int{} // by the rule of the message exchange: what came, plus 1
		for round := 1; round <= b.Protocol.Rounds; round++ {
			next := levels
			for g := A; g <= B; g++ {
				if b.Views[g].Came(round) {
					next[g] = max(next[g], levels[g.Other()]+1)
				}
			}
			if levels = next; shown[round] != levels {
				t.Fatalf("%v: levels %v after round %d, by exchange %v", b, shown, round, levels)
			}
		}
		if levels != [2]int{a, c} {
			t.Fatalf("%v: levels %d and %d, by exchange %v", b, a, c, levels)
		}
	})
}

// TestRandomAttackKeepsItsWord: they disagree only if both want to and the key
// is the larger of two different levels.
func TestRandomAttackKeepsItsWord(t *testing.T) {
	rapid.Check(sample.Seeded(t), func(t *rapid.T) {
		b := anyBattle(t)
		a, c := b.Views[A].Level(), b.Views[B].Level()
		both := b.Wants == [2]bool{true, true}
		if split := b.Attacks[A] != b.Attacks[B]; split != (both && a != c && b.Key == max(a, c)) {
			t.Fatalf("%v: levels %d, %d, key %d", b, a, c, b.Key)
		}
		if !both && (b.Attacks[A] || b.Attacks[B]) {
			t.Fatalf("%v", b)
		}
	})
}

// TestWorstIsOneInKeys enumerates every pattern of losses for 1 … 6 rounds.
func TestWorstIsOneInKeys(t *testing.T) {
	for r := 1; r <= 6; r++ {
		for _, keys := range []int{1, r, r + 1, 2 * r} {
			p := RandomAttack(r, keys)
			worst, err := Worst(p)
			if err != nil {
				t.Fatal(err)
			}
			if worst.One != 1/float64(keys) {
				t.Errorf("%s: worst %v", p.Name, worst)
			}
			liveness := p.Chances([2]bool{true, true}, 0).Both
			if want := math.Min(1, float64(r)/float64(keys)); liveness != want {
				t.Errorf("%s: both attack with chance %g, want %g", p.Name, liveness, want)
			}
			if keys == r && worst.One < LowerBound(r) {
				t.Errorf("%s: %g is below the bound", p.Name, worst.One)
			}
		}
	}
}

// TestLivenessOverUnsafety: against any losses the chance that both attack is
// at most the worst chance of disagreement times the lower level (Varghese and
// Lynch 1996: at most the level; here the rule reaches it).
func TestLivenessOverUnsafety(t *testing.T) {
	rapid.Check(sample.Seeded(t), func(t *rapid.T) {
		b := anyBattle(t)
		p, level := b.Protocol, min(b.Views[A].Level(), b.Views[B].Level())
		got := p.Chances([2]bool{true, true}, b.Caught).Both
		if want := math.Min(1, float64(level)/float64(p.Keys)); math.Abs(got-want) > 1e-12 {
			t.Fatalf("%v: both attack with chance %g, want %g", b, got, want)
		}
	})
}

// TestADeterministicPlanLosesForSure: to Worst it is one with a single key.
func TestADeterministicPlanLosesForSure(t *testing.T) {
	for r := 1; r <= 5; r++ {
		if worst, err := Worst(Acknowledged(r)); err != nil || worst.One != 1 || worst.Caught != Slot(r, General((r+1)%2)) {
			t.Errorf("%d messengers: %v %v", r, worst, err)
		}
	}
	if _, err := Worst(RandomAttack(10, 10)); err == nil {
		t.Error("four million patterns are tried")
	}
}
