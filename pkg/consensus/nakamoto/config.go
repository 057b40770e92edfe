package nakamoto

import (
	"math/bits"
	"time"
)

// Rule says which branch a node follows.
type Rule uint8

// The rules. Under both, a tie goes to the branch that arrived first.
const (
	MostWork Rule = iota // the branch whose blocks took the most hashes
	GHOST                // at each fork the block with the most work in it and after it, side branches included
)

// Config is a node's part in the protocol. All nodes share the rules; Power
// differs.
type Config struct {
	// Power is how many hashes this node tries a second. Zero: it relays only.
	Power uint64
	// Difficulty is how many hashes the first blocks take on average. Zero: 1.
	Difficulty uint64
	// Interval is the time between blocks that adjustments aim at. Zero: 10 min.
	Interval time.Duration
	// Adjust is the number of blocks between two adjustments of the difficulty
	// (Bitcoin: 2016), at least 2. Zero: never adjust.
	Adjust uint32
	// Rule chooses the branch.
	Rule Rule
	// Depth is how deep a block must be for its entries to be delivered; the
	// last block of the branch has depth 1. Zero: nothing is delivered.
	Depth uint32
	// Most is how many items a block holds. Zero: 1000.
	Most int
	// Filler is how many further bytes a block has, which take up bandwidth.
	Filler uint32
	// Reward is what a block pays its miner. Zero: nothing.
	Reward int64
	// Balances are what accounts hold at first.
	Balances []Balance
	// Crowd makes this node stand for very many small miners in one place, with
	// their combined power. Each block is found by a different miner, so the node
	// learns of its own blocks only over the network, from a Mirror.
	Crowd bool
	// Mirror passes a block on to all neighbours, the one that sent it
	// included. With one in the middle of a star, a block is everywhere two
	// delays later.
	Mirror bool
	// Quiet outputs neither Found nor Reorganised: for large worlds.
	Quiet bool
	// Mutant is a mistake; zero: none.
	Mutant Mutant
}

const (
	tenMinutes  = 10 * time.Minute
	mostAhead   = 2 * time.Hour // a block's time may be that much in the future
	medianOf    = 11            // and must be later than the median of so many before it
	mostChange  = 4             // the difficulty changes by that factor at most
	defaultMost = 1000
)

func (c Config) filled() Config {
	if c.Difficulty == 0 {
		c.Difficulty = 1
	}
	if c.Interval == 0 {
		c.Interval = tenMinutes
	}
	if c.Most == 0 {
		c.Most = defaultMost
	}
	return c
}

// mean is how long a miner of that power takes for a block.
func mean(difficulty, power uint64) time.Duration {
	hi, lo := bits.Mul64(difficulty, uint64(time.Second))
	if hi >= power {
		return time.Duration(1<<63 - 1)
	}
	d, _ := bits.Div64(hi, lo, power)
	return time.Duration(min(d, 1<<63-1))
}

// adjustDifficulty returns the difficulty after a period, given the time that the
// period should have taken and the time that it took.
func adjustDifficulty(old uint64, wanted, took time.Duration) uint64 {
	took = min(max(took, wanted/mostChange), wanted*mostChange)
	hi, lo := bits.Mul64(old, uint64(wanted))
	if hi >= uint64(took) {
		return old // the result would overflow
	}
	next, _ := bits.Div64(hi, lo, uint64(took))
	return max(next, 1)
}
