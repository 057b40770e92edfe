package simtest

//lint:file-ignore SA1019 This package is what replaces those functions for users, and is built on them.

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/consensus/trial"
	"github.com/faultline-go/faultline/pkg/explore"
	"github.com/faultline-go/faultline/pkg/internal/show"
	"github.com/faultline-go/faultline/pkg/sim"
)

// run is a finished run of a schedule. A schedule with a Budget.Time ends there, and is judged
// only by the safety properties. Any other schedule is a whole run.
type run struct {
	schedule sim.Config
	nodes    func(sim.ID) sim.Node
	world    *sim.World
	end      time.Duration
	property string // that is violated
	err      error  // nil if the run has passed
	crashed  []sim.ID
}

func (r *run) trace() *sim.Trace { return r.world.Trace() }
func (r *run) events() uint64    { return r.world.Stats().Events }

// replay runs a schedule and records it.
func (s *Spec) replay(c sim.Config) (*run, error) { return s.perform(c, sim.Everything) }

// seedInMessage matches the place that the simulator adds to a node's panic. That seed alone
// would not repeat the run.
var seedInMessage = regexp.MustCompile(` \(seed \d+, [^)]*\)`)

// perform runs a schedule up to its first violation. The error is about the Spec, not the nodes.
func (s *Spec) perform(c sim.Config, record sim.Recording) (*run, error) {
	c.Record = 0
	r := &run{schedule: c, nodes: s.nodes(c)}
	var verdicts []check.Verdict
	length := c.Budget.Time
	if s.Clients != nil && length == 0 {
		report, err := trial.Replay(s.service(), c)
		if report.World == nil {
			return nil, err
		}
		verdicts, length = report.Verdicts, max(report.World.Now(), 1)
	}
	c.Record = record
	w, err := sim.New(c, r.nodes)
	if err != nil {
		return nil, err
	}
	w.Watch(func(e sim.Event) []sim.Fault {
		if int(e.Node) < s.Nodes {
			r.crashed = append(r.crashed, e.Node)
		}
		return nil
	}, sim.EventCrash)

	failure := s.runFor(w, length)
	r.world, r.end = w, w.Now()
	if failure == nil && s.Clients != nil {
		if verdicts == nil {
			verdicts = s.safety(w)
		}
		if i := slices.IndexFunc(verdicts, func(v check.Verdict) bool { return !v.Passed() }); i >= 0 {
			text := verdicts[i].String()
			if verdicts[i].Property == check.Termination && len(r.crashed) > 0 && s.Faults.Permanent {
				text += fmt.Sprintf(" The nodes %v never restart, because Faults.Permanent is set.", sim.Group(r.crashed))
			}
			failure = &violation{verdicts[i].Property, errors.New(text)}
		}
	}
	return r, r.fail(failure)
}

// runFor checks the invariant for some time, or makes a whole run if that time is zero.
func (s *Spec) runFor(w *sim.World, length time.Duration) (failure error) {
	each := func(w *sim.World) error { return s.judge(invariant, s.Invariant, w) }
	if length == 0 {
		return s.drive(w, each)
	}
	stop := w.RunWithin(length, func(w *sim.World) bool {
		failure = each(w)
		return failure != nil
	})
	if stop.Why == sim.Failed {
		return stop.Err
	}
	return failure
}

// safety returns the trial's verdicts on a run that is not finished.
func (s *Spec) safety(w *sim.World) []check.Verdict {
	service := s.service()
	service.Also = nil
	return service.Now(w, show.Named)
}

// fail notes why the run has failed. It returns the failure instead if the nodes are not to blame.
func (r *run) fail(failure error) error {
	switch v := failure.(type) {
	case nil:
	case propertyPanic:
		return v
	case *violation:
		r.property, r.err = v.property, v
	default:
		if failure == errTooLong {
			return failure
		}
		r.property, r.err = nodeFails, errors.New(seedInMessage.ReplaceAllString(failure.Error(), ""))
	}
	return nil
}

