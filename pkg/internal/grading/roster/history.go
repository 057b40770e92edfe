package roster

import (
	"cmp"
	"slices"

	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
)

// Change is a line in the history of a roster. A student whose row is edited is removed and added.
type Change struct {
	// Version counts the different rosters that runs have seen. It is 0 in a line written by hand.
	Version int
	Removed bool
	rules.Identity
}

// Changes lists the changes of a roster in order.
type Changes []Change

// versions returns each roster that there has been. Somebody who was removed without having
// been added is on a roster of their own, before the others.
func (h Changes) versions() (rosters [][]rules.Identity) {
	var present []rules.Identity
	h = slices.SortedStableFunc(slices.Values(h), func(a, b Change) int { return cmp.Compare(a.Version, b.Version) })
	for i, c := range h {
		if !c.Removed {
			present = append(present, c.Identity)
		} else if at := slices.Index(present, c.Identity); at >= 0 {
			present = slices.Delete(present, at, at+1)
		} else {
			rosters = slices.Insert(rosters, 0, []rules.Identity{c.Identity})
		}
		if i == len(h)-1 || h[i+1].Version != c.Version {
			rosters = append(rosters, slices.Clone(present))
		}
	}
	return rosters
}

// Until returns the history with the changes that lead to a roster.
func (h Changes) Until(roster []rules.Identity) Changes {
	var last []rules.Identity
	if versions := h.versions(); versions != nil {
		last = versions[len(versions)-1]
	}
	version := 1
	for _, c := range h {
		version = max(version, c.Version+1)
	}
	h = slices.Clip(h)
	for _, who := range without(last, roster) {
		h = append(h, Change{version, true, who})
	}
	for _, who := range without(roster, last) {
		h = append(h, Change{version, false, who})
	}
	return h
}

func without(list, others []rules.Identity) (rest []rules.Identity) {
	count := map[rules.Identity]int{}
	for _, who := range others {
		count[who]++
	}
	for _, who := range list {
		if count[who]--; count[who] < 0 {
			rest = append(rest, who)
		}
	}
	return rest
}
