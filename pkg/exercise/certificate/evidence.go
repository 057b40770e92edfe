package certificate

import (
	"github.com/faultline-go/faultline/pkg/exercise/internal/bft"
	"github.com/faultline-go/faultline/pkg/sim"
)

// signers returns the replicas whose votes support a certificate.
func signers(c Certificate) (ids []sim.ID) {
	for _, v := range c.Votes {
		if v == (Vote{v.From, c.View, c.Value}) {
			ids = append(ids, v.From)
		}
	}
	return bft.Distinct(ids)
}

// rank orders certificates by their views. It is 0 for one that proves nothing.
func rank(c Certificate) uint64 {
	if len(signers(c)) < bft.Quorum {
		return 0
	}
	return c.View + 1
}

// rankOf returns the rank of the best certificate that a NewView has for its value.
func rankOf(m NewView) (best uint64) {
	for _, c := range m.Changes {
		if c.View == m.View && c.Prepared.Value == m.Value {
			best = max(best, rank(c.Prepared))
		}
	}
	return best
}

// flawOf describes why no honest primary could have sent a NewView, or returns "". Any three
// of its changes may justify it.
func flawOf(m NewView, from sim.ID) string {
	var asking, allowing []sim.ID
	best := rankOf(m)
	for _, c := range m.Changes {
		if c.View != m.View {
			continue
		}
		asking = append(asking, c.From)
		if rank(c.Prepared) <= best {
			allowing = append(allowing, c.From)
		}
	}
	switch {
	case from != Leader(m.View):
		return "from a replica other than that view's primary"
	case len(bft.Distinct(asking)) < bft.Quorum:
		return "that lacks the changes of three different replicas for that view"
	case len(bft.Distinct(allowing)) < bft.Quorum:
		return "whose changes require another value"
	}
	return ""
}
