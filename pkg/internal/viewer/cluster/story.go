package cluster

import (
	"fmt"
	"slices"

	"github.com/faultline-go/faultline/pkg/sim"
)

// StoryLine is one sentence in the story of a counterexample.
type StoryLine struct {
	Text string `json:"text"`
	// Step is the sim.Event.Step of the event that it tells, or 0 for a remark on the whole run.
	Step uint64 `json:"-"`
	// Event, if not 0, is the position of that event in the run, from 1. It is more exact than
	// Step, which a fault shares with the event before it.
	Event int `json:"-"`
	// Breach reports that a node breaks a named rule here.
	Breach bool `json:"breach,omitempty"`
	// Frame shows the event. The recorder sets it, unless the event is outside the recording.
	Frame *int `json:"frame,omitempty"`
}

// mostWidening is the factor by which a story may raise Spec.MaxEvents to include its first event.
const mostWidening = 3

// tells reports whether the line is about the event at a position in the run.
func (l StoryLine) tells(e sim.Event, position int) bool {
	if l.Event > 0 {
		return l.Event == position
	}
	return l.Step > 0 && l.Step == e.Step
}

// storyHasBegun reports whether a world that has taken so many steps has reached a line of the story.
func (s *Spec) storyHasBegun(steps uint64) bool {
	return slices.ContainsFunc(s.Story, func(l StoryLine) bool { return l.Step > 0 && l.Step <= steps })
}

// followStory gives the current frame to the lines that tell an event of it.
func (r *recorder) followStory(e sim.Event, position int) {
	for i, l := range r.Story {
		if l.Frame == nil && !r.skipping && l.tells(e, position) {
			r.Story[i].Frame = new(r.last())
			if l.Event > 0 {
				r.nameFault(e)
			}
		}
	}
}

// nameFault adds a message's fault to the frame's headline. The network decides the fate
// of a message when it is sent, so the fault is in the frame of the sender's event.
func (r *recorder) nameFault(e sim.Event) {
	var verb string
	switch {
	case e.Kind == sim.EventDrop && e.Text == sim.DropLost:
		verb = "loses"
	case e.Kind == sim.EventDuplicate:
		verb = "duplicates"
	case e.Kind == sim.EventSend && e.Node != sim.Outside: // a story tells a send only if the message is late
		verb = "holds back"
	default:
		return
	}
	f := r.frame()
	f.Text = r.text(fmt.Sprintf("%s. The network %s %s from %s to %s", r.Texts[f.Text], verb, r.kindOf(e), r.name(e.Node), r.name(e.Peer)))
}

// tellsClockFault reports whether the event is a change of a clock that the story tells. It needs a
// frame of its own, unlike an adjustment that a node makes.
func (r *recorder) tellsClockFault(e sim.Event, position int) bool {
	return e.Kind == sim.EventClock && slices.ContainsFunc(r.Story, func(l StoryLine) bool { return l.Event == position })
}

// isTold reports whether the story leads to the current frame.
func (r *recorder) isTold() bool {
	return slices.ContainsFunc(r.Story, func(l StoryLine) bool { return l.Frame != nil && *l.Frame == r.last() })
}

// holdUndelivered marks as held the messages that do not arrive in a story's recording. A
// search may have postponed them by hours, which must not set the scale of the time axis.
func (r *recorder) holdUndelivered() {
	for i, f := range r.Flights {
		if len(r.Story) > 0 && f.Last < 0 {
			r.Flights[i].Due = -1
		}
	}
}

// endStory leads the story's last line, which states the failure, to that failure.
func (r *Recording) endStory() {
	if len(r.Story) > 0 && r.Failure != nil {
		r.Story[len(r.Story)-1].Frame = new(r.Failure.Frame)
		r.Failure.Stated = true
	}
}
