package explore

import (
	"context"
	"errors"

	"github.com/faultline-go/faultline/pkg/sim"
)

// A search begins with states that hold as little as possible, and watches what the
// properties look at. If they look at something that the states do not hold, it starts
// again with more detail. A property cannot depend on what it never asks for, so this
// needs no setting that a user could forget.

// detail is what a search tells apart beyond the states of the processes.
type detail struct {
	order      ordering
	messages   bool // the properties look at the messages in flight
	histories  bool // of nodes that hold closures; see closure.go
	asymmetric bool // crashes in the middle of events do not respect Space.Symmetric
}

// sight is a set of things that the properties have looked at.
type sight uint32

const (
	sawOutputs     sight = 1 << iota
	sawWriters           // outputs of several processes
	sawOperations        // a sim.Return among the outputs
	sawOrderMatter       // see probe
	sawTimesMatter       // see probe
	sawHistory           // the outputs, even if there are none
	sawMessages
)

func (s *breadth) saw(what sight) bool { return sight(s.sight.Load())&what != 0 }

func (s *breadth) notice(what sight) {
	if !s.saw(what) {
		s.sight.Or(uint32(what))
	}
}

var (
	errDetail        = errors.New("the search needs more detail")
	errTimes         = errors.New("a property depends on how much time passes between outputs, but time stands still in a search of all runs: use only the order of the outputs, or test the property with explore.Search")
	errAsymmetricCut = errors.New("a crash in the middle of an event tells symmetric processes apart")
)

// needs returns the detail that a search needs which has ended with that error, if any.
func (s *breadth) needs(err error) detail {
	d := s.detail
	d.messages = d.messages || s.saw(sawMessages)
	d.asymmetric = d.asymmetric || errors.Is(err, errAsymmetricCut)
	switch {
	case s.saw(sawOperations) && d.order == noOrder:
		d.order = operationOrder
	case d != s.detail:
	case s.saw(sawOrderMatter), errors.Is(err, errReplay) && s.saw(sawWriters):
		d.order = outputOrder
	}
	return d
}

// problem is what States is asked.
type problem struct {
	config  sim.Config
	newNode func(sim.ID) sim.Node
	space   Space
	rules   Rules
	names   []string
}

// refine searches with more and more detail until it is enough, and returns the last search.
func (p problem) refine(ctx context.Context, d detail) (*breadth, Verdict, error) {
	for {
		s, err := p.begin(d)
		var v Verdict
		if err == nil {
			v, err = s.verdict(ctx)
		}
		if s.needs(err) == d {
			return s, v, err
		}
		d = s.needs(err)
	}
}

// solve returns the verdict of States.
func (p problem) solve(ctx context.Context) (Verdict, error) {
	s, v, err := p.refine(ctx, detail{})
	if s.closure != "" && (err != nil || v.Outcome != Broken) {
		d := s.detail
		d.histories = true
		exact, other, failed := p.refine(ctx, d)
		if err != nil && errors.Is(failed, errClosure) {
			return v, err
		}
		// If the closures make no difference, the first search has counted the states that differ.
		if err != nil || failed != nil || v.Outcome != Holds || other.Outcome != Holds || exact.closuresMatter() {
			s, v, err = exact, other, failed
		}
	}
	if err == nil && v.Schedule.Timing.Stepwise && s.used&usesZeroTimer != 0 {
		// An ordinary World cannot hold a timer of 0 back, but a longer run may not need that.
		s.eager = true
		if other, failed := s.verdict(ctx); failed == nil && other.Outcome == Broken && !other.Schedule.Timing.Stepwise {
			return other, nil
		}
	}
	return v, err
}
