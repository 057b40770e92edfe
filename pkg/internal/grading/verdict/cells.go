package verdict

import (
	"strings"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/grading/sandbox"
	"github.com/faultline-go/faultline/pkg/internal/viewer/lines"
	"github.com/faultline-go/faultline/pkg/lab/carry"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/lab/program"
)

// cell is a cell that counts.
type cell struct {
	*program.Cell
	must bool   // a solution cell: it has to parse
	note string // what to know of it, if it is not what the exercise has there
}

// readCells parses the cells that make up the submission.
func readCells(n *notebook.Notebook, e *exercise.Exercise) []cell { return parsed(gradedCells(n, e)) }

func gradedCells(n *notebook.Notebook, e *exercise.Exercise) []program.GradedCell {
	var all program.Notebook
	numbers := numbersOf(n.CodeCells())
	for _, c := range n.Cells {
		g := gradingOf(c)
		next := program.NotebookCell{ID: c.ID, Source: c.Source, Text: c.Type != notebook.Code, GradeID: g.GradeID, Solution: g.Solution}
		next.Carried = carry.In(c.Metadata)
		if !next.Text {
			next.Number, numbers = numbers[0], numbers[1:]
		}
		all.Cells = append(all.Cells, next)
	}
	return all.GradedFor(asked(e)...)
}

func parsed(graded []program.GradedCell) (cells []cell) {
	for _, c := range graded {
		cells = append(cells, cell{program.Read(c.Number, c.Source), c.Solution, c.Note})
	}
	return cells
}

// noteCells says which cells of a judged notebook are not graded as they stand.
func (r *Verdict) noteCells(cells []cell) {
	const mostUnparsed = 3
	unparsed := 0
	for _, c := range cells {
		r.AddNote(sandbox.Shown(c.note))
		isStubbed := c.Err != nil && c.must
		if r.Error == "" && !r.Full() && !isStubbed && unparsed < mostUnparsed && len(c.Syntax()) > 0 {
			r.AddNote(sandbox.Shown("Code that does not parse was left out. " + c.problem()))
			unparsed++
		}
	}
}

// gradingOf is what a cell is for. Somebody's own metadata takes nothing away from
// the code.
func gradingOf(c *notebook.Cell) notebook.Grading {
	if g, err := c.Grading(); err == nil && g != nil {
		return *g
	}
	return notebook.Grading{}
}

func isStub(c *notebook.Cell) bool {
	return strings.Contains(c.Source, `panic("`+exercise.NotImplemented+`")`)
}

// numbersOf returns the numbers that stand beside the cells. As in the kernel, a cell goes by its
// position if it has not been run, or shares its number with one from before a restart.
func numbersOf(cells []*notebook.Cell) []int {
	uses := map[int]int{}
	for _, c := range cells {
		uses[c.ExecutionCount]++
	}
	numbers := make([]int, len(cells))
	for i, c := range cells {
		numbers[i] = c.ExecutionCount
		if c.ExecutionCount <= 0 || c.ExecutionCount >= lines.Unnumbered || uses[c.ExecutionCount] > 1 {
			numbers[i] = lines.Unnumbered + i + 1
		}
	}
	return numbers
}

// problem says in a sentence why the cell does not parse.
func (c cell) problem() string { return c.Syntax()[0].Sentence() }
