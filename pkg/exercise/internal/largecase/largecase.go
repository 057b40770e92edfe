// Package largecase says how large the large cases of the exercises are, and which runs of
// a check play them. They catch solutions that remember only a limited number of things.
package largecase

// Size is the number of votes, entries, blocks or other things in a large case. It does not
// fit into a byte. It is a multiple of four, so that four validators that take turns have
// the same proposer again after Size rounds.
const Size = 260

// In reports whether the run with this seed plays a large case. Because these cases are
// slow, only one of so many runs with consecutive seeds does.
func In(seed, runs uint64) bool { return seed%runs == 0 }
