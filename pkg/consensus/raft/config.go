package raft

import (
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

// Config is how a Replica behaves. The zero value is the Raft of Figure 2,
// with the timeouts of §5.2.
type Config struct {
	// ElectionMin and ElectionMax bound the election timeout, which is drawn
	// again for each wait, in the server's own time (§5.2). Zero: 150 ms, and
	// twice ElectionMin.
	ElectionMin, ElectionMax time.Duration
	// Heartbeat is how often a leader sends heartbeats. Zero: half of
	// ElectionMin, as in §9.3.
	Heartbeat time.Duration
	// PreVote makes a server ask whether it could win before it begins a new
	// term, so that a server that cannot win does not disturb the others
	// (thesis §9.6).
	PreVote bool
	// Disregard makes a server ignore requests for its vote that come within
	// ElectionMin of hearing from a leader, so that removed servers cannot
	// disturb the others (§6).
	Disregard bool
	// Batch is the most entries of one AppendEntries. Zero: 64.
	Batch int
	// SnapshotEvery is how many entries are applied until the log is compacted
	// (§7). Zero: never.
	SnapshotEvery uint64
	// Lease is how long the leader answers reads alone, counted from the
	// beginning of a round of heartbeats that a majority answers. It must stay
	// below ElectionMin on every other server's clock, or reads may be stale;
	// it brings Disregard with it (thesis §6.4.1). Zero: each read makes a
	// round.
	Lease time.Duration
	// WithoutNoOp leaves out the empty entry with which a leader begins its term
	// (§8), as §5 and its figures do. A leader then commits nothing, and answers
	// no read past the log, until it is asked for an entry.
	WithoutNoOp bool
	// Members are the servers of the first configuration. Nil: all.
	Members []sim.ID
	// SingleServer changes the members without a joint configuration, one server
	// at a time (thesis §4.1): each Reconfigure adds one server that is missing,
	// or else removes one, and must be repeated until nothing is left to change.
	SingleServer bool
	// Term and Log are what an empty disk begins with: the logs of the paper's
	// figures. Zero: nothing.
	Term uint64
	Log  []Entry
	// Mutant is a mistake to make. Zero: none.
	Mutant Mutant
}

// filled is the Config with its zeros replaced.
func (c Config) filled() Config {
	if c.ElectionMin == 0 {
		c.ElectionMin = 150 * time.Millisecond
	}
	if c.ElectionMax == 0 {
		c.ElectionMax = 2 * c.ElectionMin
	}
	c.ElectionMax = max(c.ElectionMax, c.ElectionMin)
	if c.Heartbeat == 0 {
		c.Heartbeat = c.ElectionMin / 2
	}
	if c.Batch == 0 {
		c.Batch = 64
	}
	c.Disregard = c.Disregard || c.Lease > 0
	return c
}
