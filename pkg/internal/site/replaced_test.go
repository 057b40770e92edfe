package site

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/exercise/lamportclock"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/lab/program"
)

// A check cell and the page's Verdict name both cells, even if the copy is below them or does not compile.
func TestChecksNameAReplacedAnswer(t *testing.T) {
	root, _ := filepath.Abs("../../..")
	_, tools := judges(t, root)
	for _, body := range []string{"panic(1)", "return missing"} {
		n := variant{}.notebook(t)
		code := n.CodeCells()
		at := slices.IndexFunc(code, func(c *notebook.Cell) bool { return strings.Contains(c.Source, "func Before(") })
		_, rest, _ := strings.Cut(code[at].Source, "func Before(")
		signature, _, _ := strings.Cut(rest, "\n")
		code[len(code)-1].Source = "func Before(" + signature + body + "}"
		want := fmt.Sprintf("`Before` in code cell %d from the top is not checked, because code cell %d from the top declares it again.", at+1, len(code))
		for _, r := range []program.Run{
			{Source: verdictCell(lamportclock.Exercise, 100)},
			{Source: "%%\nnb.Card(lamportclock.Check(new(Process), Before))", ID: "lamport-alone", Number: 1},
		} {
			r.Notebook = program.NotebookOf(cellsOf(t, n))
			if out := (&program.Book{Packages: tools}).Run(r); !strings.Contains(strings.Join(out.Notes, "\n"), want) {
				t.Errorf("with %q, the notes are %q, want %q", body, out.Notes, want)
			}
		}
	}
}
