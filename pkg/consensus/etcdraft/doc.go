// Package etcdraft runs go.etcd.io/raft/v3, the Raft of etcd and of many
// others, as a replica in our world: under the same clients, faults and checks
// as pkg/consensus/raft. Start with [New]; a [Replica] is a consensus.Log.
//
// That library is a state machine without network, disk or clock: its user hands it
// messages and ticks, and does what its Ready asks for. Here the handlers of a
// sim.Node do that. They write a Ready's state to disk before they send its
// messages, and read it back after a restart.
//
// # Randomness
//
// The library draws its election timeouts from crypto/rand, which cannot be seeded.
// Replacing that source for the whole process would make runs depend on whatever
// runs beside them. So the library's own election timeout never fires. Followers and
// candidates are advanced with TickQuiesced, which counts a tick (the leases of
// CheckQuorum need that count) but never starts an election. Leaders are advanced
// with Tick, since heartbeats and CheckQuorum are not random. Our own timer starts
// elections by calling Campaign. Its length is drawn from the node's random stream
// whenever the library draws a timeout (a new term or role). It restarts whenever
// the library resets its count: on a message from the leader, a granted vote, or a
// new term or role. A test compares this with the library's own count after every
// event of a storm.
//
// One of those rules differs from the paper: a server that learns of a new term
// resets its count, even if it refuses the vote.
//
// # What is left out
//
// All servers of the world are members, and the membership never changes.
package etcdraft
