package longestchain

import (
	"slices"

	"github.com/faultline-go/faultline/pkg/exercise/internal/largecase"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// conversation is a run in which one miner is the student's, and its neighbours are
// actors. No other miner makes up for what it leaves undone.
type conversation struct {
	*play.Stage
	task
	numbers  []int           // unused ones for blocks, in random order
	chains   map[int][]Block // by ID: the block, its parent, and so on
	told     []int           // the blocks that the miner has received or found
	repeated map[int]bool    // the blocks that were sent on request since the last step
	end      int             // the miner's tip
	made     int             // the number of payments so far, which are numbered from 0
}

// converse tells the miner one branch after another, with other messages between.
func (t task) converse(s *play.Stage) *play.Problem {
	c := &conversation{Stage: s, task: t, numbers: s.Rand.Perm(2000), chains: map[int][]Block{}, told: []int{0}, repeated: map[int]bool{}}
	s.Student = sim.ID(s.Rand.IntN(miners)) // only odd seeds come here, so the stage's choice would be odd too
	s.Talk("Miner", &play.Cast{Answers: c.repeat})
	if unknown := c.number(); t.fetches() {
		c.want(unknown)
	}
	for len(c.told) < 4*t.blocks && !s.Failed() {
		for _, id := range c.branch() {
			c.tell(id)
			switch old := c.told[1+s.Rand.IntN(len(c.told)-1)]; s.Rand.IntN(8) {
			case 0:
				c.tell(old)
			case 1:
				if t.fetches() {
					c.want(old)
				}
			case 2:
				if !t.steady {
					c.find()
				}
			}
		}
		c.find()
	}
	if s.Config.Seed%12 == 11 && !t.steady {
		c.reorganisations()
	}
	return s.Problem
}

// fetches reports whether step 2 has introduced Want, and blocks that come before their parents.
func (t task) fetches() bool { return t.trouble > 0 || t.cut > 0 || t.payments > 0 }

func (c *conversation) neighbour() sim.ID {
	return neighbours[c.Student][c.Rand.IntN(len(neighbours[c.Student]))]
}

func (c *conversation) payment() int {
	c.made++
	return c.made - 1
}

func (c *conversation) number() (n int) {
	n, c.numbers = 100+c.numbers[0], c.numbers[1:]
	return n
}

// branch makes blocks that begin anywhere and end at about the height of the
// miner's chain. It returns them in the order of their arrival.
func (c *conversation) branch() (ids []int) {
	parent := c.end
	if !c.steady {
		parent = c.told[max(0, len(c.told)-1-c.Rand.IntN(4<<c.Rand.IntN(5)))]
	}
	for height := len(c.chains[c.end]) + c.Rand.IntN(4); ids == nil || len(c.chains[parent]) < height; {
		b := Block{ID: c.number(), Parent: parent}
		if c.payments > 0 {
			open := c.unpaid(parent)
			b.Payments = append(open[max(0, len(open)-c.Rand.IntN(3)):], c.payment())
		}
		c.chains[b.ID], ids = append([]Block{b}, c.chains[parent]...), append(ids, b.ID)
		if c.steady || c.Rand.Bool(.8) {
			parent = b.ID
		}
	}
	for i := range ids {
		if j := c.Rand.IntN(i + 1); c.fetches() {
			ids[i], ids[j] = ids[j], ids[i]
		}
	}
	return ids
}

// unpaid returns the payments so far that a chain lacks.
func (c *conversation) unpaid(id int) (open []int) {
	paid := map[int]bool{}
	for _, b := range c.chains[id] {
		for _, p := range b.Payments {
			paid[p] = true
		}
	}
	for p := range c.made {
		if !paid[p] {
			open = append(open, p)
		}
	}
	return open
}

// repeat answers a Want for a block that is already waiting, so that the miner can
// ask its way back to the gap. Any other Want is lost.
func (c *conversation) repeat(me, from sim.ID, message any) []play.Line {
	w, _ := message.(Want)
	if w.ID == 0 || c.repeated[w.ID] || !slices.Contains(c.told, w.ID) {
		return nil
	}
	c.repeated[w.ID] = true
	return []play.Line{{From: me, To: from, Message: c.chains[w.ID][0]}}
}

func (c *conversation) tell(id int) {
	c.Say(c.neighbour(), c.Student, c.chains[id][0])
	c.settle(id)
}

// want asks twice, as if the first answer were lost.
func (c *conversation) want(id int) {
	from := c.neighbour()
	for range 2 {
		c.Say(from, c.Student, Want{id})
		c.settle()
	}
}

// find has the miner find a block, and then receive a payment for its next one.
func (c *conversation) find() {
	id := c.number()
	c.Request(c.Student, Found{id})
	c.chains[id] = append([]Block{{ID: id, Parent: c.end}}, c.chains[c.end]...)
	c.settle(id)
	if c.payments > 0 {
		c.Request(c.Student, Pay{c.payment()})
	}
}

// settle gives the miner time to react, records the blocks that it has got, and follows its tip.
func (c *conversation) settle(got ...int) {
	for _, id := range got {
		if !slices.Contains(c.told, id) {
			c.told = append(c.told, id)
		}
	}
	clear(c.repeated)
	c.Run(pause)
	for _, e := range c.News() {
		if b, ok := e.Value.(Block); ok && e.Kind == sim.EventOutput && len(c.chains[b.ID]) > c.height() {
			c.end, c.chains[b.ID][0].Payments = b.ID, b.Payments
		}
	}
}

// manyWaiting is smaller than other large cases, because a miner that asks all neighbours
// again for every waiting block must stay below the limit on actions in one event.
const manyWaiting = 70

// reorganisations ends a conversation with the large cases of its check.
func (c *conversation) reorganisations() {
	c.ApplyRules()
	scene := func(symptom string, perform func()) {
		if c.Failed() {
			return
		}
		perform()
		if c.ApplyRules(); c.Problem != nil {
			c.Problem.Kind += ", " + symptom
		}
	}
	scene("back again", func() { c.thereAndBack(2) })
	switch {
	case c.payments > 0:
		scene("early payment", c.earlySideBlock)
		scene("old payment", func() {
			c.deliver(c.grow(c.end, c.height()+largecase.Size))
			c.find()
		})
		scene("many payments", c.manyPayments)
	case c.fetches():
		scene("many waiting", func() {
			ids := c.grow(c.chains[c.end][0].Parent, c.height()+manyWaiting)
			slices.Reverse(ids)
			c.deliver(ids)
		})
	default:
		scene("deep", func() { c.thereAndBack(largecase.Size) })
	}
}

// height returns the length of the miner's chain.
func (c *conversation) height() int { return len(c.chains[c.end]) }

// thereAndBack lets two branches of that depth overtake each other. Each first draws
// level, which must change nothing, and then wins by one block.
func (c *conversation) thereAndBack(depth int) {
	fork := c.end
	first := c.deliver(c.grow(fork, c.height()+depth))
	for _, tip := range []int{fork, first} {
		tip = c.deliver(c.grow(tip, c.height()))
		c.deliver(c.grow(tip, c.height()+1))
		c.find()
	}
}

// earlySideBlock delivers a block with a new payment before its parent, on a branch that only draws level.
func (c *conversation) earlySideBlock() {
	parent := c.grow(c.chains[c.end][1].Parent, c.height()-1)
	child := c.grow(parent[0], c.height())
	c.deliver(append(child, parent...))
	c.find()
}

// manyPayments has the miner put many payments into one block, and again after a
// reorganisation has removed that block.
func (c *conversation) manyPayments() {
	for range largecase.Size {
		c.Request(c.Student, Pay{c.payment()})
	}
	c.Run(pause)
	fork := c.end
	c.find()
	c.deliver(c.grow(fork, c.height()+1))
	c.find()
}

// grow extends a block to that height, and returns the new blocks, the oldest first. If
// the check has payments, the first block contains a new one.
func (c *conversation) grow(parent, height int) (ids []int) {
	for len(c.chains[parent]) < height {
		b := Block{ID: c.number(), Parent: parent}
		if c.payments > 0 && ids == nil {
			b.Payments = []int{c.payment()}
		}
		c.chains[b.ID], ids, parent = append([]Block{b}, c.chains[parent]...), append(ids, b.ID), b.ID
	}
	return ids
}

// deliver has one neighbour send the blocks in quick succession, and returns the last. Many blocks
// take longer than a miner may wait before it passes one on.
func (c *conversation) deliver(ids []int) (last int) {
	from := c.neighbour()
	for _, last = range ids {
		c.Say(from, c.Student, c.chains[last][0])
		c.Run(5 * ms) // so that the miner's requests for these blocks are lost
	}
	c.settle(ids...)
	return last
}
