package simtest

//lint:file-ignore SA1019 This package is what replaces those functions for users, and is built on them.

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus/trial"
	"github.com/faultline-go/faultline/pkg/explore"
	"github.com/faultline-go/faultline/pkg/internal/restrict"
	"github.com/faultline-go/faultline/pkg/sim"
)

// searchRandom makes the Spec's runs, and shrinks the first that fails.
func (s *Spec) searchRandom(ctx context.Context) (Result, error) {
	rules, conditions := s.rules(), s.conditions()
	active, look := false, conditions.look
	rules.Invariant = func(w *sim.World) error {
		active = active || w.Now() > 0 && w.Stats().Events > uint64(s.Nodes)+w.Stats().Crashes
		return cmp.Or(s.judge(invariant, s.Invariant, w), s.judge("Sometimes", look, w))
	}
	ctx = restrict.With(ctx, rules)
	runs := cmp.Or(s.Runs, 1000)
	options := explore.Options{First: 1 + s.Seed*uint64(runs), Runs: runs, Aim: true} // two seeds share no run

	var found explore.Findings
	var err error
	if s.Clients != nil {
		found, err = trial.Search(ctx, options, s.service())
	} else {
		found, err = explore.Search(ctx, options, explore.System{
			Config: s.config, New: s.New, Run: func(w *sim.World) error { return s.drive(w, rules.Invariant) },
			Crashes: s.Faults.Crashes, Pauses: s.Faults.Pauses, Cuts: s.Faults.Partitions, Most: s.Faults.MaxDown, Calm: s.duration(),
		})
	}
	if err != nil {
		return Result{}, err
	}
	if len(found.Failures) > 0 {
		return s.explain(found)
	}
	summary, missing := s.coverage(found)
	missing = slices.Concat(missing, conditions.unmet(), s.unread())
	if s.Clients != nil && found.Reached.Answered == 0 {
		missing = append(missing, "no client gets an answer")
	} else if !active {
		missing = append(missing, "nothing happens after the nodes have started")
	}
	return Result{Err: untested(missing), summary: summary}, nil
}

// untested returns the error of a search that has found no violation, but has left something out.
func untested(missing []string) error {
	if len(missing) == 0 {
		return nil
	}
	return fmt.Errorf("no run has failed, but the test is incomplete: %s", strings.Join(missing, "; "))
}

// coverage counts the faults that have happened, and lists the requested ones that have not.
func (s *Spec) coverage(found explore.Findings) (summary string, missing []string) {
	f := s.Faults
	var counts []string
	for _, kind := range []struct {
		name, field string
		requested   bool
	}{
		{"crashes", "Crashes", f.Crashes > 0},
		{"partitions", "Partitions", f.Partitions > 0},
		{"pauses", "Pauses", f.Pauses > 0},
		{"lost messages", "Loss", f.Loss > 0},
		{"duplicated messages", "Duplication", f.Duplication > 0},
		{"reordered messages", "Reordering", f.Reordering > 0},
	} {
		if n := found.Reached.Faults[kind.name]; n > 0 {
			counts = append(counts, fmt.Sprint(n, " ", kind.name))
		} else if kind.requested {
			missing = append(missing, fmt.Sprintf("Faults.%s has had no effect on any run (raise it or Spec.Runs, or leave it out)", kind.field))
		}
	}
	summary = fmt.Sprintf("%d runs passed, with %s", found.Runs, cmp.Or(strings.Join(counts, ", "), "no faults"))
	if s.Clients != nil {
		summary += fmt.Sprintf("; %d operations were answered", found.Reached.Answered)
	}
	return summary, missing
}

// explain repeats the first failure of a search, and shrinks it.
func (s *Spec) explain(found explore.Findings) (Result, error) {
	c, failure := found.Schedule, found.Failures[0].Err
	if p, is := errors.AsType[propertyPanic](failure); is {
		return Result{}, p
	}
	if errors.Is(failure, errTooLong) {
		return Result{}, failure
	}
	if v, is := errors.AsType[*violation](failure); is && v.property == eventually {
		c.Budget.Time = 0
	}
	c.Names = s.names(c)
	first, err := s.replay(c)
	if err != nil {
		return Result{}, err
	} else if first.err == nil {
		return Result{}, fmt.Errorf("%w (the failure was: %v)", errNotRepeated, failure)
	}
	short := s.shrink(first)
	summary := fmt.Sprintf("run %d failed after %d events", found.Runs, first.events())
	if short.events() < first.events() {
		summary += fmt.Sprintf(", and was shrunk to %d", short.events())
	}
	return short.failed(summary), nil
}

func (s *Spec) duration() time.Duration { return cmp.Or(s.Duration, trial.Calm) }

// maxEvents ends a run whose nodes keep each other busy without letting time pass.
const maxEvents = 1_000_000

var errTooLong = fmt.Errorf("a run has more than %d events: look for an endless exchange of messages, or lower Spec.Duration", maxEvents)

// config returns the world of a seed, without crashes, pauses and partitions.
func (s *Spec) config(seed uint64) sim.Config {
	w := s.weather()
	w.Crashes, w.Pauses, w.Cuts = 0, 0, 0
	c := w.Config(seed, s.Nodes, 0)
	for i := range c.Faults { // these end the network's faults
		c.Faults[i].At = s.duration()
	}
	if c.Budget.Events = maxEvents; w.Reorder > 0 {
		c.Link.HoldBack = sim.Uniform(0, s.duration()/10)
	}
	s.adjust(&c, seed)
	return c
}

// drive runs a world without clients to its end. It calls each after every event.
func (s *Spec) drive(w *sim.World, each func(*sim.World) error) (failure error) {
	d := s.duration()
	stop := w.RunWithin(d+d/2, func(w *sim.World) bool {
		failure = each(w)
		return failure != nil
	})
	if failure == nil && stop.Err == nil && s.Eventually != nil {
		stop = w.RunWithin(11*d-w.Now(), func(w *sim.World) bool {
			if failure = each(w); failure != nil {
				return true
			}
			failure = s.judge(eventually, s.Eventually, w)
			_, unmet := failure.(*violation)
			return !unmet
		})
	}
	if stop.Why == sim.BudgetSpent {
		return errTooLong
	}
	return cmp.Or(stop.Err, failure)
}
