package notebooktest

import (
	"path/filepath"
	"testing"

	"github.com/faultline-go/faultline/pkg/program"
)

// A warning under one of our own cells would teach students to ignore warnings.
func TestNoCellGetsAWarning(t *testing.T) {
	compiled := packages(t)
	for _, folder := range []string{"notebooks", "notebooks/further", "solutions", "exercises"} {
		found, err := filepath.Glob(filepath.Join(home(t).Root, folder, "*.ipynb"))
		if err != nil || len(found) == 0 {
			t.Fatalf("there are no notebooks in %s (%v)", folder, err)
		}
		for _, path := range found {
			book := program.Book{Packages: compiled}
			for i, source := range codeOf(t, path) {
				out := book.Run(program.Run{Number: i + 1, Source: source})
				if len(out.Problems)+len(out.Notes) > 0 {
					t.Errorf("%s/%s, cell [%d]: %q %v", folder, filepath.Base(path), i+1, out.Notes, out.Problems)
				}
			}
		}
	}
}
