package verdict

import (
	"cmp"
	"errors"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/grading/sandbox"
	"github.com/faultline-go/faultline/pkg/internal/viewer/lines"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/lab/program"
)

// withStubs judges a notebook. What does not compile in its answer cells is replaced by
// stubs, one declaration at a time. If the code still does not compile, the report
// gives the first complaint about the notebook as it was handed in.
func withStubs(n *notebook.Notebook, e *exercise.Exercise, judge func([]cell) (Verdict, error)) Verdict {
	stubs := program.NewStubs(gradedCells(n, e))
	var first error
	if len(stubs.Notes) > 0 {
		_, first = Extract(n, e)
	}
	for {
		r, err := judge(parsed(stubs.Cells))
		if err == nil {
			r.stubbed = stubs.InAnswer
			r.repairs = len(stubs.Notes)
			return r.retried(stubs.Cells, judge).withNotes(append(replaced(stubs.Cells, e), stubs.Notes...))
		}
		refused := (*sandbox.Refused)(nil)
		if !errors.As(err, &refused) {
			return notJudged(e, err)
		}
		if first == nil && lines.PartOf(refused.Cell) == "" {
			first = explained(err, readCells(n, e))
		}
		isReplaced := stubs.Replace(refused.Cell, refused.Line, refused.Complaint)
		if stubs.Lost != "" { // without checks, the points are unknown rather than 0
			return Verdict{Exercise: e.Name, MaxScore: e.Max(), Error: stubs.Lost}
		}
		if !isReplaced && !stubs.Screen(e.Package) {
			return notJudged(e, cmp.Or(first, err)).withNotes(replaced(gradedCells(n, e), e))
		}
	}
}

func (r Verdict) withNotes(notes []string) Verdict {
	for _, note := range notes {
		r.AddNote(sandbox.Shown(note))
	}
	return r
}

// replaced returns the notes about cells that replace an answer.
func replaced(cells []program.GradedCell, e *exercise.Exercise) []string {
	return program.Replaced(cells, e.Package, asked(e)...)
}
