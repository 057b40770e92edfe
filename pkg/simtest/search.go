package simtest

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/export"
	"github.com/faultline-go/faultline/pkg/internal/restrict"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Result is the outcome of [Search].
type Result struct {
	// Err is nil if the test has passed. Otherwise it describes the violation, or says what the
	// search has failed to try.
	Err error
	// Schedule is a short run that ends at the violation, if there is one, and New makes its
	// nodes and clients. In a notebook, open it with
	//
	//	nb.Counterexample(result.Schedule, result.New, result.Err)
	Schedule sim.Config
	New      func(sim.ID) sim.Node

	summary string // of the search
	run     *run   // nil unless there is a violation
}

// String says what was tried. For a violation, it also draws the end of the run.
func (r Result) String() string {
	switch {
	case r.run != nil:
		return r.summary + "\n" + r.run.describe()
	case r.Err != nil:
		return fmt.Sprintf("%v\n%s", r.Err, r.summary)
	}
	return r.summary
}

// Search is [Check] for programs and notebooks: it searches and shrinks, but reads and writes
// no files. The same Spec always gives the same Result. The error is not nil if the Spec is
// invalid, a property panics, the nodes are not deterministic, or ctx ends.
func Search(ctx context.Context, spec Spec) (r Result, err error) {
	s := &spec
	if err = s.validate(); err == nil && s.Exhaustive != nil {
		r, err = s.searchAll(restrict.With(ctx, s.rules()))
	} else if err == nil {
		r, err = s.searchRandom(ctx)
	}
	if err != nil {
		return Result{}, fmt.Errorf("simtest: %w", err)
	}
	return r, nil
}

func (s *Spec) rules() restrict.Rules {
	return restrict.Rules{Exempt: s.Faults.Exempt, Permanent: s.Faults.Permanent, MostDown: s.Faults.MaxDown}
}

var errNotRepeated = errors.New("a run failed, but passed when it was repeated, so a node or a property is not deterministic: " +
	"look for map order, package variables and the wall clock, or use sim.Deterministic")

// failed returns the result for a failing run.
func (r *run) failed(summary string) Result {
	schedule := r.schedule
	schedule.Budget.Time = max(r.end, 1)
	return Result{Err: r.err, Schedule: schedule, New: r.nodes, summary: summary, run: r}
}

// describe returns the violation of a recorded run, and a diagram of its last events.
func (r *run) describe() string {
	const rows, width = 50, 120
	var b strings.Builder
	fmt.Fprintf(&b, "%v\n\n", r.err)
	trace := r.trace()
	trace.Events = slices.DeleteFunc(trace.Events, r.endsNothing)
	if c := r.schedule; c.Timing.Stepwise || slices.ContainsFunc(c.Faults, r.firesEarly) {
		b.WriteString("(timers may fire at any moment in this run, so its times show only the order of events)\n")
	}
	if len(trace.Events) > 2*rows { // sends and syncs get no rows
		trace.Events = slices.DeleteFunc(trace.Events, isNoise)
		b.WriteString("(timers are left out, and so are messages to nodes that are down or cut off)\n")
	}
	_ = export.Ladder(&b, trace, rows, width) // the trace is recorded, and the size is valid
	return strings.TrimRight(b.String(), "\n")
}

func (r *run) firesEarly(f sim.Fault) bool {
	return f.Kind == sim.FaultFire && int(f.Node) < r.schedule.Nodes
}

// endsNothing reports whether an event only restores links that no partition has cut.
func (r *run) endsNothing(e sim.Event) bool {
	if e.Kind != sim.EventFault {
		return false
	}
	cuts := func(f sim.Fault) bool { return f.Kind == sim.FaultPartition || f.Kind == sim.FaultOneWay }
	return strings.HasPrefix(e.Text, "change link") || e.Text == "heal" && !slices.ContainsFunc(r.schedule.Faults, cuts)
}

func isNoise(e sim.Event) bool {
	return e.Kind == sim.EventTimer || e.Kind == sim.EventDrop && (e.Text == sim.DropCut || e.Text == sim.DropDown)
}
