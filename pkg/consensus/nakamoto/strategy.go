package nakamoto

import (
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

// strategy is what a miner is free to choose, since no other node can check it:
// which block to work on, and which blocks to send to which neighbour.
type strategy interface {
	// parent is the block after which it looks for the next one.
	parent(r *Replica) int32
	// branches is how many branches it works on at the same time, each at full
	// power.
	branches(r *Replica) int
	// pick is the block after which it has found one.
	pick(env sim.Env, r *Replica) int32
	// items are what it puts into that block.
	items(r *Replica, parent int32) []Item
	// came is called for every block, after the best branch has been chosen. No
	// other node has seen a block of its own yet.
	came(env sim.Env, r *Replica, place int32, own bool)
	// tells says whether it lets a neighbour have a block.
	tells(r *Replica, place int32, to sim.ID) bool
}

// honest works on the best branch, and sends all blocks to all neighbours.
type honest struct{}

func (honest) parent(r *Replica) int32            { return r.best }
func (honest) branches(*Replica) int              { return 1 }
func (honest) pick(_ sim.Env, r *Replica) int32   { return r.best }
func (honest) items(r *Replica, _ int32) []Item   { return r.choose() }
func (honest) tells(*Replica, int32, sim.ID) bool { return true }
func (honest) came(env sim.Env, r *Replica, place int32, own bool) {
	if own {
		r.relay(env, env.ID(), place)
	}
}

func newMiner(c Config, s strategy) *Replica {
	r := New(c, nil)
	r.strategy = s
	return r
}

// NewFuture makes a miner that gives its blocks timestamps in the future. If other
// nodes accept them, it can lower the difficulty.
func NewFuture(c Config, ahead time.Duration) *Replica {
	r := New(c, nil)
	r.ahead = ahead
	return r
}

// NewCheap makes a miner whose blocks need only a fraction of the initial
// difficulty, so that it finds more of them.
func NewCheap(c Config, part uint64) *Replica {
	r := New(c, nil)
	r.cheap = part
	return r
}

// NewSelfish makes a pool that mines selfishly: I. Eyal and E. G. Sirer,
// "Majority Is Not Enough", 2014, Algorithm 1. It withholds its blocks, and
// publishes them only to make others' blocks stale.
func NewSelfish(c Config) *Replica {
	return newMiner(c, &selfish{})
}

// selfish works on its own branch while no other is longer.
type selfish struct {
	honest
	kept   []int32 // its blocks that are not published, in order
	public uint32  // the height of the longest published branch
	racing bool    // two branches of one length are public, and one is its own
}

// tells sends published blocks only.
func (s *selfish) tells(r *Replica, place int32, _ sim.ID) bool {
	return len(s.kept) == 0 || place != s.kept[0] && r.fork(place, s.kept[0]) != s.kept[0]
}

func (s *selfish) came(env sim.Env, r *Replica, place int32, own bool) {
	if own {
		s.kept = append(s.kept, place)
		if s.racing {
			s.show(env, r, len(s.kept)) // its branch is longer now: it has won
		}
		s.racing = false
		return
	}
	height := r.blocks[place].height
	if height <= s.public {
		return
	}
	s.public, s.racing = height, false
	if len(s.kept) == 0 {
		return
	}
	end := s.kept[len(s.kept)-1]
	switch mine := r.blocks[end].height; {
	case mine < height: // others are ahead: start again from theirs
		s.kept = nil
	case mine == height: // a race of equals
		s.show(env, r, len(s.kept))
		s.racing = true
	case mine == height+1: // just enough to win
		s.show(env, r, len(s.kept))
	default: // one for one
		s.show(env, r, int(height-r.blocks[s.kept[0]].height)+1)
	}
}

// show publishes the first of what was kept back.
func (s *selfish) show(env sim.Env, r *Replica, n int) {
	shown := s.kept[:max(n, 0)]
	s.kept = s.kept[len(shown):]
	for _, place := range shown {
		s.public = max(s.public, r.blocks[place].height)
		r.relay(env, env.ID(), place)
	}
}

// NewCensor makes a pool that tries to stop all payments. It mines empty blocks, and
// never builds on a block that holds any items (A. Miller, "Feather-forks", 2013).
// With less than half of the hash power it delays the other miners; with more, it
// eventually replaces all their blocks. When it is patience blocks behind, it gives
// up and starts again from the tip of their branch. If patience is zero, it never
// gives up.
func NewCensor(c Config, patience uint32) *Replica {
	return newMiner(c, &censor{patience: patience})
}

type censor struct {
	honest
	patience uint32
	end      int32 // of the branch that it works on
}

func (c *censor) parent(*Replica) int32            { return c.end }
func (c *censor) pick(sim.Env, *Replica) int32     { return c.end }
func (c *censor) items(r *Replica, _ int32) []Item { return nil }

func (c *censor) came(env sim.Env, r *Replica, place int32, own bool) {
	c.honest.came(env, r, place, own)
	empty := len(r.at(place).Items) == 0
	if own || empty && r.blocks[place].parent == c.end {
		c.end = place
	}
	if c.patience > 0 && r.height() >= r.blocks[c.end].height+c.patience {
		c.end = r.best
	}
}

// NewNothingAtStake makes a validator for a chain in which blocks are assigned by
// lottery among coin owners instead of being mined (A. Poelstra, "Distributed
// Consensus from Proof of Stake is Impossible", 2014). Taking part costs nothing, so
// this validator enters the lottery on every branch at once, while an honest one
// (New, with Power as its stake) enters it on one. It abandons branches that are
// more than within blocks behind.
func NewNothingAtStake(c Config, within uint32) *Replica {
	return newMiner(c, &stakeless{within: within})
}

type stakeless struct {
	honest
	within uint32
}

// ends are the last blocks of the branches that it works on.
func (s *stakeless) ends(r *Replica) []int32 {
	var ends []int32
	for p := len(r.blocks) - 1; p >= 0; p-- {
		g := r.blocks[p]
		if g.child == 0 && !g.bad && g.height+s.within >= r.height() {
			ends = append(ends, int32(p))
		}
	}
	return ends
}

func (s *stakeless) branches(r *Replica) int { return len(s.ends(r)) }

func (s *stakeless) pick(env sim.Env, r *Replica) int32 {
	ends := s.ends(r)
	return ends[env.Rand().IntN(len(ends))]
}

func (s *stakeless) items(r *Replica, parent int32) []Item {
	if parent == r.best {
		return r.choose()
	}
	return nil
}
