package nakamoto

import (
	"fmt"
	"hash/fnv"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/sim"
)

// ID is a block's hash. Zero is the first block, which all nodes know from the
// start.
type ID uint64

// String is the hash's first half.
func (id ID) String() string { return fmt.Sprintf("%08x", uint64(id)>>32) }

// Item is a command on its way into a block.
type Item struct {
	// ID is the command's digest, so that a command is the same item whichever node
	// received it. A Payment from outside gets a random ID, since two equal payments
	// are still two payments.
	ID      consensus.Digest
	Command any // a Payment, or anything else that a message can hold
}

// Block is what miners find.
type Block struct {
	ID, Parent ID
	Height     uint32        // how many blocks precede it
	Miner      sim.ID        // found it, and is paid for it
	Time       time.Duration // on its miner's clock
	Difficulty uint64        // how many hashes it takes on average
	Nonce      uint64
	Filler     uint32 // further bytes, for the bandwidth of the links
	Items      []Item
}

const (
	headerBytes = 80  // of a block without items, as Bitcoin's
	itemBytes   = 250 // of an item, about a payment's
)

// Size is how many bytes the block takes on the wire.
func (b Block) Size() int { return headerBytes + itemBytes*len(b.Items) + int(b.Filler) }

// String shows the block's height and name, its parent, and its contents.
func (b Block) String() string {
	text := fmt.Sprintf("%d %v on %v", b.Height, b.ID, b.Parent)
	for _, i := range b.Items {
		text += fmt.Sprintf(", %+v", i.Command)
	}
	return text
}

// hash is what the block's ID must be.
func (b Block) hash() ID {
	h := fnv.New64a()
	put := func(numbers ...uint64) {
		for _, n := range numbers {
			var eight [8]byte
			for i := range eight {
				eight[i] = byte(n >> (8 * i))
			}
			h.Write(eight[:])
		}
	}
	put(uint64(b.Parent), uint64(b.Height), uint64(b.Miner), uint64(b.Time), b.Difficulty, b.Nonce, uint64(b.Filler))
	for _, item := range b.Items {
		put(uint64(item.ID), uint64(consensus.DigestOf(item.Command)))
	}
	return ID(h.Sum64() | 1) // never the first block's
}

// Want asks for a missing block, with up to Ancestors of the blocks before it.
type Want struct {
	ID        ID
	Height    uint32
	Ancestors int
}

// Chain answers a Want: the block asked for comes last.
type Chain struct{ Blocks []Block }

// Size is how many bytes the blocks take on the wire.
func (c Chain) Size() int {
	sum := 0
	for _, b := range c.Blocks {
		sum += b.Size()
	}
	return sum
}

// Found is output by a miner for each of its blocks.
type Found struct{ Block ID }

// Reorganised is output when another branch replaces blocks of the best one.
type Reorganised struct {
	Undone, Redone int   // how many blocks were given up, and how many took their place
	Gain           int64 // how much more work the new branch took
	Height         uint32
	Tip            ID // the new branch's end
}

// Broken is output when blocks are replaced whose entries had been delivered.
type Broken struct{ Undone int }

func init() {
	sim.Messages(Item{}, Block{}, Want{}, Chain{}, Found{}, Reorganised{}, Broken{}, Payment{})
}

type verdict uint8

const (
	valid verdict = iota
	invalid
	tooEarly
)

// verdict judges a block whose parent is known. Its items are judged when the
// ledger applies them.
func (r *Replica) verdict(env sim.Env, parent int32, b Block) verdict {
	switch {
	case b.Height != r.blocks[parent].height+1, len(b.Items) > r.config.Most:
		return invalid
	case !r.rules.sameDifficulty(b.Difficulty, r.difficulty(parent)), b.Difficulty == 0:
		return invalid
	case r.config.Adjust > 0 && b.Time <= r.median(parent):
		return invalid
	case r.config.Adjust > 0 && r.rules.isEarly(b.Time, env.Now()):
		return tooEarly
	}
	return valid
}

// sameDifficulty says whether a block has taken the work that its place in the
// branch requires.
func sameDifficulty(claimed, required uint64) bool { return claimed == required }

// isEarly says whether a block's timestamp is too far in the future to be accepted
// now.
func isEarly(at, now time.Duration) bool { return at > now+mostAhead }

// difficulty returns the difficulty required of a block after this place. After
// every period of Adjust blocks it is multiplied by the ratio of the time that they
// should have taken to the time between the first and the last of them. As in
// Bitcoin, that time spans one interval fewer than there are blocks.
func (r *Replica) difficulty(parent int32) uint64 {
	last := r.blocks[parent]
	if parent == 0 {
		return r.config.Difficulty
	}
	old, period := r.at(parent).Difficulty, r.config.Adjust
	if period < 2 || last.height%period != 0 {
		return old
	}
	first := parent
	for range period - 1 {
		first = r.blocks[first].parent
	}
	took := r.at(parent).Time - r.at(first).Time
	return adjustDifficulty(old, r.config.Interval*time.Duration(period), took)
}

// median is the median time of the last blocks up to a place.
func (r *Replica) median(place int32) time.Duration {
	var times []time.Duration
	for ; place != 0 && len(times) < medianOf; place = r.blocks[place].parent {
		times = append(times, r.at(place).Time)
	}
	if len(times) == 0 {
		return -1
	}
	slices.Sort(times)
	return times[len(times)/2]
}
