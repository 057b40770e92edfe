package release

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/course/update"
)

// Folder is a reader's own folder with the course: notebooks, exercises, and a
// module for programs of their own.
type Folder struct {
	Dir string
	// Record is the file, by its path in Dir, that says what was handed out.
	Record  string
	Version string
	// Only names the exercises that belong into the folder. Empty: those that it
	// was begun with, or all.
	Only []string
	// Log is told what has happened to the files that the reader has changed. It may be nil.
	Log io.Writer
}

// record is what was handed out, so that a newer version can tell what the
// reader has changed since.
type record struct {
	Version string            `json:"version"`
	Only    []string          `json:"only,omitempty"` // of the exercises; empty: all
	Files   map[string]string `json:"files"`          // fingerprints by path
}

// has says whether a file belongs into the folder.
func (r record) has(name string) bool {
	exercise := strings.TrimSuffix(path.Base(name), NotebookFile)
	return len(r.Only) == 0 || path.Dir(name) != ExerciseDir || slices.Contains(r.Only, exercise)
}

// Furnish puts files into the folder, by their paths in it. What is there from an earlier
// version is replaced, unless the reader has changed it; these paths are
// returned, and no file is lost. A lesson with a newer version is replaced in any case,
// after the reader's work in it has been moved to the new version or to a copy.
func (f Folder) Furnish(files map[string][]byte) (kept []string, err error) {
	was, err := f.read()
	if err != nil {
		return nil, err
	}
	now := record{Version: f.Version, Only: f.Only, Files: map[string]string{}}
	if len(now.Only) == 0 {
		now.Only = was.Only
	}
	files = maps.Clone(files)
	maps.DeleteFunc(files, func(name string, _ []byte) bool { return !now.has(name) })
	result, err := update.Folder(f.Dir, was.Files, files)
	if f.Log != nil {
		result.Print(f.Log)
	}
	if err != nil {
		return nil, err
	}
	for name, content := range files {
		now.Files[name] = update.Fingerprint(name, content)
	}
	for _, name := range result.Kept {
		now.Files[name] = was.Files[name] // It stays the reader's own until it is what was handed out again.
	}
	data, err := json.MarshalIndent(now, "", "  ")
	if err != nil {
		return nil, err
	}
	return result.Kept, update.Write(filepath.Join(f.Dir, f.Record), append(data, '\n'))
}

func (f Folder) read() (record, error) {
	var was record
	path := filepath.Join(f.Dir, f.Record)
	data, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		return was, nil
	}
	if err == nil {
		err = json.Unmarshal(data, &was)
	}
	if err != nil {
		return was, fmt.Errorf("%s cannot be read (%w): remove it, and every file that differs counts as yours", path, err)
	}
	return was, nil
}
