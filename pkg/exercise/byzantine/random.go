package byzantine

import (
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// uneven delays let messages of different generals overtake each other.
var uneven = sim.Link{Latency: sim.Uniform(time.Millisecond, Round-2*begin), FIFO: true}

// anyLiar has a lieutenant send the others claims and orders, mostly false ones.
func anyLiar(r *sim.Rand, order bool) *battle {
	const liar = 3
	b := loyalCommander("Lieutenant", 4, order, liar)
	b.name, b.uneven = "any liar", true
	for range 9 {
		says := order == r.Bool(.2)
		b.tell(1+r.IntN(2), liar, sim.ID(1+r.IntN(2)), []any{Claim{says}, Order{says}}[r.IntN(2)])
	}
	return b
}

// poll has the commander order a given number of lieutenants to attack. The others
// are told to retreat, or nothing. He repeats himself, and sends claims.
func poll(r *sim.Rand, lieutenants, attack int) *battle {
	b := &battle{name: "poll", role: "Lieutenant", generals: lieutenants + 1, traitors: []sim.ID{Commander}, uneven: true}
	for i := range lieutenants {
		if i < attack || attack > 0 && r.Bool(.5) {
			for range 1 + r.IntN(2) {
				b.tell(1, Commander, sim.ID(i+1), Order{i < attack})
			}
		}
		if attack > 0 && r.Bool(.3) {
			b.tell(1, Commander, sim.ID(i+1), Claim{r.Bool(.5)})
		}
	}
	if 2*attack != lieutenants {
		b.order, b.usual = 2*attack > lieutenants, true
	}
	return b
}

// polls are a narrow vote, one that a lieutenant with two orders decides, one
// without orders, and two ties.
func polls(s *play.Stage) *play.Problem {
	r, n := s.Rand, []int{3, 5, 6, 7}[s.Config.Seed/2%4]
	both, tie, again := lyingCommander(4, 3+18), poll(r, 4, 2), poll(r, 4, 2)
	both.name, both.uneven = "poll", true
	for i := range uint64(2) {
		both.tell(1, Commander, 3, Order{i == s.Config.Seed%2})
	}
	return fight(s, poll(r, n, []int{(n - 1) / 2, n/2 + 1}[s.Config.Seed%2]), both, poll(r, 3, 0), tie, again)
}

// plots have the commander and a lieutenant show one scribe a letter that decides
// the battle if it counts. Eight seeds in a row try every kind of letter for both
// orders. One that counts comes with two that do not.
func plots(r *sim.Rand, seed uint64) (battles []*battle) {
	for k := int(seed % 8); k < 32; k += 8 {
		n, attack := 4+r.IntN(3), k%2 == 0
		const c, friend, one = Commander, 1, 2
		const valid = 6 // the first of these letters
		letters := []struct {
			round   int
			signers []sim.ID
		}{
			{1, []sim.ID{c}}, {1, []sim.ID{c}}, {1, []sim.ID{c, friend}}, {1, []sim.ID{c, friend}}, {2, []sim.ID{c, friend}}, {2, []sim.ID{c, friend}},
			{1, []sim.ID{friend}}, {1, []sim.ID{friend, c}}, {1, []sim.ID{c, c}}, {2, []sim.ID{c}}, {2, []sim.ID{friend, c}},
			{2, []sim.ID{c, c, friend}}, {2, []sim.ID{c, friend, c}}, {3, []sim.ID{c}}, {3, []sim.ID{c, friend}}, {3, []sim.ID{c, friend, friend}},
		}
		l, counts := letters[k/2], k/2 < valid
		b := &battle{name: "plot", role: "Scribe", generals: n, traitors: []sim.ID{c, friend}, uneven: true, order: attack == counts, usual: true}
		if counts {
			b.show(1, one, attack, friend).show(1+r.IntN(3), one, attack, c, c)
		}
		if b.show(l.round, one, attack, l.signers...); !attack {
			b.show(1, sim.ID(one+r.IntN(n-2)), true, c)
		}
		battles = append(battles, b)
	}
	return battles
}
