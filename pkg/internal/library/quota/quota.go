// Package quota has the limits of graded code. The sandbox and a notebook's checks count
// actions with the same code, so a submission meets these limits in both or in neither.
package quota

import (
	"fmt"
	"time"
)

// The limits on actions. The size of an action is that of its texts and encoded values.
const (
	ValueBytes   = 64 << 10 // of one action
	EventActions = 10_000
	EventBytes   = 4 << 20

	runActions = 1_000_000
	runBytes   = 64 << 20
)

// NoteBytes is the length to which a note is cut before it counts.
const NoteBytes = ValueBytes / 2

// The sandbox's limits on processor time and memory. A notebook allows less, because it can only estimate
// what counts towards them.
const (
	EventTime = 4 * time.Second
	TotalTime = 50 * time.Second
	Memory    = 64 << 20 // bytes of one process
)

// The advice for code that has exceeded these limits.
const (
	TimeHint   = "Look for work that can be avoided, such as a long loop, or a list that is copied or sorted again and again."
	MemoryHint = "Look for a huge array, or for a list, a table or a string that is never shortened."
)

// Event counts the actions of one node in one event.
type Event struct{ actions, bytes int }

// Add counts a call of a method of Env. If that exceeds a limit, Add returns what the node has done.
func (e *Event) Add(method string, bytes int) (excess string) {
	e.actions++
	e.bytes += bytes
	switch {
	case bytes > ValueBytes:
		return fmt.Sprintf("passed %d bytes to %s: at most %d are allowed", bytes, method, ValueBytes)
	case e.actions > EventActions:
		return fmt.Sprintf("performed more than %d actions in one event (the last was %s)", EventActions, method)
	case e.bytes > EventBytes:
		return fmt.Sprintf("produced more than %d bytes in one event (the last by %s)", EventBytes, method)
	}
	return ""
}

// Run counts the actions of all nodes in one run.
type Run struct{ actions, bytes int }

// Add counts an action. If that exceeds a limit, Add returns what the node has done.
func (r *Run) Add(bytes int) (excess string) {
	r.actions++
	r.bytes += bytes
	if r.actions > runActions || r.bytes > runBytes {
		return fmt.Sprintf("pushed the total actions of this run's nodes over %d, or over %d MB", runActions, runBytes>>20)
	}
	return ""
}

// RunHint is the advice for a run that has exceeded its limit.
const RunHint = "Messages and timers multiply: does every message that arrives cause more than one new one?"
