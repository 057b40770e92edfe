package explore

import (
	"iter"
	"slices"

	"github.com/faultline-go/faultline/pkg/sim"
)

// Rules confine a search, and let a caller take part in it. Packages trial and simtest set them, and
// other callers rarely need to. The zero value restricts nothing.
type Rules struct {
	Exempt    sim.Group // processes that never crash
	Permanent bool      // in a random search, a process that has crashed never restarts

	// Invariant, if not nil, is called after every event of a run of trial.Search. Its error ends the run.
	Invariant func(*sim.World) error
	// Adjust, if not nil, changes each run of a random search, after its kind has been chosen.
	Adjust func(c *sim.Config, seed uint64)
	// Passed, if not nil, sees the n-th run of a random search unless it has failed. Its error ends the search.
	Passed func(w *sim.World, n int) error
	// LongFaults lets the faults of some random runs last until the calm, also in trial.Search.
	LongFaults bool
	// MoreKinds adds kinds of runs to a random search, after its first 200. Other searches go without
	// them, because grades and published seeds depend on their runs.
	MoreKinds bool
	// Omit, if not nil, returns the faults that a random search does not inject into a seed's run.
	Omit func(seed uint64) Omission

	// Ahead, if not nil, makes a random search work for another one with the same settings. It makes
	// only the runs with these numbers, takes every abstract state for known, and has no findings.
	// PassedAhead sees those that have passed, unless they depend on earlier runs in another way.
	Ahead       iter.Seq[int]
	PassedAhead func(w *sim.World, n int, r Reach)
	// Skip, if not nil, reports whether the n-th run can be left out, because it has passed ahead and
	// reached only known states. Such a run counts in the findings' Runs, but not in their Reached.
	Skip func(n int, known map[uint64]bool) bool

	// The remaining rules apply to States.
	ReliableClients bool   // clients never crash
	MostDown        int    // how many processes may be down at the same time; 0: any number
	FreeTimer       string // a timer of the clients that does not count towards Space.Timers
}

// Reach holds the abstract states of one run, and its part of the counts in Reached.
type Reach struct {
	States   []uint64
	Answered int
	Faults   map[string]int
}

// Omission says which kinds of fault a run goes without.
type Omission struct{ Crashes, Pauses, Cuts bool }

// Spares reports whether a process is exempt from crashes.
func (r Rules) Spares(id sim.ID) bool { return slices.Contains(r.Exempt, id) }
