package script

import (
	"iter"
	"slices"

	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Step is the start of a process, or a message or timer that it handles, with all that it does then.
type Step struct {
	sim.Event
	Effects []sim.Event
	Crashed bool // the process may have crashed before it was done
}

// Steps yields the steps of a run that has been played so far.
func Steps(s *play.Stage) iter.Seq[Step] {
	return func(yield func(Step) bool) {
		events := s.Events()
		for i, e := range events {
			if e.Kind != sim.EventStart && e.Kind != sim.EventDeliver && e.Kind != sim.EventTimer {
				continue
			}
			step, end := Step{Event: e}, i+1
			for ; end < len(events) && events[end].Step == e.Step; end++ {
				step.Crashed = step.Crashed || events[end].Kind == sim.EventCrash
			}
			if step.Effects = events[i+1 : end]; !yield(step) {
				return
			}
		}
	}
}

// Has reports whether the step has an effect of this kind.
func (s Step) Has(kind sim.EventKind) bool {
	return slices.ContainsFunc(s.Effects, func(e sim.Event) bool { return e.Kind == kind })
}

// Wrong makes a problem that blames the step.
func (s Step) Wrong(symptom, format string, args ...any) *play.Problem {
	return play.Wrong(s.At, symptom, format, args...).Blame(s.Node, s.Step)
}
