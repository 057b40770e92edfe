package sim

import (
	"slices"
	"time"
)

// Selection is a filter for the events of a trace. An event must meet all conditions that
// are set. Fields with a zero value are ignored.
type Selection struct {
	// Processes keeps the events of these processes, and the messages from or to them.
	Processes Group
	// Kinds keeps events of these kinds.
	Kinds []EventKind
	// From and Before keep events with From ≤ At < Before. If Before is 0, there is no upper
	// limit.
	From, Before time.Duration
	// Message keeps the events of one message: its sending, duplication, delivery or loss.
	Message MessageName
	// Skip and Limit select a page of the matching events. The first Skip are left out, and at
	// most Limit are kept after them. A Limit of 0 keeps all.
	Skip, Limit int
}

// Keeps reports whether an event matches the selection, ignoring Skip and Limit.
func (s Selection) Keeps(e Event) bool {
	switch {
	case e.At < s.From || s.Before > 0 && e.At >= s.Before:
		return false
	case len(s.Kinds) > 0 && !slices.Contains(s.Kinds, e.Kind):
		return false
	case s.Message != MessageName{} && e.Message != s.Message:
		return false
	case len(s.Processes) == 0 || slices.Contains(s.Processes, e.Node):
		return true
	}
	return e.Message.N > 0 && slices.Contains(s.Processes, e.Peer)
}

// Select returns a trace with only the selected events. For paging, it also returns the
// number of matches before Skip and Limit are applied. The events are shared with t, so do
// not modify them.
func (t *Trace) Select(s Selection) (page *Trace, matching int) {
	selected := *t
	selected.Events = nil
	for _, e := range t.Events {
		if !s.Keeps(e) {
			continue
		}
		if matching++; matching > s.Skip && (s.Limit <= 0 || matching <= s.Skip+s.Limit) {
			selected.Events = append(selected.Events, e)
		}
	}
	switch {
	case matching > s.Skip+len(selected.Events): // the next page follows
		selected.End = 0
	case s.Before > 0:
		selected.setEnd(min(t.End, s.Before))
	}
	selected.Selected = t.Selected || len(selected.Events) < len(t.Events)
	return &selected, matching
}
