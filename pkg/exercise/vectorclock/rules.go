package vectorclock

import (
	"slices"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/exercise/internal/largecase"
	"github.com/faultline-go/faultline/pkg/exercise/internal/stamping"
	"github.com/faultline-go/faultline/pkg/exercise/play"
)

var rules = []play.Rule{
	{From: "causes", Watch: stamping.OneEach[Stamped], Says: "Each event outputs exactly one Stamped."},
	{From: "causes", Watch: stamping.OneLetter[Write], Says: "A Write makes the process send one Letter to the process To."},
	{From: "causes", Watch: followsCauses, Says: "If one event happened before another, its vector is before the other's."},
	{From: "concurrent", Watch: showsConcurrency, Says: "If two events are concurrent, neither of their vectors is before the other."},
}

type event = stamping.Event[Stamped]

// covers says whether no entry of w is larger.
func (v Vector) covers(w Vector) bool {
	for i := range v {
		if v[i] < w[i] {
			return false
		}
	}
	return true
}

// symptomOf returns the symptom of two vectors that are wrong in event i. usual is that of most such pairs.
func symptomOf(i int, v, w Vector, usual string) string {
	switch {
	case i > largecase.Size/2: // no ordinary run has so many
		return "many events"
	case v == w:
		return "same"
	}
	return usual
}

// followsCauses compares each event only with its direct causes, since the others follow from those.
func followsCauses(s *play.Stage) *play.Problem {
	for i, e := range stamping.Stamped[Stamped](s) {
		name, w := s.Config.Names[e.Node], e.Stamp.Vector
		inOrder := func(cause *event) bool {
			return cause == nil || w != cause.Stamp.Vector && w.covers(cause.Stamp.Vector)
		}
		if !inOrder(e.Previous) {
			v := e.Previous.Stamp.Vector
			return e.Wrong(symptomOf(i, v, w, "forgotten"), "%s's new vector is not after the previous one. Previous: %v. New: %v.", name, v, w)
		}
		if inOrder(e.Sending) {
			continue
		}
		v := e.Sending.Stamp.Vector
		symptom := symptomOf(i, v, w, "unknown")
		if letter, ok := e.Value.(Letter); ok && !letter.Vector.covers(v) {
			return play.Wrong(e.At, symptom, "%s's Letter does not carry the vector of its sending. Expected: %v. Yours: %v.",
				s.Config.Names[e.Sending.Node], v, letter.Vector).Blame(e.Sending.Node, e.Sending.Step)
		}
		return e.Wrong(symptom, "%s's vector for the arrival of a Letter is not after that of its sending. Sending: %v. Arrival: %v.", name, v, w)
	}
	return nil
}

func showsConcurrency(s *play.Stage) *play.Problem {
	events, order := stamping.Stamped[Stamped](s), exercise.AllHandled(s.Trace())
	for i, b := range events {
		for j, a := range slices.Backward(events[:i]) {
			v, w := a.Stamp.Vector, b.Stamp.Vector
			if order[j].Before(order[i]) || !v.covers(w) && !w.covers(v) {
				continue
			}
			culprit := firstMiscount(events[:i+1], order)
			return play.Wrong(b.At, symptomOf(i, v, w, "ordered"), "%s and %s had concurrent events, but their vectors %v and %v are not concurrent.",
				s.Config.Names[a.Node], s.Config.Names[b.Node], v, w).Blame(culprit.Node, culprit.Step)
		}
	}
	return nil
}

// firstMiscount returns the first event that does not count itself, or that counts more for
// another process than any of its causes. If there is none, it returns the last event.
func firstMiscount(events []*event, order []*exercise.Handled) *event {
	for i, e := range events {
		var known Vector
		for j, cause := range events[:i] {
			if order[j].Before(order[i]) {
				known[cause.Node] = cause.Stamp.Vector[cause.Node]
			}
		}
		v := e.Stamp.Vector
		counted := v[e.Node] > known[e.Node]
		if known[e.Node] = v[e.Node]; !counted || !known.covers(v) {
			return e
		}
	}
	return events[len(events)-1]
}
