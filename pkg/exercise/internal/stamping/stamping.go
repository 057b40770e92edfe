// Package stamping reads the runs of the exercises on logical clocks, in which each message that a
// process receives is an event that it must stamp. It has the rules that these exercises share.
package stamping

import (
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Event is one call of Receive. S is the type of the output that stamps it.
type Event[S any] struct {
	Node    sim.ID
	At      time.Duration
	Step    uint64
	Message any
	// Stamp is valid if Stamped is true, which means that it was the event's only output.
	Stamp   S
	Stamped bool
	// Previous and Sending are the direct causes, or nil: the process's previous event, and the
	// event that sent the message.
	Previous, Sending *Event[S]
	Restarted         bool // since Previous

	outputs []any
	sent    []sim.ID
}

// Events returns the events of a run in order.
func Events[S any](s *play.Stage) []*Event[S] { return play.Once(s, readEvents[S]) }

func readEvents[S any](s *play.Stage) (list []*Event[S]) {
	latest, started := make([]*Event[S], s.Config.Nodes), make([]bool, s.Config.Nodes)
	sending := map[sim.MessageName]*Event[S]{}
	for _, e := range s.Events() {
		switch e.Kind {
		case sim.EventStart:
			started[e.Node] = latest[e.Node] != nil
		case sim.EventDeliver:
			latest[e.Node] = &Event[S]{Node: e.Node, At: e.At, Step: e.Step, Message: e.Value,
				Previous: latest[e.Node], Sending: sending[e.Message], Restarted: started[e.Node]}
			started[e.Node] = false
			list = append(list, latest[e.Node])
		case sim.EventSend, sim.EventOutput:
			if e.Node == sim.Outside || latest[e.Node] == nil {
				continue
			}
			if e.Kind == sim.EventSend {
				sending[e.Message] = latest[e.Node]
			}
			latest[e.Node].note(e)
		}
	}
	return list
}

// note records a send or an output, if it is part of the event.
func (e *Event[S]) note(effect sim.Event) {
	switch {
	case effect.Step != e.Step:
	case effect.Kind == sim.EventSend:
		e.sent = append(e.sent, effect.Peer)
	default:
		e.outputs = append(e.outputs, effect.Value)
		e.Stamp, e.Stamped = effect.Value.(S)
		e.Stamped = e.Stamped && len(e.outputs) == 1
	}
}

// Wrong makes a problem that blames the event.
func (e *Event[S]) Wrong(kind, format string, args ...any) *play.Problem {
	return play.Wrong(e.At, kind, format, args...).Blame(e.Node, e.Step)
}

// OneEach is the rule that each event outputs exactly one S, and nothing else does.
func OneEach[S any](s *play.Stage) *play.Problem {
	steps := map[uint64]bool{}
	for _, e := range Events[S](s) {
		switch name := s.Config.Names[e.Node]; {
		case len(e.outputs) != 1:
			return e.Wrong("outputs", "%s did not output exactly one Stamped for %s. Expected outputs: 1. Yours: %d.", name, sim.Show(e.Message), len(e.outputs))
		case !e.Stamped:
			return e.Wrong("outputs", "%s output %s instead of a Stamped.", name, sim.Show(e.outputs[0]))
		}
		steps[e.Step] = true
	}
	for out := range play.Outputs[S](s) {
		if !steps[out.Step] {
			return play.Wrong(out.At, "stray", "%s output a Stamped outside Receive, where there is no event to stamp.", s.Config.Names[out.Node]).Blame(out.Node, out.Step)
		}
	}
	return nil
}

// OneLetter is the rule that a request W to write to a process sends one message, to that process.
func OneLetter[W ~struct{ To sim.ID }](s *play.Stage) *play.Problem {
	for _, e := range Events[any](s) {
		write, ok := e.Message.(W)
		if to := struct{ To sim.ID }(write).To; ok && !slices.Equal(e.sent, []sim.ID{to}) {
			return e.Wrong("unsent", "%s did not send one Letter to %s and nothing else, as Write asked. Messages sent: %d.",
				s.Config.Names[e.Node], s.Config.Names[to], len(e.sent))
		}
	}
	return nil
}
