package tour

import (
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/text/wording"
	"github.com/faultline-go/faultline/pkg/nb"
	"github.com/faultline-go/faultline/pkg/sim"
)

const (
	repairControl = "minutes until the repair"
	chainSeed     = 988 // with this seed, both islands find a block before the repair
	// Tokyo always mines on Bob's island, and Lagos on Dave's. The reader moves the others.
	bobsMiner, davesMiner sim.ID = 0, 4
)

var forkAnswers = whichOfTwo{"Only Bob's", "Only Dave's", "Both of them", "Neither one"}

// brokenCable is a partition between the miners of the two islands.
type brokenCable struct {
	west, east sim.Group
	repair     time.Duration
}

// branch is what one shop's computer has built.
type branch struct {
	keeper string
	chain  Chain
	// isDropped means that the computer has given the branch up for another.
	isDropped bool
}

func playLongestChain(newNode func(sim.ID) sim.Node) {
	b := brokenCable{west: sim.Group{bobsMiner}}
	for id := bobsMiner + 1; id < davesMiner; id++ {
		sides := []string{east, west}
		if id == bobsMiner+1 {
			sides = []string{west, east}
		}
		if nb.Choice(cities[id], sides...) == west {
			b.west = append(b.west, id)
		} else {
			b.east = append(b.east, id)
		}
	}
	b.east = append(b.east, davesMiner)
	b.repair = time.Duration(nb.Slider(repairControl, 5, 100, 50)) * time.Minute
	c := b.config()
	nb.Scene(c, newNode, nb.SceneOptions{
		Title: "The cable is broken, and Alice pays both shops with one coin.",
		Question: "Each shop sees its payment in a block. " +
			"After 50 minutes, the cable is repaired. Whose payment stays in the ledger?",
		Answers:  forkAnswers.all(),
		Cast:     b.cast(),
		Backdrop: sea,
		Messages: "block",
		Duration: rehearse(c, newNode, b.repair+2*time.Hour, b.isSettled).Now() + time.Second,
		Label:    func(any) string { return " " },
		View:     b.view,
		End:      b.judge,
	})
}

func (b brokenCable) config() sim.Config {
	c := sim.Config{
		Nodes:  int(davesMiner) + 1,
		Seed:   chainSeed,
		Link:   sim.Link{Latency: sim.Constant(10 * time.Second)},
		Faults: []sim.Fault{sim.Partition(0, b.west, b.east), sim.Heal(b.repair)},
	}
	for id := range sim.ID(c.Nodes) {
		payment := Payment{From: alice, To: dave}
		if slices.Contains(b.west, id) {
			payment.To = bob
		}
		c.Requests = append(c.Requests, arrival(1, id, payment))
	}
	return c
}

func (b brokenCable) isSettled(w *sim.World) bool {
	chain := chainOf(w, bobsMiner)
	return w.Now() >= b.repair && len(chain) > 0 && slices.Equal(chain, chainOf(w, davesMiner))
}

func (b brokenCable) cast() []nb.Actor {
	var cast []nb.Actor
	for id := range davesMiner + 1 {
		miner := computer(id, east, 1)
		if slices.Contains(b.west, id) {
			miner.In = west
		}
		if id != bobsMiner && id != davesMiner {
			miner.Control = cities[id]
		}
		cast = append(cast, miner)
	}
	clock := nb.Actor{Kind: "clock", Small: true, Row: 1, Control: repairControl, Drag: true}
	clock.Key, clock.Name = "clock", fmt.Sprintf("repair after %g min", b.repair.Minutes())
	cast = append(cast, person(alice, "", 1), clock, island(west, 2), island(east, 2))
	return slices.Concat(cast, shopRow(bob, west, 2), shopRow(dave, east, 2))
}

// branchOf follows a computer's chain until the repair, and afterwards as long as it only grows.
func (b brokenCable) branchOf(w *sim.World, keeper string, id sim.ID) branch {
	own := branch{keeper: keeper}
	for _, out := range w.Outputs() {
		if chain, ok := out.Value.(Chain); ok && out.Node == id {
			own.isDropped = out.At >= b.repair && !chain.extends(own.chain)
			if !own.isDropped {
				own.chain = chain
			}
		}
	}
	return own
}

func (b brokenCable) branches(w *sim.World) []branch {
	return []branch{b.branchOf(w, bob, bobsMiner), b.branchOf(w, dave, davesMiner)}
}

func (b branch) hasSold() bool { return b.chain.pays(b.keeper) }

func (b brokenCable) view(w *sim.World, v *nb.View) {
	if w.Now() > 0 {
		v.Caption = "Each island mines its own chain."
	}
	for _, own := range b.branches(w) {
		v.Chains = append(v.Chains, nb.Chain{
			Name: "On " + own.keeper + "'s island", Blocks: own.chain.drawn(own.isDropped),
		})
		if !own.hasSold() {
			continue
		}
		handOver(v, own.keeper, alice)
		keeper := actor(v, own.keeper)
		keeper.Mood, keeper.Coins = "happy", 1
		if own.isDropped {
			keeper.Mood, keeper.Coins = "sad", 0
		}
		v.Caption = "A shop that sees its payment in a block hands over a bike."
	}
	if w.Now() >= b.repair {
		v.Caption = "The cable works again. With the next block, the islands compare chains."
	}
}

func (b brokenCable) judge(w *sim.World) nb.Outcome {
	paysBob, paysDave := chainOf(w, bobsMiner).pays(bob), chainOf(w, davesMiner).pays(dave)
	var loser branch
	for _, own := range b.branches(w) {
		if own.hasSold() && own.isDropped {
			loser = own
		}
	}
	o := nb.Outcome{Answer: forkAnswers.of(paysBob, paysDave)}
	switch {
	case paysBob && paysDave:
		o.Text = "The islands still have different ledgers."
		o.Why = "Neither has given up its chain, so the coin is spent twice."
	case loser.isDropped:
		o.Text = fmt.Sprintf("%s's payment has vanished, and so has his bike.", loser.keeper)
		o.Why = fmt.Sprintf("%s's island gave up its chain of %s for the other's chain of %d.",
			loser.keeper, wording.Count(len(loser.chain), "block"), len(chainOf(w, bobsMiner)))
	case !paysBob && !paysDave:
		o.Good = true
		o.Text = "Neither shop has seen its payment in a block."
		o.Why = "Without a block, nobody hands over a bike."
	default:
		o.Good = true
		o.Text = "Alice gets one bike, and has paid for it."
		o.Why = "The news crossed the sea before both islands had found a block."
	}
	o.Goals = []nb.Goal{
		{
			Text:    "Click a glowing computer to ship it across, so that Bob's payment wins.",
			Reached: loser.keeper == dave,
		},
		{Text: "Drag the clock, so that neither shop loses a bike.", Reached: o.Good},
		{Text: "Now wipe out a payment that is four blocks deep.", Reached: len(loser.chain) >= 4},
	}
	return o
}
