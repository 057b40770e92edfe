package pbft

import (
	"fmt"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Place says which batch of requests is meant for a sequence number in a view:
// v, n and d of the paper.
type Place struct {
	View, Seq uint64
	Digest    consensus.Digest
}

// String is short: v0 n7 3fa2c81e.
func (p Place) String() string { return fmt.Sprintf("v%d n%d %v", p.View, p.Seq, p.Digest) }

// The messages of the normal case (§4.2). Each is signed by its sender.
type (
	// PrePrepare is the primary's proposal. Its signature covers only the place. The
	// requests are attached, and any replica can check them against the digest.
	PrePrepare struct {
		Place
		Requests  []any
		Signature sim.Signature
	}
	// Prepare is a backup's agreement to a pre-prepare.
	Prepare struct {
		Place
		Signature sim.Signature
	}
	// Commit says that the sender has prepared the batch.
	Commit struct {
		Place
		Signature sim.Signature
	}
)

// Checkpoint says what the sender's state is after that sequence number (§4.3);
// its view is 0.
type Checkpoint struct {
	Place
	Signature sim.Signature
}

// The messages of a view change (§4.4).
type (
	// ViewChange asks for the view, and says what must not be lost: the last
	// stable checkpoint with its proof (C), and what was prepared after it (P).
	ViewChange struct {
		View, Stable uint64
		Proof        []Checkpoint
		Prepared     []Certificate
		Signature    sim.Signature
	}
	// NewView begins a view: the view changes that allow it (V), and the
	// pre-prepares that follow from them (O).
	NewView struct {
		View        uint64
		ViewChanges []ViewChange
		PrePrepares []PrePrepare
		Signature   sim.Signature
	}
	// Certificate proves that a batch was prepared. It holds a pre-prepare, and
	// matching prepares from enough backups to form a quorum with the primary.
	Certificate struct {
		PrePrepare PrePrepare
		Prepares   []Prepare
	}
)

// The messages by which a replica gets what it has missed (Castro 2001).
type (
	// Status says what a replica has.
	Status struct{ View, Stable, Executed uint64 }
	// Decision proves what was decided: a pre-prepare and a quorum of commits.
	Decision struct {
		PrePrepare PrePrepare
		Commits    []Commit
	}
	// State is a stable checkpoint: its proof, and the state itself.
	State struct {
		Proof []Checkpoint
		Image Image
	}
	// Image is the state after a sequence number. Its digest is the
	// checkpoint's.
	Image struct {
		Seq, Delivered uint64
		Application    any
	}
)

func init() {
	sim.Messages(PrePrepare{}, Prepare{}, Commit{}, Checkpoint{}, ViewChange{}, NewView{}, Certificate{}, Claim{}, Status{}, Decision{}, State{}, Image{})
}

// String leaves the signature out.
func (m PrePrepare) String() string { return fmt.Sprintf("%v: %v", m.Place, m.Requests) }

// String says what was prepared, without its proofs.
func (m ViewChange) String() string {
	prepared := []Place{}
	for _, c := range m.Prepared {
		prepared = append(prepared, c.PrePrepare.Place)
	}
	return fmt.Sprintf("to v%d, stable n%d, prepared %v", m.View, m.Stable, prepared)
}

// String names the replicas that wanted the view, and what is proposed again.
func (m NewView) String() string {
	var by []sim.ID
	for _, v := range m.ViewChanges {
		by = append(by, v.Signature.Signer())
	}
	return fmt.Sprintf("v%d, wanted by %v, begins with %v", m.View, by, m.PrePrepares)
}

// String leaves the proof out.
func (m Decision) String() string { return m.PrePrepare.String() }

// String leaves the proof out.
func (m State) String() string {
	return fmt.Sprintf("after n%d: %+v", m.Image.Seq, m.Image.Application)
}
