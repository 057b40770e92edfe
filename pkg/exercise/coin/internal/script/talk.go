package script

import (
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/internal/turns"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Talk is a dialogue in which a check looks at the reaction to one message at a time.
type Talk struct{ *play.Dialogue }

// Peer returns a random one of the other processes.
func (t Talk) Peer() sim.ID { return t.Others[t.Rand.IntN(len(t.Others))] }

// Name returns the name of a process.
func (t Talk) Name(id sim.ID) string { return t.Config.Names[id] }

// Fail notes a problem, and blames the last event that the student's process has handled by then.
func (t Talk) Fail(at time.Duration, symptom, format string, args ...any) {
	t.Report(play.Wrong(at, symptom, format, args...).Blame(t.Me, play.LastStep))
}

// Large reports whether this run includes the large cases.
func (t Talk) Large() bool { return Large(t.Config.Seed) }

// Reaction delivers a message, from a peer or from sim.Outside. It returns the events of
// the student's process while that handles the message, and none that a timer causes.
func (t Talk) Reaction(from sim.ID, message any) []sim.Event {
	if t.Failed() {
		return nil
	}
	t.News()
	if from == sim.Outside {
		t.Request(t.Me, message)
	} else {
		t.Tell(message, from)
	}
	t.Run(2 * time.Millisecond)
	for turn := range turns.Of(t.News(), t.Me) {
		if turn.Kind == sim.EventDeliver && turn.Peer == from {
			return turn.Effects
		}
	}
	return nil
}

// To returns the messages of type T that were sent to one process, in order.
func To[T any](to sim.ID, events []sim.Event) (messages []T) {
	for _, e := range events {
		if m, ok := e.Value.(T); ok && e.Kind == sim.EventSend && e.Peer == to {
			messages = append(messages, m)
		}
	}
	return messages
}
