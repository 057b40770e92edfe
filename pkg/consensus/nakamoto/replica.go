package nakamoto

import (
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Replica is a miner, or a relay if it has no power. It keeps nothing on disk:
// after a crash, it gets the blocks from its neighbours.
type Replica struct {
	tree     // first: what every message touches
	config   Config
	rules    rules
	app      consensus.Application // gets the entries; may be nil
	ledger   *ledger
	strategy strategy

	// Invariant: held[b.ID] is b.Parent for each b of orphans, and has no others.
	orphans map[ID][]any              // blocks whose parent is missing, by that parent; nil until there is one
	held    map[ID]ID                 // the orphans' parents
	early   []any                     // blocks whose time has not come
	pool    []Item                    // not delivered: not in a block yet, or in one that may be replaced
	pooled  map[consensus.Digest]bool // all items that have ever been in pool

	digging   time.Duration // what the timer was drawn from; 0: it is not set
	ahead     time.Duration // how far into the future it writes its times
	cheap     uint64        // the factor by which its blocks are easier than the rules require; 0: they are not
	delivered uint32        // the height up to which entries have been handed up
	last      ID            // the block at that height
	late      time.Duration // the total time that all blocks took to arrive here
	index     uint64        // of the last entry
}

const (
	foundTimer = "found"
	earlyTimer = "early"
	ancestors  = 50 // blocks that a Want asks for at once
	mostEarly  = 20 // blocks that are kept until their time comes
)

// New makes a replica. app gets the entries, and may be nil.
func New(c Config, app consensus.Application) *Replica {
	c = c.filled()
	return &Replica{config: c, rules: c.Mutant.rules(), app: app, tree: newTree(c), ledger: newLedger(c), strategy: honest{}, held: map[ID]ID{}, pooled: map[consensus.Digest]bool{}}
}

// Start begins to mine.
func (r *Replica) Start(env sim.Env) { r.dig(env) }

// Receive takes blocks, items, and the questions of neighbours.
func (r *Replica) Receive(env sim.Env, from sim.ID, message any) {
	switch m := message.(type) {
	case Block:
		r.hear(env, from, m, message)
	case Chain:
		for n, b := range m.Blocks {
			if n > 0 { // what the first one lacks is enough to ask for
				from = env.ID()
			}
			r.hear(env, from, b, b)
		}
	case Want:
		r.tell(env, from, m)
	case Item:
		r.collect(env, from, m)
	case Payment: // from outside
		r.collect(env, env.ID(), Item{consensus.Digest(env.Rand().Uint64()), m})
	}
}

// Timer finds a block, or looks again at those that came too early.
func (r *Replica) Timer(env sim.Env, name string) {
	switch name {
	case foundTimer:
		r.digging = 0
		r.find(env)
	case earlyTimer:
		waiting := r.early
		r.early = nil
		for _, message := range waiting {
			r.hear(env, env.ID(), message.(Block), message)
		}
	}
}

// hear takes a block. If its parent is missing, it asks for that.
func (r *Replica) hear(env sim.Env, from sim.ID, b Block, message any) {
	if _, known := r.place(b.ID, b.Height); known || b.Height == 0 || b.ID != b.hash() {
		return
	}
	parent, known := r.place(b.Parent, b.Height-1)
	if !known {
		r.rules.adopt(r, env, from, b, message)
		return
	}
	switch r.verdict(env, parent, b) {
	case tooEarly:
		r.postpone(env, b, message)
	case valid:
		r.accept(env, from, parent, b, message)
	}
}

// postpone keeps a block until its time has come. It keeps only a few, so that
// no miner can fill the memory.
func (r *Replica) postpone(env sim.Env, b Block, message any) {
	if !holds(r.early, b.ID) && len(r.early) < mostEarly {
		r.early = append(r.early, message)
		first := b.Time
		for _, m := range r.early {
			first = min(first, m.(Block).Time)
		}
		env.SetTimer(earlyTimer, first-env.Now()-mostAhead)
	}
}

func holds(blocks []any, id ID) bool {
	return slices.ContainsFunc(blocks, func(m any) bool { return m.(Block).ID == id })
}

// adopt keeps an orphan until its parent comes, and asks the sender for the
// first block that is missing.
func (r *Replica) adopt(env sim.Env, from sim.ID, b Block, message any) {
	if r.orphans == nil {
		r.orphans = map[ID][]any{}
	}
	if _, held := r.held[b.ID]; !held {
		r.held[b.ID] = b.Parent
		r.orphans[b.Parent] = append(r.orphans[b.Parent], message)
	}
	missing := Want{b.Parent, b.Height - 1, ancestors}
	for r.held[missing.ID] != 0 {
		missing.ID = r.held[missing.ID]
		missing.Height--
	}
	if from != env.ID() && !holds(r.early, missing.ID) {
		env.Send(from, missing)
	}
}

// tell sends a block and those before it.
func (r *Replica) tell(env sim.Env, to sim.ID, w Want) {
	place, known := r.place(w.ID, w.Height)
	if !known || place == 0 || !r.strategy.tells(r, place, to) {
		return
	}
	var blocks []Block
	for n := 0; n <= min(w.Ancestors, ancestors) && place != 0; n++ {
		blocks = append(blocks, r.at(place))
		place = r.blocks[place].parent
	}
	slices.Reverse(blocks)
	env.Send(to, Chain{blocks})
}

// accept puts a block in its place, passes it on, and then takes the orphans
// that waited for it.
func (r *Replica) accept(env sim.Env, from sim.ID, parent int32, b Block, message any) {
	came := r.grow(parent, b, message)
	r.late += max(env.Now()-b.Time, 0)
	for _, i := range b.Items {
		r.keep(i)
	}
	own := from == env.ID() && b.Miner == from && !r.config.Crowd
	if !own {
		r.relay(env, from, came)
	}
	r.turn(env, r.choice(came))
	r.strategy.came(env, r, came, own)
	r.dig(env)
	children := r.orphans[b.ID]
	delete(r.orphans, b.ID)
	for _, child := range children {
		delete(r.held, child.(Block).ID)
		r.hear(env, from, child.(Block), child)
	}
}

// pass floods a message: to every neighbour but the one it is from.
func (r *Replica) pass(env sim.Env, from sim.ID, message any) {
	for _, to := range env.Peers() {
		if to != from {
			env.Send(to, message)
		}
	}
}

// relay passes a block on to the neighbours that the strategy allows.
func (r *Replica) relay(env sim.Env, from sim.ID, place int32) {
	for _, to := range env.Peers() {
		if (to != from || r.config.Mirror) && r.strategy.tells(r, place, to) {
			env.Send(to, r.blocks[place].message)
		}
	}
}

// turn switches to another branch: it reverts the blocks of the old one since
// the fork, and applies those of the new one. If one of them cannot be applied,
// it is condemned, and the best of the other branches is chosen.
func (r *Replica) turn(env sim.Env, to int32) {
	for to != r.best {
		bad := r.walk(env, to)
		if bad == 0 {
			return
		}
		r.condemn(bad)
		to = r.bestOfAll()
	}
}

// walk switches from the present branch to another one. If a block on the way
// cannot be applied, it stays, and returns that block.
func (r *Replica) walk(env sim.Env, to int32) (bad int32) {
	from, parted := r.best, r.fork(r.best, to)
	undo, redo := r.path(parted, from), r.path(parted, to)
	for i := len(undo) - 1; i >= 0; i-- {
		r.ledger.undo(r.at(undo[i]))
	}
	for i, place := range redo {
		if r.ledger.apply(r.at(place)) != nil {
			for ; i > 0; i-- {
				r.ledger.undo(r.at(redo[i-1]))
			}
			for _, place := range undo {
				_ = r.ledger.apply(r.at(place)) // was there before
			}
			return place
		}
	}
	gain := int64(r.blocks[to].work - r.blocks[from].work)
	r.best = to
	if len(undo) > 0 && !r.config.Quiet {
		env.Output(Reorganised{len(undo), len(redo), gain, r.height(), r.at(to).ID})
	}
	r.deliver(env)
	return 0
}

// Balance is what an account holds in the best branch.
func (r *Replica) Balance(a Account) int64 { return r.ledger.balances[a] }

// Tip is the last block of the best branch.
func (r *Replica) Tip() Block { return r.at(r.best) }

// Main is the best branch, without the first block.
func (r *Replica) Main() []Block {
	var main []Block
	for _, place := range r.path(0, r.best) {
		main = append(main, r.at(place))
	}
	return main
}

// All returns every block that this replica knows except the first, in order of
// arrival.
func (r *Replica) All() []Block {
	all := make([]Block, 0, len(r.blocks)-1)
	for place := range r.blocks[1:] {
		all = append(all, r.at(int32(place)+1))
	}
	return all
}

// Height is the length of the best branch.
func (r *Replica) Height() int { return int(r.height()) }

// Delay returns the average time that a block took from its miner to this replica,
// or 0 if there are no blocks.
func (r *Replica) Delay() time.Duration { return r.late / time.Duration(max(len(r.blocks)-1, 1)) }
