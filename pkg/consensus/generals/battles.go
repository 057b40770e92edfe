package generals

import (
	"fmt"
	"iter"

	"github.com/faultline-go/faultline/pkg/sim"
)

// MaxBattles is how many battles Search fights at most.
const MaxBattles = 1 << 20

// Battles are all that there can be among so many generals with these traitors:
// one for each order of a loyal commander and each treason. The protocol must
// have a Treason.
func (p Protocol) Battles(generals int, traitors sim.Group) iter.Seq[Battle] {
	return func(yield func(Battle) bool) {
		b := Battle{Protocol: p, Generals: generals, Traitors: traitors}
		said := []Order{Attack, Retreat}
		if !b.Loyal(Commander) {
			said = []Order{""}
		}
		for _, b.Order = range said {
			var all choices
			for more := true; more; more = all.next() {
				b.Treason = p.Treason(b, all.choose)
				if !yield(b) {
					return
				}
			}
		}
	}
}

// choices go through all that a function can choose: call it, then next, until
// next is false.
type choices struct {
	taken, of []int // what was chosen at each turn, of how many
	turn      int
}

func (c *choices) choose(k int) int {
	if c.turn == len(c.taken) {
		c.taken, c.of = append(c.taken, 0), append(c.of, k)
	}
	c.turn++
	return c.taken[c.turn-1]
}

func (c *choices) next() bool {
	c.turn = 0
	for i := len(c.taken) - 1; i >= 0; i-- {
		if c.taken[i]++; c.taken[i] < c.of[i] {
			return true
		}
		c.taken, c.of = c.taken[:i], c.of[:i]
	}
	return false
}

// Scheming is the battle with a treason made up by chance.
func (b Battle) Scheming(r *sim.Rand) Battle {
	b.Treason = b.Protocol.Treason(b, r.IntN)
	return b
}

// Search fights all battles of so many generals with these traitors, and returns
// the first that breaks a condition, and how many it has fought; if none does, the
// last one. The error is of a battle that cannot be, of a protocol without a
// Treason, or of more than MaxBattles battles.
func Search(p Protocol, generals int, traitors sim.Group) (o Outcome, fought int, err error) {
	if err := p.searchable(Battle{Protocol: p, Generals: generals, Traitors: traitors}); err != nil {
		return Outcome{}, 0, err
	}
	for b := range p.Battles(generals, traitors) {
		fought++
		if o, err = b.Run(); err != nil || o.Broken() != Whole {
			return o, fought, err
		}
	}
	return o, fought, nil
}

func (p Protocol) searchable(b Battle) error {
	if err := b.Check(); err != nil {
		return err
	}
	if p.Treason == nil {
		return fmt.Errorf("%s does not define what traitors can do: set Treason, or use Defeat, which does not need it", p.Name)
	}
	var all choices
	p.Treason(b, all.choose)
	battles := 1
	for _, k := range all.of {
		if battles *= k; battles > MaxBattles {
			return fmt.Errorf("%d traitors among %d generals have more than %d strategies in %s: use fewer generals or traitors, or try random strategies", len(b.Traitors), b.Generals, MaxBattles, p.Name)
		}
	}
	return nil
}
