package pbft

import (
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

// Mutant is a mistake that people make with PBFT, built in to see whether the
// checks find it. It replaces one rule of the protocol by a wrong one.
type Mutant int

// The mutants; Right makes no mistake.
const (
	Right Mutant = iota
	// SmallQuorum uses a quorum that is one replica too small: 2f of 3f + 1.
	SmallQuorum
	// ForgetsPrepared leaves what it has prepared out of its view changes.
	ForgetsPrepared
	// TrustsCertificates does not check the proofs in view changes.
	TrustsCertificates
	// TrustsNewView does not check that a new view follows from its view changes.
	TrustsNewView
	// AnyCertificate proposes again what was prepared in the lowest view.
	AnyCertificate
	// TrustsCheckpoint takes the word of one replica for a checkpoint.
	TrustsCheckpoint
	// MixesDigests counts votes for different batches together.
	MixesDigests
	// SkipsCommit executes what is prepared.
	SkipsCommit
	// BelievesPrimary accepts requests as genuine on the primary's word.
	BelievesPrimary
	// StaysLoyal never asks for a view change.
	StaysLoyal
	// HurriesOn gives every view the same timeout.
	HurriesOn
)

// rules are the decisions that a mutant can get wrong. The right version of each is
// the function of that name, next to the code that follows it.
type rules struct {
	authentic       func(*Replica, *slot) bool
	samePlace       func(a, b Place) bool
	committedLocal  func(quorum bool) bool
	checkpointProof func(quorum int) int
	viewTimeout     func(*Replica, sim.Env)
	nextPatience    func(time.Duration) time.Duration
	mustReport      func(Certificate) bool
	prepared        func(*Replica, Certificate) bool
	supersedes      func(view, best uint64) bool
	sameProposals   func(a, b []PrePrepare) bool
}

// rules are the right ones, but for the one that the Config's mutant replaces.
// Where the mistake is a wrong number, it is in the Config.
func (c *Config) rules() rules {
	r := rules{
		authentic: (*Replica).authentic, samePlace: samePlace, committedLocal: committedLocal,
		checkpointProof: checkpointProof, viewTimeout: (*Replica).viewTimeout, nextPatience: nextPatience,
		mustReport: mustReport, prepared: (*Replica).prepared, supersedes: supersedes, sameProposals: sameProposals,
	}
	switch c.Mutant {
	case SmallQuorum:
		c.Quorum--
	case ForgetsPrepared:
		r.mustReport = func(Certificate) bool { return false }
	case TrustsCertificates:
		r.prepared = func(*Replica, Certificate) bool { return true }
	case TrustsNewView:
		r.sameProposals = func(_, _ []PrePrepare) bool { return true }
	case AnyCertificate:
		r.supersedes = func(view, best uint64) bool { return view < best }
	case TrustsCheckpoint:
		r.checkpointProof = func(int) int { return 1 }
	case MixesDigests:
		r.samePlace = func(a, b Place) bool { return a.View == b.View }
	case SkipsCommit:
		r.committedLocal = func(bool) bool { return true }
	case BelievesPrimary:
		r.authentic = func(*Replica, *slot) bool { return true }
	case StaysLoyal:
		r.viewTimeout = func(*Replica, sim.Env) {}
	case HurriesOn:
		r.nextPatience = func(patience time.Duration) time.Duration { return patience }
	}
	return r
}
