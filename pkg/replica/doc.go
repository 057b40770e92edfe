// Package replica has data types on which replicas can agree without waiting for
// each other, and the tools to make an operation take effect exactly once.
//
// Conflict-free replicated data types (Shapiro, Preguiça, Baquero and Zawirski 2011)
// come in two kinds. With the state-based ones ([GCounter], [PNCounter], [ORSet],
// [LWWMap]), replicas send each other their whole state and Merge it. Merge is
// commutative, associative and idempotent, so neither order nor duplicates matter. A
// [StateReplica] works this way. With the operation-based ones ([Tally], [TagSet],
// and LWWMap again), replicas send each other their operations. Concurrent
// operations commute, and each must be delivered exactly once, in causal order. An
// [OpReplica] works this way, using a [Causal] buffer.
//
// Commands that are not idempotent, such as a deposit, can be repeated safely if
// their receiver keeps a [Table] of what it has done. An [Outbox] sends at least
// once; with an [Inbox] at the other end, each message takes effect exactly once.
//
// All values are data: methods that change one return a new one, and equal
// histories give equal values, to the byte.
package replica
