// Package nakamoto is the consensus of Bitcoin: S. Nakamoto, "Bitcoin: A
// Peer-to-Peer Electronic Cash System", 2008. Miners race to find blocks, each of
// which names the one before it. Blocks are flooded to all nodes, and each node
// follows the branch with the most work. No block is ever final, but the more blocks
// follow it, the less likely it is to be replaced. A [Replica] is a miner or a
// relay, and a consensus.Log whose entries are delivered once they are Config.Depth
// deep.
//
// Proof of work is idealised. A miner finds a block when its timer fires, after
// an exponential time with the mean difficulty / power, as with hashing. No
// node, attackers included, makes blocks in any other way. Hashes name blocks;
// collisions do not happen.
//
// The guarantees hold with high probability if delays are short compared with the
// time between blocks, and if attackers have less than half of the hash power. If a
// block takes as long to spread as to be found, a third of the power is enough to
// overtake the honest miners ([Census] counts the blocks that they lose). A third is
// also enough to earn more than a fair share ([Threshold]). Nothing is guaranteed
// during a partition.
//
// The branch may be chosen by most work (§4 and §5, where "the longest chain" is
// the one that took the most work) or by GHOST (Y. Sompolinsky and A. Zohar,
// "Secure High-Rate Transaction Processing in Bitcoin", 2015).
//
// [Catch], [WhitePaper], [DoubleSpend], [Revenue] and [Threshold] are the closed
// formulas that the course uses. [Race] and [Pool] measure the same quantities by
// simulation.
package nakamoto
