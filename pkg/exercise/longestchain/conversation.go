package longestchain

import (
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/internal/largecase"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// pause is the time between two steps, in which a miner may also act by a timer.
const pause = 3 * time.Second

var neighbours = []sim.ID{0, 2, 4} // of M2, which is process 1

// conversation is a run in which M2 is the student's, and its neighbours are
// actors. No other miner makes up for what it leaves undone.
type conversation struct {
	*play.Stage
	task
	numbers  []int                // unused ones for blocks and payments, in random order
	chains   map[int][]Block      // by ID: the block, its parent, and so on
	told     []int                // the blocks that the miner has received or found
	got      map[int]bool         // the same as a set
	whole    map[int]bool         // those of them that are known to have no gap before them
	unplaced []int                // those that had a gap before them at the last step
	has      [miners]map[int]bool // the blocks that each neighbour has sent, and those before them
	early    map[[2]int]bool      // by neighbour and ID: the miner has sent this block while it had a gap
	repeated map[int]bool         // the blocks that were sent on request since the last step
	at       time.Duration        // just after the last step began, where a picture shows most
	wants    bool                 // the miner asks by Want, so it must answer one, too
	end      int                  // by the miner's last output
	due      []int                // payments that it was given, or that are in a block without a gap
}

// converse tells the miner one branch after another, with other messages between.
func (t task) converse(s *play.Stage) *play.Problem {
	c := &conversation{Stage: s, task: t, numbers: s.Rand.Perm(2000), chains: map[int][]Block{}, told: []int{0},
		has: [miners]map[int]bool{0: {}, 2: {}, 4: {}}, got: map[int]bool{0: true}, whole: map[int]bool{},
		early: map[[2]int]bool{}, repeated: map[int]bool{}}
	s.Config.Link.Latency = sim.Constant(ms)
	s.Open(&play.Cast{Answers: c.repeat}, play.As("Miner", 1))
	if unknown := c.number(); t.trouble > 0 {
		c.want(unknown)
	}
	for len(c.told) < 4*t.blocks && s.Problem == nil {
		for _, id := range c.branch() {
			c.tell(id)
			switch old := c.told[1+s.Rand.IntN(len(c.told)-1)]; s.Rand.IntN(8) {
			case 0:
				c.tell(old)
			case 1:
				if t.trouble > 0 { // step 2 teaches Want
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
			b.Payments = append(open[max(0, len(open)-c.Rand.IntN(3)):], 9000+c.number())
		}
		c.chains[b.ID], ids = append([]Block{b}, c.chains[parent]...), append(ids, b.ID)
		if c.steady || c.Rand.Bool(.8) {
			parent = b.ID
		}
	}
	for i := range ids {
		if j := c.Rand.IntN(i + 1); c.trouble > 0 || c.cut > 0 {
			ids[i], ids[j] = ids[j], ids[i]
		}
	}
	return ids
}

// gap is the latest block of a chain that the miner lacks, or 0 if it has them all.
func (c *conversation) gap(id int) int {
	for _, b := range c.chains[id] {
		if !c.got[b.ID] {
			return b.ID
		}
		if c.whole[b.ID] {
			break
		}
	}
	if !c.got[id] {
		return id
	}
	c.whole[id] = true
	return 0
}

func (c *conversation) paid(id int) (payments []int) {
	for _, b := range c.chains[id] {
		payments = append(payments, b.Payments...)
	}
	return payments
}

func (c *conversation) unpaid(id int) []int {
	paid := c.paid(id)
	return slices.DeleteFunc(slices.Clone(c.due), func(p int) bool { return slices.Contains(paid, p) })
}

// see makes the payments of a block due, even if its branch never wins.
func (c *conversation) see(id int) {
	for _, p := range c.chains[id][0].Payments {
		if !slices.Contains(c.due, p) {
			c.due = append(c.due, p)
		}
	}
}

// repeat answers a Want for a block that is already waiting, so that the miner can
// ask its way back to the gap. Any other Want is lost.
func (c *conversation) repeat(me, from sim.ID, message any) []play.Line {
	w, ok := message.(Want)
	c.wants = c.wants || ok
	if !c.has[me][w.ID] || c.repeated[w.ID] || !c.got[w.ID] {
		return nil
	}
	c.repeated[w.ID] = true
	return []play.Line{{From: me, To: from, Message: c.chains[w.ID][0]}}
}

func (c *conversation) tell(id int) {
	from, fresh := neighbours[c.Rand.IntN(3)], !c.got[id]
	for _, b := range c.chains[id] {
		c.has[from][b.ID] = true
	}
	c.Say(from, 1, c.chains[id][0])
	sent := c.judgeStep(id, from)
	asked := func(to sim.ID) bool { return c.has[to][c.gap(id)] && includes(sent[to], Want{c.gap(id)}) }
	if fresh && c.gap(id) != 0 && !slices.ContainsFunc(neighbours, asked) {
		c.fail(c.at, c.arrival(id), "behind", "M2 received block %d from %s, but did not ask for its missing ancestor %d. An earlier Want may have been lost.", id, names[from], c.gap(id))
	}
}

// want asks twice, as if the first answer were lost. Nobody needs a block of a losing branch.
func (c *conversation) want(id int) {
	isInChain := slices.ContainsFunc(c.chains[c.end], func(b Block) bool { return b.ID == id })
	from := neighbours[c.Rand.IntN(3)]
	for range 2 {
		c.Say(from, 1, Want{id})
		if sent := c.judgeStep(0, from); c.wants && isInChain && !includes(sent[from], c.chains[id][0]) {
			c.fail(c.at, play.LastStep, "unanswered", "M2 has block %d in its chain, but did not send it when %s asked for it.", id, names[from])
		}
	}
}

// find has the miner find a block, and then receive a payment for its next one.
func (c *conversation) find() {
	id, made := c.number(), Block{}
	c.Request(1, Found{id})
	c.Within(pause, func() bool {
		if outs := c.Outputs(); len(outs) > 0 {
			made, _ = outs[len(outs)-1].Value.(Block)
		}
		return made.ID == id
	})
	c.chains[id] = append([]Block{{id, c.end, made.Payments}}, c.chains[c.end]...)
	switch paid := slices.Sorted(slices.Values(c.paid(id))); {
	case made.ID != id:
		c.fail(c.Now(), c.arrival(id), "silent", "M2 found block %d, but did not output it as its tip.", id)
	case made.Parent != c.end:
		c.fail(c.Now(), c.arrival(id), "beside", "M2 did not build its new block %d on its tip. Expected Parent: %d. Yours: %d.", id, c.end, made.Parent)
	case len(slices.Compact(paid)) < len(paid):
		c.fail(c.Now(), c.arrival(id), "twice", "M2 put a payment into its chain a second time, in block %d.", id)
	case len(c.unpaid(id)) > 0:
		c.fail(c.Now(), c.arrival(id), "lost", "M2 left payment %d out of its new block %d, although it had seen that payment and its chain lacked it.", c.unpaid(id)[0], id)
	}
	c.judgeStep(id, sim.Outside)
	if c.payments > 0 {
		c.due = append(c.due, 9000+c.number())
		c.Request(1, Pay{c.due[len(c.due)-1]})
	}
}

// note records that the miner has received or found a block.
func (c *conversation) note(id int) {
	if !c.got[id] {
		c.told, c.unplaced, c.got[id] = append(c.told, id), append(c.unplaced, id), true
	}
}

// judgeStep judges what the miner does about a block (0: none), and returns what it
// has sent to each neighbour.
func (c *conversation) judgeStep(latest int, from sim.ID) (sent [miners][]any) {
	c.note(latest)
	clear(c.repeated)
	c.at = c.Now() + 5*ms
	c.Run(pause)
	for _, e := range c.News() {
		if e.Node == 1 && e.Kind == sim.EventSend {
			sent[e.Peer] = append(sent[e.Peer], e.Value)
		}
		switch b, ok := e.Value.(Block); {
		case !ok || e.Node != 1 || e.Kind != sim.EventSend && e.Kind != sim.EventOutput:
		case c.chains[b.ID] == nil || !same(b, c.chains[b.ID][0]):
			c.fail(e.At, e.Step, "empty", "M2 announced a block %d with the parent %d, but has never had such a block.", b.ID, b.Parent)
		case c.gap(b.ID) != 0 && e.Kind == sim.EventOutput:
			c.fail(e.At, e.Step, "early", "M2 output block %d as its tip, although it lacked the ancestor %d.", b.ID, c.gap(b.ID))
		case e.Kind == sim.EventOutput:
			if len(c.chains[b.ID]) <= len(c.chains[c.end]) && !c.Failed() {
				explain(c.Stage, 1, c.end, b.ID)
				c.fail(e.At, e.Step, "not longer", notLonger, names[1], b.ID, c.height(), len(c.chains[b.ID]))
			}
			c.end = b.ID
		}
	}
	unplaced := c.unplaced
	c.unplaced = nil
	for _, id := range unplaced {
		if c.gap(id) != 0 {
			c.unplaced = append(c.unplaced, id)
			for _, to := range neighbours {
				if includes(sent[to], c.chains[id][0]) {
					c.early[[2]int{int(to), id}] = true
				}
			}
			continue
		}
		c.see(id)
		if len(c.chains[id]) > len(c.chains[c.end]) && !c.Failed() {
			explain(c.Stage, 1, id, c.end)
			c.fail(c.at, c.arrival(latest), "behind", stayed, names[1], id, len(c.chains[id]), c.height())
		}
		for _, to := range neighbours {
			if id == c.end && to != from && !c.has[to][id] && !c.early[[2]int{int(to), id}] && !includes(sent[to], c.chains[id][0]) {
				c.fail(c.at, c.arrival(latest), "kept", "M2 made block %d its tip, but did not send it to its neighbour %s.", id, names[to])
			}
		}
	}
	return sent
}

func same(b Block, message any) bool {
	other, ok := message.(Block)
	return ok && b.ID == other.ID && b.Parent == other.Parent && slices.Equal(b.Payments, other.Payments)
}

// includes says whether a message was sent. One of the student's own type may
// stand for any other.
func includes(sent []any, message any) bool {
	return slices.ContainsFunc(sent, func(m any) bool {
		switch m := m.(type) {
		case Block:
			return same(m, message)
		case Want, Pay:
			return m == message
		}
		return true
	})
}

const (
	// manyWaiting is smaller, because a miner that asks all neighbours again for every
	// waiting block must stay below the limit on actions in one event.
	manyWaiting = 70
)

// reorganisations ends a conversation with the large cases of its check.
func (c *conversation) reorganisations() {
	scene := func(symptom string, perform func()) {
		if c.Failed() {
			return
		}
		if perform(); c.Problem != nil && c.Problem.Kind != "postponed" {
			c.Problem.Kind = symptom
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
	case c.cut > 0 || c.trouble > 0:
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
		if c.Failed() {
			return
		}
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
	for n := range largecase.Size {
		c.due = append(c.due, 20_000+n)
		c.Request(1, Pay{20_000 + n})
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
			b.Payments = []int{9000 + c.number()}
		}
		c.chains[b.ID], ids, parent = append([]Block{b}, c.chains[parent]...), append(ids, b.ID), b.ID
	}
	return ids
}

// deliver has one neighbour send the blocks in quick succession, judges them as one step,
// and returns the last. Many blocks above the miner's tip take a whole pause, during which
// it must pass on one of them or ask for one. The check payments leaves that to the others.
func (c *conversation) deliver(ids []int) (last int) {
	from, before, interval := neighbours[c.Rand.IntN(3)], len(c.Events()), ms
	isBusy := c.payments == 0 && len(ids) >= manyWaiting && slices.ContainsFunc(ids, func(id int) bool { return len(c.chains[id]) > c.height() })
	if isBusy {
		interval = pause / time.Duration(len(ids))
	}
	for _, last = range ids {
		c.has[from][last] = true
		c.Say(from, 1, c.chains[last][0])
		c.Run(interval)
	}
	if isBusy && !slices.ContainsFunc(c.EventsFrom(before), func(e sim.Event) bool { return e.Node == 1 && e.Kind == sim.EventSend }) {
		c.fail(c.Now(), play.LastStep, "postponed", "M2 sent nothing for %v, while %d new blocks arrived one after another.", pause, len(ids))
	}
	c.Run(5 * ms) // so that the miner's requests for these blocks are lost
	for _, id := range ids {
		c.note(id)
	}
	c.judgeStep(last, from)
	return last
}
