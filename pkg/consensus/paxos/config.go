package paxos

import "time"

// Config configures a Replica. The zero value suits networks with delays of a few
// tens of milliseconds.
type Config struct {
	// Timeout is how long a replica waits to hear from a leader before it tries to
	// lead. Each wait is extended by a random fraction of Timeout, so that two
	// replicas seldom try at the same time (PMMC §3). Zero: 150 ms.
	Timeout time.Duration
	// Heartbeat is how often a leader sends heartbeats, and resends what has not
	// been accepted. Zero: a third of Timeout.
	Heartbeat time.Duration
	// Window is how many undecided slots a leader may have (PMMC's WINDOW);
	// further commands wait. Zero: no bound.
	Window int
	// Batch is how many waiting commands go into one P2a. Zero: 1.
	Batch int
	// Snapshot is the number of deliveries after which a snapshot of the application
	// replaces the log (PML §5.5). Zero: never.
	Snapshot int
	// Eager makes the replica try to lead as soon as it boots, without waiting
	// for a Timeout.
	Eager bool
	// Mutant is a known mistake to make. Zero: none.
	Mutant Mutant
}

func (c Config) filled() Config {
	if c.Timeout == 0 {
		c.Timeout = 150 * time.Millisecond
	}
	if c.Heartbeat == 0 {
		c.Heartbeat = c.Timeout / 3
	}
	if c.Batch == 0 {
		c.Batch = 1
	}
	return c
}
