package paxos

import (
	"slices"

	"github.com/faultline-go/faultline/pkg/sim"
)

// Mutant is a mistake that people make with Paxos, built in to see whether the
// checks find it. It replaces one rule of the protocol by a wrong one.
type Mutant int

// The mutants; Right makes no mistake. Single can make those from ForgetsPromise
// to MixesBallots.
const (
	Right Mutant = iota
	// ReusesBallot counts its ballots in memory, and begins at 1 after a restart.
	ReusesBallot
	// ForgetsPromise does not write promises to its disk.
	ForgetsPromise
	// ForgetsAcceptance does not write to its disk what it accepts.
	ForgetsAcceptance
	// AnswersBeforeSync says that it has accepted what its disk may still lose.
	AnswersBeforeSync
	// ForgetsReproposal proposes its own commands, whatever was accepted before.
	ForgetsReproposal
	// ReproposesAny proposes the last command reported, whatever its ballot.
	ReproposesAny
	// HalfQuorum treats half of the acceptors as a quorum.
	HalfQuorum
	// AcceptsBelowPromise accepts under a ballot lower than it has promised.
	AcceptsBelowPromise
	// MixesBallots counts acceptances of different ballots together. Single only.
	MixesBallots
	// DeliversGaps delivers a decision although an earlier one is missing.
	DeliversGaps
	// TrustsOldAcceptance treats what it accepted under any ballot as the decision.
	TrustsOldAcceptance
	// ForgetsBase puts no-ops into decided slots that others keep in a snapshot.
	ForgetsBase
	// ReadsUnconfirmed answers reads without asking whether it still leads.
	ReadsUnconfirmed
	// ReadsUnsettled answers reads before what it found in phase 1 is decided.
	ReadsUnsettled
	// RefusesByPromise refuses a P1a with a P1b that holds the ballot promised
	// and nothing else. If that is a later ballot of the same process, the
	// refusal looks like a promise from an acceptor that has accepted nothing.
	// This was a mistake in this package, until a storm found it.
	RefusesByPromise
	// LeavesGaps does not fill slots of which no acceptor knew anything.
	LeavesGaps
)

// rules are the decisions that a mutant can get wrong. The right version of each is
// the function of that name, next to the code that follows it.
type rules struct {
	lastNumber   func(promised Ballot) uint64
	mustStore    func(promiseOrAcceptance any) bool
	sync         func(sim.Disk)
	refusal      func(promised Ballot, base uint64) any
	quorum       func(n int) int
	accepts      func(b, promised Ballot) bool
	supersedes   func(reported, best Ballot) bool
	sameProposal func(a, b Ballot) bool
	isDecision   func(accepted, leader Ballot) bool
	decidedBase  func(P1b) uint64
	mustPropose  func(accepted bool) bool
	nextDecision func(undelivered []slot) int
	isConfirmed  func(heard []uint64, round uint64, quorum int) bool
	readSlot     func(settled, delivered uint64) uint64
}

// rules are the right ones, but for the one that the mutant replaces.
func (m Mutant) rules() rules {
	r := rules{
		lastNumber: lastNumber, mustStore: mustStore, sync: sim.Disk.Sync, refusal: refusal, quorum: Majority,
		accepts: accepts, supersedes: supersedes, sameProposal: sameProposal, isDecision: isDecision,
		decidedBase: decidedBase, mustPropose: mustPropose, nextDecision: nextDecision,
		isConfirmed: isConfirmed, readSlot: readSlot,
	}
	switch m {
	case ReusesBallot:
		r.lastNumber = func(Ballot) uint64 { return 0 }
	case ForgetsPromise:
		r.mustStore = func(what any) bool { _, promise := what.(Ballot); return !promise }
	case ForgetsAcceptance:
		r.mustStore = func(what any) bool { _, promise := what.(Ballot); return promise }
	case AnswersBeforeSync:
		r.sync = func(sim.Disk) {}
	case ForgetsReproposal:
		r.supersedes = func(_, _ Ballot) bool { return false }
	case ReproposesAny:
		r.supersedes = func(reported, _ Ballot) bool { return reported != Ballot{} }
	case HalfQuorum:
		r.quorum = func(n int) int { return max(n/2, 1) }
	case AcceptsBelowPromise:
		r.accepts = func(_, _ Ballot) bool { return true }
	case MixesBallots:
		r.sameProposal = func(_, _ Ballot) bool { return true }
	case DeliversGaps:
		r.nextDecision = func(rest []slot) int { return slices.IndexFunc(rest, func(s slot) bool { return s.chosen }) }
	case TrustsOldAcceptance:
		r.isDecision = func(accepted, _ Ballot) bool { return accepted != Ballot{} }
	case ForgetsBase:
		r.decidedBase = func(P1b) uint64 { return 0 }
	case ReadsUnconfirmed:
		r.isConfirmed = func([]uint64, uint64, int) bool { return true }
	case ReadsUnsettled:
		r.readSlot = func(_, delivered uint64) uint64 { return delivered }
	case RefusesByPromise:
		r.refusal = func(promised Ballot, base uint64) any { return P1b{Ballot: promised, Base: base} }
	case LeavesGaps:
		r.mustPropose = func(accepted bool) bool { return accepted }
	}
	return r
}
