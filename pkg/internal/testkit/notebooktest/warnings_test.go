package notebooktest

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/source/layout"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

// A warning under one of our own cells would teach students to ignore warnings.
func TestNoCellGetsAWarning(t *testing.T) {
	sample.Slow(t)
	compiled := packages(t)
	for _, folder := range notebookFolders {
		for _, path := range notebooksIn(t, folder) {
			for cell, out := range runAll(t, compiled, path) {
				if folder == layout.Blank { // the project's later parts say that the earlier ones are not finished
					out.Notes = slices.DeleteFunc(out.Notes, func(note string) bool { return strings.Contains(note, ".ipynb is not finished") })
				}
				if len(out.Problems)+len(out.Notes) > 0 {
					t.Errorf("%s/%s, cell %s: %q %v", folder, filepath.Base(path), cell.ID, out.Notes, out.Problems)
				}
			}
		}
	}
}
