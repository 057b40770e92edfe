package tendermint

import (
	"time"

	"github.com/faultline-go/faultline/pkg/consensus"
)

// Config configures a Replica. The zero value is the Tendermint of the paper, for
// networks with delays of a few tens of milliseconds.
type Config struct {
	// Timeout is initTimeout of all three steps: how long a process waits in
	// round 0 for a proposal, and for more votes once it has a quorum of them.
	// Zero: 100 ms.
	Timeout time.Duration
	// Increase is timeoutDelta: how much longer it waits in each round than in
	// the one before. Zero: half of Timeout.
	Increase time.Duration
	// Gossip is how long a process waits without progress before it asks the others
	// what it has missed. Zero: a third of Timeout.
	Gossip time.Duration
	// Batch is the maximum number of commands in one value. Zero: 1.
	Batch int
	// Linger is the longest time that a proposer waits for a batch to fill. Zero: it
	// does not wait.
	Linger time.Duration
	// Faulty is f, how many processes may lie. Zero: fewer than a third.
	Faulty int
	// Quorum is how many votes are enough. Zero: more than half of n + f, which is
	// 2f + 1 if n = 3f + 1. With only n = 3f processes no size works: 2f + 1 votes
	// cannot be reached if f processes are silent, and two quorums of n − f may have
	// no correct process in common.
	Quorum int
	// Archive keeps every proposal and vote that was heard, for Audit and
	// Suspects.
	Archive bool
	// Mutant is a known mistake to make. Zero: none.
	Mutant Mutant
}

// filled is the Config for n processes, with its zeros replaced.
func (c Config) filled(n int) Config {
	if c.Timeout == 0 {
		c.Timeout = 100 * time.Millisecond
	}
	if c.Increase == 0 {
		c.Increase = c.Timeout / 2
	}
	if c.Gossip == 0 {
		c.Gossip = c.Timeout / 3
	}
	if c.Batch == 0 {
		c.Batch = 1
	}
	if c.Faulty == 0 {
		c.Faulty = consensus.Tolerable(n)
	}
	if c.Quorum == 0 {
		c.Quorum = consensus.ByzantineQuorum(n, c.Faulty)
	}
	return c
}
