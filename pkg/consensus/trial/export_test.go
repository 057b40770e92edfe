package trial

import (
	"cmp"
	"testing"

	"github.com/faultline-go/faultline/pkg/explore"
)

// WithoutRareVariants makes Search use only its common portfolio until the test ends.
func WithoutRareVariants(t testing.TB) {
	all := rare
	rare = nil
	t.Cleanup(func() { rare = all })
}

// SearchWithin searches all runs within the bounds, as package simtest does. It takes the
// numbers of timers, duplicates and crashes from faults.
func SearchWithin(t testing.TB, s Service, b Bounds, faults explore.Space) (explore.Verdict, error) {
	return States(t.Context(), s, b, func(space *explore.Space) {
		space.Timers, space.Duplicates = cmp.Or(faults.Timers, explore.None), faults.Duplicates
		space.Crashes, space.Restarts = faults.Crashes, faults.Crashes
	})
}
