package site

import (
	"crypto/sha256"
	_ "embed"
	"fmt"

	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// earlierProvided has the provided code of the exercises up to b5dc9634, whose notebooks do not
// record it. It lists each version of a declaration once, the oldest first, and never needs an update.
//
//go:embed provided.json
var earlierProvided []byte

// writeNotebook writes a notebook with a hash of its cells in its metadata. A student's
// copy keeps that hash, so the page (editions.js) can tell when the original has been corrected.
// An exercise also records its provided code, so the page can tell a student's edits from corrections.
func writeNotebook(path string, data []byte) error {
	n, err := notebook.Parse(data)
	if err != nil {
		return fmt.Errorf("%s: %w", path, err)
	}
	edition := sha256.New()
	for _, cell := range n.Cells {
		fmt.Fprintf(edition, "%q %q\n", cell.ID, cell.Source)
	}
	if n.Metadata == nil {
		n.Metadata = map[string]any{}
	}
	n.Metadata["faultline_edition"] = fmt.Sprintf("%.8x", edition.Sum(nil))
	if _, isExercise := n.Metadata["faultline"]; isExercise {
		n.Metadata["faultline_provided"] = providedCode(n)
	}
	if data, err = n.Bytes(); err != nil {
		return err
	}
	return write(path, data)
}

// providedCode returns the code cells that are neither answers nor checks.
func providedCode(n *notebook.Notebook) []any {
	cells := []any{}
	for _, c := range n.CodeCells() {
		if g, _ := c.Grading(); g == nil || !g.Solution && !g.Grade {
			cells = append(cells, map[string]any{"id": c.ID, "source": c.Source})
		}
	}
	return cells
}
