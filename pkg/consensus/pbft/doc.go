// Package pbft is Practical Byzantine Fault Tolerance (Castro and Liskov, OSDI
// 1999). The comments cite that paper's sections and use its terms. A [Replica] is a
// consensus.Log that stays consistent and makes progress while f of n = 3f + 1
// replicas lie. Its clients are consensus.QuorumClients.
//
//	how requests are ordered              §4.2   normal.go
//	checkpoints, and how to catch up      §4.3   checkpoint.go
//	how a primary is replaced             §4.4   viewchange.go
//	what signatures prove                        certificate.go
//
// Each rule that is easy to get wrong has its own function, and mutants.go has a
// wrong version of it. A [Traitor] is a replica that lies, and [Audit] identifies
// the liars when there were too many. Catching up follows Castro's thesis (2001).
//
// As in the paper, a replica keeps nothing on a disk. One that crashes forgets what
// it has signed, and counts among the f.
package pbft
