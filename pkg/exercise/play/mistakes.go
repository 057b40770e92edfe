package play

import (
	"cmp"
	"slices"

	"github.com/faultline-go/faultline/pkg/exercise"
)

// Rarest sorts mistakes by the number of checks in which they show. Students who
// run one check alone have mostly passed those before it.
//
// Deprecated: Use [slices.Concat]. A hint now needs an exact match, so mistakes need no sorting.
func Rarest(lists ...[]exercise.Mistake) []exercise.Mistake {
	all := slices.Concat(lists...)
	slices.SortStableFunc(all, func(a, b exercise.Mistake) int { return cmp.Compare(len(a.Shows), len(b.Shows)) })
	return all
}
