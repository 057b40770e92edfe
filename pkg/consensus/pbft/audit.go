package pbft

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/sim"
)

// archiveMessage puts a signed message into the archive.
func (r *Replica) archiveMessage(m signed) {
	if r.c.Archive {
		r.archive = append(r.archive, consensus.Statement{Content: m.content(), Signature: m.by()})
	}
}

// Archive returns the signed messages that the replica has seen from others, if
// Config.Archive is set.
func (r *Replica) Archive() []consensus.Statement { return r.archive }

// Audit compares the archives of replicas, and convicts every replica that has
// signed two conflicting statements, with one piece of evidence each. If two honest
// replicas have decided different batches, it convicts every replica that was in
// both quorums, at least 2q − n (Sheng et al., BFT Protocol Forensics, 2021). An
// honest replica is never convicted, unless a crash made it forget what it had
// signed.
func Audit(archives ...[]consensus.Statement) []consensus.Evidence {
	a := auditor{first: map[said]consensus.Statement{}}
	for _, archive := range archives {
		for _, s := range archive {
			if by := s.Signature.Signer(); sim.Verify(by, s.Content, s.Signature) {
				a.hear(by, s)
			}
		}
	}
	for _, c := range a.claims {
		a.compare(c)
	}
	slices.SortStableFunc(a.found, func(x, y consensus.Evidence) int { return cmp.Compare(x.Culprit, y.Culprit) })
	return slices.CompactFunc(a.found, func(x, y consensus.Evidence) bool { return x.Culprit == y.Culprit })
}

// auditor sorts statements.
type auditor struct {
	first   map[said]consensus.Statement
	commits []consensus.Statement
	claims  []consensus.Statement
	found   []consensus.Evidence
}

// said identifies a statement that a correct replica signs at most once.
type said struct {
	by        sim.ID
	kind      string
	view, seq uint64
}

// hear compares a statement with the earlier ones of its signer.
func (a *auditor) hear(by sim.ID, s consensus.Statement) {
	if _, ok := s.Content.(Claim); ok {
		a.claims = append(a.claims, s)
	}
	v, ok := s.Content.(vote)
	if !ok {
		return
	}
	p := v.place()
	key := said{by, fmt.Sprintf("%T", v)[len("pbft."):], p.View, p.Seq}
	before, known := a.first[key]
	if !known {
		a.first[key] = s
		if _, ok := v.(Commit); ok {
			a.commits = append(a.commits, s)
		}
	} else if q := before.Content.(vote).place(); p != q {
		a.convict(by, before, s, fmt.Sprintf("it has signed %s(%v) and %s(%v)", key.kind, q, key.kind, p))
	}
}

// compare looks for a commit that the signer of a view change has left out of it.
func (a *auditor) compare(claim consensus.Statement) {
	by, c := claim.Signature.Signer(), claim.Content.(Claim)
	for _, s := range a.commits {
		p := s.Content.(Commit).Place
		knows := slices.ContainsFunc(c.Prepared, func(q Place) bool { return q.Seq == p.Seq && q.View >= p.View })
		if s.Signature.Signer() == by && p.View < c.View && p.Seq > c.Stable && !knows {
			a.convict(by, s, claim, fmt.Sprintf("it has signed Commit(%v), but left that batch out when it asked for view %d", p, c.View))
		}
	}
}

func (a *auditor) convict(by sim.ID, first, second consensus.Statement, why string) {
	a.found = append(a.found, consensus.Evidence{Culprit: by, First: first, Second: second, Why: why})
}
