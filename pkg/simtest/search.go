package simtest

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/explore"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Result is the outcome of [Search].
type Result struct {
	// Err is nil if the test has passed. Otherwise it describes the violation, or says what the
	// search has failed to try.
	Err error
	// Schedule is a short run that ends at the violation, if there is one, and New makes its
	// nodes and clients.
	Schedule sim.Config
	New      func(sim.ID) sim.Node

	summary   string   // of the search
	runs      int      // that have passed
	tried     string   // the faults of those runs
	limits    []string // of what a pass means
	unreached []string // clauses on the rules that are left out, and that no run has reached
	run       *run     // nil unless there is a violation
}

// String says what was tried. For a violation, it tells the story of the run, and draws it.
func (r Result) String() string {
	summary := strings.Join(append([]string{r.summary}, r.limits...), "\n")
	switch {
	case r.run != nil:
		return r.summary + "\n" + r.run.describe()
	case r.Err != nil:
		return fmt.Sprintf("%v\n%s", r.Err, summary)
	}
	return summary
}

// Search is [Check] for programs and notebooks: it searches and shrinks, but reads and writes
// no files. The same Spec always gives the same Result. The error is not nil if the Spec is
// invalid, a property panics, the nodes share memory or are not deterministic, or ctx ends.
func Search(ctx context.Context, spec Spec) (Result, error) {
	r, err := spec.search(ctx)
	if err != nil {
		return Result{}, fmt.Errorf("simtest: %w", err)
	}
	return r, nil
}

func (s *Spec) search(ctx context.Context) (Result, error) {
	if err := s.validate(); err != nil {
		return Result{}, err
	}
	first, err := s.checkApart()
	if err != nil {
		return Result{}, err
	}
	search := s.searchRandom
	if s.Exhaustive != nil {
		search = s.searchAll
	}
	result, err := search(ctx)
	if err != nil {
		return Result{}, err
	}
	if result.Err == nil && s.Exhaustive == nil && !s.isInNotebook {
		result.limits = append(result.limits, sharingLimit)
	}
	return result, first.repeat() // a node may have changed a variable only under faults
}

func (s *Spec) rules() explore.Rules {
	exempt := slices.Concat(s.Faults.Exempt, s.Faults.Byzantine)
	return explore.Rules{Exempt: exempt, Permanent: s.Faults.Permanent, MostDown: s.Faults.MaxDown}
}

var errNotRepeated = errors.New("a run failed, but passed when it was repeated, so a node or a property is not deterministic: " +
	"look for map order, package variables and the wall clock, or use sim.Deterministic")

// failed returns the result for a failing run.
func (r *run) failed(summary string) Result {
	schedule := r.schedule
	schedule.Budget.Time = max(r.end, 1)
	return Result{Err: r.err, Schedule: schedule, New: r.nodes, summary: summary, run: r}
}
