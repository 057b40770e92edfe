package grade

import (
	"strings"

	"github.com/faultline-go/faultline/pkg/grade/similar"
	"github.com/faultline-go/faultline/pkg/internal/recognise"
	"github.com/faultline-go/faultline/pkg/notebook"
)

// Code is the code cells of a notebook, without those that check, for comparing
// it with others.
func Code(n *notebook.Notebook) (cells []similar.Cell) {
	numbers := numbersOf(n.CodeCells())
	for i, c := range n.CodeCells() {
		if !strings.HasPrefix(c.Source, "%%") || !recognise.HasCheck(c.Source) {
			cells = append(cells, similar.Cell{Number: numbers[i], Text: c.Source})
		}
	}
	return cells
}
