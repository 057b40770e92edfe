package chart

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/viewer/draw"
	"github.com/faultline-go/faultline/pkg/sim"
)

// choose decides which processes and which part of the run are drawn, and says
// what is not.
func (s *scene) choose() {
	t, v := s.trace, s.view
	s.order = v.Processes
	if len(s.order) == 0 {
		s.order = busiest(t)
	}
	s.rows = map[sim.ID]int{}
	for i, id := range s.order {
		s.rows[id] = i
	}
	var moments []time.Duration
	for _, e := range t.Events {
		if s.counts(e) {
			moments = append(moments, e.At)
		}
	}
	slices.Sort(moments)
	s.from, s.to = v.From, v.To
	if s.to == 0 {
		s.to = max(t.Events[len(t.Events)-1].At, v.From)
		if v.Scale > 0 {
			s.to = min(s.to, v.From+v.Scale)
		}
	}
	if partial := t.Dropped > 0 || t.Selected; partial && len(moments) > 0 {
		s.from = max(s.from, min(moments[0], s.to))
	}
	for _, f := range v.violations() {
		s.to = max(s.to, f.At)
		s.from = min(s.from, f.At)
	}
	s.narrow(moments)
	if s.from == s.to {
		s.to = s.from + max(s.from/8, time.Millisecond)
	}
}

// counts tells whether an event could be drawn at all.
func (s *scene) counts(e sim.Event) bool {
	switch e.Kind {
	case sim.EventSend, sim.EventDuplicate, sim.EventDeliver, sim.EventDrop:
		return s.shows(e.Message.From) && s.shows(e.Message.To)
	case sim.EventTimer:
		return !s.view.NoTimers && s.shows(e.Node)
	case sim.EventWrite, sim.EventSync:
		return s.view.Disk && s.shows(e.Node)
	case sim.EventFault:
		return false
	}
	return s.shows(e.Node)
}

func (s *scene) shows(id sim.ID) bool {
	_, is := s.rows[id]
	return is || id == sim.Outside
}

// narrow shrinks the window until it holds no more events than the limit: to
// the last ones before a failure, otherwise to the first ones.
func (s *scene) narrow(moments []time.Duration) {
	usual := min(defaultLimit, 40+20*len(s.order))
	limit := cmp.Or(s.view.Limit, usual)
	if s.view.Whole && s.view.Limit == 0 {
		limit = wholeLimit
	}
	first, _ := slices.BinarySearch(moments, s.from)
	last, _ := slices.BinarySearch(moments, s.to+1)
	chosenFirst, chosenLast := first, last
	if last-first > limit+limit/10 { // a few more are no reason to cut
		if wrong := s.view.violations(); len(wrong) > 0 {
			at := wrong[0].At
			after, _ := slices.BinarySearch(moments, at+1)
			last = min(last, after+limit/20)
			first = min(max(first, last-limit), last)
			s.from, s.to = at, at
			if first < last {
				s.from, s.to = min(s.from, moments[first]), max(s.to, moments[last-1])
			}
		} else {
			first = max(first, s.idle(moments))
			last = min(first+limit, last)
			s.from, s.to = max(s.from, moments[first]), moments[last-1]
		}
	}
	s.folded = s.fold(first > chosenFirst, last < chosenLast)
	s.pages = 1
	if s.view.Whole {
		s.pages = max(draw.Length(last-first)/draw.Length(usual), 1)
	}
}

// idle is how many moments pass before the first message or timer that is
// shown: a window that must be short does not begin with silence.
func (s *scene) idle(moments []time.Duration) int {
	for _, e := range s.trace.Events {
		if (e.Kind == sim.EventSend || e.Kind == sim.EventTimer) && s.counts(e) && e.At >= s.from {
			n, _ := slices.BinarySearch(moments, e.At)
			return n
		}
	}
	return 0
}

// fold says what is missing from the chosen window, given the ends at which it has been cut.
func (s *scene) fold(cutAtStart, cutAtEnd bool) string {
	var parts []string
	switch cutAtStart = cutAtStart || s.trace.Dropped > 0; {
	case cutAtStart && cutAtEnd:
		parts = append(parts, "Earlier and later events are left out")
	case cutAtStart:
		parts = append(parts, "Earlier events are left out")
	case cutAtEnd:
		parts = append(parts, "Later events are left out")
	}
	if len(s.order) < len(s.trace.Names) {
		parts = append(parts, fmt.Sprintf("%d of %d processes are shown, without messages to the others", len(s.order), len(s.trace.Names)))
	}
	if len(parts) == 0 {
		return ""
	}
	return strings.Join(parts, "; ") + "."
}

// busiest is all processes, or the ten with most events, in order of ID.
func busiest(t *sim.Trace) []sim.ID {
	events := make([]int, len(t.Names))
	ids := make([]sim.ID, len(t.Names))
	for i := range ids {
		ids[i] = sim.ID(i)
	}
	if len(ids) <= maxProcesses {
		return ids
	}
	for _, e := range t.Events {
		if e.Node >= 0 && int(e.Node) < len(events) {
			events[e.Node]++
		}
	}
	slices.SortStableFunc(ids, func(a, b sim.ID) int { return events[b] - events[a] })
	ids = ids[:maxProcesses]
	slices.Sort(ids)
	return ids
}
