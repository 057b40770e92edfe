package lines

import (
	"slices"
	"time"
)

// Attach makes a *sim.World report to a log. Package sim sets it, so that the log
// need not be part of its API.
var Attach func(world any, log *Log)

// Log is what a world reports beside its trace. Events are named by their index in
// the trace, and processes by their sim.ID.
type Log struct {
	// Track says whether handlers get a Tracker. Without one, all places are zero.
	Track bool
	// Handlers holds the tracked handlers, by the event that called them.
	Handlers map[int]*Handler
	// Causes holds the line that caused each event.
	Causes map[int]Place
	// Losses are the crashes that have lost a write, in order.
	Losses []Loss
	// Spared chooses the crashes that lose no write, by their process and their Number. It may be nil.
	// The disk then keeps even the writes that come after the crash in the interrupted event.
	Spared func(process, number int) bool

	handler *Handler
	event   int             // that has called the latest handler
	crashes int             // so far
	writes  map[int][]Write // by process, since its last crash
	omitted map[int][]Write // those that a crash has prevented
}

// Handler is one call of Start, Receive or Timer.
type Handler struct {
	Ran []Place
	// Silent are the actions that leave no event in the trace.
	Silent []Action
}

// Action is a call of a method of an Env or a Disk.
type Action struct {
	Place
	Method string        // such as "SetTimer" or "Disk.Put"
	Name   string        // of the timer
	After  time.Duration // for SetTimer
	// Prevented says that the process had crashed earlier in the same event.
	Prevented bool
}

// Write is a change of a key or a log on a disk.
type Write struct {
	Place
	Name  string
	event int // that has called the handler
}

// Loss is a crash, and the writes that it has undone or prevented.
type Loss struct {
	Process, Event int
	Number         int // how many crashes came before it
	At             time.Duration
	Writes         []Write
	// Kept are the writes that have survived, of the event that made the first lost write.
	Kept []Write
}

// NewLog returns an empty log to which a *sim.World reports from now on.
func NewLog(world any) *Log {
	l := &Log{Handlers: map[int]*Handler{}, Causes: map[int]Place{}, writes: map[int][]Write{}, omitted: map[int][]Write{}}
	Attach(world, l)
	return l
}

// Begin notes that an event calls a handler.
func (l *Log) Begin(event int) {
	l.event = event
	if l.Track {
		l.handler, Current = &Handler{}, &Tracker{}
		l.Handlers[event] = l.handler
	}
}

// End notes that the handler has returned or panicked. The log may be nil.
func (l *Log) End() {
	if l != nil && l.handler != nil {
		if Current != nil {
			l.handler.Ran = Current.Ran()
		}
		l.handler, Current = nil, nil
	}
}

// Here returns the line that the handler has reached.
func (l *Log) Here() Place {
	if l.handler == nil {
		return Place{}
	}
	return Current.Here()
}

// Act notes an action that leaves no event in the trace.
func (l *Log) Act(a Action) {
	if a.Place = l.Here(); a.Place != (Place{}) {
		l.handler.Silent = append(l.handler.Silent, a)
	}
}

// Caused notes that a line has caused the events from first up to end.
func (l *Log) Caused(p Place, first, end int) {
	for event := first; event < end && p != (Place{}); event++ {
		l.Causes[event] = p
	}
}

// Wrote notes a write. One that is prevented never reaches the disk.
func (l *Log) Wrote(process int, name string, prevented bool) {
	to := l.writes
	if prevented {
		to = l.omitted
	}
	to[process] = append(to[process], Write{l.Here(), name, l.event})
}

// Spares reports whether the next crash must lose no write if it is this process's. The log may be nil.
func (l *Log) Spares(process int) bool {
	return l != nil && l.Spared != nil && l.Spared(process, l.crashes)
}

// Crashed notes a crash that has undone a number of the process's latest writes.
func (l *Log) Crashed(process, event int, at time.Duration, undone int) {
	made := l.writes[process]
	kept := max(len(made)-undone, 0)
	if lost := slices.Concat(made[kept:], l.omitted[process]); len(lost) > 0 {
		together := slices.DeleteFunc(made[:kept], func(w Write) bool { return w.event != lost[0].event })
		l.Losses = append(l.Losses, Loss{Process: process, Event: event, Number: l.crashes, At: at, Writes: lost, Kept: together})
	}
	l.crashes++
	delete(l.writes, process)
	delete(l.omitted, process)
}
