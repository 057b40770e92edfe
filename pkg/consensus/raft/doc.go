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
//	reads that bypass the log   thesis §6.4                 read.go
//
// Each rule that is easy to get wrong has its own function, and mutants.go has a
// wrong version of it.
//
// This implementation differs from Figure 2 in a few ways. It uses messages instead
// of remote calls, so a reply says what it answers (Index, Round). A leader sends
// entries without waiting for earlier ones to be acknowledged (thesis §10.2.1), and
// uses its empty heartbeats to find out what was lost. A follower that rejects
// entries says where the logs may still agree (end of §5.3). A snapshot is sent as a
// single message. The receiver of a message knows its sender, which replaces
// candidateId and leaderId.
package raft
