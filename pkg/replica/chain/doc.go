// Package chain is chain replication: van Renesse and Schneider, Chain
// Replication for Supporting High Throughput and Availability (OSDI 2004),
// called CR here, with its names. Updates enter at the head, are handed from
// server to server, and are answered by the tail, which also answers all
// queries: what the tail has, all have.
//
// A [Replica] is a consensus.Log. Its Hist is the sequence of updates that it
// has processed; Sent is what it has forwarded and the tail has not yet
// acknowledged. For servers i before j in the chain (CR §3.1, §3.2):
//
//	Update Propagation Invariant    Hist of j is a prefix of Hist of i
//	Inprocess Requests Invariant    Hist of i = Hist of j, then updates of Sent of i
//
// Package view has the master, and states the assumptions about it. Three things go
// beyond the paper. Links may lose and reorder messages, so servers resend Sent and
// ask for missing updates. A server syncs Hist to disk before it forwards or
// acknowledges an update, and may restart with it. And a server that joins at the
// tail (CR §3.3) gets the history in one message, while the chain waits for it.
package chain
