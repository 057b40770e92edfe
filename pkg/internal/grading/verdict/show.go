package verdict

import (
	"cmp"
	"slices"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/nb"
)

// Show shows a report in a notebook, as nb.Card does, with the diagrams of the
// first failed checks, as many as diagrams says.
func (r Verdict) Show(diagrams int) {
	if r.Note != "" {
		nb.Output{"text/plain": r.Note}.Show()
	}
	r.Checks = r.shownChecks()
	v := r.Shown()
	v.Replay = "" // the debugger replays the run
	v.Show()
	for _, c := range r.Checks {
		if c.Drawing != nil && diagrams > 0 {
			c.Drawing.Show()
			diagrams--
		}
	}
}

// shownChecks returns the checks for a card, which does not describe the failure of a stub.
func (r Verdict) shownChecks() []Check {
	checks := slices.Clone(r.Checks)
	for i, c := range checks {
		if r.stubbed && !c.Passed {
			checks[i] = Check{Name: c.Name, Points: c.Points, Message: live.CompileFirst}
		}
	}
	return checks
}

// Shown returns the verdict as nb shows it.
func (r Verdict) Shown() nb.Verdict {
	v := nb.Verdict{Problem: r.Error, Replay: r.Command(), Public: !r.Secret && r.Quiz == nil}
	v.Exercise = cmp.Or(r.Exercise, r.Submission)
	for _, c := range r.Checks {
		v.Results = append(v.Results, check.Result{
			Name: c.Name, Points: c.Points, Passed: c.Passed, Message: c.Message, Hint: c.Hint, Seed: c.Seed, At: c.At,
			Happened: c.Happened, Expected: c.Expected, Printed: c.printed, Recording: c.Drawing[live.ClusterMIME],
		})
	}
	return v
}
