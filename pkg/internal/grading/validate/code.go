package validate

import (
	"regexp"

	"github.com/faultline-go/faultline/pkg/internal/grading/sandbox"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
	"github.com/faultline-go/faultline/pkg/lab/carry"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// source is the code as a submission, as if it were a notebook's only cell.
func (t *trial) source(code string) (sandbox.Source, error) {
	n := &notebook.Notebook{Cells: []*notebook.Cell{{Type: notebook.Code, ID: "version", Source: code}}}
	return verdict.Extract(n, t.exercise)
}

var solutionMarker = regexp.MustCompile(`(BEGIN|END) SOLUTION`)

// carryParts gives a solution the code of the project's earlier parts, from the solutions in a folder.
// Their markers are removed, because the checks of those parts are responsible for that code.
func carryParts(n *notebook.Notebook, folder string) {
	for _, c := range n.Cells {
		if copied := carry.In(c.Metadata); copied != nil {
			copied.Refresh(folder)
			for i, source := range copied.Cells {
				copied.Cells[i] = solutionMarker.ReplaceAllString(source, "")
			}
			copied.Store(c.Metadata)
		}
	}
}
