package twogenerals

import (
	"fmt"
	"hash/fnv"
	"testing"

	"pgregory.net/rapid"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

// table is a protocol that decides by a table with an entry for each view; the
// entries are drawn by hashing, so that a view always gets the same one.
func table(rounds int, seed uint64) Protocol {
	entry := func(purpose string, v View) bool {
		h := fnv.New64a()
		fmt.Fprintf(h, "%d %s %v", seed, purpose, v)
		return h.Sum64()>>13&1 == 1
	}
	return Protocol{
		Name: "a table", Rounds: rounds,
		Send:   func(v View) bool { return entry("send", v) },
		Attack: func(v View) bool { return entry("attack", v) },
	}
}

// valid is the protocol, mended where validity tells it what to do: who knows
// of no loss attacks, and who has heard nothing does not.
func valid(p Protocol) Protocol {
	attack, full := p.Attack, p.Play([2]bool{true, true}, 0, 0)
	p.Attack = func(v View) bool {
		if !v.Heard {
			return v.Own.Wants && attack(v)
		}
		return v.String() == full.Views[v.Me].String() || attack(v)
	}
	return p
}

// defeated fails the test unless the adversary's battle is one, and breaks what
// it says.
func defeated(t testing.TB, p Protocol) Battle {
	t.Helper()
	b, err := Defeat(p)
	if err != nil {
		t.Fatal(err)
	}
	again := p.Play(b.Wants, 0, b.Caught)
	if again.Broken() == Whole || again.Broken() != b.Broken() || again.Attacks != b.Attacks {
		t.Fatalf("%s: %v, and played again %v", p.Name, b, again)
	}
	return b
}

func TestRandomTablesAreDefeated(t *testing.T) {
	rapid.Check(sample.Seeded(t), func(t *rapid.T) {
		p := table(rapid.IntRange(1, 4).Draw(t, "rounds"), rapid.Uint64().Draw(t, "seed"))
		b, err := Defeat(p)
		if err != nil {
			t.Fatal(err)
		}
		if b.Broken() == Whole {
			t.Fatalf("%v", b)
		}
		if b, err = Defeat(valid(p)); err != nil || b.Broken() == Whole {
			t.Fatalf("%v %v", b, err)
		}
	})
}

// TestEveryProtocolOfOneRoundIsDefeated, and no two of them are the same.
func TestEveryProtocolOfOneRoundIsDefeated(t *testing.T) {
	different := map[string]bool{}
	for p := range AllOfOneRound() {
		defeated(t, p)
		rules := []byte{}
		for g := A; g <= B; g++ {
			for _, wants := range []bool{false, true} {
				v := View{Me: g, Own: Facts{Wants: wants}}
				rules = fmt.Appendf(rules, "%t ", p.Send(v))
				for _, other := range []bool{false, true} {
					heard := v
					heard.Heard, heard.Other.Wants = true, other
					rules = fmt.Appendf(rules, "%t %t ", p.Attack(v), p.Attack(heard))
				}
			}
		}
		different[string(rules)] = true
	}
	if len(different) != 1<<16 {
		t.Errorf("%d different plans", len(different))
	}
}

// TestEveryRuleForAChainIsDefeated enumerates what the generals of Gray's
// chain can make of the number of messengers that came, for 1 … 6 of them.
func TestEveryRuleForAChainIsDefeated(t *testing.T) {
	for r := 1; r <= 6; r++ {
		p := Acknowledged(r)
		for code := range 1 << (r + 2) {
			p.Attack = func(v View) bool {
				i := v.Own.Count()
				if v.Me == B {
					i += r/2 + 1
				}
				return v.Own.Wants && code>>i&1 == 1
			}
			defeated(t, p)
		}
	}
}

// TestTheLastMessengerDefeatsAcknowledgements: whoever sends the last one
// attacks whether it arrives or not.
func TestTheLastMessengerDefeatsAcknowledgements(t *testing.T) {
	for r := 1; r <= 12; r++ {
		last := Slot(r, General((r+1)%2))
		if b := defeated(t, Acknowledged(r)); b.Caught != last || b.Broken() != Agreement {
			t.Errorf("%d messengers: %v", r, b)
		}
		if b := defeated(t, Ordered(r)); b.Caught.Count() != r || b.Broken() != Agreement {
			t.Errorf("%d copies: %v", r, b)
		}
	}
}

func TestValidityIsBrokenByTheStubborn(t *testing.T) {
	for _, attack := range []bool{false, true} {
		b := defeated(t, Protocol{Name: "stubborn", Rounds: 2, Attack: func(View) bool { return attack }})
		if b.Broken() != Validity || b.Wants != [2]bool{!attack, !attack} || b.Caught != 0 {
			t.Errorf("always %v: %v", attack, b)
		}
	}
}

func TestMisuseIsTold(t *testing.T) {
	spy, told := Acknowledged(2), false // B reads A's mind
	spy.Attack = func(v View) bool {
		if v.Me == A {
			told = v.Own.Wants
		}
		return told
	}
	busy := Ordered(12)
	busy.Send = nil
	for want, p := range map[string]Protocol{
		"the plan has 0 rounds: set Rounds to 1 … 31":                                                                             {Attack: spy.Attack},
		"the plan has no Attack: give it a function that says when a general attacks":                                             {Rounds: 2},
		"the plan has -1 keys: set Keys to the number of keys, or to 0 for none":                                                  {Rounds: 2, Keys: -1, Attack: spy.Attack},
		"a random key of 1 … 3, 3 rounds uses random numbers: call Worst to find the losses that hurt it most":                    RandomAttack(3, 3),
		"the order, 12 times has more than 2097152 possible battles: use fewer messengers, or call Reason, which needs no search": busy,
		"a chain of 2 is not deterministic: Send and Attack must depend only on the view":                                         spy,
	} {
		if _, err := Defeat(p); err == nil || err.Error() != want {
			t.Errorf("%v, want %s", err, want)
		}
	}
}
