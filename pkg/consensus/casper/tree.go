package casper

import (
	"iter"
	"slices"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Head returns the branch that the validator follows.
func (r *Replica) Head() Branch { return r.branches[r.head] }

// Finalised returns the latest checkpoint that the validator has seen finalised.
func (r *Replica) Finalised() Checkpoint { return r.final }

// Tree returns a Branch for every block that the validator knows, in order of arrival.
// The first is the genesis block. The caller must not modify the slice.
func (r *Replica) Tree() []Branch { return slices.Clip(r.branches) }

// Tips returns the branches whose last block has no child, in order of arrival.
func (r *Replica) Tips() []Branch {
	hasChild := map[consensus.Digest]bool{}
	for _, b := range r.branches[1:] {
		hasChild[b.Tip.Parent] = true
	}
	return slices.DeleteFunc(slices.Clone(r.branches), func(b Branch) bool { return hasChild[b.Tip.ID] })
}

// Conflicting reports whether two validators have finalised different branches.
func Conflicting(a, b *Replica) bool { return !a.hasFinalised(b.final) && !b.hasFinalised(a.final) }

// hasFinalised reports whether a checkpoint's block is in the finalised chain.
func (r *Replica) hasFinalised(c Checkpoint) bool {
	i, known := r.index[c.Block]
	return known && r.forkHeight(r.branches[i], r.branch(r.final.Block)) == r.branches[i].Height
}

func (r *Replica) branch(tip consensus.Digest) Branch { return r.branches[r.index[tip]] }

// ancestors yields the blocks of a branch above a height, newest first, without copying them.
func (r *Replica) ancestors(b Branch, above int) iter.Seq[*Block] {
	return func(yield func(*Block) bool) {
		at := &b
		for at.Height > max(above, 0) && yield(&at.Tip) {
			at = &r.branches[r.index[at.Tip.Parent]]
		}
	}
}

// path returns the blocks of a branch above a height, oldest first.
func (r *Replica) path(b Branch, above int) (blocks []Block) {
	blocks = slices.Grow(blocks, max(b.Height-max(above, 0), 0))
	for block := range r.ancestors(b, above) {
		blocks = append(blocks, *block)
	}
	slices.Reverse(blocks)
	return blocks
}

// forkHeight returns the height of the last block that two branches share.
func (r *Replica) forkHeight(a, b Branch) int {
	if a.Tip.Parent == b.Tip.ID { // the usual case
		return b.Height
	}
	for a.Tip.ID != b.Tip.ID {
		if a.Height < b.Height {
			a, b = b, a
		}
		a = r.branch(a.Tip.Parent)
	}
	return a.Height
}

// answer sends the blocks that another validator has asked for.
func (r *Replica) answer(env sim.Env, to sim.ID, w Want) {
	if b := r.branch(w.ID); b.Height > 0 {
		env.Send(to, Chain{r.path(b, min(w.Above, b.Height-1))})
	}
}

// accept stores a block if it is new and valid. It returns false if the parent is unknown.
func (r *Replica) accept(env sim.Env, b Block) (connected bool) {
	if _, known := r.index[b.ID]; known {
		return true
	}
	parent, connected := r.index[b.Parent]
	if connected && r.valid(r.branches[parent], b) {
		env.Disk().Append(blockLog, b)
		r.add(env, b)
	}
	return connected
}

// valid checks a block's slot, proposer and signatures. A block may be one slot early,
// because clocks differ. An earlier one is fetched again when its child arrives.
func (r *Replica) valid(parent Branch, b Block) bool {
	return parent.Tip.Slot < b.Slot && b.Slot <= r.slot+1 && b.Proposer == r.config.proposer(b.Slot) &&
		b.ID == b.digest() && sim.Verify(b.Proposer, b.ID, b.Signature) &&
		!slices.ContainsFunc(b.Votes, func(v SignedVote) bool { return !r.config.genuine(v) })
}

// add puts a valid block into the tree, and applies the fork choice rule.
func (r *Replica) add(env sim.Env, block Block) {
	b := r.config.extend(r.branch(block.Parent), block)
	r.index[block.ID] = len(r.branches)
	if len(r.branches) == cap(r.branches) { // append would grow it by only a quarter, and a Branch is large
		r.branches = slices.Grow(r.branches, len(r.branches))
	}
	r.branches = append(r.branches, b)
	for _, v := range block.Votes {
		r.witness(env, v)
	}
	for _, command := range block.Commands {
		r.keep(command)
	}
	old := r.Head()
	if !r.config.Rules.Prefer(b, old) {
		return
	}
	fork := r.forkHeight(b, old)
	if fork < r.branch(r.final.Block).Height {
		return
	}
	r.head = len(r.branches) - 1
	if fork < old.Height {
		env.Output(Reorganised{old.Height - fork})
	}
	if b.Finalised.Epoch > r.final.Epoch {
		r.final = b.Finalised
		env.Output(Finalised{r.final})
	}
	r.deliver(env, r.branch(r.settled()))
}

// settled returns the last block whose commands may be delivered.
func (r *Replica) settled() consensus.Digest {
	switch r.config.Mutant {
	case DeliversHead:
		return r.Head().Tip.ID
	case DeliversJustified:
		return r.Head().Justified.Block
	}
	return r.final.Block
}
