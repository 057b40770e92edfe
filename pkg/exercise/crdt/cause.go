package crdt

import (
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/internal/backtrack"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// firstAbsent returns the first of the elements that the list lacks, or "".
func firstAbsent(elements, list []string) string {
	for _, element := range elements {
		if !slices.Contains(list, element) {
			return element
		}
	}
	return ""
}

// wrongList reports one element in which a replica's list differs from the right one. It blames
// the event that has kept the replica from showing the last change of that element.
func wrongList(s *play.Stage, at time.Duration, id sim.ID, got, want []string) *play.Problem {
	name := s.Config.Names[id]
	if lost := firstAbsent(want, got); lost != "" {
		p := play.Wrong(at, "lost", "%s does not show %q, although one addition of it was never removed.", name, lost)
		return p.Blame(mishandled(s, at, id, lost, true))
	}
	if extra := firstAbsent(got, want); extra != "" {
		p := play.Wrong(at, "back", "%s shows %q, although no addition of it should be left.", name, extra)
		return p.Blame(mishandled(s, at, id, extra, false))
	}
	p := play.Wrong(at, "form", "%s does not show each element once and in sorted order. Expected: %q. Yours: %q.", name, want, got)
	return p.Blame(id, play.LastStep)
}

// journey is what became of the last addition or removal of an element.
type journey struct {
	change    sim.Event
	shown     bool          // the changing replica showed it immediately
	undone    sim.Event     // the first output in which a replica took it back
	arrived   sim.Event     // the first list that brought it to the replica that is wrong
	tombstone bool          // a list with a removal of the element has been sent since
	sent      time.Duration // when the changing replica last sent anything
}

func follow(s *play.Stage, until time.Duration, wrong sim.ID, element string, added bool) (j journey) {
	var request any = Remove{element}
	if added {
		request = Add{element}
	}
	var right [replicas]bool
	for _, e := range s.Events() {
		if e.At > until {
			break
		} else if e.Kind == sim.EventDeliver && e.Value == request {
			j, right = journey{change: e, sent: e.At}, [replicas]bool{}
		} else if e.Kind == sim.EventSend && e.Node == j.change.Node {
			j.sent = e.At
		}
		switch v := e.Value.(type) {
		case Shown:
			isRight := slices.Contains(v.Elements, element) == added
			j.shown = j.shown || isRight && e.Step == j.change.Step
			if right[e.Node] && !isRight && j.undone.Value == nil {
				j.undone = e
			}
			right[e.Node] = isRight
		case List:
			j.tombstone = j.tombstone || slices.ContainsFunc(v.Removed, func(t Tagged) bool { return t.Element == element })
			if e.Kind == sim.EventDeliver && e.Node == wrong && j.arrived.Value == nil && slices.Contains(v.Elements(), element) == added {
				j.arrived = e
			}
		}
	}
	return j
}

// mishandled returns the event that has kept a replica from showing an addition or a removal.
func mishandled(s *play.Stage, at time.Duration, wrong sim.ID, element string, added bool) (sim.ID, uint64) {
	switch j := follow(s, at, wrong, element, added); {
	case j.change.Value == nil:
		return wrong, play.LastStep
	case !j.shown, j.undone.Value != nil && j.tombstone == added: // a reused tag, or a removal without a record
		return j.change.Node, j.change.Step
	case j.undone.Value != nil:
		return j.undone.Node, j.undone.Step
	case j.arrived.Value != nil && at-j.sent < time.Second:
		return wrong, j.arrived.Step
	default:
		return j.change.Node, backtrack.Timer(s.Events(), j.change.Node)
	}
}