// judgeRest applies Eventually to a run of an exhaustive search in which nothing more can happen.
func (s *Spec) judgeRest(r *run) error { return r.fail(s.judge(eventually, s.Eventually, r.world)) }

// excess says how a run goes beyond the Spec's faults, or returns "" if it does not.
func (s *Spec) excess(r *run) string {
	count := map[sim.FaultKind]int{}
	for _, f := range r.trace().Faults {
		count[f.Kind]++
	}
	f := s.Faults
	switch partitions := count[sim.FaultPartition] + count[sim.FaultOneWay]; {
	case len(r.crashed) > f.Crashes:
		return fmt.Sprintf("it has %d crashes", len(r.crashed))
	case slices.ContainsFunc(r.crashed, s.rules().Spares):
		return "it crashes a node that is exempt"
	case f.Permanent && count[sim.FaultRestart] > 0:
		return "it restarts a node"
	case partitions > f.Partitions:
		return fmt.Sprintf("it has %d partitions", partitions)
	case count[sim.FaultPause] > f.Pauses:
		return fmt.Sprintf("it has %d pauses", count[sim.FaultPause])
	}
	return ""
}

// shrink returns a short run that violates the same property within the Spec's faults.
func (s *Spec) shrink(first *run) *run {
	again := func(c sim.Config) error {
		r, err := s.perform(c, 0)
		if err != nil || r.property != first.property || s.excess(r) != "" {
			return nil
		}
		return r.err
	}
	c, err := first.schedule, error(nil)
	switch first.property {
	case eventually:
		c = s.shrinkWait(c, again)
	case check.Termination:
		var report trial.Report
		if report, err = trial.Story(s.service(), c, first.property); err == nil {
			c = report.World.Schedule()
		}
	default:
		story := explore.Story
		if s.Timed {
			story = explore.TimedStory
		}
		// A state can violate an invariant only briefly, so the whole run is judged again.
		c.Budget.Time = max(first.end, 1)
		c, err = story(c, first.nodes, func(w *sim.World) error {
			part := w.Schedule()
			part.Budget.Time = max(w.Now(), 1)
			return again(part)
		})
	}
	if err != nil || again(c) == nil {
		return first
	}
	short, _ := s.replay(c)
	return cmp.Or(short, first)
}

// shrinkWait shrinks a run in which Eventually never holds. Every candidate ends all faults
// on time, because any protocol waits in vain once a restart or a heal is left out.
func (s *Spec) shrinkWait(c sim.Config, fails func(sim.Config) error) sim.Config {
	end := s.duration()
	c.Faults, c.Requests = slices.Clone(c.Faults), s.Requests
	for i := range c.Faults {
		c.Faults[i].Step = 0
	}
	c.Faults = slices.DeleteFunc(c.Faults, func(f sim.Fault) bool { return f.At >= end })
	calm := s.config(c.Seed).Faults
	whole := func(c sim.Config) sim.Config {
		faults := slices.Concat(c.Faults, calm)
		for _, f := range c.Faults {
			if f.Kind == sim.FaultPause {
				faults = append(faults, sim.Resume(end, f.Node))
			} else if f.Kind == sim.FaultCrash && !s.Faults.Permanent {
				if f.Effects > 0 { // it must not wait for an event until after the restart
					faults = append(faults, sim.Crash(end, f.Node))
				}
				faults = append(faults, sim.Restart(end, f.Node))
			}
		}
		c.Faults, c.Requests = faults, s.Requests // without a request, nothing would be due
		return c
	}
	try := func(c sim.Config) error { return fails(whole(c)) }
	c = explore.Shrink(c, try)
	if pinned, err := sim.Pin(c, s.New, end-1); err == nil && try(pinned) != nil {
		c = explore.Shrink(pinned, try)
	}
	return whole(c)
}
