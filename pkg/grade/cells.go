package grade

import (
	"strings"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/carry"
	"github.com/faultline-go/faultline/pkg/notebook"
	"github.com/faultline-go/faultline/pkg/program"
	"github.com/faultline-go/faultline/pkg/sandbox"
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
func (r *Report) noteCells(cells []cell) {
	const mostUnparsed = 3
	unparsed := 0
	for _, c := range cells {
		r.note(sandbox.Shown(c.note))
		isStubbed := c.Err != nil && c.must
		if r.Error == "" && !r.Full() && !isStubbed && unparsed < mostUnparsed && len(c.Syntax()) > 0 {
			r.note(sandbox.Shown("Code that does not parse was left out. " + c.problem()))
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

// numbersOf are the numbers that stand beside the cells. Where they do not tell
// the cells apart, since some were not run or the kernel was started again, they
// are those that the cells get when all are run.
func numbersOf(cells []*notebook.Cell) []int {
	numbers, seen := make([]int, len(cells)), map[int]bool{}
	for i, c := range cells {
		numbers[i] = c.ExecutionCount
		if c.ExecutionCount == 0 || seen[c.ExecutionCount] {
			for j := range numbers {
				numbers[j] = j + 1
			}
			return numbers
		}
		seen[c.ExecutionCount] = true
	}
	return numbers
}

// problem says in a sentence why the cell does not parse.
func (c cell) problem() string { return c.Syntax()[0].Sentence() }
