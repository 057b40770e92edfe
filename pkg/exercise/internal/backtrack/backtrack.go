// Package backtrack searches the events of a failed run for the one that caused the failure.
package backtrack

import (
	"math"
	"slices"

	"github.com/faultline-go/faultline/pkg/sim"
)

// None is the step of an event that was not found. It equals play.LastStep, so a check can blame it.
const None uint64 = math.MaxUint64

// Last returns the latest event that matches. If there is none, the result's Step is None.
func Last(events []sim.Event, matches func(sim.Event) bool) sim.Event {
	for _, e := range slices.Backward(events) {
		if matches(e) {
			return e
		}
	}
	return sim.Event{Step: None}
}

// Sent returns the last step in which a process sent a T, or None.
func Sent[T any](events []sim.Event, process sim.ID) uint64 {
	return lastOf[T](events, process, sim.EventSend)
}

// Received returns the last step in which a process received a T, or None.
func Received[T any](events []sim.Event, process sim.ID) uint64 {
	return lastOf[T](events, process, sim.EventDeliver)
}

// Timer returns the step of a process's last timer, or else of its start.
func Timer(events []sim.Event, process sim.ID) uint64 {
	return Last(events, func(e sim.Event) bool {
		return e.Node == process && (e.Kind == sim.EventTimer || e.Kind == sim.EventStart)
	}).Step
}

func lastOf[T any](events []sim.Event, process sim.ID, kind sim.EventKind) uint64 {
	return Last(events, func(e sim.Event) bool {
		_, ok := e.Value.(T)
		return ok && e.Node == process && e.Kind == kind
	}).Step
}

// Before returns the events that precede a step.
func Before(events []sim.Event, step uint64) []sim.Event {
	if i := slices.IndexFunc(events, func(e sim.Event) bool { return e.Step >= step }); i >= 0 {
		return events[:i]
	}
	return events
}
