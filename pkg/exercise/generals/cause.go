package generals

import (
	"fmt"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// This file explains a lost night. Only decisions are judged, but the cause is usually the first
// departure from the rules in the notebook.

// attacks reports whether a general attacks by the notebook's rules.
func (n night) attacks(general int) bool {
	return n.wants == both && n.caught.level(general, Rounds) >= n.key
}

// explain makes a problem with the night that was played last, and adds its cause.
func (n night) explain(s *play.Stage, kind, format string, args ...any) *play.Problem {
	e, detail := n.departure(s.Events(), dusk(s))
	return play.Wrong(dawn(s), kind, "%s%s", fmt.Sprintf(format, args...), detail).Blame(e.Node, e.Step)
}

// departure returns the first event that departs from the rules, and any sentence about it after a space.
func (n night) departure(events []sim.Event, begin time.Duration) (sim.Event, string) {
	roundOf := func(e sim.Event) int { return 1 + int((e.At-begin)/Round) }
	reported := map[[2]int]bool{}
	for _, e := range events {
		if e.Kind == sim.EventSend {
			reported[[2]int{int(e.Node), roundOf(e)}] = true
		}
	}
	var heard [2]sim.Event // each general's latest message
	for _, e := range events {
		g, round := int(e.Node), roundOf(e)
		if e.Kind == sim.EventDeliver {
			heard[g] = e
		}
		acts := e.Kind == sim.EventDeliver || e.Kind == sim.EventTimer
		if acts && round <= Rounds && n.wants == both && !reported[[2]int{g, round}] {
			return e, fmt.Sprintf(" %s sent no report in round %d.", names[g], round)
		}
		if d, ok := e.Value.(Decision); ok && e.Kind == sim.EventOutput && d.Attack != n.attacks(g) {
			return e, ""
		}
		r, ok := e.Value.(Report)
		if !ok || e.Kind != sim.EventSend {
			continue
		}
		differs := func(field string, want, got any) string {
			return fmt.Sprintf(" Expected %s in %s's report of round %d: %v. Yours: %v.", field, names[g], round, want, got)
		}
		switch level := n.caught.level(g, round-1); {
		case r.Wants != n.wants[g]:
			return e, differs("Wants", n.wants[g], r.Wants)
		case g == 0 && r.Key != n.key:
			return heard[g], differs("Key", n.key, r.Key)
		case n.wants == both && r.Level != level && (e.At-begin)%Round == 0:
			return heard[g], differs("Level", level, r.Level)
		}
	}
	return sim.Event{Step: play.LastStep}, ""
}
