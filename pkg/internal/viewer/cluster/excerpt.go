package cluster

import (
	"fmt"
	"slices"

	"github.com/faultline-go/faultline/pkg/sim"
)

// FromSelection is FromTrace for the events that a selection keeps. It shows the first
// s.Limit of them, and says what it leaves out. Earlier events still count for the
// state at the start. A Failure outside the events that are shown is not marked.
func FromSelection(t *sim.Trace, s sim.Selection, spec Spec) (*Recording, error) {
	part, earlier := *t, s
	part.Events, earlier.From = nil, 0
	shown, later := 0, 0
	for _, e := range t.Events {
		switch {
		case !earlier.Keeps(e) && (e.Kind != sim.EventFault || s.Before > 0 && e.At >= s.Before):
		case shown >= s.Limit:
			later++
		default:
			if part.Events = append(part.Events, e); e.At >= s.From {
				shown++
			}
		}
	}
	if f := spec.Failure; f != nil && (f.At < s.From || s.Before > 0 && f.At >= s.Before || later > 0 && f.At > part.Events[len(part.Events)-1].At) {
		spec.Failure = nil
	}
	spec.MaxEvents = 0
	for i, e := range part.Events {
		if e.At >= s.From && (i == 0 || startsFrame(e, &part.Events[i-1])) {
			spec.MaxEvents++
		}
	}
	spec.MaxEvents = max(spec.MaxEvents, 1)
	r, err := fromTrace(&part, spec, true)
	if err != nil {
		return nil, err
	}
	if t.Dropped > 0 {
		r.Notes = slices.Insert(r.Notes, 0, fmt.Sprintf("The trace lacks its first %d events.", t.Dropped))
	}
	if later > 0 {
		r.Notes = append(r.Notes, fmt.Sprintf("The run is shown only up to %v: %d later events are left out.", r.End, later))
	}
	return r, nil
}
