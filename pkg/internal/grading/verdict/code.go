package verdict

import (
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/grading/similar"
	"github.com/faultline-go/faultline/pkg/internal/viewer/lines"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// Code is the code cells of a notebook, without those that check, for comparing
// it with others.
func Code(n *notebook.Notebook) (cells []similar.Cell) {
	numbers := numbersOf(n.CodeCells())
	if slices.ContainsFunc(numbers, func(number int) bool { return number > lines.Unnumbered }) {
		for i := range numbers { // a passage has only a number: the one that its cell gets when all are run
			numbers[i] = i + 1
		}
	}
	for i, c := range n.CodeCells() {
		if !strings.HasPrefix(c.Source, "%%") || !notebook.HasCheck(c.Source) {
			cells = append(cells, similar.Cell{Number: numbers[i], Text: c.Source})
		}
	}
	return cells
}
