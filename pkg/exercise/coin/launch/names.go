package launch

import (
	"fmt"
	"slices"
	"strings"
	"sync"

	"github.com/faultline-go/faultline/pkg/exercise/coin"
	"github.com/faultline-go/faultline/pkg/sim"
)

var people = []string{"Ann", "Ben", "Eve", "shop"}

// maxMiners is the size of the largest real cluster.
const maxMiners = 64

func minerName(id sim.ID) string { return fmt.Sprint("n", int(id)) }

// names returns the people, followed by the given number of miners.
func names(miners int) []string {
	all := slices.Clone(people)
	for id := range sim.ID(miners) {
		all = append(all, minerName(id))
	}
	return all
}

// lookUp returns a name as its key spells it. It refuses an unknown name, because a
// payment to a misspelt one would succeed, and the coins would seem to be lost.
func lookUp(name string, miners int) (string, error) {
	for _, known := range names(miners) {
		if strings.EqualFold(name, known) {
			return known, nil
		}
	}
	return "", fmt.Errorf("nobody is called %q: choose from %s", name, strings.Join(names(miners), ", "))
}

// addresses remembers the address of each name, because deriving a key is slow in a browser.
var addresses sync.Map

func addressOf(name string) coin.Address {
	a, known := addresses.Load(name)
	if !known {
		a = coin.AddressOf(coin.Key(name))
		addresses.Store(name, a)
	}
	return a.(coin.Address)
}

func nameOf(a coin.Address) string {
	for _, name := range names(maxMiners) {
		if addressOf(name) == a {
			return name
		}
	}
	return a.String()
}

func describe(p coin.Payment) string {
	return fmt.Sprintf("%s pays %s %d", nameOf(p.From), nameOf(p.To), p.Amount)
}

// affordable returns an error unless both names are known and the sender has the funds.
func (p *Pay) affordable(funds func(coin.Address) int) (err error) {
	if p.From, err = lookUp(p.From, maxMiners); err != nil {
		return err
	}
	if p.To, err = lookUp(p.To, maxMiners); err != nil {
		return err
	}
	if p.Amount < 1 {
		return fmt.Errorf("the amount is %d, but it must be at least 1", p.Amount)
	}
	if has := funds(addressOf(p.From)); p.Amount > has-fee {
		return fmt.Errorf("%s has %d after all waiting payments, which is not enough for %d and a fee of %d", p.From, has, p.Amount, fee)
	}
	return nil
}
