package verdict

import (
	"bytes"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// solvedBank returns the cells of the solution of exactly-once, and the one with this ID among them.
func solvedBank(t *testing.T, id string) ([]*notebook.Cell, *notebook.Cell) {
	t.Helper()
	n, err := notebook.Read(filepath.Join(repository, "solutions", "03a-exactly-once.ipynb"))
	if err != nil {
		t.Fatal(err)
	}
	return n.Cells, n.Cells[slices.IndexFunc(n.Cells, func(c *notebook.Cell) bool { return c.ID == id })]
}

func TestSlipsAreNamedWithTheirRemedy(t *testing.T) {
	sample.Slow(t)
	const stub = "\n\nfunc (s *Server) Receive(env sim.Env, from sim.ID, message any) {\n\tpanic(\"not implemented\")\n}"
	for _, x := range []struct {
		name, cell string
		slip       func(*notebook.Cell)
		score      int
		says       string
	}{
		{"a heading", "server", func(c *notebook.Cell) { c.Type, c.Source = notebook.Markdown, "# "+c.Source },
			100, "The cell with `Server.Receive` is no longer a code cell, but it is graded as one anyway. To turn it back into code"},
		{"a stub below the answer", "server", func(c *notebook.Cell) { c.Source += stub },
			100, "`Server.Receive` is declared twice in code cell 3 from the top. The checks use the first version"},
		{"a second place in a complaint", "server", func(c *notebook.Cell) { c.Source += "\nfunc init() {\nagain: for { continue again }\nagain: for {}\n}" },
			100, "already defined at code cell 3 from the top, line"},
		{"a provided cell is gone", "types", func(c *notebook.Cell) { c.Source = "" },
			0, "choose Start over"},
		{"a handler is gone", "server", func(c *notebook.Cell) { c.Source = "" },
			0, "No code cell declares `Server.Receive`, so those events are ignored."},
	} {
		cells, c := solvedBank(t, x.cell)
		x.slip(c)
		r := graded(t, submit(t, cells...))
		said := r.Error + r.Note
		if r.Score != x.score || !strings.Contains(said, x.says) || strings.Contains(said, "cell-") || strings.Contains(said, ".go") {
			t.Errorf("%s: %d points and %q, want %d and %q", x.name, r.Score, said, x.score, x.says)
		}
	}
}

func TestAMergeConflictLeavesTheGradeUnknown(t *testing.T) {
	sample.Slow(t)
	cells, _ := solvedBank(t, "server")
	s := submit(t, cells...)
	data, err := os.ReadFile(s.Path)
	if err != nil {
		t.Fatal(err)
	}
	const conflict = "\n<<<<<<< HEAD\n\"a\": 3,\n=======\n\"a\": 7,\n>>>>>>> origin/main\n"
	if err := os.WriteFile(s.Path, bytes.Replace(data, []byte("\n"), []byte(conflict), 1), 0o644); err != nil {
		t.Fatal(err)
	}
	if r := graded(t, s); r.Judged() || !strings.Contains(r.Error, "line 2 begins a merge conflict. Open the file in a text editor") {
		t.Errorf("%+v", r)
	}
}
