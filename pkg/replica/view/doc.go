// Package view decides which servers replicate, and in what order. A [Master]
// watches them, and gives the live ones a new [View] when a server falls silent or
// comes back. It is the master of van Renesse and Schneider, Chain Replication for
// Supporting High Throughput and Availability (OSDI 2004), called CR here, and the
// view service of primary-backup.
//
// The paper assumes that servers fail by halting and that the master detects this
// perfectly. No master can do that on a network that loses and delays messages, so
// this one may mistake a slow server for a dead one. Two fences make that harmless.
// Views are numbered, and servers ignore messages from other views. And a server
// answers queries only while it holds a lease, and the master waits for the lease to
// expire before it replaces the server.
//
// Two assumptions remain. There is one master, which may crash but restarts with its
// disk. And clock drift is smaller than the margin by which the lease is shorter
// than the master's timeout, a fifth by default.
//
// A [Member] is a server's part of this; [History] is what it has on disk.
package view
