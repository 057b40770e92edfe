// Package register has replicated registers: a value under a key, copies of it
// on several servers, and clients that read and write it. They differ in what
// they give up under a partition.
//
//   - [Atomic] keeps every history linearizable and answers while a majority
//     can be reached (Attiya, Bar-Noy & Dolev 1995; several writers: Lynch &
//     Shvartsman 1997). In terms of the CAP theorem it is CP.
//   - [Dynamo] always answers, from one copy if need be; the last writer wins,
//     and hinted hand-off and read repair bring the copies together again
//     (DeCandia et al. 2007). It is AP.
//   - [Quorum] waits for R of N copies to read and for W to write and does no
//     more, the model of Bailis et al. 2012 (PBS).
//
// Each is a sim.Node that holds a copy and serves any client that sends it a
// [Get] or a [Put]; [NewClient] makes such a client, and [History] reads what
// the clients saw, for pkg/check. A [Teller] is a bank on top of either.
package register
