// Package hotstuff is HotStuff as a consensus.Log: Yin, Malkhi, Reiter, Golan
// Gueta and Abraham, HotStuff: BFT Consensus in the Lens of Blockchain (2019),
// with its names. Start with [New] and read beside the paper: utilities.go is
// Algorithm 1, basic.go Algorithms 2 to 4, and pacemaker.go Algorithm 5. mutants.go
// has a wrong version of each rule that is easy to get wrong.
//
// All correct replicas agree even if f replicas lie, provided that n is at least
// 3f + 1. Clients are consensus.QuorumClients. Only the leader sends messages to
// all, so the number of messages for a decision grows with n, not with its square.
// The leader uses a quorum certificate, a [QC], to prove what a quorum has voted
// for.
//
// The paper leaves some things open. View synchronisation follows Bravo, Chockler
// and Gotsman, Making Byzantine Consensus Live (2020), Figure 1. Replicas write to
// disk what they must not forget, and so survive crashes, which the paper does not
// consider. Clients send their commands to all replicas, and a replica votes only
// for commands that it has received itself, so no leader can invent one.
//
// [Equivocator], [Withholder], [Forker] and [Forger] make replicas that lie.
// [Audit] finds the liars if there were too many.
package hotstuff
