package paxos

import (
	"fmt"

	"github.com/faultline-go/faultline/pkg/sim"
)

// The messages of phase 1, in which a leader asks for promises and learns what
// has been accepted (PMMC §2.2, §2.3).
type (
	// P1a asks for a promise, and for what was accepted from Slot on.
	P1a struct {
		Ballot Ballot
		Slot   uint64
	}
	// P1b is the promise, with the pvalues accepted so far. Slots up to Base
	// are decided; the acceptor keeps their outcome in a snapshot, and none of
	// their pvalues.
	P1b struct {
		Ballot   Ballot
		Base     uint64
		Accepted []PValue
	}
)

// PValue is a command accepted for a slot under a ballot. A nil Command is a
// no-op, which fills a gap.
type PValue struct {
	Ballot  Ballot
	Slot    uint64
	Command any
}

// The messages of phase 2, in which a leader has commands accepted.
type (
	// P2a asks an acceptor to accept commands for Slot, Slot+1 and so on. It also
	// says that all slots up to Decided are decided, which saves a message for each
	// decision.
	P2a struct {
		Ballot   Ballot
		Slot     uint64
		Commands []any
		Decided  uint64
	}
	// P2b says that Count commands from Slot on are accepted under the ballot.
	P2b struct {
		Ballot Ballot
		Slot   uint64
		Count  uint64
	}
)

// Preempted refuses a request, and names the higher ballot that the acceptor has
// promised. It is a separate message type, so that a refusal of one attempt cannot
// be mistaken for a promise to a later attempt of the same process.
type Preempted struct{ Ballot Ballot }

// Heartbeat says that the leader is alive, and which slots are decided.
type Heartbeat struct {
	Ballot  Ballot
	Decided uint64
}

// Confirm asks whether the ballot is still the highest, and Confirmed answers that
// it is. A read needs a quorum of such answers.
type (
	Confirm struct {
		Ballot Ballot
		Round  uint64
	}
	Confirmed struct {
		Ballot Ballot
		Round  uint64
	}
)

// Learn asks for the decisions from Slot on. The answer is Learned, or an Image if a
// snapshot has replaced them.
type (
	Learn   struct{ Slot uint64 }
	Learned struct {
		Slot     uint64
		Commands []any
	}
	// Image is a snapshot of the application after the decisions up to Slot.
	Image struct {
		Slot  uint64
		State any
	}
)

func init() {
	sim.Messages(Ballot{}, P1a{}, P1b{}, PValue{}, P2a{}, P2b{}, Preempted{}, Heartbeat{}, Confirm{}, Confirmed{}, Learn{}, Learned{}, Image{})
	sim.Messages(Prepare{}, Promise{}, Proposal{}, Accept{}, Accepted{}, Refuse{}, Chosen{}, Propose{}, memory{})
}

// Ballot numbers an attempt to decide: a round number and, to make it unique,
// the process whose attempt it is (PMS §2.2: different proposers choose from
// disjoint sets of numbers). The zero Ballot is below all others.
type Ballot struct {
	Number uint64
	Node   sim.ID
}

// Less orders ballots by number, then by process.
func (b Ballot) Less(other Ballot) bool {
	if b.Number != other.Number {
		return b.Number < other.Number
	}
	return b.Node < other.Node
}

// String writes a ballot as 3.1: number 3 of process 1.
func (b Ballot) String() string { return fmt.Sprintf("%d.%d", b.Number, b.Node) }

// Majority is how many of n acceptors a quorum needs, so that any two quorums
// have one in common.
func Majority(n int) int { return n/2 + 1 }
