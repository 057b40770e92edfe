package vectorclock

import (
	"slices"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// misordered describes two events whose vectors contradict what happened.
func misordered(s *play.Stage, events []*exercise.Handled, vectors []Vector, first, second int, symptom string) *play.Problem {
	a, b, v, w := events[first], events[second], vectors[first], vectors[second]
	wrong := func(culprit int, format string, args ...any) *play.Problem {
		return blame(s, play.Wrong(b.At, symptom, format, args...), culprit)
	}
	names := s.Config.Names
	switch letter, ok := b.Message.(Letter); {
	case !a.Before(b):
		return wrong(firstMiscount(events, vectors), "%s and %s had concurrent events, but their vectors %v and %v are not concurrent.", names[a.Node], names[b.Node], v, w)
	case a.Node == b.Node:
		return wrong(second, "%s's new vector is not after the previous one. Previous: %v. New: %v.", names[b.Node], v, w)
	case ok && !letter.Vector.covers(v):
		return wrong(first, "%s's Letter does not carry the vector of its sending. Expected: %v. Yours: %v.", names[a.Node], v, letter.Vector)
	}
	return wrong(second, "%s's vector for the arrival of a Letter is not after that of its sending. Sending: %v. Arrival: %v.", names[b.Node], v, w)
}

// firstMiscount returns the first event that does not count itself, or that counts more for
// another process than any of its causes. If there is none, it returns the last one with a vector.
func firstMiscount(events []*exercise.Handled, vectors []Vector) int {
	for i, v := range vectors {
		var known Vector
		for j, cause := range events[:i] {
			if cause.Before(events[i]) {
				known[cause.Node] = vectors[j][cause.Node]
			}
		}
		me := events[i].Node
		counted := v[me] > known[me]
		if known[me] = v[me]; !counted || !known.covers(v) {
			return i
		}
	}
	return len(vectors) - 1
}

// blame makes a problem blame the event at an index of exercise.AllHandled.
func blame(s *play.Stage, p *play.Problem, index int) *play.Problem {
	e := slices.DeleteFunc(slices.Clone(s.Events()), func(e sim.Event) bool { return e.Kind != sim.EventDeliver })[index]
	return p.Blame(e.Node, e.Step)
}
