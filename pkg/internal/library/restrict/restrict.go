// Package restrict lets packages trial and simtest confine the searches of package explore,
// without adding settings that only they need to its API.
package restrict

import (
	"context"
	"iter"
	"slices"

	"github.com/faultline-go/faultline/pkg/sim"
)

// Rules say what may happen in a search. The zero value restricts nothing.
type Rules struct {
	Exempt    sim.Group // processes that never crash
	Permanent bool      // in a random search, a process that has crashed never restarts

	// Invariant, if not nil, is called after every event of a run of trial.Search. Its error ends the run.
	Invariant func(*sim.World) error
	// Adjust, if not nil, changes each run of a random search, after its kind has been chosen.
	Adjust func(c *sim.Config, seed uint64)
	// Passed, if not nil, sees the n-th run of a random search unless it has failed. Its error ends the search.
	Passed func(w *sim.World, n int) error
	// LongFaults lets the faults of some random runs last until the calm.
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

	// The remaining rules apply to explore.States.
	ReliableClients bool   // clients never crash
	MostDown        int    // how many processes may be down at the same time; 0: any number
	FreeTimer       string // a timer of the clients that does not count towards Space.Timers

	// Repeated, if not nil, is where consecutive searches of the same nodes keep track of the
	// events that they have tested for determinism, so that each kind is tested only once.
	Repeated *any
}

// Reach holds the abstract states of one run, and its part of the counts in explore.Reached.
type Reach struct {
	States   []uint64
	Answered int
	Faults   map[string]int
}

// Omission says which kinds of fault a run goes without.
type Omission struct{ Crashes, Pauses, Cuts bool }

// Spares reports whether a process is exempt from crashes.
func (r Rules) Spares(id sim.ID) bool { return slices.Contains(r.Exempt, id) }

type key struct{}

// With returns a context that applies the rules to a search. Space.Symmetric must not
// exchange processes that they treat differently.
func With(ctx context.Context, r Rules) context.Context { return context.WithValue(ctx, key{}, r) }

// Of returns the rules of a context.
func Of(ctx context.Context) Rules {
	r, _ := ctx.Value(key{}).(Rules)
	return r
}

// Package trial sets these functions for package simtest. Their types mention packages of
// higher layers, so callers must assert them.
var (
	// TrialNodes is a func(trial.Service, sim.Config) func(sim.ID) sim.Node. It returns the
	// servers and clients of a schedule.
	TrialNodes any
	// TrialStates is a func(context.Context, trial.Service, trial.Bounds, func(*explore.Space))
	// (explore.Verdict, error). It searches all runs within the bounds, after the last argument
	// has adjusted the Space.
	TrialStates any
	// TrialStretch is a func(s *trial.Service, faults, waits time.Duration). It lets the faults end
	// at another time than trial.Calm, and stretches the deadlines by the longer of the two times.
	TrialStretch any
)

// Story, which package explore sets, is explore.Story, or explore.TimedStory if timed is true. If
// invariant is not nil, Story calls it after every event, and calls holds only to confirm a violation.
var Story func(c sim.Config, newNode func(sim.ID) sim.Node, timed bool, invariant, holds func(*sim.World) error) (sim.Config, error)

// Assumptions is a func(explore.Verdict) []string, which package explore sets for package trial.
var Assumptions any
