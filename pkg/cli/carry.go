//go:build !windows

package cli

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"

	"github.com/faultline-go/faultline/pkg/course"
	"github.com/faultline-go/faultline/pkg/internal/system/backup"
	"github.com/faultline-go/faultline/pkg/lab/carry"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/lab/program"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

// refreshCopies brings a notebook's copies of the project's earlier parts up to date with the
// notebooks in a folder. It reports whether any has changed.
func refreshCopies(n *notebook.Notebook, folder string) (changed bool) {
	for _, c := range n.Cells {
		changed = carry.Refresh(c.Metadata, folder) || changed
	}
	return restoreCopies(n, folder) || changed
}

// restoreCopies gives a notebook the copies that it has lost, from a folder, and reports whether there were any.
func restoreCopies(n *notebook.Notebook, folder string) bool {
	cells := make([]carry.Cell, len(n.Cells))
	for i, c := range n.Cells {
		cells[i].Copy = carry.In(c.Metadata)
		if c.Type == notebook.Code {
			cells[i].Code = c.Source
		}
	}
	restored := carry.Restore(cells, folder)
	for i, copied := range restored {
		if n.Cells[i].Metadata == nil {
			n.Cells[i].Metadata = map[string]any{}
		}
		copied.Store(n.Cells[i].Metadata)
	}
	return len(restored) > 0
}

// saveCopies refreshes the copies in those of the course's own exercises that the paths name, or whose
// folder they name. Any other notebook may be somebody else's, and is graded as it was handed in.
func saveCopies(h setup.Home, paths []string, stderr io.Writer) error {
	for _, e := range course.Exercises {
		own := workOn(h, e).path
		if !slices.ContainsFunc(paths, func(path string) bool { return isSameFile(path, own) || isSameFile(path, filepath.Dir(own)) }) {
			continue
		}
		if err := saveCopiesIn(h, own, stderr); err != nil {
			return fmt.Errorf("your code from the earlier parts cannot be copied into %s: %w", fromHere(own), err)
		}
	}
	return nil
}

// saveCopiesIn refreshes the copies in one file, after making a backup of any code that this replaces.
func saveCopiesIn(h setup.Home, path string, stderr io.Writer) error {
	n, err := notebook.Read(path)
	if err != nil {
		return nil // grading says what is wrong with the file
	}
	changed := restoreCopies(n, filepath.Dir(path))
	hasNewCode := changed
	for _, c := range n.Cells {
		old := carry.In(c.Metadata)
		if !carry.Refresh(c.Metadata, filepath.Dir(path)) {
			continue
		}
		fresh := carry.In(c.Metadata)
		changed, hasNewCode = true, hasNewCode || !slices.Equal(old.Cells, fresh.Cells)
		if carry.Loses(old.Cells, fresh.Cells) {
			kept, err := backUpCopy(h, old)
			if err != nil {
				return err
			}
			fmt.Fprintf(stderr, "%s has changed since its code was copied%s\n", old.From, savedAs(kept))
		}
	}
	if changed {
		err = n.Write(path)
	}
	if err == nil && hasNewCode {
		fmt.Fprintf(stderr, "Updated the copy of the earlier parts in %s.\n", fromHere(path))
	}
	return err
}

// backUpCopy saves a copy's code as the cells of a notebook, where the student can read it.
func backUpCopy(h setup.Home, copied *carry.Copy) (path string, err error) {
	var n notebook.Notebook
	for i, source := range copied.Cells {
		if source != "" {
			n.Cells = append(n.Cells, &notebook.Cell{Type: notebook.Code, ID: fmt.Sprint("cell-", i+1), Source: source})
		}
	}
	data, err := n.Bytes()
	if err != nil {
		return "", err
	}
	return backup.File(h.Course(), copied.From, data)
}

func isSameFile(a, b string) bool {
	first, errA := os.Stat(a)
	second, errB := os.Stat(b)
	return errA == nil && errB == nil && os.SameFile(first, second)
}

// earlierParts returns the paths of the notebooks whose code the one at a path uses.
func earlierParts(path string) (paths []string) {
	n, err := notebook.Read(path)
	if err != nil {
		return nil
	}
	restoreCopies(n, filepath.Dir(path))
	for _, c := range n.Cells {
		if copied := carry.In(c.Metadata); copied != nil {
			paths = append(paths, filepath.Join(filepath.Dir(path), copied.From))
		}
	}
	return paths
}

// partNotes returns the sentences that say which earlier parts a notebook does not use, and why.
func partNotes(n *notebook.Notebook) (notes []string) {
	var code program.Notebook
	for _, c := range n.Cells {
		code.Cells = append(code.Cells, program.NotebookCell{Source: c.Source, Text: c.Type != notebook.Code, Carried: carry.In(c.Metadata)})
	}
	for _, c := range code.Graded() {
		if c.Note != "" {
			notes = append(notes, c.Note)
		}
	}
	return notes
}
