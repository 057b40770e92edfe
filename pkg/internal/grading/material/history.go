package material

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/course/added"
	"github.com/faultline-go/faultline/pkg/internal/course/definition"
	"github.com/faultline-go/faultline/pkg/internal/course/update"
	"github.com/faultline-go/faultline/pkg/internal/grading/report"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// historyFile has a line for each revision of given code: the exercise's number, a name and a tag.
const historyFile = ".corrections.txt"

// blanksFolder has each exercise's blank notebook from the last hand-out, which may be deleted.
const blanksFolder = ".handed-out"

func (m Material) blankPath(own *Own) string {
	return filepath.Join(m.dir, blanksFolder, own.Name[:3]+".ipynb")
}

// KeepBlanks copies the blank notebooks of the hand-out at dir, for the next [Material.RecordCorrections].
func (m Material) KeepBlanks(dir string) error {
	for _, own := range m.Own {
		if e := own.Earlier(dir); e != nil {
			parts, _ := added.Of(e)
			if err := update.Write(m.blankPath(own), parts.Blank); err != nil {
				return err
			}
		}
	}
	return nil
}

// history returns the revisions of one exercise that the class's folder records.
func (m Material) history(number string) (revisions []definition.Revision, err error) {
	data, err := os.ReadFile(filepath.Join(m.dir, historyFile))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	for line := range strings.Lines(string(data)) {
		if fields := strings.Fields(line); len(fields) == 3 && fields[0] == number {
			revisions = append(revisions, definition.Revision{Name: fields[1], Tag: fields[2]})
		}
	}
	return revisions, err
}

// RecordCorrections adds to the history what has changed since the hand-out at dir, or since the
// last one if that is gone.
func (m Material) RecordCorrections(dir string) error {
	var lines []byte
	for _, own := range m.Own {
		_, n := own.earlier(dir)
		if n == nil {
			n, _ = notebook.Read(m.blankPath(own)) // the exercise may be new
		}
		if n == nil || own.Problem != nil {
			continue
		}
		for _, r := range own.definition.Revisions(n) {
			if !slices.Contains(own.definition.History, r) {
				lines = fmt.Appendf(lines, "%s %s %s\n", own.Name[:3], r.Name, r.Tag)
			}
		}
	}
	if lines == nil {
		return nil
	}
	path := filepath.Join(m.dir, historyFile)
	earlier, err := os.ReadFile(path)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return update.Write(path, append(earlier, lines...))
}

// Regraded returns a note for each exercise in which a correction counts like a changed check. It
// names the students whose work fails a check, and has the code from before the correction.
func (m Material) Regraded(reports []report.Report) (notes rules.Notices) {
	for _, own := range m.Own {
		var names, students []string
		for _, r := range reports {
			if r.Exercise != own.Name || r.Broken || !r.Judged() || r.Untouched || !slices.ContainsFunc(r.Checks, isFailed) {
				continue
			}
			n, err := r.From.Read()
			if err != nil { // nothing was handed in
				continue
			}
			if fit := own.Reader.Fit(n); fit.Regraded != nil {
				names = append(names, fit.Regraded...)
				students = append(students, r.Name())
			}
		}
		if students != nil {
			slices.Sort(names)
			notes.Note("%s was graded with your present version of %s. These students had another version, and their work fails a check: %s",
				own.Name[:3], strings.Join(slices.Compact(names), ", "), strings.Join(students, ", "))
		}
	}
	return notes
}

func isFailed(c verdict.Check) bool { return !c.Passed }
