package simtest

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/consensus/trial"
	"github.com/faultline-go/faultline/pkg/internal/text/show"
	"github.com/faultline-go/faultline/pkg/sim"
)

// run is a finished run of a schedule. A schedule with a Budget.Time ends there, and is judged
// only by the safety properties. Any other schedule is a whole run.
type run struct {
	spec     *Spec
	schedule sim.Config
	nodes    func(sim.ID) sim.Node
	world    *sim.World
	end      time.Duration
	property string // that is violated
	err      error  // nil if the run has passed

	faults     []sim.Fault // that have been applied
	crashed    []sim.ID
	mostDown   int           // nodes at the same time
	lastLoss   time.Duration // when the network lost its last message
	settled    time.Duration // when the error of Eventually changed for the last time
	usualDelay time.Duration // a message that takes longer has been held back
}

func (r *run) trace() *sim.Trace { return r.world.Trace() }
func (r *run) events() uint64    { return r.world.Stats().Events }

// lacksProgress reports whether the run violates a liveness property.
func (r *run) lacksProgress() bool {
	return r.property == eventually || r.property == check.Termination
}

// isUntimed reports whether the schedule dictates the order of events, regardless of latencies and timers.
func (r *run) isUntimed() bool {
	firesEarly := func(f sim.Fault) bool { return f.Kind == sim.FaultFire && int(f.Node) < r.schedule.Nodes }
	return r.schedule.Timing.Stepwise || r.schedule.Link.Latency.Least() > maxDuration || slices.ContainsFunc(r.schedule.Faults, firesEarly)
}

// note watches the run's crashes and dropped messages.
func (r *run) note(e sim.Event) []sim.Fault {
	if e.Kind == sim.EventDrop && e.Text == sim.DropLost {
		r.lastLoss = e.At
	}
	if e.Kind == sim.EventCrash && int(e.Node) < r.schedule.Nodes {
		down := 0
		for id := range sim.ID(r.schedule.Nodes) {
			if id == e.Node || !r.world.Up(id) {
				down++
			}
		}
		r.crashed, r.mostDown = append(r.crashed, e.Node), max(r.mostDown, down)
	}
	return nil
}

// replay runs a schedule and records it.
func (s *Spec) replay(c sim.Config) (*run, error) {
	r, err := s.perform(c, sim.Everything)
	if err == nil {
		if r.lacksProgress() && s.Eventually != nil {
			r.settled = s.lastChange(r)
		}
		_, most := s.latencies()
		if r.usualDelay = most; s.Faults.Reordering > 0 {
			r.usualDelay = min(most, max(2*largestSample(c.Link.Latency), most/4))
		}
	}
	return r, err
}

// seedInMessage matches the place that the simulator adds to a node's panic. That seed alone
// would not repeat the run.
var seedInMessage = regexp.MustCompile(` \(seed \d+, [^)]*\)`)

func withoutSeed(err error) error { return errors.New(seedInMessage.ReplaceAllString(err.Error(), "")) }

// perform runs a schedule up to its first violation. The error is about the Spec, not the nodes.
func (s *Spec) perform(c sim.Config, record sim.Recording) (*run, error) {
	c.Record = 0
	r := &run{spec: s, schedule: c, nodes: s.nodes(c)}
	var verdicts []check.Verdict
	length := c.Budget.Time
	if s.Clients != nil && length == 0 {
		report, err := trial.Replay(s.service(), c)
		if report.World == nil {
			return nil, err
		}
		if report.World.Stats().Events >= maxEvents {
			return nil, errTooLong
		}
		verdicts, length = report.Verdicts, max(report.World.Now(), 1)
	}
	c.Record = record
	w, err := sim.New(c, r.nodes)
	if err != nil {
		return nil, err
	}
	r.world = w
	w.Watch(r.note, sim.EventCrash, sim.EventDrop)

	failure := s.runFor(w, length)
	r.faults, r.end = w.Trace().Faults, w.Now()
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
		r.property, r.err = nodeFails, withoutSeed(failure)
	}
	return nil
}

// judgeRest applies Eventually to a run of an exhaustive search in which nothing more can happen.
func (s *Spec) judgeRest(r *run) error { return r.fail(s.judge(eventually, s.Eventually, r.world)) }
