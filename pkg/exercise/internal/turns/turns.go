// Package turns divides a run into the calls of its processes' methods, so that a rule can
// compare what a process was told with how it reacted.
package turns

import (
	"iter"
	"slices"

	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Turn is a start, a delivery or a timer, together with the events that it has caused at once.
type Turn struct {
	sim.Event
	Effects []sim.Event
}

// Of returns the turns of a process in order. With sim.Any, it returns those of all processes.
func Of(events []sim.Event, process sim.ID) iter.Seq[Turn] {
	return func(yield func(Turn) bool) {
		for i, e := range events {
			if process != sim.Any && e.Node != process || !beginsTurn(e) {
				continue
			}
			end := i + 1
			for end < len(events) && events[end].Step == e.Step && !beginsTurn(events[end]) {
				end++
			}
			if !yield(Turn{e, events[i+1 : end]}) {
				return
			}
		}
	}
}

func beginsTurn(e sim.Event) bool {
	return e.Kind == sim.EventStart || e.Kind == sim.EventDeliver || e.Kind == sim.EventTimer
}

// Has reports whether the turn has an effect of this kind. A crash may cut a turn short.
func (t Turn) Has(kind sim.EventKind) bool {
	return slices.ContainsFunc(t.Effects, func(e sim.Event) bool { return e.Kind == kind })
}

// Wrong makes a problem that blames the turn.
func (t Turn) Wrong(kind, format string, args ...any) *play.Problem {
	return play.Wrong(t.At, kind, format, args...).Blame(t.Node, t.Step)
}

// Only returns the events of one kind, for example among the effects of a turn.
func Only(kind sim.EventKind, events []sim.Event) []sim.Event {
	return slices.DeleteFunc(slices.Clone(events), func(e sim.Event) bool { return e.Kind != kind })
}

// Sent returns the messages of type T that were sent in the turn, each with its receiver.
func Sent[T any](t Turn) iter.Seq2[sim.ID, T] {
	return func(yield func(sim.ID, T) bool) {
		for _, e := range t.Effects {
			if m, ok := e.Value.(T); ok && e.Kind == sim.EventSend && !yield(e.Peer, m) {
				return
			}
		}
	}
}

// Reply returns the first T that went back to the sender of the turn's message, if there is one.
func Reply[T any](t Turn) (reply T, ok bool) {
	for to, m := range Sent[T](t) {
		if t.Kind == sim.EventDeliver && to == t.Peer {
			return m, true
		}
	}
	return reply, false
}

// Outputs returns the turn's outputs of type T.
func Outputs[T any](t Turn) iter.Seq[T] {
	return func(yield func(T) bool) {
		for _, e := range t.Effects {
			if value, ok := e.Value.(T); ok && e.Kind == sim.EventOutput && !yield(value) {
				return
			}
		}
	}
}
