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

	"github.com/faultline-go/faultline/pkg/course"
	"github.com/faultline-go/faultline/pkg/exercise/release"
	"github.com/faultline-go/faultline/pkg/grade"
	"github.com/faultline-go/faultline/pkg/grade/feedback"
	"github.com/faultline-go/faultline/pkg/grade/similar"
	"github.com/faultline-go/faultline/pkg/notebook"
)

// openPages finds out before anything is graded whether pages can be written to
// the folder, and reads what was given by hand. Without a folder there is nothing.
func openPages(dir string) (feedback.Marks, error) {
	if dir == "" {
		return nil, nil
	}
	if err := os.MkdirAll(filepath.Join(dir, feedback.Students), 0o755); err != nil {
		return nil, fmt.Errorf("--feedback needs a writable folder: %w", err)
	}
	return feedback.ReadMarks(filepath.Join(dir, feedback.MarksFile), course.Exercises)
}

func writePages(ctx context.Context, out io.Writer, dir string, marks feedback.Marks, reports []grade.Report) error {
	root, err := findClone(ctx, out)
	if err != nil {
		return err
	}
	code, err := handedOut(root)
	if err != nil {
		return err
	}
	class := feedback.Class{Exercises: course.Exercises, Reports: reports, Marks: marks, HandedOut: code}
	files, err := class.Pages()
	if err != nil {
		return err
	}
	for _, f := range files {
		write := func(w io.Writer) error {
			_, err := w.Write(f.Data)
			return err
		}
		if err := writeFile(filepath.Join(dir, filepath.FromSlash(f.Path)), write); err != nil {
			return err
		}
	}
	if err := writeOnce(filepath.Join(dir, feedback.MarksFile), class.Table()); err != nil {
		return err
	}
	for _, m := range class.Unused() {
		fmt.Fprintf(out, "%s, line %d is not used: %q has no row for %s; write the student as %s does\n",
			feedback.MarksFile, m.Line, m.Student, m.Exercise, feedback.ClassPage)
	}
	for _, r := range grade.Best(reports) {
		if r.ByHand && r.Score > r.MaxScore {
			fmt.Fprintf(out, "%s gives %s %d of %d points in %s: lower them unless that is a bonus\n", feedback.MarksFile, r.From.Student, r.Score, r.MaxScore, r.Exercise)
		}
	}
	fmt.Fprintf(out, "feedback: %s is for you, %s has a page for each student\n",
		filepath.Join(dir, feedback.ClassPage), filepath.Join(dir, feedback.Students))
	return nil
}

// handedOut is the code of the exercises as students got them.
func handedOut(root string) (map[string][]similar.Cell, error) {
	code := map[string][]similar.Cell{}
	for _, e := range course.Exercises {
		data, err := release.Original(root, e)
		if err != nil {
			return nil, err
		}
		n, err := notebook.Parse(data)
		if err != nil {
			return nil, err
		}
		code[e.Name] = grade.Code(n)
	}
	return code, nil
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
