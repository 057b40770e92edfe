package pbft

import (
	"time"

	"github.com/faultline-go/faultline/pkg/consensus"
)

// Config configures a Replica. The zero value suits networks with delays of a few
// tens of milliseconds. All replicas must have the same Config.
type Config struct {
	// Faults is f, how many replicas may lie. Zero: the most that n replicas can
	// tolerate, (n − 1)/3.
	Faults int
	// Quorum is how many replicas must agree. Zero: enough for any two quorums to
	// have an honest replica in common, which is 2f + 1 if n = 3f + 1.
	Quorum int
	// Timeout is how long a backup waits for a request to be executed before it
	// asks for another primary. It doubles with each view that executes nothing
	// (§4.4). Zero: 300 ms.
	Timeout time.Duration
	// Resend is how long a replica waits without progress before it tells the others
	// what it has, so that they resend what it lacks. Zero: a third of Timeout.
	Resend time.Duration
	// Checkpoint is K: every Kth sequence number is a checkpoint, and up to 2K
	// sequence numbers after the last stable one may be in progress (§4.3). Zero:
	// 100.
	Checkpoint int
	// Batch is how many requests may share a sequence number. Zero: 1.
	Batch int
	// Linger is how long a primary waits for a batch to fill. Zero: not at all.
	Linger time.Duration
	// Window is how many batches a primary may have proposed that are not
	// executed yet; further requests wait, and fill the next batch. Zero: no
	// bound but 2K.
	Window int
	// Archive keeps all that others have signed, for Audit.
	Archive bool
	// Mutant is a known mistake to make. Zero: none.
	Mutant Mutant
}

// filled is the Config for n replicas, with its zeros replaced.
func (c Config) filled(n int) Config {
	if c.Faults == 0 {
		c.Faults = consensus.Tolerable(n)
	}
	if c.Quorum == 0 {
		c.Quorum = consensus.ByzantineQuorum(n, c.Faults)
	}
	if c.Timeout == 0 {
		c.Timeout = 300 * time.Millisecond
	}
	if c.Resend == 0 {
		c.Resend = c.Timeout / 3
	}
	if c.Checkpoint == 0 {
		c.Checkpoint = 100
	}
	c.Batch = max(c.Batch, 1)
	if c.Window == 0 {
		c.Window = 2 * c.Checkpoint
	}
	return c
}
