package simtest

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/consensus/trial"
	"github.com/faultline-go/faultline/pkg/explore"
	"github.com/faultline-go/faultline/pkg/internal/text/wording"
	"github.com/faultline-go/faultline/pkg/sim"
)

// searchAll searches all runs within the Spec's bounds.
func (s *Spec) searchAll(ctx context.Context) (Result, error) {
	conditions := s.conditions()
	adjust := func(space *explore.Space) {
		s.bound(space)
		s.addProperties(space, conditions)
	}
	var v explore.Verdict
	var err error
	if s.Clients != nil {
		service := s.service()
		v, err = trial.States(ctx, service, trial.Bounds{Clients: service.Clients, Operations: service.Operations}, adjust)
	} else {
		var space explore.Space
		adjust(&space)
		v, err = explore.States(ctx, sim.Config{Nodes: s.Nodes, Names: s.Names, Requests: s.Requests, Link: sim.Link{FIFO: s.FIFO}}, s.New, space)
	}
	if ctx.Err() != nil {
		return Result{}, ctx.Err()
	}
	if err != nil && s.makesTwins() {
		return Result{}, errExhaustiveTwins
	} else if err != nil {
		return Result{}, errors.New(inOurTerms.Replace(err.Error()))
	}
	if v.Outcome == explore.Broken {
		return s.counterexample(v)
	}

	missing := append(conditions.unmet(), s.unread()...)
	unmet, isUnmet := errors.AsType[*wording.Unmet](v.Err)
	switch {
	case v.Outcome == explore.Stopped:
		advice := "lower Bounds.Timers or the faults, or raise Bounds.States"
		if s.Exhaustive.Timers == 0 {
			advice = "set Bounds.Timers, for example to 3"
		}
		missing = []string{fmt.Sprintf("the search gave up after %d states and covers only runs of up to %d events (%s)", v.States, v.Depth, advice)}
		return Result{Err: untested(missing), summary: "no violation in the states so far"}, nil
	case isUnmet && slices.Contains(unmet.Names, wording.Answered):
		missing = append(missing, "no client gets an answer (raise Bounds.Timers)")
	case v.States == 1:
		missing = append(missing, "nothing happens after the nodes have started")
	}
	v.Outcome = explore.Holds // for its bounds and assumptions
	result := Result{Err: untested(missing), summary: inOurTerms.Replace(v.String()) + s.scope()}
	if result.Err != nil || s.Eventually == nil && len(s.switchedOff()) == 0 {
		return result, nil
	}
	// Random runs see what the exhaustive search cannot: whether a rule that is left out is reached,
	// and a node that waits forever, which usually keeps setting a timer and never comes to rest.
	random, err := s.searchRandom(ctx)
	if err != nil || random.run != nil {
		return random, err
	}
	if s.Eventually != nil {
		result.summary += "\nfor Eventually in runs that do not come to rest: " + random.summary
		result.limits = random.limits
	}
	result.Err = untested(random.unreached)
	return result, nil
}

// inOurTerms translates the messages of explore.States.
var inOurTerms = strings.NewReplacer(
	"explore.States: ", "", "a property of Space", "a property of the Spec", "Space.Owed", "Eventually",
	"Space.Timers", "Bounds.Timers", "Space.Symmetric", "Bounds.Symmetric",
)

// bound sets the limits of the search.
func (s *Spec) bound(space *explore.Space) {
	b, f := s.Exhaustive, s.Faults
	space.Rules = s.rules()
	space.Timers, space.States, space.Symmetric = b.Timers, cmp.Or(b.States, 2_000_000), b.Symmetric
	space.Crashes, space.Restarts, space.Reduce = f.Crashes, f.Crashes, true
	if f.Permanent {
		space.Restarts = 0
	}
	if f.Duplication > 0 {
		space.Duplicates = cmp.Or(b.Duplicates, 1)
	}
	// To a safety property, a lost message looks like one that is still in flight, except on a FIFO link.
	if (f.Loss > 0 || f.Partitions > 0) && (s.FIFO || s.Eventually != nil) {
		space.Losses = explore.Any
	}
}

// addProperties adds the Spec's properties to those that a trial has put into the space.
func (s *Spec) addProperties(space *explore.Space, list conditions) {
	if service := space.Holds; service == nil {
		space.Holds = s.Invariant
	} else if s.Invariant != nil {
		space.Holds = func(state State) error { return cmp.Or(s.Invariant(state), service(state)) }
	}
	if space.Sometimes == nil {
		space.Sometimes = map[string]func(State) bool{}
	}
	for _, c := range list {
		space.Sometimes[c.name] = c.meets
	}
	if s.Eventually == nil {
		return
	}
	space.Owed = func(state State) error {
		if !s.Faults.Permanent && !s.allUp(state) { // a restart is still to come
			return nil
		}
		return s.Eventually(state)
	}
}

// scope returns a line on the clients of an exhaustive search, and one on each thing that it has left out.
func (s *Spec) scope() (text string) {
	if s.Clients != nil {
		service := s.service()
		text += fmt.Sprintf("\nclients: %d, with %d operations each; their termination is not covered", service.Clients, service.Operations)
	}
	if s.hasScriptedLiar() {
		text += "\n" + scriptedLiar
	}
	if s.Faults.Drift > 0 {
		text += "\nFaults.Drift is not covered, because clocks stand still"
	}
	if s.Faults.ClockJumps > 0 {
		text += "\nFaults.ClockJumps is not covered, because clocks stand still"
	}
	return text
}

// counterexample returns the result for a verdict that is Broken. Its run is already a shortest one.
func (s *Spec) counterexample(v explore.Verdict) (Result, error) {
	v.Schedule.Names = s.names(v.Schedule)
	s.mark(&v.Schedule)
	r, err := s.replay(v.Schedule)
	if err == nil && r.err == nil {
		err = s.judgeRest(r)
	}
	if err != nil {
		return Result{}, err
	} else if r.err == nil {
		return Result{}, fmt.Errorf("%w (the failure was: %v)", errNotRepeated, v.Err)
	}
	return r.failed(fmt.Sprintf("a shortest run that fails has %d events, and was found among %d states", r.events(), v.States)), nil
}
