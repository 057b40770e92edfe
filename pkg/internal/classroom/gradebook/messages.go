package gradebook

import (
	"fmt"
	"slices"
)

// warn records something that may make a grade wrong unless the instructor acts.
func (b *Book) warn(format string, args ...any) {
	if text := fmt.Sprintf(format, args...); !slices.Contains(b.Warnings, text) {
		b.Warnings = append(b.Warnings, text)
	}
}

// note records a warning that needs no decision.
func (b *Book) note(format string, args ...any) {
	b.warn(format, args...)
	b.notes = append(b.notes, fmt.Sprintf(format, args...))
}

// NeedsDecision reports whether one of the Warnings asks the instructor to check or change
// something. The others only explain what the run has done.
func (b *Book) NeedsDecision(warning string) bool { return !slices.Contains(b.notes, warning) }
