package script

import (
	"slices"

	"github.com/faultline-go/faultline/pkg/exercise/coin"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Chain is a branch of blocks after the genesis block. Its methods never change it.
type Chain []coin.Block

// Tip returns the hash of the last block, or coin.Genesis.
func (c Chain) Tip() coin.Hash {
	if len(c) == 0 {
		return coin.Genesis
	}
	return c.Last().Hash()
}

// Last returns the last block, which must exist.
func (c Chain) Last() coin.Block { return c[len(c)-1] }

// Work returns the chain's total work.
func (c Chain) Work() int {
	if len(c) == 0 {
		return 0
	}
	return c[:len(c)-1].Work() + 1<<c.Last().Difficulty
}

// State returns the accounts after the chain, whose blocks must be valid.
func (c Chain) State() coin.State {
	s := coin.Opening()
	for _, b := range c {
		s, _ = coin.StandIn{}.Apply(s, b)
	}
	return s
}

// Headers returns the chain without the blocks' contents.
func (c Chain) Headers() (headers []coin.Header) {
	for _, b := range c {
		headers = append(headers, b.Header)
	}
	return headers
}

// With returns the chain with one more block.
func (c Chain) With(b coin.Block) Chain { return append(slices.Clip(c), b) }

// miners are the addresses to which the checks' blocks pay their rewards.
var miners = []coin.Address{"01", "02", "03"}

// Draft returns a block for the chain that still lacks its root and its work. Its first
// nonce is random, so that blocks with the same parent and contents differ.
func (c Chain) Draft(r *sim.Rand, difficulty int, payments ...coin.Payment) coin.Block {
	b := coin.Block{Miner: miners[r.IntN(len(miners))], Reward: coin.Subsidy, Payments: slices.Clone(payments)}
	b.Header = coin.Header{Previous: c.Tip(), Difficulty: difficulty, Nonce: r.IntN(1 << 30)}
	for _, p := range payments {
		b.Reward += p.Fee
	}
	return b
}

// Add returns the chain with one more block, which is valid if the payments are.
func (c Chain) Add(r *sim.Rand, difficulty int, payments ...coin.Payment) Chain {
	return c.With(Seal(c.Draft(r, difficulty, payments...)))
}

// Grow returns the chain with that many more blocks of the lowest difficulty, without payments.
func (c Chain) Grow(r *sim.Rand, blocks int) Chain {
	for range blocks {
		c = c.Add(r, coin.MinDifficulty)
	}
	return c
}

// Seal gives a block its root, and a hash that has no zero bit to spare.
func Seal(b coin.Block) coin.Block { return Search(Rooted(b), b.Difficulty, b.Difficulty) }

// Rooted gives a block the root of its contents.
func Rooted(b coin.Block) coin.Block {
	b.Root = NewTree(b.Leaves()).Root
	return b
}

// Search increases a block's nonce until its hash begins with least to most zero bits.
func Search(b coin.Block, least, most int) coin.Block {
	for zeros := b.Hash().Zeros(); zeros < least || zeros > most; zeros = b.Hash().Zeros() {
		b.Nonce++
	}
	return b
}

// Proofs returns the genuine proofs of the chain's payments from or to an address.
func (c Chain) Proofs(a coin.Address) (proofs []coin.Proof) {
	for _, b := range c {
		for i, p := range b.Payments {
			if p.From == a || p.To == a {
				proofs = append(proofs, coin.Proof{Payment: p, Block: b.Hash(), Path: NewTree(b.Leaves()).Paths[i+1]})
			}
		}
	}
	return proofs
}

// Tree is a Merkle tree with the path from each of its leaves.
type Tree struct {
	Root  coin.Hash
	Paths [][]coin.Step
}

// NewTree builds the tree as an append-only log would, one leaf at a time (RFC 6962).
// It keeps a stack of complete subtrees, and merges them when the last leaf has arrived.
func NewTree(leaves []coin.Hash) Tree {
	var stack []Tree
	for i, leaf := range leaves {
		top := Tree{leaf, [][]coin.Step{nil}}
		for n := len(stack) - 1; n >= 0 && (len(stack[n].Paths) == len(top.Paths) || i == len(leaves)-1); n-- {
			left := stack[n]
			stack, top = stack[:n], Tree{coin.Join(left.Root, top.Root), append(left.beside(top.Root, false), top.beside(left.Root, true)...)}
		}
		stack = append(stack, top)
	}
	return stack[0]
}

// beside extends all paths of a subtree by its sibling, and returns them.
func (t Tree) beside(sibling coin.Hash, left bool) [][]coin.Step {
	for i := range t.Paths {
		t.Paths[i] = append(t.Paths[i], coin.Step{Sibling: sibling, Left: left})
	}
	return t.Paths
}
