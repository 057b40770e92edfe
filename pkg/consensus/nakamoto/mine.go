package nakamoto

import (
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/sim"
)

// dig sets the timer of the next block. Hashing has no memory: the hashes tried
// so far say nothing about the time that is left. So the timer is set again
// only when the mean time has changed.
func (r *Replica) dig(env sim.Env) {
	if r.config.Power == 0 {
		return
	}
	takes := mean(r.aim(r.strategy.parent(r)), r.config.Power) / time.Duration(r.strategy.branches(r))
	if takes == r.digging {
		return
	}
	r.digging = takes
	env.SetTimer(foundTimer, time.Duration(float64(takes)*env.Rand().Exponential()))
}

// find makes a block after the one that this miner works on.
func (r *Replica) find(env sim.Env) {
	parent := r.strategy.pick(env, r)
	b := r.next(env, parent)
	b.Items = r.strategy.items(r, parent)
	b.ID = b.hash()
	if !r.config.Quiet {
		env.Output(Found{b.ID})
	}
	if r.config.Crowd {
		r.pass(env, env.ID(), b)
		r.dig(env)
		return
	}
	r.accept(env, env.ID(), parent, b, b)
}

// aim is the difficulty of this miner's blocks after a place.
func (r *Replica) aim(parent int32) uint64 {
	if r.cheap > 0 {
		return max(r.config.Difficulty/r.cheap, 1)
	}
	return r.difficulty(parent)
}

// next is a block after a place, without items and ID.
func (r *Replica) next(env sim.Env, parent int32) Block {
	at := env.Now() + r.ahead
	if r.config.Adjust > 0 {
		at = max(at, r.median(parent)+1)
	}
	return Block{
		Parent: r.at(parent).ID, Height: r.blocks[parent].height + 1, Miner: env.ID(), Time: at,
		Difficulty: r.aim(parent), Nonce: env.Rand().Uint64(), Filler: r.config.Filler,
	}
}

// choose has the items for a block: the valid ones of the pool, in the order in
// which they came.
func (r *Replica) choose() []Item {
	var chosen []Item
	for _, i := range r.pool {
		if len(chosen) == r.config.Most {
			break
		}
		if r.ledger.try(i) == nil {
			chosen = append(chosen, i)
		}
	}
	for n := len(chosen) - 1; n >= 0; n-- {
		r.ledger.revert(chosen[n])
	}
	return chosen
}

var _ consensus.Log = (*Replica)(nil)

// Propose sends a command to all miners: the next one to find a block puts it in.
func (r *Replica) Propose(env sim.Env, command any) bool {
	r.collect(env, env.ID(), Item{consensus.DigestOf(command), command})
	return true
}

// Leader reports that no leader is known: all replicas are alike.
func (r *Replica) Leader() (sim.ID, bool) { return 0, false }

// collect keeps an item for a block, and passes it on.
func (r *Replica) collect(env sim.Env, from sim.ID, i Item) {
	if r.keep(i) {
		r.pass(env, from, i)
	}
}

// keep puts an item into the pool, if it has never been there.
func (r *Replica) keep(i Item) bool {
	if r.pooled[i.ID] {
		return false
	}
	r.pooled[i.ID] = true
	r.pool = append(r.pool, i)
	return true
}

// deliver delivers the entries of the blocks that are deep enough now. If the
// last block delivered is no longer in the branch, resume outputs a Broken, and
// delivery goes on with the new branch: what was delivered cannot be reverted.
func (r *Replica) deliver(env sim.Env) {
	depth := r.rules.confirmations(r.config)
	if depth == 0 || r.height() < r.delivered+depth {
		return
	}
	deep := r.ancestor(r.height() + 1 - depth)
	for _, place := range r.path(r.resume(env), deep) {
		b := r.at(place)
		for _, i := range b.Items {
			r.index++
			if r.app != nil {
				r.app.Deliver(env, consensus.Entry{Index: r.index, Command: i.Command})
			}
			r.settle(i)
		}
		r.delivered, r.last = b.Height, b.ID
	}
}

// confirmations is how deep a block must be for its entries to be delivered:
// the deeper it is, the less likely it is to be replaced (§11).
func confirmations(c Config) uint32 { return c.Depth }

// resume is the block of the branch after which delivery goes on: the one that
// was delivered last or, if it has been replaced, the one at its height.
func (r *Replica) resume(env sim.Env) int32 {
	place := r.ancestor(r.delivered)
	if r.at(place).ID != r.last {
		was, _ := r.place(r.last, r.delivered)
		env.Output(Broken{int(r.delivered - r.blocks[r.fork(place, was)].height)})
	}
	return place
}

// ancestor is the block of the branch at that height.
func (r *Replica) ancestor(height uint32) int32 {
	place := r.best
	for r.blocks[place].height > height {
		place = r.blocks[place].parent
	}
	return place
}

// settle takes a delivered item out of the pool; it stays known.
func (r *Replica) settle(i Item) {
	r.pool = slices.DeleteFunc(r.pool, func(p Item) bool { return p.ID == i.ID })
}
