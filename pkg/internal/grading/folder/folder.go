// Package folder reads and writes the folder in which an instructor keeps a class. It decides
// no grade. docs/teach/teaching.md describes the folder. Start with [Folder].
package folder

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/system/atomicfile"
	"github.com/faultline-go/faultline/pkg/internal/system/scratch"
)

// Folder is the path of a class's folder.
type Folder string

// These are the names in the folder.
const (
	In           = "in"
	Out          = "out"
	Sample       = "sample"
	TimesFile    = "times.csv"
	PeopleFile   = "people.csv"
	UploadsFile  = "uploads.csv"
	ReceivedFile = "received.csv"
	// MovesFile is the script with proposed moves.
	MovesFile = "move.sh"
	// Verdicts is the folder of stored verdicts.
	Verdicts = ".verdicts"
	// GradesFile is in Out.
	GradesFile = "grades.csv"
)

// Path returns the path of something in the folder.
func (f Folder) Path(names ...string) string {
	return filepath.Join(append([]string{string(f)}, names...)...)
}

// Short replaces the paths in a message with those relative to the folder.
func (f Folder) Short(message string) string {
	prefix := f.Path() + "/"
	return strings.NewReplacer(" "+prefix, " ", "("+prefix, "(").Replace(strings.TrimPrefix(message, prefix))
}

// One returns the path of the file that has one of the names, or "" if there is none. It
// refuses to choose between two.
func (f Folder) One(names ...string) (path string, err error) {
	for _, name := range names {
		if _, err := os.Lstat(f.Path(name)); err != nil {
			continue
		}
		if path != "" {
			return "", fmt.Errorf("there are both %s and %s: keep one of them", path, f.Path(name))
		}
		path = f.Path(name)
	}
	return path, nil
}

// Prepare refuses a folder in which a run could not write its results, and removes what a killed
// run has left.
func (f Folder) Prepare() error {
	for _, dir := range []string{f.Path(), f.Path(Out)} {
		probe, err := scratch.Dir(dir, ".probe")
		if err == nil {
			err = os.Remove(probe)
		}
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return fmt.Errorf("results cannot be written in %s (%w): make it a writable folder, or work in a copy of the class", dir, errors.Unwrap(err))
		}
	}
	scratch.Sweep(f.Path())
	return filepath.WalkDir(f.Path(Out), func(path string, entry fs.DirEntry, err error) error {
		if err == nil && entry.IsDir() {
			scratch.Sweep(path)
		}
		return nil // a folder that cannot be read keeps its leftovers
	})
}

// Hide keeps git from tracking the folder, unless it already has rules for git.
func (f Folder) Hide() error {
	if _, err := os.Lstat(f.Path(".gitignore")); err == nil {
		return nil
	}
	return write(f.Path(".gitignore"), []byte("# This folder has the class's secret, names and grades.\n*\n"))
}

// Replace writes a file that the instructor also edits, given the content that it had when
// it was read. It refuses if the file has been saved since.
func Replace(path string, old, data []byte) error {
	now, err := os.ReadFile(path)
	switch {
	case err != nil && !errors.Is(err, fs.ErrNotExist):
		return err
	case string(now) != string(old):
		return errors.New("it was saved during this run: run the command again")
	case string(now) == string(data):
		return nil
	}
	return write(path, data)
}

// write replaces a file as a whole, and keeps its permissions.
func write(path string, data []byte) error {
	path, mode := atomicfile.Target(path), fs.FileMode(0o644)
	if info, err := os.Stat(path); err == nil {
		mode = info.Mode().Perm()
	}
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		return err
	}
	file, err := atomicfile.Create(path)
	if err != nil {
		return err
	}
	if _, err := file.Write(data); err != nil {
		file.Discard()
		return err
	}
	return file.Commit(mode)
}

// Absolute returns a path without symbolic links, as far as it exists.
func Absolute(path string) string {
	path, _ = filepath.Abs(path) // it fails only without a working directory, which every command reports
	if real, err := filepath.EvalSymlinks(path); err == nil {
		return real
	}
	if parent := filepath.Dir(path); parent != path {
		return filepath.Join(Absolute(parent), filepath.Base(path))
	}
	return path
}
