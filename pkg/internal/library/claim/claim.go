// Package claim connects nb.Search with package simtest. Neither imports the other, so that
// a cell or a test links only the one that it uses.
package claim

import "github.com/faultline-go/faultline/pkg/internal/viewer/cluster"

// Outcome is the result of a search, in sentences for the reader of a notebook.
type Outcome struct {
	Passed   bool
	Headline string
	// Story tells a counterexample in order. Its last line is the violation.
	Story []cluster.StoryLine
	// Details are the counts and the caveats.
	Details []string
	// Warnings are the caveats of a pass that stay in view, because the nodes may be wrong.
	Warnings []string
	// Prepare puts the counterexample into a Spec that has the reader's options. It is nil
	// if there is no counterexample.
	Prepare func(*cluster.Spec)
}

// Search runs a simtest.Spec. It is nil in a program that does not import simtest.
var Search func(spec any) (Outcome, error)

// Help takes the place of Search in a run that only answers a question. If the question is about
// this search, Help makes some of its runs, and ends the program. It is nil if Search is.
var Help func(spec any)
