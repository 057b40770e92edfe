package verdict

import (
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/exercise/exactlyonce"
	"github.com/faultline-go/faultline/pkg/internal/grading/collect"
	"github.com/faultline-go/faultline/pkg/internal/grading/sandbox"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// TestWrappedConditionIsGradedAsWritten grades a solution that panics unless a line
// starting with ! is kept. A verdict is remembered for the program without that
// line, which a reader that took it for a command would produce; it must not be reused.
func TestWrappedConditionIsGradedAsWritten(t *testing.T) {
	sample.Slow(t)
	const line = "\t\t!ready &&"
	cell := changed(t, "") + "\nfunc init() {\n\tif ready := true; ready &&\n" + line + "\n\t\tready {\n\t\tpanic(1)\n\t}\n}\n"
	e, g := exactlyonce.Exercise, grader(t)
	g.Remember = true
	misread, err := Extract(&notebook.Notebook{Cells: []*notebook.Cell{solutionCell(strings.Replace(cell, line, "", 1))}}, e)
	if err != nil {
		t.Fatal(err)
	}
	known := g.remembered()
	known.keep(e, misread, make([]sandbox.Verdict, len(e.Checks)))
	if known.recall(e, misread) == nil {
		t.Fatal("the verdict for the misread program was not kept")
	}
	reports, err := g.Grade(t.Context(), []collect.Submission{submit(t, solutionCell(cell))})
	if err != nil {
		t.Fatal(err)
	}
	if r := reports[0]; r.Score != e.Max() {
		t.Errorf("%d of %d points: %s", r.Score, e.Max(), r.Error)
	}
}
