package reader

import (
	"strings"
	"testing"
	"testing/fstest"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

func TestALessonThatDoesNotCompileKeepsItsSavedResult(t *testing.T) {
	sample.Slow(t)
	cell := codeCell("%%\nmissing()", "the saved result")
	cell.Outputs = append(cell.Outputs, &notebook.Output{Type: notebook.DisplayData, Data: map[string]any{live.ControlMIME: "{}"}})
	var notes strings.Builder
	dir := writeCourse(t, Site{Lab: fstest.MapFS{}, Notes: &notes}, map[string]*notebook.Notebook{"01-a.ipynb": {Cells: []*notebook.Cell{cell}}})
	wantAll(t, notes.String(), "notebooks/01-a.ipynb", "code cell 1", "missing")
	wantAll(t, readFile(t, dir, folder, "01-a.html"), `<div class="faultline-outputs" data-id="">`, "the saved result")
}
