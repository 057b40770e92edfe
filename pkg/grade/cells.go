package grade

import (
	"fmt"
	"strings"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/notebook"
	"github.com/faultline-go/faultline/pkg/program"
)

// cell is a cell that counts.
type cell struct {
	*program.Cell
	must bool   // a solution cell: it has to parse
	note string // what to know of it, if it is not what the exercise has there
}

// readCells takes the cells apart that count. A check cell counts for nothing,
// whatever it holds. Two slips cost nothing: a solution cell that has become text
// counts where no later one declares the same, and one that was copied before
// it was solved does not count beside the solved one.
func readCells(n *notebook.Notebook) []cell {
	var cells []cell
	solved := map[string]bool{}
	for _, c := range n.Cells {
		g := gradingOf(c)
		if !g.Solution {
			continue
		}
		if c.Type == notebook.Code {
			solved[g.GradeID] = solved[g.GradeID] || g.GradeID != "" && !isStub(c)
		} else if text := program.Read(0, c.Source); text.Err == nil && len(text.Units) > 0 {
			cells = append(cells, cell{text, false, fmt.Sprintf("Cell %q is no longer a code cell; it is graded as one anyway.", g.GradeID)})
		}
	}
	numbers := numbersOf(n.CodeCells())
	for i, c := range n.CodeCells() {
		switch g := gradingOf(c); {
		case g.Grade && !g.Solution:
		case g.Solution && isStub(c) && solved[g.GradeID]:
			cells = append(cells, cell{program.Read(numbers[i], ""), false, fmt.Sprintf("Cell %q appears twice; the unsolved copy is ignored.", g.GradeID)})
		default:
			cells = append(cells, cell{program.Read(numbers[i], c.Source), g.Solution, ""})
		}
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
