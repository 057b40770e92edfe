package folder

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/grade/class"
	"github.com/faultline-go/faultline/pkg/internal/classroom/gradebook"
	"github.com/faultline-go/faultline/pkg/internal/classroom/table"
)

var timeColumns = []string{"student", "exercise", "time", "content", "file"}

// Times is the table that says when files were handed in. Its times are in [time.Local].
type Times struct {
	// List is never nil, which tells the gradebook that times can be entered.
	List []gradebook.Time

	path  string
	file  []byte // nil if there is none
	table table.Table
	rows  []int // the row of each element of List
}

// Times reads the table. The error names the line of a mistake.
func (f Folder) Times(exercises []*exercise.Exercise) (t Times, err error) {
	t.path, t.List = f.Path(TimesFile), []gradebook.Time{}
	if t.file, err = os.ReadFile(t.path); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return t, err
	}
	if t.table, err = table.Read(t.content(), func(name string) bool { return slices.Contains(timeColumns, table.Fold(name)) }); err != nil {
		return t, fmt.Errorf("%s: %w", t.path, err)
	}
	for _, name := range timeColumns[:4] {
		if t.table.Header < 0 || t.column(name) < 0 {
			return t, fmt.Errorf("%s: no column is called %s: its first line must be %s", t.path, name, strings.Join(timeColumns, ","))
		}
	}
	for row := t.table.Header + 1; row < len(t.table.Rows); row++ {
		cell := func(name string) string { return t.table.Cell(row, t.column(name)) }
		if cell("exercise")+cell("time")+cell("content") == "" {
			continue
		}
		one, err := readTime(cell, exercises)
		if err != nil {
			return t, fmt.Errorf("%s, line %d: %w", t.path, t.table.Lines[row], err)
		}
		t.List, t.rows = append(t.List, one), append(t.rows, row)
	}
	return t, nil
}

func (t Times) content() []byte {
	if len(t.file) == 0 {
		return []byte("\ufeff" + strings.Join(timeColumns, ",") + "\n")
	}
	return t.file
}

func (t Times) column(name string) int {
	return slices.IndexFunc(t.table.Rows[t.table.Header], func(title string) bool { return table.Fold(title) == name })
}

// timeLayouts leave out 3/11/2026, which is a different day in different countries.
var timeLayouts = []string{
	"2006-01-02 15:04", "2006-01-02 15:04:05", "2006-01-02T15:04", "2006-01-02T15:04:05", time.RFC3339,
	"2006/1/2 15:04", "2006/1/2 15:04:05", "2.1.2006 15:04", "2.1.2006 15:04:05", "2 Jan 2006 15:04", "2 January 2006 15:04",
}

// hash matches the content of a line as a run has written it.
var hash = regexp.MustCompile(`^[a-z0-9]+$`)

func readTime(cell func(string) string, exercises []*exercise.Exercise) (gradebook.Time, error) {
	one := gradebook.Time{Student: cell("student"), Content: strings.ToLower(cell("content")), File: cell("file")}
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
	text := strings.Join(strings.Fields(cell("time")), " ")
	if text == "" {
		return one, nil
	}
	for _, layout := range timeLayouts {
		if one.At, err = time.ParseInLocation(layout, text, time.Local); err == nil {
			return one, nil
		}
	}
	return one, fmt.Errorf("the time is %q: write it as 2026-11-03 18:30, and keep a spreadsheet from changing that form", text)
}

// Save writes a record that begins with the lines of List, as [gradebook.Book.Record] returns it.
func (t Times) Save(record []gradebook.Time) (err error) {
	var added [][]string
	filled := false
	for i, one := range record {
		at := ""
		if !one.At.IsZero() {
			at = strings.TrimSuffix(one.At.Local().Format(time.DateTime), ":00")
		}
		switch {
		case i >= len(t.List):
			row := make([]string, len(t.table.Rows[t.table.Header]))
			for j, text := range []string{one.Student, one.Exercise, at, one.Content, one.File} {
				if column := t.column(timeColumns[j]); column >= 0 {
					row[column] = class.Plain(text)
				}
			}
			added = append(added, row)
		case t.List[i].At.IsZero() && at != "":
			row, column := t.table.Rows[t.rows[i]], t.column("time")
			row = append(row, make([]string, max(0, column+1-len(row)))...)
			row[column], filled = at, true
			t.table.Rows[t.rows[i]] = row
		}
	}
	if added == nil && !filled {
		return nil
	}
	data := t.content()
	if filled {
		data, err = t.table.Rewrite(data)
	}
	if err == nil {
		data, err = t.table.Append(data, added)
	}
	if err == nil {
		err = Replace(t.path, t.file, data)
	}
	if err != nil {
		return fmt.Errorf("%s cannot be brought up to date: %w", t.path, err)
	}
	return nil
}
