package fullnode

import (
	"slices"

	"github.com/faultline-go/faultline/pkg/exercise/coin"
	"github.com/faultline-go/faultline/pkg/exercise/coin/internal/script"
)

// walk is a session that does everything in a random order, to find mistakes that show only
// where two steps meet. It records which blocks it has sent, and tests the node's reactions against that.
type walk struct {
	*session
	branches []script.Chain     // one for each valid block, which is its last
	arrived  map[coin.Hash]bool // the original of this block has been sent
	copied   map[coin.Hash]bool // an altered copy has been sent while the parent was not connected
	payments []coin.Payment     // all that have been made
}

func randomWalk(s *session) {
	w := &walk{session: s, branches: []script.Chain{nil}, arrived: map[coin.Hash]bool{}, copied: map[coin.Hash]bool{}}
	for range 130 {
		if s.Failed() {
			return
		}
		switch n := s.Rand.IntN(20); {
		case n < 5:
			c := w.grow(w.choose(func(c script.Chain) bool { return c.Work() > w.chain.Work()-50 }))
			if s.Rand.Bool(.3) { // its parent will come later
				c = w.grow(c)
			}
			if s.Rand.Bool(.3) {
				w.forge(c)
			}
			if s.Rand.Bool(.8) {
				w.deliver(c)
			}
		case n < 9:
			w.deliver(w.choose(func(c script.Chain) bool { return !w.arrived[c.Tip()] || s.Rand.Bool(.05) }))
		case n < 10:
			w.forge(w.choose(func(c script.Chain) bool { return !w.connected(c) || s.Rand.Bool(.1) }))
		case n < 14:
			w.offer()
		case n == 14:
			most := min(len(s.pool), coin.MaxPayments)
			s.mines(s.pool[:most], s.pool[most:], "random", "a Mine message")
			w.branches, w.arrived[s.chain.Tip()] = append(w.branches, s.chain), true
		case n == 15:
			s.announces()
		case n < 18:
			s.reports([]coin.Address{coin.Ann, coin.Shop}[s.Rand.IntN(2)])
		case n == 18:
			if c := w.choose(func(script.Chain) bool { return true }); c != nil && w.connected(c) {
				s.serves(c.Last(), "serve side", "a connected block")
			} else if c != nil {
				s.ignores(coin.Want{Block: c.Tip()}, "serves held", "a Want for a block that it has not connected")
			}
		default:
			w.restart()
		}
	}
	s.keepsDescendants() // the walk reaches this case only with some seeds
}

// connected reports whether all blocks of a branch have arrived.
func (w *walk) connected(c script.Chain) bool {
	return len(c) == 0 || w.arrived[c.Tip()] && !slices.ContainsFunc(c[1:], func(b coin.Block) bool { return !w.arrived[b.Previous] })
}

// choose returns a random branch that fits, or nil.
func (w *walk) choose(fits func(script.Chain) bool) script.Chain {
	for _, i := range w.Rand.Perm(len(w.branches)) {
		if c := w.branches[i]; c != nil && fits(c) {
			return c
		}
	}
	return nil
}

// payment returns an earlier payment, or a new one that has the right sequence number in the state.
func (w *walk) payment(state coin.State) coin.Payment {
	if len(w.payments) > 0 && w.Rand.Bool(.4) {
		return w.payments[len(w.payments)-1-w.Rand.IntN(min(6, len(w.payments)))]
	}
	people := []coin.Address{coin.Ann, coin.Ben, coin.Eve, coin.Shop}
	from := people[w.Rand.IntN(4)]
	p := script.Pay(from.String(), people[w.Rand.IntN(4)], w.between(1, max(1, state[from].Balance)), w.Rand.IntN(3), state[from].Sequence)
	w.payments = append(w.payments, p)
	return p
}

// grow makes a block with at most two payments.
func (w *walk) grow(parent script.Chain) script.Chain {
	state, payments := parent.State(), []coin.Payment(nil)
	for range w.Rand.IntN(3) {
		p := w.payment(state)
		if next, ok := (coin.StandIn{}).Pay(state, p); ok {
			state, payments = next, append(payments, p)
		}
	}
	b := script.Rooted(parent.Draft(w.Rand, w.between(coin.MinDifficulty, 5), payments...))
	w.branches = append(w.branches, parent.With(script.Search(b, b.Difficulty, 64)))
	return w.branches[len(w.branches)-1]
}

