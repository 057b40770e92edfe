package notebooktest

import (
	"fmt"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/sample"
	"github.com/faultline-go/faultline/pkg/internal/viewer/lines"
	"github.com/faultline-go/faultline/pkg/program"
)

// Run All gives the same programs with the notebook's text as without it. A cell that is run
// first lacks only what the unused initialisers of other cells would bring.
func TestAnyCellCanBeRunFirst(t *testing.T) {
	compiled := packages(t)
	for _, path := range sample.One(t, paths(t)) {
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
			if len(first.Problems) > 0 || (first.File == nil) != (want == "") {
				t.Errorf("%s, cell [%d] cannot be run first: %v", path, i+1, first.Problems)
			}
			for _, d := range lines.Parse(string(first.File)) {
				if text := strings.Join(d.Lines, "\n"); !strings.HasPrefix(text, "import") && !strings.Contains(want, d.Lines[0]) {
					t.Errorf("%s, cell [%d] has this only if it is run first:\n%s", path, i+1, text)
				}
			}
		}
	}
}
