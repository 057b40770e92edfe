// Package consensus holds what all replicated logs have in common, so that the same
// store, clients, faults and checks work with each of them.
//
// A [Log] is a protocol that decides a sequence of entries, the same on every
// replica. It hands them to the [Application] above it. That is usually a [Server],
// which answers clients and applies each of their commands to a [Machine] exactly
// once, however often the client retries (state machine replication: Lamport 1978;
// Schneider 1990). [Store], a key-value store, is such a machine.
//
// The protocols are in the packages below this one.
package consensus

import "github.com/faultline-go/faultline/pkg/sim"

// Entry is one decided position in a log.
type Entry struct {
	Index   uint64 // from 1, without gaps
	Command any    // nil for an entry that the protocol itself has added
}

// Log is one replica's part of a protocol that decides a log. As a sim.Node it
// gets the protocol's own messages and timers.
//
// Agreement: no two replicas deliver different entries at the same index. Validity:
// only proposed commands are delivered. Integrity: entries are delivered in order,
// without gaps. Each protocol has its own conditions for termination.
type Log interface {
	sim.Node
	// Propose asks for a command to be decided. True means only that this replica
	// will try. False means that it cannot, and that Leader may name one that can.
	Propose(env sim.Env, command any) bool
	// Leader is the replica to ask, as far as this one knows.
	Leader() (id sim.ID, known bool)
}

// Application is what a log hands its entries to.
type Application interface {
	// Deliver is called with every entry, in order. After a restart it is
	// called again for the entries after the latest snapshot.
	Deliver(env sim.Env, e Entry)
	// Snapshot is the state after the entries delivered so far: a value that a
	// message can hold.
	Snapshot() any
	// Restore replaces the state by that of a snapshot.
	Restore(env sim.Env, snapshot any)
}

// Reader is a Log that can serve a read without adding an entry for it.
type Reader interface {
	// Read asks for a call of Readable, with the same token, once the application's
	// state includes everything that was decided before now. It returns false if
	// this replica cannot tell when that is.
	Read(env sim.Env, token uint64) bool
}

// Divided is a Log that splits the leader's job: one replica accepts updates, and
// another answers queries.
type Divided interface {
	// Reads returns the replica that answers queries without using the log, as far
	// as this replica knows.
	Reads() (id sim.ID, known bool)
	// Answers says whether this replica answers the clients whose commands it
	// delivers now, wherever they were proposed. If not, it answers none.
	Answers() bool
}

// ReadApplication is an Application that makes use of a Reader.
type ReadApplication interface {
	Application
	// Readable says that the read of that token may be answered from the
	// state as it is now, or, if ok is false, that the client must ask again.
	Readable(env sim.Env, token uint64, ok bool)
}

// Machine is a deterministic state machine: what is replicated.
type Machine interface {
	// Apply applies a command and returns its answer.
	Apply(command any) (answer any)
	// Query answers a command that changes nothing; false: it may change
	// something.
	Query(command any) (answer any, readOnly bool)
	Snapshot() any
	Restore(snapshot any)
}
