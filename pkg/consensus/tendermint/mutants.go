package tendermint

import (
	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Mutant is a mistake that people make with Tendermint, built in to see whether the
// checks find it. It replaces one rule of the protocol by a wrong one.
type Mutant int

// The mutants; Right makes no mistake.
const (
	Right Mutant = iota
	// SmallQuorum treats 2f votes as a quorum.
	SmallQuorum
	// ForgetsLock precommits without locking (lines 38 and 39).
	ForgetsLock
	// NeverUnlocks keeps its lock, whatever a later quorum prevotes (line 29).
	NeverUnlocks
	// UnlocksForOlder unlocks for a quorum of a round before its lock (line 29).
	UnlocksForOlder
	// TrustsProposer does not check that a quorum has prevoted a value (line 28).
	TrustsProposer
	// ProposesAnew proposes a new value where it knows a valid one (lines 15, 16).
	ProposesAnew
	// DecidesOnPrevotes decides as soon as it has locked, one phase too early.
	DecidesOnPrevotes
	// ForgetsVotes forgets its votes and its lock in a crash.
	ForgetsVotes
	// MixesRounds counts precommits of all rounds together.
	MixesRounds
	// CountsVotes counts votes, and not who cast them.
	CountsVotes
	// NeverWaitsLonger has the same timeouts in all rounds.
	NeverWaitsLonger
	// UnlocksOnNil gives up its lock when a quorum prevotes nil (lines 44 to 46).
	UnlocksOnNil
)

// rules are the decisions that a mutant can get wrong. The right version of each is
// the function of that name, next to the code that follows it.
type rules struct {
	reproposes func(validRound int) bool
	isProven   func(prevotes, quorum int) bool
	mayUnlock  func(lockedRound, validRound int) bool
	setLock    func(*Replica, sim.Env, Block)
	keptLock   func(v Block, round int) (Block, int)
	precommits func(*book, *round, consensus.Digest) int
	isRepeated func(old, v Prevote) bool
	save       func(*Replica, sim.Env)
}

// rules are the right ones, but for the one that the Config's mutant replaces.
// Where the mistake is a wrong number, it is in the Config.
func (c *Config) rules() rules {
	r := rules{
		reproposes: reproposes, isProven: isProven, mayUnlock: mayUnlock, setLock: (*Replica).setLock,
		precommits: (*book).precommits, isRepeated: isRepeated, save: (*Replica).save, keptLock: keptLock,
	}
	switch c.Mutant {
	case SmallQuorum:
		c.Quorum--
	case ForgetsLock:
		r.setLock = func(*Replica, sim.Env, Block) {}
	case NeverUnlocks:
		r.mayUnlock = func(lockedRound, _ int) bool { return lockedRound == -1 }
	case UnlocksForOlder:
		r.mayUnlock = func(_, _ int) bool { return true }
	case TrustsProposer:
		r.isProven = func(_, _ int) bool { return true }
	case ProposesAnew:
		r.reproposes = func(int) bool { return false }
	case DecidesOnPrevotes:
		r.precommits = func(_ *book, in *round, id consensus.Digest) int { return in.prevotes.of(id) }
	case ForgetsVotes:
		r.save = func(*Replica, sim.Env) {}
	case MixesRounds:
		r.precommits = func(b *book, _ *round, id consensus.Digest) (sum int) {
			for _, in := range b.rounds {
				sum += in.precommits.of(id)
			}
			return sum
		}
	case CountsVotes:
		r.isRepeated = func(_, _ Prevote) bool { return false }
	case NeverWaitsLonger:
		c.Increase = 0
	case UnlocksOnNil:
		r.keptLock = func(Block, int) (Block, int) { return Block{}, -1 }
	}
	return r
}
