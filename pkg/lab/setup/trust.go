package setup

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
)

// The lab signs no notebook, because our renderers need no trust. Jupyter itself signs a
// notebook whose outputs its user has produced, or that the user has chosen to trust.

// revokeOldSignatures deletes Jupyter's signatures if an earlier version may have written
// some. That version signed every notebook that git tracked, including students' submissions.
func (h Home) revokeOldSignatures() error {
	revoked, signed := h.stamp("signatures-revoked"), h.stamp("trust")
	if exists(revoked) && !exists(signed) {
		return nil
	}
	for _, path := range []string{filepath.Join(h.state(), "data", "nbsignatures.db"), signed} {
		if err := os.Remove(path); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return fmt.Errorf("notebooks that an earlier version has signed would run their scripts when they are opened: delete %s (%w)", path, err)
		}
	}
	return h.writable(os.WriteFile(revoked, nil, 0o644))
}
