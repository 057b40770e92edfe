// Package paxos implements three variants of Paxos.
//
// [Single] agrees on one value. It follows Lamport, Paxos Made Simple (2001), called
// PMS here, and uses its terms: proposers, acceptors, learners; prepare and accept
// requests.
//
// [Replica] is a consensus.Log: Multi-Paxos with a stable leader. It follows van
// Renesse and Altinbuken, Paxos Made Moderately Complex (2015), called PMMC here,
// and uses its terms: ballots, slots, pvalues, p1a … p2b. That paper leaves out
// stable storage, catching up and snapshots. These follow Chandra, Griesemer and
// Redstone, Paxos Made Live (2007), called PML here.
//
// [Fast] agrees on one value in two message delays, provided that proposals do not
// collide. It follows Lamport, Fast Paxos (2006).
package paxos
