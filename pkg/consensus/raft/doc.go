// Package raft is Raft, to be read beside Ongaro and Ousterhout, "In Search of
// an Understandable Consensus Algorithm" (extended version, 2014), and
// Ongaro's thesis, "Consensus: Bridging Theory and Practice" (2014). Sections
// of the paper are cited as §5.1, those of the thesis as thesis §9.6. Start
// with [New]; a [Replica] is a consensus.Log.
//
//	elections, pre-vote         §5.2, §5.4.1, thesis §9.6   election.go
//	replication, commitment     §5.3, §5.4.2                replication.go
//	the log, what is on disk    Figure 2                    log.go
//	snapshots                   §7                          snapshot.go
//	membership, joint consensus §6, thesis §4.3             membership.go
//	single-server changes       thesis §4.1                 membership.go
//	reads past the log          thesis §6.4                 read.go
//
// Each decision that is easily got wrong is a function of its own, and mutants.go
// has a wrong version of it.
//
// What differs from Figure 2, and why: messages take the place of calls, so
// that a reply says what it replies to (Index, Round) instead of coming back
// to the caller; a leader sends entries without waiting for the answer to the
// earlier ones (thesis §10.2.1), and heartbeats, which are empty, find out
// what was lost; a follower that refuses says where the logs may agree (end of
// §5.3); a snapshot is one message. Who sent a message is known from its
// channel, which stands for candidateId and leaderId.
package raft
