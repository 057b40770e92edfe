package course

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/exercise/coin/wallet"
	"github.com/faultline-go/faultline/pkg/exercise/lamportclock"
	"github.com/faultline-go/faultline/pkg/internal/grading/collect"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/lab/program"
)

func cellWithID(n *notebook.Notebook, id string) *notebook.Cell {
	return n.Cells[slices.IndexFunc(n.Cells, func(c *notebook.Cell) bool { return c.ID == id })]
}

func withoutCells(n *notebook.Notebook, ids ...string) *notebook.Notebook {
	n.Cells = slices.DeleteFunc(n.Cells, func(c *notebook.Cell) bool { return slices.Contains(ids, c.ID) })
	return n
}

func merged(n *notebook.Notebook, above, below string) *notebook.Notebook {
	cellWithID(n, above).Source += "\n\n" + cellWithID(n, below).Source
	return withoutCells(n, below)
}

func TestGradesSurviveMergesAndDeletedStandIns(t *testing.T) {
	sample.Slow(t)
	g, err := verdict.Open(t.Context(), rootOf(t), []*exercise.Exercise{lamportclock.Exercise, wallet.Exercise})
	if err != nil {
		t.Fatal(err)
	}
	clock := func() *notebook.Notebook { return readNotebook(t, "solutions", lamportclock.Exercise.Name) }
	p, code, text := solvedProject(t), clock(), clock()
	merged(merged(code, "lamport-restart", "before"), "types", "step-1")
	splitInside(code, cellWithID(code, "receive"), rand.New(rand.NewPCG(1, 1)))
	before := cellWithID(text, "before")
	before.Source = strings.Replace(before.Source, "// BEGIN SOLUTION", "unused := 1", 1)
	for _, c := range []struct {
		n      *notebook.Notebook
		points int
		says   []string
	}{
		{code, 100, []string{"below its line `%%`", "text that is not Go", "is split"}},
		{merged(text, "step-5", "before"), 80, []string{"no longer a code cell", "unused"}},
		{withoutCells(p.later(t, partC), "your-ledger"), 100, []string{"`type Ledger struct{ coin.StandIn }`", "original name and folder."}},
	} {
		p.write(t, "mine", c.n)
		reports, err := g.Grade(t.Context(), []collect.Submission{{Path: p.path("mine")}})
		if err != nil {
			t.Fatal(err)
		}
		r := reports[0]
		if r.Score != c.points || slices.ContainsFunc(c.says, func(s string) bool { return !strings.Contains(r.Note, s) }) {
			t.Errorf("want %d points and %q, but got %d: %s %s", c.points, c.says, r.Score, r.Error, r.Note)
		}
	}
}

func TestCellsSurviveMergesAndDeletedStandIns(t *testing.T) {
	sample.Slow(t)
	kernel, p := openKernel(t), solvedProject(t)
	n := merged(withoutCells(p.later(t, partC), "your-ledger", "your-node"), "check-restart", "attacker")
	for _, id := range []string{"check-restart", "check-race"} {
		out := kernel.Run(program.Run{ID: id, Number: 99, Source: cellWithID(n, id).Source, Notebook: sentToKernel(t, n, p)})
		notes := fmt.Sprint(out.Notes)
		if !strings.Contains(string(out.File), "*Attacker) Receive") || !strings.Contains(notes, "`%%`") || !strings.Contains(notes, "coin.StandIn }`") {
			t.Errorf("%s says %v %s", id, out.Problems, notes)
		}
	}
	if out := runBelow(t, kernel, n, p, usesAllParts); !strings.Contains(fmt.Sprint(out.Problems), "`type Node struct{ coin.Idle }`") {
		t.Errorf("a cell that needs the node says %v", out.Problems)
	}
}

func TestAMergedEarlierPartIsCarried(t *testing.T) {
	p := solvedProject(t)
	want := gradedLines(t, p.later(t, partC), wallet.Exercise, p)
	n := p.later(t, partA)
	for _, c := range n.CodeCells() {
		if strings.Contains(c.Source, "BEGIN SOLUTION") {
			c.Source = "%%\nnb.Card(ledger.Check(Serve))\n\n" + c.Source
		}
	}
	p.write(t, partA, n)
	if got := gradedLines(t, p.later(t, partC), wallet.Exercise, p); !slices.Equal(got, want) {
		t.Errorf("%d lines are graded instead of %d", len(got), len(want))
	}
}

// The grader takes the lowest declaration, so a check must not prefer one in its own cell.
func TestMergedCheckTakesTheLowestDeclaration(t *testing.T) {
	sample.Slow(t)
	kernel, p := openKernel(t), solvedProject(t)
	attempt := func(id string) *notebook.Cell {
		source := fmt.Sprintf("func (p *Process) tick(env sim.Env) { env.Output(%q) }", "from "+id)
		return &notebook.Cell{Type: notebook.Code, ID: id, Source: source}
	}
	own, other := attempt("own"), attempt("other")
	own.Source += "\n\n%%\nnb.Card(lamportclock.Check(new(Process), Before))"
	for _, cells := range [][]*notebook.Cell{{own, other}, {other, own}} {
		n := readNotebook(t, "solutions", lamportclock.Exercise.Name)
		n.Cells = append(n.Cells, cells...)
		out := kernel.Run(program.Run{ID: own.ID, Number: 99, Source: own.Source, Notebook: sentToKernel(t, n, p)})
		upper, lower := `"from `+cells[0].ID, `"from `+cells[1].ID
		if file := string(out.File); strings.Contains(file, upper) || !strings.Contains(file, lower) {
			t.Errorf("the check does not take the declaration in the cell %q: %v", cells[1].ID, out.Problems)
		}
	}
}
