package rules

import (
	"fmt"
	"slices"
	"strings"
)

// Notice is a sentence for the instructor. No logic may depend on its text.
type Notice struct {
	Text string
	// Decision reports that a grade may be wrong unless the instructor acts.
	Decision bool
}

// Notices are in the order in which they arose, without repetitions.
type Notices []Notice

// Decide adds a notice that asks the instructor to check or change something.
func (n *Notices) Decide(format string, args ...any) {
	n.Add(Notice{fmt.Sprintf(format, args...), true})
}

// Note adds a notice that only explains what a run has done.
func (n *Notices) Note(format string, args ...any) {
	n.Add(Notice{fmt.Sprintf(format, args...), false})
}

// Add adds the notices that are new.
func (n *Notices) Add(notices ...Notice) {
	for _, notice := range notices {
		if !slices.Contains(*n, notice) {
			*n = append(*n, notice)
		}
	}
}

// String returns a line for each notice.
func (n Notices) String() string {
	var lines strings.Builder
	for _, notice := range n {
		lines.WriteString(notice.Text + "\n")
	}
	return lines.String()
}
