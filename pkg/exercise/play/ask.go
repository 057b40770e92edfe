package play

import (
	"cmp"
	"fmt"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

// Fail notes a problem. The first one counts, and ends the run: no time passes
// after it. A play that uses Fail returns Stage.Problem.
func (s *Stage) Fail(at time.Duration, kind, format string, args ...any) {
	if s.Problem == nil {
		s.Problem = Wrong(at, kind, format, args...)
	}
}

// Failed says whether a problem was noted, or the run has broken down.
func (s *Stage) Failed() bool { return s.Problem != nil || s.Trial.Broken() != nil }

// Ask makes an actor send process 0 a message, and lets 5 ms pass. It returns the
// first message that process 0 sends back on receiving this one; nil: none.
func (s *Stage) Ask(from sim.ID, message any) any {
	asked, step := s.Now(), uint64(0)
	s.Say(from, 0, message)
	s.Run(5 * time.Millisecond)
	events := s.EventsFrom(s.read)
	s.read += len(events)
	for _, e := range events {
		switch {
		case e.At < asked || e.Node != 0 || e.Peer != from:
		case e.Kind == sim.EventDeliver:
			step = e.Step
		case e.Kind == sim.EventSend && e.Step == step:
			return e.Value
		}
	}
	return nil
}

// Expect asks, and notes a problem if the answer is not right. want is the right
// answer, or a func(any) bool that knows right ones. kind is the symptom of a wrong
// one, by default its type; that of none is "mute". The clause reason says why it is
// wrong.
func (s *Stage) Expect(from sim.ID, message, want any, kind, reason string) {
	if s.Problem != nil {
		return
	}
	right, several := want.(func(any) bool)
	answer := s.Ask(from, message)
	if several && right(answer) || !several && answer == want {
		return
	}
	name := s.Trace().Name
	if answer == nil {
		s.Fail(s.Now(), "mute", "%s from %s was not answered.", sim.Show(message), name(from))
		return
	}
	kind = cmp.Or(kind, fmt.Sprintf("%T for %T", answer, want))
	s.Fail(s.Now(), kind, "after receiving %s from %s, %s answered %s, although %s.", sim.Show(message), name(from), name(0), sim.Show(answer), reason)
}
