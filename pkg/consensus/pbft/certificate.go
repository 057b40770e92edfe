package pbft

import (
	"slices"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/sim"
)

// signed is a message with its sender's signature.
type signed interface {
	content() any // what the signature covers
	by() sim.Signature
}

// vote is a signed message about one place.
type vote interface {
	signed
	place() Place
}

// Claim is the signed part of a view change: its assertions, without their proofs.
type Claim struct {
	View, Stable uint64
	Prepared     []Place
}

func (p Place) place() Place { return p }

func (m PrePrepare) content() any { return PrePrepare{Place: m.Place} }
func (m Prepare) content() any    { return Prepare{Place: m.Place} }
func (m Commit) content() any     { return Commit{Place: m.Place} }
func (m Checkpoint) content() any { return Checkpoint{Place: m.Place} }
func (m ViewChange) content() any {
	c := Claim{View: m.View, Stable: m.Stable}
	for _, p := range m.Prepared {
		c.Prepared = append(c.Prepared, p.PrePrepare.Place)
	}
	return c
}
func (m NewView) content() any { return NewView{View: m.View} }

func (m PrePrepare) by() sim.Signature { return m.Signature }
func (m Prepare) by() sim.Signature    { return m.Signature }
func (m Commit) by() sim.Signature     { return m.Signature }
func (m Checkpoint) by() sim.Signature { return m.Signature }
func (m ViewChange) by() sim.Signature { return m.Signature }
func (m NewView) by() sim.Signature    { return m.Signature }

// signer is the replica that has signed a message. False: none has.
func (r *Replica) signer(m signed) (sim.ID, bool) {
	id := m.by().Signer()
	return id, r.replica(id) && sim.Verify(id, m.content(), m.by())
}

func (r *Replica) replica(id sim.ID) bool { return id >= 0 && int(id) < r.n }

// list is what the digest of a batch covers.
type list struct{ Requests []consensus.Digest }

// digestOf is the digest of a batch.
func digestOf(requests []any) consensus.Digest {
	l := list{make([]consensus.Digest, len(requests))}
	for i, request := range requests {
		l.Requests[i] = consensus.DigestOf(request)
	}
	return consensus.DigestOf(l)
}

// genuine says whether the primary has signed a pre-prepare of these requests.
func (r *Replica) genuine(m PrePrepare) bool {
	id, ok := r.signer(m)
	return ok && id == r.primary(m.View) && digestOf(m.Requests) == m.Digest
}

// proves says whether enough different replicas, not counting the replica but, have
// signed votes for the place.
func proves[V vote](r *Replica, votes []V, about Place, need int, but sim.ID) bool {
	var by []sim.ID
	for _, v := range votes {
		if id, ok := r.signer(v); ok && v.place() == about && id != but && !slices.Contains(by, id) {
			by = append(by, id)
		}
	}
	return len(by) >= need
}

const nobody sim.ID = -1

// prepared checks the proof that a batch was prepared: the primary and a quorum
// have signed for it.
func (r *Replica) prepared(c Certificate) bool {
	return r.genuine(c.PrePrepare) && proves(r, c.Prepares, c.PrePrepare.Place, r.c.Quorum-1, r.primary(c.PrePrepare.View))
}

// committed checks the proof of a decision.
func (r *Replica) committed(d Decision) bool {
	return r.genuine(d.PrePrepare) && proves(r, d.Commits, d.PrePrepare.Place, r.c.Quorum, nobody)
}

// stableAt is the place of a checkpoint. False: the proof is not valid.
func (r *Replica) stableAt(proof []Checkpoint) (Place, bool) {
	if len(proof) == 0 {
		return Place{}, false
	}
	return proof[0].Place, proves(r, proof, proof[0].Place, r.rules.checkpointProof(r.c.Quorum), nobody)
}

// checkpointProof is how many replicas must have signed a checkpoint (§4.3).
func checkpointProof(quorum int) int { return quorum }

// addVote keeps one vote for each replica: the first one of its latest view.
func addVote[V vote](votes []V, v V) []V {
	by := v.by().Signer()
	for i, old := range votes {
		if old.by().Signer() == by {
			if old.place().View < v.place().View {
				votes[i] = v
			}
			return votes
		}
	}
	if votes == nil {
		votes = make([]V, 0, 8) // enough for most clusters
	}
	return append(votes, v)
}

// matching returns the votes for a place, if there are enough of them.
func matching[V vote](votes []V, p Place, need int, same func(a, b Place) bool) (list []V, ok bool) {
	if len(votes) < need {
		return nil, false
	}
	list = make([]V, 0, len(votes))
	for _, v := range votes {
		if same(v.place(), p) {
			list = append(list, v)
		}
	}
	return list, len(list) >= need
}

// samePlace says whether two votes count together: those for the same batch in the
// same view (§4.2).
func samePlace(a, b Place) bool { return a == b }
