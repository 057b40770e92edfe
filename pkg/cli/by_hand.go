//go:build !windows

package cli

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"

	"github.com/faultline-go/faultline/pkg/internal/grading"
	"github.com/faultline-go/faultline/pkg/internal/grading/coursefile"
	"github.com/faultline-go/faultline/pkg/internal/grading/folder"
	"github.com/faultline-go/faultline/pkg/internal/grading/report"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

// handPath returns the file into which the instructor is to write points by hand, or "".
func (f gradeFlags) handPath(plan coursefile.Course) string {
	switch {
	case plan.ByHand.Text != "":
		return plan.ByHand.Text
	case f.feedback != "":
		return filepath.Join(f.feedback, report.MarksFile)
	}
	return ""
}

// readByHand reads the points by hand. They come from the course file's table, from the folder
// of --feedback, and from the files that earlier runs have used for these submissions, so that
// no flag undoes an appeal by being given or left out.
func (f gradeFlags) readByHand(h setup.Home, plan coursefile.Course, submissions []string, stderr io.Writer) (files []grading.HandFile, err error) {
	if f.seed != 0 {
		return nil, nil
	}
	add := func(path string, remembered bool) {
		if path != "" && !slices.ContainsFunc(files, func(other grading.HandFile) bool { return folder.Absolute(other.Path) == folder.Absolute(path) }) {
			files = append(files, grading.HandFile{Path: path, Remembered: remembered})
		}
	}
	add(plan.ByHand.Text, false)
	if f.feedback != "" {
		add(filepath.Join(f.feedback, report.MarksFile), false)
	}
	for _, path := range readHandMemory(h).usedFor(submissions) {
		add(fromHere(path), true)
	}
	for i, file := range files {
		willBeCreated := f.feedback != "" && !file.Remembered
		if _, err := os.Stat(file.Path); err != nil && !willBeCreated {
			fmt.Fprintf(stderr, "no points by hand are read from %s, because there is no such file\n", file.Path)
		}
		if files[i].Marks, err = report.ReadMarks(file.Path, slices.Concat(gradable, plan.Added)); err != nil {
			return nil, err
		}
	}
	return files, nil
}
