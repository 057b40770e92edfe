package setup

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/faultline-go/faultline/pkg/internal/source/layout"
)

// sourceKey fingerprints the module's sources: what our program and the
// packages that cells import are built from. Tests do not count, and neither
// does the front end, which set-up reads from its files.
func (h Home) sourceKey() (string, error) {
	sum := sha256.New()
	add := func(name string) error {
		content, err := os.ReadFile(filepath.Join(h.Root, name))
		if err != nil {
			return err
		}
		fmt.Fprintf(sum, "%s %x\n", name, sha256.Sum256(content))
		return nil
	}
	for _, name := range []string{"go.mod", "go.sum", "main.go"} {
		if err := add(name); err != nil {
			return "", fmt.Errorf("the clone is not complete (%v): restore the file with git and run this again", err)
		}
	}
	err := layout.Walk(os.DirFS(h.Root), "pkg", func(name string, _ fs.DirEntry) error {
		if !layout.IsCode(name) {
			return nil
		}
		return add(name)
	})
	if err != nil {
		return "", fmt.Errorf("the sources of the clone cannot be read: %w", err)
	}
	return hex.EncodeToString(sum.Sum(nil)), nil
}

// fileKey fingerprints one file of the clone.
func (h Home) fileKey(names ...string) (string, error) {
	var parts []string
	for _, name := range names {
		content, err := os.ReadFile(filepath.Join(h.Root, name))
		if err != nil {
			return "", fmt.Errorf("the clone is not complete (%v): restore the file with git and run this again", err)
		}
		parts = append(parts, string(content))
	}
	return fingerprint(parts...), nil
}
