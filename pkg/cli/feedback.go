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

	"github.com/faultline-go/faultline/pkg/course"
	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/exercise/release"
	"github.com/faultline-go/faultline/pkg/exercise/version"
	"github.com/faultline-go/faultline/pkg/grade"
	"github.com/faultline-go/faultline/pkg/grade/feedback"
	"github.com/faultline-go/faultline/pkg/grade/similar"
	"github.com/faultline-go/faultline/pkg/internal/classroom/gradebook"
	"github.com/faultline-go/faultline/pkg/internal/layout"
	"github.com/faultline-go/faultline/pkg/internal/quiz"
	"github.com/faultline-go/faultline/pkg/jupyter"
	"github.com/faultline-go/faultline/pkg/notebook"
)

// openPages finds out before anything is graded whether pages can be written to the folder.
func openPages(dir string) error {
	if dir == "" {
		return nil
	}
	if err := os.MkdirAll(filepath.Join(dir, feedback.Students), 0o755); err != nil {
		return fmt.Errorf("--feedback needs a writable folder: %w", err)
	}
	return nil
}

// writePages writes the pages for the students and the class.
// It creates the table of points by hand at marksPath, unless there is one.
func writePages(ctx context.Context, out io.Writer, dir, marksPath string, marks feedback.Marks, book *gradebook.Book) error {
	root, err := findClone(ctx, out)
	if err != nil {
		return err
	}
	class := feedback.Class{Exercises: book.Class.Exercises, Reports: book.Reports(asRules(marks)), Marks: marks, MarksPath: marksPath}
	if err := addKnownCode(&class, root, out); err != nil {
		return err
	}
	files, err := class.Pages()
	if err != nil {
		return err
	}
	archives, err := moodleArchives(marks, book.ForFolders(asRules(marks)))
	if err != nil {
		return err
	}
	for _, f := range append(files, archives...) {
		write := func(w io.Writer) error {
			_, err := w.Write(f.Data)
			return err
		}
		if err := writeFile(filepath.Join(dir, filepath.FromSlash(f.Path)), write); err != nil {
			return err
		}
	}
	if filepath.Ext(marksPath) != ".xlsx" {
		if err := writeOnce(marksPath, class.Table()); err != nil {
			return err
		}
	}
	fmt.Fprintf(out, "feedback: %s is for you, %s has a page for each student\n",
		filepath.Join(dir, feedback.ClassPage), filepath.Join(dir, feedback.Students))
	for _, f := range archives {
		fmt.Fprintf(out, "feedback: give %s to Moodle with \"Upload multiple feedback files in a zip\"\n", filepath.Join(dir, f.Path))
	}
	if stale := stalePages(dir, append(files, archives...)); stale != nil {
		fmt.Fprintf(out, "feedback: this run did not write these files, which may show outdated grades or the quiz's key; remove them before you hand out the pages: %s\n", strings.Join(stale, ", "))
	}
	return nil
}

// moodleArchives returns the zips with which Moodle delivers the students' pages.
func moodleArchives(marks feedback.Marks, reports []grade.Report) ([]feedback.File, error) {
	comments := slices.Clone(marks)
	for i := range comments {
		comments[i].Points = nil // the reports already have them
	}
	return feedback.MoodleArchives(gradable, reports, comments)
}

// stalePages returns the students' pages and Moodle's archives in a folder that are not among
// the current ones. They are not removed, because a run may cover only a part of the class.
func stalePages(dir string, current []feedback.File) (stale []string) {
	for _, pattern := range []string{feedback.Students + "/*.html", "moodle-feedback*.zip"} {
		found, _ := fs.Glob(os.DirFS(dir), pattern) // the patterns are valid
		for _, name := range found {
			if !slices.ContainsFunc(current, func(f feedback.File) bool { return f.Path == name }) {
				stale = append(stale, filepath.Join(dir, filepath.FromSlash(name)))
			}
		}
	}
	return stale
}

// addKnownCode adds the code that students got, and the code that anybody can find in
// Faultline's repository, for each exercise that was graded.
func addKnownCode(class *feedback.Class, root string, out io.Writer) error {
	class.HandedOut, class.Published = map[string][]similar.Cell{}, map[string][]similar.Work{}
	var uncompared []string
	for _, e := range course.Exercises {
		if quiz.Is(e) || !slices.ContainsFunc(class.Reports, func(r grade.Report) bool { return r.Exercise == e.Name }) {
			continue
		}
		data, err := release.Original(root, e)
		if err != nil {
			return err
		}
		n, err := notebook.Parse(data)
		if err != nil {
			return err
		}
		class.HandedOut[e.Name] = grade.Code(n)
		if class.Published[e.Name], err = publishedCode(root, e); err != nil {
			return err
		}
		if class.Published[e.Name] == nil {
			uncompared = append(uncompared, e.Name)
		}
	}
	if uncompared != nil {
		fmt.Fprintf(out, "the submissions of %s could not be compared with Faultline's public solutions, which only a clone has: %s\n",
			strings.Join(uncompared, ", "), howToClone(root))
	}
	return nil
}

// publishedCode returns an exercise's solution and its other right versions. It returns
// nil if root does not have the solution.
func publishedCode(root string, e *exercise.Exercise) ([]similar.Work, error) {
	path := filepath.Join(root, release.Solutions, e.Name+release.NotebookFile)
	if _, err := os.Stat(path); err != nil {
		return nil, nil
	}
	n, err := notebook.Read(path)
	if err != nil {
		return nil, err
	}
	source, err := grade.Extract(n, e)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	versions, err := version.Read(filepath.Join(root, filepath.FromSlash(strings.TrimPrefix(e.Package, jupyter.Module)), layout.Versions))
	if err != nil {
		return nil, err
	}
	works := []similar.Work{{Student: "the published solution", Cells: grade.Code(n)}}
	for _, v := range versions {
		// A version whose edits no longer fit the solution is reported by validate.
		if code, err := v.Apply(version.Plain(source.Code)); err == nil && !v.Wrong() {
			works = append(works, similar.Work{Student: "the published version " + v.Name, Cells: []similar.Cell{{Number: 1, Text: code}}})
		}
	}
	return works, nil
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
