// Package detector is the failure detectors of the literature: how one process
// comes to suspect that another has crashed, and how good its suspicions are.
//
// With heartbeats, start with [Heart], which sends them, and [Monitor], which
// judges them by a [Rule]: a plain [Timeout], Chen's [NFDS] for synchronised
// clocks and [NFDE], which learns when heartbeats are due, or the [Accrual]
// detector, whose suspicion is a number, φ. A [Member] is heart and monitor in
// one. With probes, [SWIM] is a whole membership protocol, with suspicion, and
// with Lifeguard for members that are slow themselves.
//
// A Monitor and a SWIM output [Suspect] and [Trust]. From these, [QualityOf]
// computes the quality of service that Chen, Toueg and Aguilera define: how often
// mistakes recur, how long they last, and what share of the time the detector is
// right. [DetectionOf] measures how long a crash goes unnoticed. [Judge] checks a
// whole group for the completeness and accuracy of Chandra and Toueg (1996).
package detector
