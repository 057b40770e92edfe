package notebooktest

import (
	"fmt"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/program"
)

// A cell that is run first gets the program of Run All, with or without the notebook's text.
// No lesson's variable changes because of a later declaration.
func TestAnyCellCanBeRunFirst(t *testing.T) {
	compiled := packages(t)
	for _, path := range sample.One(t, paths(t)) {
		t.Run(nameOf(path), func(t *testing.T) {
			n := &program.Notebook{Ungraded: true}
			for i, source := range codeOf(t, path) {
				n.Cells = append(n.Cells, program.NotebookCell{ID: fmt.Sprint(i), Number: i + 1, Source: source})
			}
			book := program.Book{Packages: compiled}
			for i, want := range programs(t, compiled, codeOf(t, path)) {
				r := program.Run{ID: n.Cells[i].ID, Number: i + 1, Source: n.Cells[i].Source, Notebook: n}
				if out := book.Run(r); string(out.File) != want {
					t.Errorf("%s, cell [%d]: the text gives another program than the history (%v)", path, i+1, out.Problems)
				}
				first := (&program.Book{Packages: compiled}).Run(r)
				if len(first.Problems) > 0 || string(first.File) != want {
					t.Errorf("%s, cell [%d] gets another program if it is run first (%v)", path, i+1, first.Problems)
				}
				if notes := strings.Join(first.Notes, "\n"); strings.Contains(notes, "This cell computes") || strings.Contains(notes, "initialiser") {
					t.Errorf("%s, cell [%d]: %s", path, i+1, notes)
				}
			}
		})
	}
}
