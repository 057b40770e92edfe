package grade

import (
	"errors"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/notebook"
	"github.com/faultline-go/faultline/pkg/program"
	"github.com/faultline-go/faultline/pkg/sandbox"
)

// withStubs judges a notebook. What does not compile in its answer cells is replaced by
// stubs, one declaration at a time. If the code still does not compile, the report
// gives the first complaint about the notebook as it was handed in.
func withStubs(n *notebook.Notebook, e *exercise.Exercise, judge func([]cell) (Report, error)) Report {
	stubs := program.NewStubs(gradedCells(n))
	var first error
	if len(stubs.Notes) > 0 {
		_, first = Extract(n, e)
	}
	for {
		r, err := judge(parsed(stubs.Cells))
		if err == nil {
			for _, note := range stubs.Notes {
				r.note(sandbox.Shown(note))
			}
			return r
		}
		refused := (*sandbox.Refused)(nil)
		if !errors.As(err, &refused) {
			return notJudged(e, err)
		}
		if first == nil {
			first = explained(err, n)
		}
		if !stubs.Replace(refused.Cell, refused.Line, refused.Complaint) && !stubs.Screen(e.Package) {
			return notJudged(e, first)
		}
	}
}
