// Package lineprobe has the functions that the kernels and the grader insert into a
// notebook's code, so that the debugger can show which lines have run. They do nothing
// except while a run is recorded.
//
// This package is part of Faultline's tooling and is not meant to be imported. It is not
// internal only because the generated programs lie outside pkg.
package lineprobe

import "github.com/faultline-go/faultline/pkg/internal/viewer/lines"

// Source registers the program's text as it was without probes.
func Source(text string) { lines.Source = text }

// Enter reports the call of a function. If it returns true, the function must defer Leave.
func Enter(cell, line int) bool {
	t := lines.Current
	if t != nil {
		t.Enter(lines.Place{Cell: cell, Line: line})
	}
	return t != nil
}

// Leave reports the end of the innermost function.
func Leave() {
	if t := lines.Current; t != nil {
		t.Leave()
	}
}

// Line reports that a statement is about to run.
func Line(cell, line int) {
	if t := lines.Current; t != nil {
		t.Reach(lines.Place{Cell: cell, Line: line})
	}
}
