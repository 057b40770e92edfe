package sim

import (
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/text/show"
)

// EventKind is the kind of a trace event.
type EventKind uint8

// The kinds of trace events.
const (
	EventStart     EventKind = iota + 1 // Node booted
	EventCrash                          // Node crashed
	EventPause                          // Node paused
	EventResume                         // Node resumed
	EventSend                           // Node sent Message to Peer; Value is the message; Text names the forged sender, if any
	EventDuplicate                      // the network made a second copy of Message
	EventDeliver                        // Node received Message from Peer; Value and Text are as in EventSend
	EventDrop                           // Message from Node to Peer was dropped; Text is the reason
	EventTimer                          // Node's timer Text fired
	EventOutput                         // Node called Env.Output with Value
	EventStatus                         // Node's status is Text
	EventNote                           // Node wrote the note Text
	EventWrite                          // Node wrote to its disk: Text is the key or log, Value what was written; for Keep, a Shown that says what it removed
	EventSync                           // Node's disk is synced
	EventClock                          // Node's clock was changed; Text says how
	EventFault                          // the network (Node is Outside), Node's speed or its disk changed; Text says how
	EventCorrupt                        // the network flipped a bit of Message; Value is the result, if it can be decoded
)

var eventNames = [...]string{
	"", "start", "crash", "pause", "resume", "send", "duplicate", "deliver", "drop",
	"timer", "output", "status", "note", "write", "sync", "clock", "fault", "corrupt",
}

// String returns the name that traces use for this kind of event.
func (k EventKind) String() string {
	if int(k) < len(eventNames) {
		return eventNames[k]
	}
	return fmt.Sprintf("event(%d)", uint8(k))
}

// Reasons of EventDrop.
const (
	DropLost = "lost"    // the network lost it at random
	DropCut  = "cut"     // its link is cut
	DropDown = "crashed" // its receiver is down
	DropHeld = "forgot"  // its receiver crashed before handling it

	DropDamaged = "damaged" // it could not be decoded after corruption
	DropUnsent  = "unsent"  // its sender omitted to send it
	DropUnheard = "unheard" // its receiver omitted to receive it
)

// Event is one line of a trace.
type Event struct {
	Step    uint64        // how many events had begun
	At      time.Duration // true time
	Local   time.Duration // the time on Node's own clock
	Kind    EventKind
	Node    ID // where it happened; Outside for an EventFault of the network
	Peer    ID // the other end of a message
	Message MessageName
	Copy    uint8 // 1, or 2 for the network's duplicate
	Text    string
	Value   any // a message, an output or a record: read only
}

// Trace is what was recorded of a run.
type Trace struct {
	Names   []string // the name of each process, by ID
	Servers int      // how many of the processes are servers
	Seed    uint64
	Dropped uint64  // how many earlier events were not kept
	Faults  []Fault // the faults that were applied, with their times
	Events  []Event
	// End is when the run ended, if that was after its last event. Otherwise, and in a file
	// that does not record it, it is 0.
	End time.Duration
	// Selected is true if the trace holds only some events of a longer one; see Select.
	Selected bool
}

// setEnd records the end of the run, unless the last event already gives it.
func (t *Trace) setEnd(end time.Duration) {
	t.End = end
	if n := len(t.Events); n > 0 && t.Events[n-1].At >= end {
		t.End = 0
	}
}

// WriteText writes one line per event.
func (t *Trace) WriteText(w io.Writer) error {
	if t.Dropped > 0 {
		if _, err := fmt.Fprintf(w, "(%d earlier events were not kept)\n", t.Dropped); err != nil {
			return err
		}
	}
	for _, e := range t.Events {
		if _, err := fmt.Fprintln(w, t.Line(e)); err != nil {
			return err
		}
	}
	return nil
}

// Line describes an event in one line: its time in seconds, the process, and what
// happened.
func (t *Trace) Line(e Event) string {
	return fmt.Sprintf("%12.6f  %-8s %s", e.At.Seconds(), t.Name(e.Node), t.what(e))
}

func (t *Trace) what(e Event) string {
	switch e.Kind {
	case EventSend:
		return fmt.Sprintf("send %v to %s: %s%s", e.Message, t.Name(e.Peer), Show(e.Value), inBrackets(e.Text))
	case EventDeliver:
		return fmt.Sprintf("receive %v from %s: %s%s", e.Message, t.Name(e.Peer), Show(e.Value), inBrackets(e.Text))
	case EventDuplicate:
		return fmt.Sprintf("duplicate %v to %s", e.Message, t.Name(e.Peer))
	case EventCorrupt:
		return fmt.Sprintf("corrupt %v to %s: %s", e.Message, t.Name(e.Peer), Show(e.Value))
	case EventDrop:
		return fmt.Sprintf("%v to %s is gone: %s", e.Message, t.Name(e.Peer), e.Text)
	case EventOutput:
		return "output " + Show(e.Value)
	case EventWrite:
		return fmt.Sprintf("write %s: %s", e.Text, Show(e.Value))
	default:
		return strings.TrimSpace(e.Kind.String() + " " + e.Text)
	}
}

func inBrackets(text string) string {
	if text == "" {
		return ""
	}
	return " (" + text + ")"
}

// Name returns a process's configured name, or a default such as n2, c0 or outside.
func (t *Trace) Name(id ID) string {
	switch {
	case id == Outside:
		return "outside"
	case id >= 0 && int(id) < len(t.Names):
		return t.Names[id]
	default:
		return fmt.Sprintf("?%d", id)
	}
}

// Show formats a message or output as Type{fields}, without the package name. A struct in a
// field of an interface type also has its type in front.
func Show(v any) string { return showWith(v, show.Fields) }

// showWith is Show, with a function that formats the fields.
func showWith(v any, fields func(any) string) string {
	if v == nil {
		return "nothing"
	}
	if s, ok := v.(Shown); ok {
		return s.Text
	}
	name := fmt.Sprintf("%T", v)
	if i := strings.LastIndexByte(name, '.'); i >= 0 {
		name = name[i+1:]
	}
	text := fields(v)
	if strings.HasPrefix(text, "{") {
		return name + text
	}
	return name + "(" + text + ")"
}
