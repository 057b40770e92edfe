package oral

import (
	"slices"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/chart"
	"github.com/faultline-go/faultline/pkg/internal/course/quiz"
	"github.com/faultline-go/faultline/pkg/internal/grading/oral/witness"
	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster/fields"
	"github.com/faultline-go/faultline/pkg/sim"
)

const (
	picturedEvents    = 5 // of the node, before the one that is asked about
	picturedProcesses = 3
)

// picture returns an SVG of a run up to the start of an event, or "" if the check gives no
// trace of it. Messages have only their types, so that earlier events show no worked example.
func (r *recorder) picture(e *event) string {
	outcome, _ := r.play(e.run, plan{first: e.index, end: e.index + 1, seen: func(*event) bool { return false }})
	if outcome.Trace == nil {
		return ""
	}
	trace := *outcome.Trace
	last := stoppedAt(trace.Events, e)
	if last < 0 {
		return ""
	}
	view := excerpt(&trace, last)
	svg, err := quiz.Question{Picture: chart.SpaceTime(&trace, view)}.SVG()
	if err != nil {
		return ""
	}
	return strings.TrimSpace(string(svg))
}

// stoppedAt returns the index of the event at which the recorder stopped a run, or -1. It need
// not be the node's last event, because a check may finish the instant.
func stoppedAt(events []sim.Event, e *event) int {
	note := slices.IndexFunc(events, func(at sim.Event) bool { return at.Kind == sim.EventNote && at.Text == stopped })
	if note < 0 {
		return -1
	}
	kind := map[string]sim.EventKind{"Start": sim.EventStart, "Receive": sim.EventDeliver, "Timer": sim.EventTimer}[e.handler]
	return slices.IndexFunc(events[:note], func(at sim.Event) bool {
		return at.Step == events[note].Step && at.Node == e.node && at.Kind == kind
	})
}

// excerpt reduces a trace to a node's last few events before the one at an index, and returns its
// view. Of that event's instant, only its trigger stays: what the node sent earlier in the same
// instant would look like the answer.
func excerpt(trace *sim.Trace, index int) chart.View {
	asked := trace.Events[index]
	node, end := asked.Node, asked.At
	events := slices.DeleteFunc(slices.Clone(trace.Events[:index]), func(at sim.Event) bool {
		if at.At >= end {
			return at.Kind != sim.EventSend || asked.Kind != sim.EventDeliver || at.Message != asked.Message
		}
		switch at.Kind {
		case sim.EventSend, sim.EventDeliver, sim.EventDrop, sim.EventDuplicate:
			return at.Node != node && at.Peer != node
		case sim.EventTimer:
			return at.Node != node
		}
		return at.Kind != sim.EventStart && at.Kind != sim.EventCrash
	})
	events = append(events, asked)
	view := chart.View{Title: "The run up to this event", From: end, Processes: []sim.ID{node}, Width: 400,
		Label: func(v any) string { return fields.TypeName(v) }, Moments: []chart.Moment{{At: end, Text: "this event"}}}
	shown := 0
	for _, at := range slices.Backward(events) {
		message := at.Kind == sim.EventSend || at.Kind == sim.EventDeliver
		if at.Node == node && (message || at.Kind == sim.EventTimer || at.Kind == sim.EventStart) && shown <= picturedEvents {
			view.From, shown = at.At, shown+1
			if message && at.Peer >= 0 && !slices.Contains(view.Processes, at.Peer) && len(view.Processes) < picturedProcesses {
				view.Processes = append(view.Processes, at.Peer)
			}
		}
		if at.Kind == sim.EventSend && asked.Kind == sim.EventDeliver && at.Message == asked.Message {
			view.From = at.At
		}
	}
	slices.Sort(view.Processes)
	margin := max((end-view.From)/10, time.Millisecond)
	view.From, view.To = max(view.From-margin, 0), end+margin
	// The diagram would count the events before its window in a caption.
	trace.Events = slices.DeleteFunc(events, func(at sim.Event) bool { return at.At < view.From })
	trace.Faults = slices.DeleteFunc(slices.Clone(trace.Faults), func(f sim.Fault) bool { return f.At >= end })
	trace.Dropped, trace.Selected, trace.Names = 0, true, slices.Clone(trace.Names)
	for id := range trace.Names {
		trace.Names[id] = witness.Show(sim.ID(id))
	}
	return view
}
