package lamportclock

import (
	"github.com/faultline-go/faultline/pkg/exercise/internal/stamping"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// The rules on order compare an event only with its direct causes, since the others follow from those.
var rules = []play.Rule{
	{From: "alone", Watch: stamping.OneEach[Stamped], Says: "Each event outputs exactly one Stamped."},
	{From: "alone", Watch: each(namesItself), Says: "A Stamped has the ID of the process that outputs it."},
	{From: "chain", Watch: stamping.OneLetter[Write], Says: "A Write makes the process send one Letter to the process To."},
	{From: "alone", Watch: each(grows), Says: "Each event has a larger stamp than the process's previous event."},
	{From: "restart", Watch: each(survivesCrash), Says: "A process's stamps keep growing across restarts."},
	{From: "chain", Watch: each(followsSending), Says: "The arrival of a letter has a larger stamp than its sending."},
}

type event = stamping.Event[Stamped]

// each makes a rule's Watch, which judges every event that has a stamp.
func each(judge func(*play.Stage, *event) *play.Problem) func(*play.Stage) *play.Problem {
	return func(s *play.Stage) *play.Problem {
		for _, e := range stamping.Stamped[Stamped](s) {
			if p := judge(s, e); p != nil {
				return p
			}
		}
		return nil
	}
}

func namesItself(s *play.Stage, e *event) *play.Problem {
	if e.Stamp.Process == e.Node {
		return nil
	}
	return e.Wrong("name", "%s output a Stamped with the wrong ID. Expected Process: %d. Yours: %d.", s.Config.Names[e.Node], e.Node, e.Stamp.Process)
}

func grows(s *play.Stage, e *event) *play.Problem {
	if e.Restarted || inOrder(e.Previous, e) {
		return nil
	}
	symptom := "back"
	if e.Stamp.Time == e.Previous.Stamp.Time {
		symptom = "repeated"
	}
	return tooSmall(s, e.Previous, e, symptom, "did not grow from one event to the next")
}

func survivesCrash(s *play.Stage, e *event) *play.Problem {
	if !e.Restarted || inOrder(e.Previous, e) {
		return nil
	}
	p := tooSmall(s, e.Previous, e, "forgotten", "after a restart does not exceed the one before the crash")
	return p.Blame(e.Node, forgottenAt(s, e.Previous))
}

func followsSending(s *play.Stage, e *event) *play.Problem {
	sending := e.Sending
	if inOrder(sending, e) {
		return nil
	}
	if letter, ok := e.Value.(Letter); ok && letter.Time < sending.Stamp.Time {
		return play.Wrong(e.At, "letter", "%s's Letter does not carry the stamp of its sending. Expected Time: %d. Yours: %d.",
			s.Config.Names[sending.Node], sending.Stamp.Time, letter.Time).Blame(sending.Node, sending.Step)
	}
	return tooSmall(s, sending, e, "letter", "for the arrival of a Letter does not exceed the stamp of its sending")
}

func inOrder(cause, effect *event) bool { return cause == nil || cause.Stamp.Time < effect.Stamp.Time }

// tooSmall describes an effect whose stamp does not exceed that of its cause.
func tooSmall(s *play.Stage, cause, effect *event, symptom, what string) *play.Problem {
	if cause.Stamp.Time > 1<<60 {
		symptom = "overflow"
	} else if cause.Stamp.Time > 1_000_000 && !effect.Restarted {
		symptom = "clock"
	}
	return effect.Wrong(symptom, "%s's stamp %s. Expected: more than %d. Yours: %d.", s.Config.Names[effect.Node], what, cause.Stamp.Time, effect.Stamp.Time)
}

// forgottenAt returns the step of the last event before a crash if that did not save its stamp,
// and otherwise the step of the restart.
func forgottenAt(s *play.Stage, last *event) uint64 {
	written, saved := false, false
	for _, e := range s.Events() {
		switch {
		case e.Node != last.Node || e.Step < last.Step:
		case e.Kind == sim.EventWrite:
			counter, ok := e.Value.(uint64)
			written = !ok || counter >= last.Stamp.Time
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
