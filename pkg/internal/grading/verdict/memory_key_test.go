package verdict

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/exercise/exactlyonce"
	"github.com/faultline-go/faultline/pkg/exercise/vectorclock"
	"github.com/faultline-go/faultline/pkg/internal/grading/sandbox"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// The solution of 04b answers a secret's questions. The checks of 03a need no solution.
func TestWhatAStoredVerdictDependsOn(t *testing.T) {
	asking, other := vectorclock.Exercise, exactlyonce.Exercise
	workshop, err := sandbox.Open(t.Context(), t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	type change func(g *Grader, solution *notebook.Notebook)
	files := func(apply change) (ofAsking, ofOther string) {
		g := &Grader{Workshop: workshop, Exercises: []*exercise.Exercise{asking, other}, Secret: "four quite random words"}
		solution, err := notebook.Read(filepath.Join(repository, "solutions", asking.Name+".ipynb"))
		if err != nil {
			t.Fatal(err)
		}
		apply(g, solution)
		g.solutions.dir = t.TempDir()
		if err := solution.Write(g.solutions.path(asking)); err != nil {
			t.Fatal(err)
		}
		m := g.remembered()
		return m.of(asking).file(asking, sandbox.Source{}), m.of(other).file(other, sandbox.Source{})
	}
	askingBefore, otherBefore := files(func(*Grader, *notebook.Notebook) {})
	for _, c := range []struct {
		name                  string
		change                change
		forgetsIt, forgetsAll bool
	}{
		{name: "one more exercise", change: func(g *Grader, _ *notebook.Notebook) {
			g.Exercises = slices.Concat(g.Exercises, judged)
		}},
		{name: "the solution's prose", change: func(_ *Grader, n *notebook.Notebook) {
			n.Cells[0].Source += "\n\nRead this first."
		}},
		{name: "a new cell above the solution", change: func(_ *Grader, n *notebook.Notebook) {
			n.Cells = slices.Insert(n.Cells, 0, &notebook.Cell{Type: notebook.Code, ID: "new", Source: "%%\nprintln(1)"})
		}},
		{name: "the solution's code", forgetsIt: true, change: func(_ *Grader, n *notebook.Notebook) {
			for _, c := range n.CodeCells() {
				c.Source = strings.Replace(c.Source, "\t// BEGIN SOLUTION\n", "\t// BEGIN SOLUTION\n\tprintln()\n", 1)
			}
		}},
		{name: "the secret", forgetsIt: true, forgetsAll: true, change: func(g *Grader, _ *notebook.Notebook) {
			g.Secret += " more"
		}},
	} {
		askingAfter, otherAfter := files(c.change)
		if got := askingAfter != askingBefore; got != c.forgetsIt {
			t.Errorf("after %s, %s is judged again: %t", c.name, asking.Name, got)
		}
		if got := otherAfter != otherBefore; got != c.forgetsAll {
			t.Errorf("after %s, %s is judged again: %t", c.name, other.Name, got)
		}
	}
}
