package hotstuff

import (
	"slices"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Algorithm 1, Utilities.

// vote is voteMsg: it signs a vote and sends it to a leader. The disk has it
// first. In a chain, a vote ends the view.
func (r *Replica) vote(env sim.Env, to sim.ID, t Type, node consensus.Digest) {
	v := Vote{t, r.curView, node, env.Sign(ballot{t, r.curView, node})}
	r.voted = t
	r.rules.save(r, env)
	if t == Generic {
		r.enter(env, r.curView+1)
	}
	r.send(env, to, v)
}

// count keeps a vote, and makes a QC when it completes a quorum of equal ones.
func (r *Replica) count(from sim.ID, v Vote) (qc QC, complete bool) {
	if v.View+1 < r.curView || !r.signed(from, v.Type, v.View, v.Node, v.Sig) {
		return QC{}, false
	}
	qc = QC{v.Type, v.View, v.Node, make([]sim.Signature, 0, r.c.Quorum)}
	for _, o := range r.votes {
		if o.Type == v.Type && o.View == v.View && o.Node == v.Node {
			if o.Sig == v.Sig {
				return QC{}, false
			}
			qc.Sigs = append(qc.Sigs, o.Sig)
		}
	}
	r.votes, qc.Sigs = append(r.votes, v), append(qc.Sigs, v.Sig)
	return qc, len(qc.Sigs) == r.c.Quorum
}

// signed says whether the signature is a replica's vote for a node. Clients can
// sign, too.
func (r *Replica) signed(by sim.ID, t Type, view uint64, node consensus.Digest, s sim.Signature) bool {
	return int(by) < r.n && sim.Verify(by, ballot{t, view, node}, s)
}

// valid says whether a quorum has signed a certificate. The root's has no
// signatures, and one that this replica has accepted before need not be checked
// again.
func (r *Replica) valid(qc QC) bool {
	if qc.View == 0 {
		return qc.Node == 0
	}
	return qc.says(r.prepareQC) || qc.says(r.lockedQC) || r.rules.hasQuorum(r, qc)
}

// hasQuorum counts the replicas that have signed a certificate.
func (r *Replica) hasQuorum(qc QC) bool {
	signers := make([]sim.ID, 0, r.n)
	for _, s := range qc.Sigs {
		if !r.rules.mayCount(signers, s.Signer()) || !r.signed(s.Signer(), qc.Type, qc.View, qc.Node, s) {
			return false
		}
		signers = append(signers, s.Signer())
	}
	return len(signers) >= r.c.Quorum
}

// mayCount lets a certificate count each signer once.
func mayCount(counted []sim.ID, signer sim.ID) bool { return !slices.Contains(counted, signer) }

// safeNode says whether a replica may vote for a node. Either the node extends
// the one that the replica is locked on, which is safe. Or a quorum has
// prepared something in a later view, so that the locked node was not decided,
// which keeps the protocol live.
func (r *Replica) safeNode(node Node, qc QC) bool {
	return r.nodes.extends(node, r.lockedQC.Node) || qc.View > r.lockedQC.View
}
