package play

import (
	"cmp"
	"fmt"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/internal/backtrack"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Fail notes a problem. The first one counts, and ends the run: no time passes
// after it. A play that uses Fail returns Stage.Problem.
func (s *Stage) Fail(at time.Duration, kind, format string, args ...any) {
	s.Report(Wrong(at, kind, format, args...))
}

// Accuse makes a problem whose sentence begins with the name of Student, and blames its last step.
func (s *Stage) Accuse(at time.Duration, kind, format string, args ...any) *Problem {
	return Wrong(at, kind, "%s %s", s.name(s.Student), fmt.Sprintf(format, args...)).Blame(s.Student, LastStep)
}

// Report is Fail for a problem that has been made already, such as one that blames a process.
func (s *Stage) Report(p *Problem) { s.Problem = cmp.Or(s.Problem, p) }

// Failed says whether a problem was noted, or the run has broken down.
func (s *Stage) Failed() bool { return s.Problem != nil || s.Trial.Broken() != nil }

// Ask makes an actor send Student a message, and lets 5 ms pass. It returns the
// first message that Student sends back on receiving this one; nil: none.
func (s *Stage) Ask(from sim.ID, message any) any {
	asked, step := s.Now(), uint64(0)
	s.Say(from, s.Student, message)
	s.Run(5 * time.Millisecond)
	events := s.EventsFrom(s.read)
	s.read += len(events)
	for _, e := range events {
		switch {
		case e.At < asked || e.Node != s.Student || e.Peer != from:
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
	name, step := s.Trace().Name, s.lastReceived(s.Student, 0)
	if answer == nil {
		s.Report(Wrong(s.Now(), "mute", "%s did not answer %s from %s.", name(s.Student), brief(message), name(from)).Blame(s.Student, step))
		return
	}
	kind = cmp.Or(kind, fmt.Sprintf("%T for %T", answer, want))
	p := Wrong(s.Now(), kind, "%s answered %s from %s with %s, although %s.", name(s.Student), brief(message), name(from), sim.Show(answer), reason)
	s.Report(p.Blame(s.Student, step))
}

// lastReceived returns the last step since a time in which a process received a message that was
// not its own, or LastStep if there is none.
func (s *Stage) lastReceived(id sim.ID, since time.Duration) uint64 {
	return backtrack.Last(s.Events(), func(e sim.Event) bool {
		return e.Kind == sim.EventDeliver && e.Node == id && e.Peer != id && e.At >= since
	}).Step
}
