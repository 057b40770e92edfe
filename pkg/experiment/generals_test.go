package experiment

import (
	"fmt"
	"math"
	"testing"

	"github.com/faultline-go/faultline/pkg/consensus/twogenerals"
)

// TestCopiesFollowTheFormulas: a message comes with a chance of q = 1 − p^c, and
// message i leaves if all before it have come.
func TestCopiesFollowTheFormulas(t *testing.T) {
	for _, c := range []struct {
		loss             float64
		messages, copies int
	}{{.3, 3, 2}, {.5, 4, 3}, {.5, 1, 5}} {
		result := run(t, "ack-chain", Set{"loss": c.loss, "messages": c.messages, "copies": c.copies}, 10_000)
		q := 1 - math.Pow(c.loss, float64(c.copies))
		check(t, result, "both", math.Pow(q, float64(c.messages)), .1)
		check(t, result, "disagree", (1-q)*math.Pow(q, float64(c.messages-1)), .3)
		if q < 1 && c.messages > 1 {
			check(t, result, "sent", float64(c.copies)*(1-math.Pow(q, float64(c.messages)))/(1-q), .05)
		}
	}
}

// TestOnlyAllCopiesOfTheLastMessageSplitTheGenerals, and those of an earlier
// message make both stay, whatever else is caught.
func TestOnlyAllCopiesOfTheLastMessageSplitTheGenerals(t *testing.T) {
	const messages, copies = 3, 2
	for pattern := range 1 << (messages * copies) {
		result := run(t, "ack-chain", Set{"messages": messages, "copies": copies, "pattern": pattern}, 1)
		whole := func(message int) bool { return pattern>>(message*copies)&3 != 3 }
		split := whole(0) && whole(1) && !whole(2)
		both := whole(0) && whole(1) && whole(2)
		if result.Mean("disagree") == 1 != split || result.Mean("both") == 1 != both {
			t.Errorf("pattern %06b: %v", pattern, result)
		}
	}
}

// TestCoordinatedMakesTheBattlesOfTheProtocol: the simulated battle and the
// computed one end alike, for every pattern, key and input of two rounds.
func TestCoordinatedMakesTheBattlesOfTheProtocol(t *testing.T) {
	const rounds, keys = 2, 3
	p := twogenerals.RandomAttack(rounds, keys)
	for wants, inputs := range map[string][2]bool{"both": {true, true}, "neither": {}, "A": {true, false}, "B": {false, true}} {
		for pattern := range 1 << (2 * rounds) {
			for key := 1; key <= keys; key++ {
				r := run(t, "coordinated", Set{"rounds": rounds, "keys": keys, "enemy": "pattern", "pattern": pattern, "key": key, "wants": wants}, 1)
				b := p.Play(inputs, key, twogenerals.Slots(pattern))
				level := min(b.Views[0].Level(), b.Views[1].Level())
				if r.Mean("both") == 1 != (b.Attacks == [2]bool{true, true}) ||
					r.Mean("disagree") == 1 != (b.Attacks[0] != b.Attacks[1]) || r.Mean("level") != float64(level) {
					t.Errorf("key %d: %v, and simulated\n%v", key, b, r)
				}
			}
		}
	}
}

// TestCoordinatedDrawsItsKey: against a fixed pattern the generals disagree with
// a chance of 1/keys, and without a loss both attack with one of rounds/keys
// (Lynch 1996, §5.2.2).
func TestCoordinatedDrawsItsKey(t *testing.T) {
	for _, c := range []struct{ rounds, keys int }{{3, 3}, {4, 10}, {10, 10}, {6, 0}} {
		keys := c.keys
		if keys == 0 {
			keys = c.rounds
		}
		t.Run(fmt.Sprint(c), func(t *testing.T) {
			set := Set{"rounds": c.rounds, "keys": c.keys, "enemy": "last"}
			check(t, run(t, "coordinated", set, 6000), "disagree", 1/float64(keys), .5)
			set = Set{"rounds": c.rounds, "keys": c.keys, "loss": 0}
			r := run(t, "coordinated", set, 6000)
			if r.Mean("disagree") != 0 || r.Mean("level") != float64(c.rounds) {
				t.Errorf("without a loss: %v", r)
			}
			if whole := float64(c.rounds) / float64(keys); whole < 1 {
				check(t, r, "both", whole, .1)
			} else if r.Mean("both") != 1 {
				t.Errorf("without a loss: %v", r)
			}
		})
	}
}

// TestWhoSeesTheKeyAlwaysSplits: the bound is against losses that do not depend
// on the key.
func TestWhoSeesTheKeyAlwaysSplits(t *testing.T) {
	for rounds := 1; rounds <= 20; rounds++ {
		if r := run(t, "coordinated", Set{"rounds": rounds, "enemy": "seer"}, 100); r.Mean("disagree") != 1 {
			t.Errorf("%d rounds: %v", rounds, r)
		}
	}
	if r := run(t, "coordinated", Set{"rounds": 2, "keys": 4, "key": 3, "enemy": "seer"}, 1); r.Mean("neither") != 1 {
		t.Errorf("a key that no level reaches: %v", r)
	}
}

func TestAKeyThatThereIsNot(t *testing.T) {
	want := "coordinated, seed 1: key is 5, but there are only 3 keys: choose a smaller key or increase keys"
	if _, err := Run("coordinated", Set{"rounds": 3, "key": 5}, 1); err == nil || err.Error() != want {
		t.Errorf("error %v", err)
	}
}

// TestChanceSplitsLessOften: random losses are no match for the worst ones.
func TestChanceSplitsLessOften(t *testing.T) {
	for _, loss := range []float64{.1, .3, .6} {
		r := run(t, "coordinated", Set{"rounds": 5, "loss": loss}, 4000)
		if m := r.Metric("disagree"); m.CI95[0] > .2 || m.Mean == 0 {
			t.Errorf("loss %g: %v", loss, r)
		}
	}
}
