package grade

import (
	"strings"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/carry"
	"github.com/faultline-go/faultline/pkg/notebook"
	"github.com/faultline-go/faultline/pkg/program"
)

// cell is a cell that counts.
type cell struct {
	*program.Cell
	must bool   // a solution cell: it has to parse
	note string // what to know of it, if it is not what the exercise has there
}

// readCells parses the cells that make up the submission.
func readCells(n *notebook.Notebook) []cell { return parsed(gradedCells(n)) }

func gradedCells(n *notebook.Notebook) []program.GradedCell {
	var all program.Notebook
	numbers := numbersOf(n.CodeCells())
	for _, c := range n.Cells {
		g := gradingOf(c)
		next := program.NotebookCell{Source: c.Source, Text: c.Type != notebook.Code, GradeID: g.GradeID, Solution: g.Solution, Grade: g.Grade}
		next.Carried = carry.In(c.Metadata)
		if !next.Text {
			next.Number, numbers = numbers[0], numbers[1:]
		}
		all.Cells = append(all.Cells, next)
	}
	return all.Graded()
}

func parsed(graded []program.GradedCell) (cells []cell) {
	for _, c := range graded {
		cells = append(cells, cell{program.Read(c.Number, c.Source), c.Solution, c.Note})
	}
	return cells
}

// untouched says whether no solution cell of a notebook is solved.
func untouched(n *notebook.Notebook) bool {
	stubs := 0
	for _, c := range n.Cells {
		if gradingOf(c).Solution {
			if !isStub(c) {
				return false
			}
			stubs++
		}
	}
	return stubs > 0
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
