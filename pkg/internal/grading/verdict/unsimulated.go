package verdict

import (
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/added"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/lab/program"
)

// mostNamed is how many kinds of Go without meaning one hint names.
const mostNamed = 3

// hinted begins the hints of failed checks with what the submission's processes
// use and a simulated process does not have, such as time.Sleep: the check's own
// hint cannot know that the student did set a timer, but not with the Env.
// Such a finding replaces a guess from the symptoms.
func (r Verdict) hinted(cells []cell, e *exercise.Exercise) Verdict {
	if !slices.ContainsFunc(r.Checks, func(c Check) bool { return !c.Passed }) {
		return r
	}
	var first []string
	named := map[string]bool{}
	for _, w := range program.Unsimulated(answer(cells, e)) {
		if !w.Shared && !named[w.Text] && len(first) < mostNamed {
			named[w.Text] = true
			first = append(first, program.Problem{Cell: w.Unit.Cell.Number, Line: w.Line, Message: strings.TrimSuffix(w.Text, ".")}.Sentence())
		}
	}
	for i := range r.Checks {
		if c := &r.Checks[i]; !c.Passed {
			if _, isAdded := added.Of(e); isAdded && c.Hint == "" { // it has no known mistakes
				c.Hint = e.CheckHints[c.Name]
			}
			if len(first) > 0 {
				c.Hint, _, _ = strings.Cut(c.Hint, live.Guess)
			}
			c.Hint = strings.TrimSpace(strings.Join(append(slices.Clone(first), c.Hint), " "))
		}
	}
	return r
}