// orphan sends a block whose parent, the last block of the branch, is not connected.
func (w *walk) orphan(b coin.Block, parent script.Chain) {
	for _, ancestor := range slices.Backward(parent) {
		if hash := ancestor.Hash(); !w.arrived[hash] && !w.copied[hash] {
			w.holds(b, hash, "random orphan", "a block whose parent it has not connected")
			return
		}
	}
}

func (w *walk) forge(c script.Chain) {
	if c == nil {
		return
	}
	if parent := c[:len(c)-1]; w.connected(parent) {
		w.ignores(tampered(c.Last()), "tampered", "an altered copy of a block")
	} else {
		w.copied[c.Tip()] = true
		w.orphan(tampered(c.Last()), parent)
	}
}

func (w *walk) deliver(c script.Chain) {
	if c == nil {
		return
	}
	if w.connected(c) {
		w.ignores(c.Last(), "duplicate", "a block that it already has")
		return
	}
	if parent := c[:len(c)-1]; !w.connected(parent) {
		w.arrived[c.Tip()] = true
		w.orphan(c.Last(), parent)
		return
	}
	fresh := slices.DeleteFunc(slices.Clone(w.branches), w.connected)
	w.arrived[c.Tip()] = true
	for _, other := range fresh {
		if w.connected(other[:len(other)-1]) {
			delete(w.copied, other.Tip())
		}
	}
	fresh = slices.DeleteFunc(fresh, func(c script.Chain) bool { return !w.connected(c) })

	const event = "a valid block whose parent it has connected"
	from, old := w.Peer(), w.chain
	sent, answer := w.sends(from, c.Last()), w.ask()
	var allowed []any
	for _, c := range fresh {
		allowed = append(allowed, c.Last())
		// If held blocks tie with each other, the node may choose among them.
		if c.Work() > w.chain.Work() || c.Work() == w.chain.Work() && c.Work() > old.Work() && c.Tip() == answer.Tip {
			w.chain = c
		}
	}
	w.onChain(answer, "random", event)
	if w.only(sent, "random", event, allowed...); w.chain.Tip() == old.Tip() {
		w.believes("side branch", event)
		return
	}
	w.relays(sent, w.chain.Last(), from, "random", event)
	var candidates []coin.Payment
	if len(fresh) == 1 { // otherwise the pool depends on the tips that the node has had in between
		for i, b := range old {
			if i >= len(w.chain) || b.Header != w.chain[i].Header {
				candidates = append(candidates, b.Payments...)
			}
		}
		candidates = append(candidates, w.pool...)
	}
	w.accept(answer.Pool, candidates, event)
}

// accept takes over the node's pool. Its payments must be valid in order and, if there are
// candidates, it must have left out only those that were invalid in their turn.
func (w *walk) accept(pool, candidates []coin.Payment, event string) {
	if w.pool = pool; candidates == nil {
		candidates = pool
	}
	state := w.chain.State()
	for _, p := range candidates {
		next, valid := coin.StandIn{}.Pay(state, p)
		if kept := len(pool) > 0 && pool[0] == p; valid && kept {
			state, pool = next, pool[1:]
		} else if valid {
			w.Fail(w.Now(), "random: pool", "after %s, the node's pool lacks the payment [%v], or has it in the wrong place.", event, p)
		}
	}
	if len(pool) > 0 {
		w.Fail(w.Now(), "random: pool", "after %s, the node's pool has the payment [%v], which does not belong there.", event, pool[0])
	}
}

func (w *walk) offer() {
	state, waiting := w.chain.State(), map[coin.Address]int{}
	for _, p := range w.pool {
		state, _ = coin.StandIn{}.Pay(state, p)
		waiting[p.From]++
	}
	p := w.payment(state)
	if _, valid := (coin.StandIn{}).Pay(state, p); valid && waiting[p.From] < coin.MaxPending {
		w.admits("random", "a valid payment", p)
	} else {
		w.ignores(p, "random payment", "a payment that it must not admit")
	}
}

// restart reboots the node. It then sends the held blocks again, because the node may have kept or lost them.
func (w *walk) restart() {
	w.reboots("random restart", "a restart")
	w.accept(w.pool, nil, "a restart")
	for _, c := range w.branches[1:] {
		if w.copied[c.Tip()] {
			w.sends(w.Peer(), tampered(c.Last()))
		}
		if w.arrived[c.Tip()] && !w.connected(c) {
			w.sends(w.Peer(), c.Last())
		}
	}
}
