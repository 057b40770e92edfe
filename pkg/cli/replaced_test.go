//go:build !windows

package cli

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// A forgotten attempt below the answer still decides the grade, and the student is told where it is.
func TestForgottenCopyIsNamed(t *testing.T) {
	sample.Slow(t)
	const receive = "func (s *Server) Receive("
	n, err := notebook.Read(filepath.Join(clone, "solutions/00c-warm-up.ipynb"))
	if err != nil {
		t.Fatal(err)
	}
	old := receive + "env sim.Env, from sim.ID, message any) {\n\tenv.Send(from, warmup.Pong{Number: 0})\n}"
	n.Cells = append(n.Cells, &notebook.Cell{Type: notebook.Code, ID: "old", Source: old})
	code := n.CodeCells()
	answer := 1 + slices.IndexFunc(code, func(c *notebook.Cell) bool { return strings.Contains(c.Source, receive) })
	dir := t.TempDir()
	path := filepath.Join(dir, "ada", "00c-warm-up.ipynb")
	expect := func(text, earlier, later string) {
		t.Helper()
		text = strings.Join(strings.Fields(text), " ")
		if !strings.Contains(text, "60 of 100") || !strings.Contains(text, " in "+earlier+" is not checked, because "+later+" declares it again") {
			t.Errorf("want 60 points, %s and %s in:\n%.3000s", earlier, later, text)
		}
	}
	write := func() {
		data, err := n.Bytes()
		if err != nil {
			t.Fatal(err)
		}
		putFile(t, path, string(data))
	}

	write()
	expect(said(t, 1, "grade", path), fmt.Sprintf("code cell %d from the top", answer), fmt.Sprintf("code cell %d from the top", len(code)))

	for i, c := range code {
		c.ExecutionCount = 20 + i + 1
	}
	write()
	expect(said(t, 1, "grade", dir), fmt.Sprintf("cell [%d]", 20+answer), fmt.Sprintf("cell [%d]", 20+len(code)))
}
