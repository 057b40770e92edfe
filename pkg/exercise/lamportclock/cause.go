package lamportclock

import (
	"slices"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// misordered describes an effect whose stamp does not exceed that of its direct cause.
func misordered(s *play.Stage, events []*exercise.Handled, cause, effect int, symptom string) *play.Problem {
	a, b := events[cause], events[effect]
	x, y := a.Outputs[0].(Stamped).Time, b.Outputs[0].(Stamped).Time
	wrong := func(what string) *play.Problem {
		return play.Wrong(b.At, symptom, "%s's stamp %s. Expected: more than %d. Yours: %d.", s.Config.Names[b.Node], what, x, y)
	}
	switch letter, ok := b.Message.(Letter); {
	case symptom == "forgotten":
		p := blame(s, wrong("after a restart does not exceed the one before the crash"), cause)
		return p.Blame(a.Node, forgottenAt(s, *p.Cause, x))
	case a.Node == b.Node:
		return blame(s, wrong("did not grow from one event to the next"), effect)
	case ok && letter.Time < x:
		return blame(s, play.Wrong(b.At, symptom, "%s's Letter does not carry the stamp of its sending. Expected Time: %d. Yours: %d.",
			s.Config.Names[a.Node], x, letter.Time), cause)
	}
	return blame(s, wrong("for the arrival of a Letter does not exceed the stamp of its sending"), effect)
}

// forgottenAt returns the step of the last event before a crash if that did not save its stamp,
// and otherwise the step of the restart.
func forgottenAt(s *play.Stage, last exercise.Cause, stamp uint64) uint64 {
	written, saved := false, false
	for _, e := range s.Events() {
		switch {
		case e.Node != last.Process || e.Step < last.Step:
		case e.Kind == sim.EventWrite:
			counter, ok := e.Value.(uint64)
			written = !ok || counter >= stamp
		case e.Kind == sim.EventSync:
			saved = written
		case e.Kind == sim.EventStart && saved:
			return e.Step
		case e.Kind == sim.EventStart:
			return last.Step
		}
	}
	return last.Step
}

// blame makes a problem blame the event at an index of exercise.AllHandled.
func blame(s *play.Stage, p *play.Problem, index int) *play.Problem {
	e := slices.DeleteFunc(slices.Clone(s.Events()), func(e sim.Event) bool { return e.Kind != sim.EventDeliver })[index]
	return p.Blame(e.Node, e.Step)
}
