package twogenerals

import (
	"testing"

	"pgregory.net/rapid"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

// proves fails the test unless the chain is the argument that it claims to be.
func proves(t rapid.TB, p Protocol, c Chain) {
	t.Helper()
	first, last := c.Battles[0], c.Battles[len(c.Battles)-1]
	if first.Wants != [2]bool{true, true} || first.Caught != 0 || last.Wants != [2]bool{} {
		t.Fatalf("from %v to %v", first, last)
	}
	for i, g := range c.Blind {
		a, b := c.Battles[i], c.Battles[i+1]
		if a.Views[g].String() != b.Views[g].String() || a.Attacks[g] != b.Attacks[g] {
			t.Fatalf("%v can tell\n%v\n%v\nfrom\n%v\n%v", g, a, a.Views[g], b, b.Views[g])
		}
		if a.Wants == b.Wants && a.Sent&^a.Caught == b.Sent&^b.Caught {
			t.Fatalf("%v twice", a)
		}
	}
	if len(c.Battles) > 2*p.Rounds+3 {
		t.Fatalf("%d battles for %d rounds", len(c.Battles), p.Rounds)
	}
}

func TestChainsOfRandomTables(t *testing.T) {
	rapid.Check(sample.Seeded(t), func(t *rapid.T) {
		p := table(rapid.IntRange(1, 12).Draw(t, "rounds"), rapid.Uint64().Draw(t, "seed"))
		c, err := Reason(p)
		if err != nil {
			t.Fatal(err)
		}
		proves(t, p, c)
	})
}

// TestChainOfAcknowledgements loses the messengers one by one, the last first.
func TestChainOfAcknowledgements(t *testing.T) {
	for r := 1; r <= MaxRounds; r++ {
		p := Acknowledged(r)
		c, err := Reason(p)
		if err != nil {
			t.Fatal(err)
		}
		proves(t, p, c)
		if want := r + 2; len(c.Battles) != want {
			t.Errorf("%d messengers: %d battles, want %d", r, len(c.Battles), want)
		}
		if b, _ := c.Broken(); b.Caught != Slot(r, General((r+1)%2)) {
			t.Errorf("%d messengers: %v", r, b)
		}
	}
}

// TestLowerBoundOfTheChain: if both send in every round, the chain has r + 1
// battles besides its two ends, in which alone they can disagree (§5.2.3).
func TestLowerBoundOfTheChain(t *testing.T) {
	for r := 1; r <= 20; r++ {
		p := RandomAttack(r, r)
		c := p.chain(1)
		proves(t, p, c)
		if len(c.Battles) != r+3 || LowerBound(r) != 1/float64(len(c.Battles)-2) {
			t.Errorf("%d rounds: %d battles, bound %g", r, len(c.Battles), LowerBound(r))
		}
	}
}

// TestDisagreementAlongTheChain: the chances of disagreement in the chain's
// battles add up to at least 1, for any number of keys.
func TestDisagreementAlongTheChain(t *testing.T) {
	for r := 1; r <= 8; r++ {
		p := RandomAttack(r, r)
		sum := 0.0
		for _, b := range p.chain(1).Battles {
			sum += p.Chances(b.Wants, ^(b.Sent &^ b.Caught)).One
		}
		if sum < 1-1e-9 {
			t.Errorf("%d rounds: %g", r, sum)
		}
	}
}
