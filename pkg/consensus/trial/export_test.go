package trial

import "testing"

// WithoutRareVariants makes Search use only its common portfolio until the test ends.
func WithoutRareVariants(t testing.TB) {
	all := rare
	rare = nil
	t.Cleanup(func() { rare = all })
}

// WithMostBudget makes SearchAll stop raising timers and faults at n until the test ends.
func WithMostBudget(t testing.TB, n int) {
	before := mostBudget
	mostBudget = n
	t.Cleanup(func() { mostBudget = before })
}
