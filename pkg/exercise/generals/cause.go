package generals

import (
	"fmt"

	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// This file explains a lost night. Only decisions are judged, but the cause is usually the first
// departure from the rules in the notebook.

var outcomes = map[[2]bool]string{
	both: "both generals attacked", {true, false}: "general A attacked alone",
	{false, true}: "general B attacked alone", {}: "both generals stayed",
}

// reason returns a clause that says why both generals had to attack, or to stay.
func (n night) reason(attack bool) string {
	switch {
	case !attack:
		return map[[2]bool]string{{true, false}: "B did not want to", {false, true}: "A did not want to", {}: "neither wanted to"}[n.wants]
	case len(n.caught[0])+len(n.caught[1]) == 0:
		return "both wanted to attack and no messenger was caught"
	}
	return fmt.Sprint("both wanted to attack and no messenger was caught after round ", max(len(n.caught[0]), len(n.caught[1])))
}

// attacks reports whether a general attacks by the notebook's rules.
func (n night) attacks(general int) bool {
	return n.wants == both && n.caught.level(general, Rounds) >= n.key
}

// fail reports a problem with the night that was played last, and adds its cause.
func (n night) fail(s *play.Stage, kind, sentence string) {
	if s.Failed() {
		return
	}
	e, detail := n.departure(s.Events())
	s.Report(play.Wrong(dawn, kind, "%s%s", sentence, detail).Blame(e.Node, e.Step))
}

// departure returns the first event that departs from the rules, and any sentence about it after a space.
func (n night) departure(events []sim.Event) (sim.Event, string) {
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
