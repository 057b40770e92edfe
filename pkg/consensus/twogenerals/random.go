package twogenerals

import "fmt"

// Level is a general's level of information (Varghese and Lynch 1996; Lynch
// 1996, §5.2.2): 0 until it has heard from the other; then one more than the
// highest level of the other's that it has heard of. Whatever is caught, the two
// levels differ by at most 1 in the end.
func (v View) Level() int { return level(v.Own.Came, v.Other.Came) }

func level(own, other []bool) int {
	for round := len(own); round >= 1; round-- {
		if own[round-1] {
			return 1 + level(other[:round-1], own[:round-1])
		}
	}
	return 0
}

// Levels are both generals' levels after each round; before the first, at index
// 0, they are 0.
func (b Battle) Levels() [][2]int {
	levels := make([][2]int, b.Protocol.Rounds+1)
	for round := range levels {
		a, c := b.Views[A].Own.Came[:round], b.Views[B].Own.Came[:round]
		levels[round] = [2]int{level(a, c), level(c, a)}
	}
	return levels
}

// RandomAttack is the protocol RandomAttack of Lynch 1996, §5.2.2, after
// Varghese and Lynch: both send in every round, A draws a key from 1 … keys,
// and a general attacks if its level has reached the key and both want to.
//
// Losses that do not depend on the key make the generals disagree with a chance
// of at most 1/keys: only if the key is the larger one of two different
// levels. With keys ≤ rounds both attack if nothing is caught. More keys than
// that are safer and break validity: when all arrive, both attack with a chance
// of rounds/keys.
func RandomAttack(rounds, keys int) Protocol {
	return Protocol{
		Name:   fmt.Sprintf("a random key of 1 … %d, %d rounds", keys, rounds),
		Rounds: rounds,
		Keys:   keys,
		Attack: func(v View) bool {
			return v.Own.Wants && v.Heard && v.Other.Wants && v.Level() >= v.Key()
		},
	}
}

// LowerBound is the least chance of disagreement, against the worst losses, of
// any protocol of so many rounds that has validity: 1/(rounds+1) (Varghese and
// Lynch 1996; Lynch 1996, §5.2.3). It can be read off a chain: from a battle to
// the next, one general attacks with the same chance, and the other's differs
// from it by no more than the chance of disagreement. The chances go from 1 to 0
// in rounds + 1 such steps.
func LowerBound(rounds int) float64 { return 1 / float64(rounds+1) }

// Chances are the chances, over A's key, of each end of a battle.
type Chances struct{ Both, One, Neither float64 }

// Chances plays the battle with every key.
func (p Protocol) Chances(wants [2]bool, caught Slots) Chances {
	keys := max(p.Keys, 1)
	var c Chances
	for k := range keys {
		b := p.Play(wants, min(k+1, p.Keys), caught)
		switch {
		case b.Attacks[A] != b.Attacks[B]:
			c.One++
		case b.Attacks[A]:
			c.Both++
		default:
			c.Neither++
		}
	}
	n := float64(keys)
	return Chances{c.Both / n, c.One / n, c.Neither / n}
}

// Losses are a choice of the enemy, who does not see the key.
type Losses struct {
	Wants  [2]bool
	Caught Slots
	Chances
}

// Worst tries all inputs and all 4^rounds patterns of losses and returns the
// one with the highest chance of disagreement; of several for the same inputs,
// that with the fewest messengers caught. The error is of a protocol that is
// not complete or has more than MaxBattles battles.
func Worst(p Protocol) (Losses, error) {
	if err := p.Check(); err != nil {
		return Losses{}, err
	}
	if p.Rounds > 15 || len(inputs)*max(p.Keys, 1)<<(2*p.Rounds) > MaxBattles {
		return Losses{}, fmt.Errorf("%s has more than %d possible battles: use fewer rounds", p.Name, MaxBattles)
	}
	var worst Losses
	for i, wants := range inputs {
		for caught := Slots(0); caught <= All(p.Rounds); caught++ {
			c := p.Chances(wants, caught)
			fewer := wants == worst.Wants && caught.Count() < worst.Caught.Count()
			if i == 0 && caught == 0 || c.One > worst.One || c.One == worst.One && fewer {
				worst = Losses{wants, caught, c}
			}
		}
	}
	return worst, nil
}
