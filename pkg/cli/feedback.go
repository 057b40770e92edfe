//go:build !windows

package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/grading"
	"github.com/faultline-go/faultline/pkg/internal/grading/report"
)

// openPages finds out before anything is graded whether pages can be written to the folder.
func openPages(dir string) error {
	if dir == "" {
		return nil
	}
	if err := os.MkdirAll(filepath.Join(dir, report.Students), 0o755); err != nil {
		return fmt.Errorf("--feedback needs a writable folder: %w", err)
	}
	return nil
}

// writePages writes the pages for the students and the class.
// It creates the table of points by hand at marksPath, unless there is one.
func writePages(ctx context.Context, out io.Writer, dir, marksPath string, run *grading.Run) error {
	root, err := findClone(ctx, out)
	if err != nil {
		return err
	}
	pages, err := run.Pages(root, marksPath)
	if err != nil {
		return err
	}
	if pages.Uncompared != nil {
		fmt.Fprintf(out, "the submissions of %s could not be compared with Faultline's public solutions, which only a clone has: %s\n",
			strings.Join(pages.Uncompared, ", "), howToClone(root))
	}
	files := slices.Concat(pages.Files, pages.Archives)
	for _, f := range files {
		write := func(w io.Writer) error {
			_, err := w.Write(f.Data)
			return err
		}
		if err := writeFile(filepath.Join(dir, filepath.FromSlash(f.Path)), write); err != nil {
			return err
		}
	}
	if filepath.Ext(marksPath) != ".xlsx" {
		if err := writeOnce(marksPath, pages.Table); err != nil {
			return err
		}
	}
	fmt.Fprintf(out, "feedback: %s is for you, %s has a page for each student\n",
		filepath.Join(dir, report.ClassPage), filepath.Join(dir, report.Students))
	for _, f := range pages.Archives {
		fmt.Fprintf(out, "feedback: give %s to Moodle with \"Upload multiple feedback files in a zip\"\n", filepath.Join(dir, f.Path))
	}
	if stale := stalePages(dir, files); stale != nil {
		fmt.Fprintf(out, "feedback: this run did not write these files, which may show outdated grades or the quiz's key; remove them before you hand out the pages: %s\n", strings.Join(stale, ", "))
	}
	return nil
}

// stalePages returns the students' pages and Moodle's archives in a folder that are not among
// the current ones. They are not removed, because a run may cover only a part of the class.
func stalePages(dir string, current []report.File) (stale []string) {
	for _, pattern := range []string{report.Students + "/*.html", "moodle-feedback*.zip"} {
		found, _ := fs.Glob(os.DirFS(dir), pattern) // the patterns are valid
		for _, name := range found {
			if !slices.ContainsFunc(current, func(f report.File) bool { return f.Path == name }) {
				stale = append(stale, filepath.Join(dir, filepath.FromSlash(name)))
			}
		}
	}
	return stale
}

// writeOnce leaves a file that is there as it is.
func writeOnce(path string, data []byte) error {
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o644)
	if errors.Is(err, fs.ErrExist) {
		return nil
	}
	if err != nil {
		return err
	}
	_, err = f.Write(data)
	return errors.Join(err, f.Close())
}
