package certificate

import (
	"fmt"
	"slices"

	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// newDialogue starts a new run.
func newDialogue(s *play.Stage, me sim.ID) *play.Dialogue {
	s.Config.Requests = nil
	wish(s, me)
	d := s.Alone(me, "Replica")
	d.Run(ms)
	return d
}

// wish tells replicas what their clients would like.
func wish(s *play.Stage, replicas ...sim.ID) {
	for _, id := range replicas {
		s.RequestAt(0, id, Wish{wishes[id]})
	}
}

// propose has the replica agree to red in view 0.
func propose(d *play.Dialogue) {
	if d.Me != 0 { // otherwise its client wants red
		d.Tell(PrePrepare{"red"}, 0)
	}
	d.Reacts("the primary's first proposal", Prepare{0, "red"})
}

// expire waits for the replica's timer, which must make it ask for that view.
func expire(d *play.Dialogue, view uint64) {
	before := d.Stats().Sent
	d.Within(Patience<<view, func() bool { return d.Stats().Sent > before })
	d.Reacts(fmt.Sprintf("the end of view %d", view-1), ViewChange{View: view})
}

// overtake sends a valid NewView for a view beyond the current one. A replica that does not react
// may catch up by the lesson's rule instead: it gets the ViewChanges of two others, and the NewView again.
func overtake(d *play.Dialogue, current uint64, m NewView) {
	d.Tell(m, Leader(m.View))
	began := len(d.Events())
	d.Run(2 * ms)
	if !slices.ContainsFunc(d.EventsFrom(began), func(e sim.Event) bool { return e.Node == d.Me && e.Kind == sim.EventSend }) {
		for view := current + 1; view <= m.View; view++ {
			for _, c := range m.Changes[1:] {
				d.Hears(ViewChange{view, c.Prepared}, c.From)
			}
		}
		d.Tell(m, Leader(m.View))
	}
	d.Reacts("a valid NewView for a later view", Prepare{m.View, m.Value})
}

// changes has each replica ask for a view. The first few show these certificates.
func changes(from []sim.ID, view uint64, shown ...Certificate) []Change {
	list := make([]Change, len(from))
	for i, id := range from {
		list[i] = Change{From: id, View: view}
		if i < len(shown) {
			list[i].Prepared = shown[i]
		}
	}
	return list
}

// shuffled returns a copy of a list in random order.
func shuffled[T any](r *sim.Rand, list []T) []T {
	list = slices.Clone(list)
	r.Shuffle(len(list), func(i, j int) { list[i], list[j] = list[j], list[i] })
	return list
}
