// Package update brings a reader's copy of the course's files up to date, and loses nothing
// that the reader has written. An installed program and the upgrade of a clone both use it.
//
// It imports little, because the upgrade compiles it before anything has been downloaded.
package update

import (
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/source/layout"
	"github.com/faultline-go/faultline/pkg/internal/system/atomicfile"
	"github.com/faultline-go/faultline/pkg/internal/system/backup"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

const notebookEnding = ".ipynb"

// Result says what has happened to the files that the reader had changed. Paths are
// relative to the folder.
type Result struct {
	// Kept are the files that were left as they are.
	Kept []string
	// Copied maps each lesson that was replaced to the backup of the reader's version.
	Copied map[string]string
}

// Print tells the reader about the result.
func (r Result) Print(w io.Writer) {
	if len(r.Kept) > 0 {
		fmt.Fprintf(w, "Not updated, because you have changed them: %s\n", strings.Join(r.Kept, ", "))
	}
	if len(r.Copied) > 0 {
		fmt.Fprintln(w, "These lessons have changed, and had edits, bets or guesses that do not fit the new version. Your versions are kept as:")
	}
	for _, name := range slices.Sorted(maps.Keys(r.Copied)) {
		fmt.Fprintf(w, "  %s\n", r.Copied[name])
	}
	if len(r.Copied) > 0 {
		fmt.Fprintf(w, "The copies are exact, so their links to other lessons do not work there. Follow those from the lessons in %s, which keep any of your bets that still fit.\n", layout.Lessons)
	}
}

// Folder puts the fresh files into dir, by their paths in it. Was has the [Fingerprint] of
// each file as the reader got it.
//
// A file that the reader has not changed is replaced, and its bets, guesses and carried code move to the new
// version. If one of those has no place there, or the reader has edited the file, a lesson is
// first backed up, and any other file is kept. A lesson that has left the course
// is removed by the same rules. An update that was interrupted can be repeated.
func Folder(dir string, was map[string]string, fresh map[string][]byte) (Result, error) {
	u := updater{dir: dir, Result: Result{Copied: map[string]string{}}}
	names := slices.Collect(maps.Keys(fresh))
	for name := range was {
		if _, stays := fresh[name]; !stays && isLesson(name) && filepath.IsLocal(name) {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	for _, name := range names {
		if err := u.file(name, was[name], fresh[name]); err != nil {
			return u.Result, err
		}
	}
	return u.Result, nil
}

func isLesson(name string) bool {
	return strings.HasPrefix(name, layout.Lessons+"/") && strings.HasSuffix(name, notebookEnding)
}

type updater struct {
	dir string
	Result
}

// file updates one file. Fresh is nil for a lesson that has left the course.
func (u *updater) file(name, was string, fresh []byte) error {
	path := filepath.Join(u.dir, filepath.FromSlash(name))
	mine, err := os.ReadFile(path)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return put(path, fresh)
	case err != nil:
		return fmt.Errorf("%s cannot be read: %w", path, err)
	}
	latest := Fingerprint(name, fresh)
	if fresh != nil && hasText(name, mine, latest) {
		return nil
	}
	merged, allFit := withBets(name, mine, fresh)
	if allFit && hasText(name, mine, was) {
		return put(path, merged)
	}
	if !isLesson(name) || was == latest { // in the second case, the course has nothing new
		u.Kept = append(u.Kept, name)
		return nil
	}
	if u.Copied[name], err = backup.File(u.dir, name, mine); err != nil {
		return fmt.Errorf("your version of %s cannot be kept: %w", name, err)
	}
	return put(path, merged)
}

// put writes a file, or removes it if the content is nil.
func put(path string, content []byte) error {
	if content != nil {
		return Write(path, content)
	}
	if err := os.Remove(path); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}

// Write writes a file completely or not at all, and makes its folder.
func Write(path string, content []byte) error {
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		return fmt.Errorf("%s cannot be made: %w", filepath.Dir(path), err)
	}
	if err := atomicfile.Write(path, content, 0o644); err != nil {
		return fmt.Errorf("%s cannot be written: %w", path, err)
	}
	return nil
}

// Fingerprint returns a hash of a file's content. Of a notebook only the cells' texts count,
// so running it does not change the hash. Readers' folders store these hashes.
func Fingerprint(name string, content []byte) string {
	if n := parse(name, content); n != nil {
		return hashCells(n.Cells)
	}
	sum := sha256.Sum256(content)
	return hex.EncodeToString(sum[:])
}

func hashCells(cells []*notebook.Cell) string {
	sum := sha256.New()
	for _, c := range cells {
		fmt.Fprintf(sum, "%s %d\n%s\n", c.Type, len(c.Source), c.Source)
	}
	return hex.EncodeToString(sum.Sum(nil))
}

// HasWriting reports whether the reader's version of a notebook has text, guesses or carried code
// that the original lacks. Outputs and bets do not count.
func HasWriting(name string, mine, original []byte) bool {
	n := parse(name, mine)
	return n == nil || !hasText(name, mine, Fingerprint(name, original)) ||
		slices.ContainsFunc(n.Cells, func(c *notebook.Cell) bool {
			guess, _ := c.Metadata[guessKey].(string)
			return guess != "" || carriesCode(c)
		})
}

// hasText reports whether a file has this fingerprint, apart from the empty cells that
// JupyterLab adds when the last cell is run.
func hasText(name string, content []byte, fingerprint string) bool {
	n := parse(name, content)
	if n == nil {
		return Fingerprint(name, content) == fingerprint
	}
	for cells := n.Cells; hashCells(cells) != fingerprint; cells = cells[:len(cells)-1] {
		if len(cells) == 0 || cells[len(cells)-1].Source != "" {
			return false
		}
	}
	return true
}

// parse returns nil for a file that is not a readable notebook.
func parse(name string, content []byte) *notebook.Notebook {
	if !strings.HasSuffix(name, notebookEnding) {
		return nil
	}
	n, _ := notebook.Parse(content)
	return n
}
