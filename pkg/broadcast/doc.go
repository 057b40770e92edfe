// Package broadcast sends a message to all processes so that the correct ones all
// deliver the same. Each protocol tolerates worse failures than the one before.
//
//   - [BestEffort] promises it if the sender is correct.
//   - [Eager] relays what it delivers, so that a sender that crashes half way,
//     or omits some of its sends, is heard by all correct processes or by none.
//   - [Consistent] asks a quorum for an echo first, so that a sender that lies
//     cannot make two correct processes deliver different values.
//   - [Bracha] adds a second round, so that all correct processes deliver or
//     none (Bracha 1987): Byzantine reliable broadcast, for n > 3f.
//
// The names are those of Cachin, Guerraoui and Rodrigues, Introduction to
// Reliable and Secure Distributed Programming (2011), chapter 3; each protocol
// cites its algorithm there. Links must be reliable and authenticated, as the
// book's perfect links are: a lost message is resent below this layer.
//
// Say, as a request from Outside, starts a broadcast; a [Delivered] is output
// at each process that delivers. [Broken] says which of the promised
// properties a run has broken. [Traitor], [Lie] and the wrappers of pkg/sim
// are the attacks.
package broadcast
