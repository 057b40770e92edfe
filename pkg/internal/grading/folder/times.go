package folder

import (
	"errors"
	"fmt"
	"regexp"
	"strings"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/grading/gradebook"
	"github.com/faultline-go/faultline/pkg/internal/grading/table"
	"github.com/faultline-go/faultline/pkg/internal/text/dates"
)

var timeColumns = []string{"student", "exercise", "time", "content", "file"}

// Times is the table that says when files were handed in. Its times are in [time.Local].
type Times struct {
	List []gradebook.Time

	file *record
	rows []int // the row of each element of List
}

// Times reads the table. The error names the line of a mistake.
func (f Folder) Times(exercises []*exercise.Exercise) (t Times, err error) {
	if t.file, err = readRecord(f.Path(TimesFile), timeColumns, 4); err != nil {
		return t, err
	}
	err = t.file.each(func(row int, cell func(string) string) error {
		if cell("exercise")+cell("time")+cell("content") == "" {
			return nil
		}
		one, err := readTime(cell, exercises)
		one.Line = t.file.table.Lines[row]
		t.List, t.rows = append(t.List, one), append(t.rows, row)
		return err
	})
	return t, err
}

// hash matches the content of a line as a run has written it.
var hash = regexp.MustCompile(`^[a-z0-9]+$`)

func readTime(cell func(string) string, exercises []*exercise.Exercise) (gradebook.Time, error) {
	one := gradebook.Time{Student: table.ID(cell("student")), Content: strings.ToLower(cell("content")), File: cell("file")}
	if one.Student == "" || one.Content == "" || cell("exercise") == "" {
		return one, errors.New("the student, the exercise or the content is missing: remove the line, and fill in the time of the line that the next run adds")
	}
	if !hash.MatchString(one.Content) {
		return one, fmt.Errorf("the content is %q, which identifies no file: undo the change to it, or remove the line", cell("content"))
	}
	e, err := exercise.Find(exercises, strings.ToLower(cell("exercise")))
	if err != nil {
		return one, err
	}
	one.Exercise = e.Name
	if one.At = dates.Exact(cell("time")); one.At.IsZero() {
		one.Unclear = cell("time")
	}
	return one, nil
}

// Save writes lines that begin with those of List, as [gradebook.Book.Record] returns them. It
// gives all known times the form that spreadsheets leave alone.
func (t Times) Save(lines []gradebook.Time) error {
	var added [][]string
	for i, one := range lines {
		at := one.Unclear
		if !one.At.IsZero() {
			at = dates.Format(one.At)
		}
		if i < len(t.List) {
			t.file.set(t.rows[i], "time", at)
			t.file.set(t.rows[i], "student", table.ProtectID(one.Student))
		} else {
			added = append(added, []string{table.ProtectID(one.Student), one.Exercise, at, one.Content, one.File})
		}
	}
	return t.file.save(added)
}
