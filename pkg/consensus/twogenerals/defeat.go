package twogenerals

import "fmt"

// MaxBattles is how many battles Defeat looks at before it gives up.
const MaxBattles = 1 << 21

// inputs are what the generals can want, in the order in which they are tried.
var inputs = [][2]bool{{true, true}, {false, false}, {true, false}, {false, true}}

// Defeat tries all inputs and all ways to catch messengers, and returns a battle
// that breaks a property. It looks first at those in which both want to attack,
// then at those in which neither wants to, and last at the mixed ones; of the
// first of these that break anything, it returns the one with the fewest
// messengers caught.
//
// There always is one. The error is of a protocol that is not complete, that
// uses random numbers (see Worst), that has more than MaxBattles battles, or
// that is no function of the view.
func Defeat(p Protocol) (Battle, error) {
	if err := deterministic(p); err != nil {
		return Battle{}, err
	}
	looked := 0
	for _, wants := range inputs {
		var worst Battle
		found := false
		for b := range p.Battles(wants, 0) {
			if looked++; looked > MaxBattles {
				return Battle{}, fmt.Errorf("%s has more than %d possible battles: use fewer messengers, or call Reason, which needs no search", p.Name, MaxBattles)
			}
			if b.Broken() != Whole && (!found || b.Caught.Count() < worst.Caught.Count()) {
				worst, found = b, true
			}
		}
		if found {
			return worst, nil
		}
	}
	return Battle{}, p.fickle()
}

func deterministic(p Protocol) error {
	if err := p.Check(); err != nil {
		return err
	}
	if p.Keys > 0 {
		return fmt.Errorf("%s uses random numbers: call Worst to find the losses that hurt it most", p.Name)
	}
	return nil
}

// fickle is the only explanation of a protocol that no pattern defeats.
func (p Protocol) fickle() error {
	return fmt.Errorf("%s is not deterministic: Send and Attack must depend only on the view", p.Name)
}

// Chain is the proof that a protocol fails, as data. In the first battle both
// want to attack and all messengers arrive; in the last neither wants to. Each
// battle looks to one general exactly like the next one, so that this general
// does the same in both. If agreement held in all of them, both generals would
// do the same in the first and in the last, and validity forbids that.
type Chain struct {
	Battles []Battle
	// Blind[i] is the general that cannot tell Battles[i] from Battles[i+1].
	Blind []General
}

// Broken is the first battle of the chain in which a property is broken.
func (c Chain) Broken() (Battle, bool) {
	for _, b := range c.Battles {
		if b.Broken() != Whole {
			return b, true
		}
	}
	return Battle{}, false
}

// Reason makes the chain of a protocol. One general after the other is taken,
// and all is caught that it cannot know of; when nothing is left to catch, the
// inputs change one by one. It needs no search: for r rounds there are at most
// 2r + 3 battles, and r + 3 if both send in every round.
//
// The error is of a protocol that is not complete, that uses random numbers,
// or that is no function of the view.
func Reason(p Protocol) (Chain, error) {
	if err := deterministic(p); err != nil {
		return Chain{}, err
	}
	c := p.chain(0)
	if _, ok := c.Broken(); !ok {
		return c, p.fickle()
	}
	return c, nil
}

func (p Protocol) chain(key int) Chain {
	b := p.Play([2]bool{true, true}, key, 0)
	c := Chain{Battles: []Battle{b}}
	wants, blind := b.Wants, A
	for {
		arrived := b.Sent &^ b.Caught
		known := arrived.past(blind, p.Rounds)
		if known == arrived && arrived != 0 {
			blind = blind.Other()
			known = arrived.past(blind, p.Rounds)
		}
		if known == 0 { // it has heard nothing: the other may want anything
			wants[blind.Other()] = false
		}
		b = p.Play(wants, key, ^known)
		c.Battles, c.Blind = append(c.Battles, b), append(c.Blind, blind)
		if wants == [2]bool{} {
			return c
		}
		blind = blind.Other()
	}
}
