// Package lines connects a run with the lines of the notebook that caused it.
//
// Package instrument puts probes into a program, and they report to the current
// [Tracker]. A world with a [Log] starts a Tracker for each handler, and notes the line
// of each action. A [Listing] has the text of the lines, and [Calls] reads a panic's stack.
package lines

import (
	"fmt"
	"slices"
	"sync"
)

// Unnumbered is added to the position of a cell that its execution count does not identify.
const Unnumbered = 1_000_000

// The cells that a later part of the project takes from an earlier one have numbers from carried on.
const (
	carried = 2 * Unnumbered
	// MostCarried is how many code cells of one part have a number.
	MostCarried = 9_999
)

// CarriedCell returns the number of the code cell at a position, from 1, of a part such as "20a".
func CarriedCell(part string, position int) int {
	return carried + int(part[len(part)-1]-'a')*(MostCarried+1) + position
}

// PartOf returns the part of the project that a cell is taken from, or "" if it is the notebook's own.
func PartOf(cell int) string {
	if cell < carried {
		return ""
	}
	return fmt.Sprintf("20%c", 'a'+(cell-carried)/(MostCarried+1))
}

// CellName names a cell as a reader finds it.
func CellName(cell int) string {
	switch {
	case cell >= carried:
		return fmt.Sprintf("code cell %d of %s", cell%(MostCarried+1), PartOf(cell))
	case cell > Unnumbered:
		return fmt.Sprintf("code cell %d from the top", cell-Unnumbered)
	}
	return fmt.Sprintf("cell [%d]", cell)
}

// Place is a line of a cell. The zero Place is outside the notebook.
type Place struct{ Cell, Line int }

// String names the place as a reader finds it.
func (p Place) String() string { return fmt.Sprintf("%s, line %d", CellName(p.Cell), p.Line) }

// Source is this program's text before it got its probes. It is empty if it has none.
var Source string

// Current receives the reports of the probes. It is nil except while a recorded handler runs.
var Current *Tracker

// MaxRan is how many different lines are kept of one handler.
const MaxRan = 2000

// Tracker follows one call of a handler. It uses no map, because creating one would change
// the order in which the sandbox iterates over the student's maps.
type Tracker struct {
	mu     sync.Mutex // a student's handler may start goroutines
	calls  []Place    // the current line of each active function
	ran    []Place
	recent [64]Place // spares a loop the search in ran
}

// Enter notes the call of the function that begins at a place.
func (t *Tracker) Enter(p Place) {
	t.mu.Lock()
	t.calls = append(t.calls, p)
	t.mu.Unlock()
	t.Reach(p)
}

// Leave notes that the innermost function has returned.
func (t *Tracker) Leave() {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.calls = t.calls[:max(len(t.calls)-1, 0)]
}

// Reach notes that the innermost function has reached a line.
func (t *Tracker) Reach(p Place) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if n := len(t.calls); n > 0 {
		t.calls[n-1] = p
	}
	if recent := &t.recent[uint(p.Line)%uint(len(t.recent))]; *recent != p {
		if *recent = p; p != (Place{}) && len(t.ran) < MaxRan && !slices.Contains(t.ran, p) {
			t.ran = append(t.ran, p)
		}
	}
}

// Here returns the current line of the innermost function. The Tracker may be nil.
func (t *Tracker) Here() Place {
	if t == nil {
		return Place{}
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	if n := len(t.calls); n > 0 {
		return t.calls[n-1]
	}
	return Place{}
}

// Ran returns each line that has run, in the order in which they were first reached.
func (t *Tracker) Ran() []Place {
	t.mu.Lock()
	defer t.mu.Unlock()
	return slices.Clone(t.ran)
}

// GuestFunction is the function by which the sandbox asks a guest about its lines.
const GuestFunction = "(lines)"

// The requests that GuestFunction takes.
const (
	AskSource = 's' // returns Source
	AskStart  = 't' // tracks the next event
	AskReport = 'r' // returns the number of its actions, their places, and then the lines that ran
)
