package trial

import (
	"context"
	"slices"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/explore"
	"github.com/faultline-go/faultline/pkg/internal/text/wording"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Bounds describe a set of runs for an exhaustive search. In these runs, any message may
// also be delayed, or lost if the Weather allows it, and a client may
// pause for any time between two operations.
type Bounds struct {
	Clients    int // the first so many of the service's clients take part
	Operations int // of each client
}

// States searches all runs of a service within the bounds, after adjust has added faults and
// properties to the Space. To test a protocol, use simtest.Spec.Exhaustive, which calls it.
func States(ctx context.Context, s Service, b Bounds, adjust func(*explore.Space)) (explore.Verdict, error) {
	if err := s.validate(); err != nil {
		return explore.Verdict{}, err
	}
	s, workload := s.searched()
	v, err := s.searchWithin(ctx, b, adjust)
	v.Schedule.Workload = s.label(workload, 1)
	return v, err
}

// searchWithin makes one search. It needs no budget for losses: to a safety property, a lost
// message looks like one that has not arrived yet. That is not so on a FIFO link.
func (s Service) searchWithin(ctx context.Context, a Bounds, adjust func(*explore.Space)) (explore.Verdict, error) {
	adjusted := Fair.Config(1, s.nodes(), s.Clients)
	if s.Adjust != nil {
		s.Adjust(&adjusted, 1)
	}
	c := sim.Config{Nodes: s.nodes(), Clients: a.Clients, Requests: adjusted.Requests, Link: sim.Link{FIFO: adjusted.Link.FIFO}}
	c.Names = names(c, false)
	space := explore.Space{
		Holds: s.safe, Sometimes: map[string]func(explore.State) bool{wording.Answered: hasAnswer},
		Reduce: true, Ignore: []string{clientRequest},
	}
	if w := s.Weather; c.Link.FIFO && (w.Loss > 0 || w.Cuts > 0 || w.Flaps > 0) {
		space.Losses = explore.Any
	}
	s.Operations = a.Operations
	adjust(&space)
	space.Rules.ReliableClients = true
	space.Rules.MostDown = s.Weather.Most
	space.Rules.FreeTimer = "think"
	return explore.States(ctx, c, s.node, space)
}

// clientRequest is a closure whose captured values never change.
const clientRequest = "sim.Client.Request"

// outputsOf returns the outputs of a state, which is a world when the search replays a failure.
func outputsOf(state explore.State) []sim.Out {
	if search, is := state.(interface{ OutputsInAnyOrder() []sim.Out }); is {
		return search.OutputsInAnyOrder()
	}
	return state.Outputs()
}

func hasAnswer(state explore.State) bool {
	return slices.ContainsFunc(sim.Operations(outputsOf(state)), func(o sim.Operation) bool { return !o.Pending })
}

// safe judges the safety properties in a state. A search does not remember whether a delivery
// came before a request, so all requests are read first. That loses nothing: an early delivery
// is also judged in the state before the request.
func (s Service) safe(state explore.State) error {
	j, outputs := newJudge(s, nil), outputsOf(state)
	for _, requests := range []bool{true, false} {
		for _, out := range outputs {
			if _, is := out.Value.(sim.Invoke); is == requests {
				j.read(out)
			}
		}
	}
	return unmet(s.judged([]check.Verdict{j.agreement, j.validity, j.integrity, s.linearizable(sim.Operations(outputs))}))
}
