package hotstuff

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Audit compares the certificates that replicas have seen, if their Configs
// keep an archive. It convicts each replica that has signed what no correct one
// signs, once and in order of their IDs: two votes of one phase and view, or a
// vote against its own lock. If two correct replicas have decided differently,
// it convicts at least 2q − n, the replicas that two quorums have in common
// (Sheng et al., BFT Protocol Forensics, 2021).
func Audit(replicas ...*Replica) []consensus.Evidence {
	nodes, votes := tree{}, []Vote{}
	for _, r := range replicas {
		maps.Copy(nodes, r.nodes)
		for _, qc := range r.archive {
			for _, s := range qc.Sigs {
				if v := (Vote{qc.Type, qc.View, qc.Node, s}); sim.Verify(s.Signer(), ballot{v.Type, v.View, v.Node}, s) {
					votes = append(votes, v)
				}
			}
		}
	}
	slices.SortFunc(votes, func(a, b Vote) int {
		return cmp.Or(cmp.Compare(a.Sig.Signer(), b.Sig.Signer()), cmp.Compare(a.View, b.View), cmp.Compare(a.Type, b.Type), cmp.Compare(a.Node, b.Node))
	})
	var guilty []consensus.Evidence
	for first := 0; first < len(votes); {
		signer, end := votes[first].Sig.Signer(), first
		for end < len(votes) && votes[end].Sig.Signer() == signer {
			end++
		}
		if e, found := against(signer, slices.Compact(votes[first:end]), nodes); found {
			guilty = append(guilty, e)
		}
		first = end
	}
	return guilty
}

// against looks for two votes of one replica that exclude each other. They are
// in the order in which a correct one casts them.
func against(signer sim.ID, votes []Vote, nodes tree) (consensus.Evidence, bool) {
	convict := func(a, b Vote, why string) (consensus.Evidence, bool) {
		return consensus.Evidence{Culprit: signer, First: a.statement(), Second: b.statement(), Why: why}, true
	}
	var lock Node
	var locked consensus.Digest
	var since Vote
	for i, v := range votes {
		if i > 0 && votes[i-1].View == v.View && votes[i-1].Type == v.Type {
			return convict(votes[i-1], v, fmt.Sprintf("it has voted for two nodes in the %v phase of view %d", v.Type, v.View))
		}
		b, known := nodes[v.Node]
		if !known {
			continue
		}
		parent, known := nodes[b.Parent]
		known = known || b.Parent == 0 // otherwise it may be of a later view than the lock
		if v.Type != PreCommit && v.Type != Commit && known && parent.View <= lock.View && b.Parent != locked {
			return convict(since, v, fmt.Sprintf("in view %d it voted against the lock that it had held since view %d", v.View, since.View))
		}
		node, at := b, v.Node
		if v.Type == Generic { // which locks what two certificates follow
			at = nodes[b.Parent].Parent
			node = nodes[at]
		}
		if (v.Type == Commit || v.Type == Generic) && node.View > lock.View {
			lock, locked, since = node, at, v
		}
	}
	return consensus.Evidence{}, false
}

// statement is what a vote signs, with its signature.
func (v Vote) statement() consensus.Statement {
	return consensus.Statement{Content: ballot{v.Type, v.View, v.Node}, Signature: v.Sig}
}
