// Package tendermint is Tendermint, to be read beside Buchman, Kwon and
// Milosevic, "The latest gossip on BFT consensus" (2018): names, states and
// rules are those of its Algorithm 1, whose lines the comments cite. Start with
// [New]; a [Replica] is a consensus.Log.
//
//	rounds, timeouts, the rules   Algorithm 1          algorithm.go
//	what was heard, and evidence  the message log      book.go
//	gossip                        §2.1, §3.1           gossip.go
//	the state, and what is on disk                     replica.go
//	who is to blame for a fork                         audit.go
//	processes that lie                                 attack.go
//	one rule wrong at a time                           mutants.go
//
// The paper leaves some things open. Here, a height begins only when a command is
// waiting, so an idle service sends nothing. A process considers a value valid once
// it has received all of the value's commands from the clients themselves; a client
// sends to all processes (consensus.QuorumClient). The paper assumes that gossip
// eventually brings every message to all correct processes; here, a process asks for
// what it may have missed. In a round without faults no process has to ask, and a
// decision takes (n − 1)(2n + 1) messages: one proposal and each process's two
// votes, sent to all others. The proposer is process (height + round) mod n.
package tendermint
