// Package clock covers time and order in a distributed system: logical clocks, which
// order events without reading a real clock, and protocols that synchronise real
// clocks over a network. Everything is a plain value with rules; where a protocol is
// needed there is a sim.Node as well.
//
// Order: start with [Lamport], [Vector] and [Hybrid]; a [Version] is a vector
// for the replicas of a datum. [PastOf] is what they are measured against: the
// happened-before relation of a run, found without any of them.
//
// Time: an [Exchange] of four readings is what every protocol begins with. A
// [Client] asks a [Server] as Cristian (1989) and NTP (RFC 5905) do, with a
// [Filter] that trusts the quickest exchange; a [Master] and its [Slave]s
// agree on an average as in Berkeley's TEMPO (Gusella and Zatti 1989); a
// [TrueTime] says how wrong it may be, as Spanner's (Corbett et al. 2012).
package clock
