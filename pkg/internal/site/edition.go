package site

import (
	"crypto/sha256"
	"fmt"

	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// writeNotebook writes a notebook with a hash of its cells in its metadata. A student's
// copy keeps that hash, so the page (editions.js) can tell when the original has been corrected.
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
	if data, err = n.Bytes(); err != nil {
		return err
	}
	return write(path, data)
}
