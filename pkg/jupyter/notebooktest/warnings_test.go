package notebooktest

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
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
			book, n := program.Book{Packages: compiled}, asTheLabSendsIt(t, path)
			for i, cell := range n.Cells {
				if cell.Text {
					continue
				}
				out := book.Run(program.Run{ID: cell.ID, Number: i + 1, Source: cell.Source, Notebook: n})
				if folder == "exercises" { // the project's later parts say that the earlier ones are not finished
					out.Notes = slices.DeleteFunc(out.Notes, func(note string) bool { return strings.Contains(note, ".ipynb is not finished") })
				}
				if len(out.Problems)+len(out.Notes) > 0 {
					t.Errorf("%s/%s, cell %s: %q %v", folder, filepath.Base(path), cell.ID, out.Notes, out.Problems)
				}
			}
		}
	}
}

func asTheLabSendsIt(t *testing.T, path string) *program.Notebook {
	t.Helper()
	var entry map[string]any
	data, err := os.ReadFile(path)
	if err == nil {
		err = json.Unmarshal(data, &entry)
	}
	if err != nil {
		t.Fatal(err)
	}
	entry["folder"] = filepath.Dir(path)
	return program.NotebookOf(entry)
}
