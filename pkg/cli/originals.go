//go:build !windows

package cli

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"

	"github.com/faultline-go/faultline/pkg/course"
	"github.com/faultline-go/faultline/pkg/internal/course/release"
	"github.com/faultline-go/faultline/pkg/internal/source/layout"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

// staleOriginals returns the copies in the clone at root that do not match the generated
// exercises, by path, with their right content. The content is nil for a copy of an
// exercise that no longer exists.
func staleOriginals(root string, exercises []release.File) (map[string][]byte, error) {
	dir := filepath.Join(root, layout.BlankIn(root))
	entries, err := os.ReadDir(dir)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	stale := map[string][]byte{}
	for _, entry := range entries {
		if filepath.Ext(entry.Name()) == release.NotebookFile {
			stale[filepath.Join(dir, entry.Name())] = nil
		}
	}
	for _, f := range exercises {
		path := filepath.Join(dir, filepath.Base(f.Path))
		stale[path] = f.Data
		if old, err := os.ReadFile(path); err == nil && bytes.Equal(old, f.Data) {
			delete(stale, path)
		}
	}
	return stale, nil
}

// updateOriginals makes the copies match the generated exercises.
func updateOriginals(stale map[string][]byte) error {
	for path, data := range stale {
		var err error
		if data == nil {
			err = os.Remove(path)
		} else {
			err = writeNotebook(path, data)
		}
		if err != nil {
			return fmt.Errorf("%s cannot be updated: %w", path, err)
		}
	}
	return nil
}

// noteOldVersions names the exercises that keep their versions in a folder that Go embeds.
func noteOldVersions(w io.Writer, root string) {
	for _, e := range course.Exercises {
		dir := path.Join(strings.TrimPrefix(e.Package, setup.Module+"/"), layout.OldVersions)
		if entries, _ := os.ReadDir(filepath.Join(root, dir)); len(entries) > 0 {
			fmt.Fprintf(w, "note: move the files in %s to %s beside it. They still work, and no class gets them, "+
				"but a program that is built from this clone would contain them.\n", dir, layout.Versions)
		}
	}
}
