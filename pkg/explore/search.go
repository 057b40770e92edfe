package explore

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

// System is what Search tries.
type System struct {
	// Config is the world of a seed, and New makes its nodes.
	Config func(seed uint64) sim.Config
	New    func(sim.ID) sim.Node
	// Run runs a world for as long as it takes, and says what went wrong.
	Run func(*sim.World) error
	// Crashes, Pauses and Cuts are how many of each a search that aims may add to
	// a run. They hit servers, last up to a third of Calm, and end before it.
	Crashes, Pauses, Cuts int
	Calm                  time.Duration
	// Most is how many servers these crashes may keep down at once. Zero: all.
	Most int
}

// Findings are the failures of a search, and what its runs have reached.
type Findings struct {
	Result
	// Schedule repeats the first failure, which its seed alone does not if the
	// search aimed. Its Budget.Time is when that run ended.
	Schedule sim.Config
	Reached  Reached
}

// String is the result, and below it what was reached.
func (f Findings) String() string {
	if len(f.Failures) == 0 {
		return fmt.Sprintf("%v\n%v", f.Result, f.Reached)
	}
	return fmt.Sprintf("%d of %d runs failed, the first with: %v\n%v", len(f.Failures), f.Runs, f.Failures[0].Err, f.Reached)
}

// Search performs runs of a system, and counts what they reach. With Options.Aim
// it adds faults right after a server has done something, the more likely the
// rarer that is, and it branches off from runs that reached a new abstract state.
//
// Each run learns from those before it, so Search uses one core, and the same
// Options give the same Findings. The error is that of an interruption, or says
// why the system cannot be run.
func Search(ctx context.Context, o Options, s System) (Findings, error) {
	if err := s.validate(o); err != nil {
		return Findings{}, err
	}
	f, g := Findings{}, newGuide(s)
	for f.Runs < o.Runs && ctx.Err() == nil && (o.All || len(f.Failures) == 0) {
		route := g.route(max(o.First, 1) + uint64(f.Runs))
		c := s.Config(route[0].seed)
		w, err := sim.New(c, s.New)
		if err != nil {
			return f, err
		}
		a := newAimer(g, route, c.Nodes, o.Aim)
		w.Watch(a.see)
		if err := try(func(uint64) error { return s.Run(w) }, route[0].seed); err != nil {
			if f.Failures = append(f.Failures, Failure{route[0].seed, err}); len(f.Failures) == 1 {
				f.Schedule = c
				f.Schedule.Faults, f.Schedule.Budget.Time = slices.Concat(c.Faults, a.faults), max(w.Now(), 1)
			}
		}
		a.end()
		if f.Runs++; o.Done != nil {
			o.Done(f.Runs, o.Runs)
		}
	}
	f.Reached = g.total()
	return f, ctx.Err()
}

func (s System) validate(o Options) error {
	switch {
	case o.Runs < 1:
		return fmt.Errorf("explore: Options.Runs is %d: say how many runs to try", o.Runs)
	case s.Config == nil || s.New == nil || s.Run == nil:
		return errors.New("explore: the System lacks Config, New or Run: give all three")
	case min(s.Crashes, s.Pauses, s.Cuts, s.Most) < 0:
		return errors.New("explore: one of System.Crashes, Pauses, Cuts and Most is negative: give 0 or more")
	case s.Crashes+s.Pauses+s.Cuts > 0 && s.Calm <= 0:
		return fmt.Errorf("explore: System.Calm is %v: say by when all faults must be over", s.Calm)
	}
	return nil
}
