package verdict

import (
	"slices"

	"github.com/faultline-go/faultline/pkg/lab/program"
)

// retried judges a later part of the project again with the stand-in for its ledger, if a
// check has failed. The checks that then pass get a hint that leads to the ledger. No points change.
func (r Verdict) retried(cells []program.GradedCell, judge func([]cell) (Verdict, error)) Verdict {
	if r.Error != "" || !slices.ContainsFunc(r.Checks, func(c Check) bool { return !c.Passed }) {
		return r
	}
	cells, hint := program.WithStandIn(cells)
	if hint == "" {
		return r
	}
	again, err := judge(parsed(cells))
	if err != nil {
		return r
	}
	for i, c := range again.Checks {
		if c.Passed && !r.Checks[i].Passed {
			r.Checks[i].Hint = hint
		}
	}
	return r
}
