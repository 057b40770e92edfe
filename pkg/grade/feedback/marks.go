package feedback

import (
	"cmp"
	"encoding/csv"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"slices"
	"strconv"
	"strings"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/grade"
	"github.com/faultline-go/faultline/pkg/grade/class"
	"github.com/faultline-go/faultline/pkg/internal/saved"
)

// Marks are what an instructor gives by hand, in the table MarksFile.
type Marks []Mark

// Mark is a line of it, for what a student did in an exercise.
type Mark struct {
	Student, Exercise string
	Points            *int // in place of those of the checks; nil: theirs count
	Comment           string
	Line              int
}

var columns = []string{"student", "exercise", "points", "comment"}

// ReadMarks reads the table at a path. If there is none, nothing was given yet.
func ReadMarks(path string, exercises []*exercise.Exercise) (Marks, error) {
	data, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	text, _ := saved.Text(data)
	marks, err := parseMarks(string(text), exercises)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	return marks, nil
}

func parseMarks(text string, exercises []*exercise.Exercise) (marks Marks, err error) {
	in := csv.NewReader(strings.NewReader(text))
	in.FieldsPerRecord = -1
	for _, r := range ";\t" { // what some spreadsheets write in place of commas
		if strings.HasPrefix(text, strings.Join(columns, string(r))) {
			in.Comma = r
		}
	}
	if head, err := in.Read(); err != nil || !slices.Equal(head, columns) {
		return nil, fmt.Errorf("line 1 must be %s", strings.Join(columns, ","))
	}
	for {
		row, err := in.Read()
		if errors.Is(err, io.EOF) {
			return marks, nil
		}
		if err != nil {
			return nil, err
		}
		line, _ := in.FieldPos(0)
		if last := len(columns) - 1; len(row) > last { // a comment that is typed without quotes may have commas
			row[last] = strings.TrimRight(strings.Join(row[last:], string(in.Comma)), string(in.Comma))
		}
		m, err := markOf(append(row, "", "", "")[:len(columns)], exercises)
		if err != nil {
			return nil, fmt.Errorf("line %d: %w", line, err)
		}
		m.Line = line
		if old := marks.find(m.Student, m.Exercise); old.Line > 0 {
			return nil, fmt.Errorf("lines %d and %d are both for %s in %s: leave one", old.Line, line, m.Student, m.Exercise)
		}
		marks = append(marks, m)
	}
}

func markOf(row []string, exercises []*exercise.Exercise) (Mark, error) {
	m := Mark{Student: row[0], Comment: strings.TrimSpace(row[3])}
	e, err := exercise.Find(exercises, strings.TrimSpace(row[1]))
	if err != nil {
		return m, err
	}
	m.Exercise = e.Name
	if points := strings.TrimSpace(row[2]); points != "" {
		n, err := strconv.Atoi(points)
		if err != nil || n < 0 {
			return m, fmt.Errorf("points are %q: give a whole number, or leave the field empty to keep the checks' points", points)
		}
		m.Points = &n
	}
	return m, nil
}

// find is the zero Mark if there is none.
func (m Marks) find(student, exercise string) Mark {
	for _, one := range m {
		if one.Exercise == exercise && (one.Student == student || one.Student == class.Plain(student)) {
			return one
		}
	}
	return Mark{}
}

// of is the line for a report. It may name the student as the class list does, or as
// the path does: the table may be from a run without the list.
func (m Marks) of(r grade.Report) Mark {
	listed, named := m.find(r.Student, r.Exercise), m.find(cmp.Or(r.From.Origin.Student, r.Student), r.Exercise)
	if listed.Line == 0 || listed.isEmpty() && named.Line > 0 {
		return named
	}
	return listed
}

func (m Mark) isEmpty() bool { return m.Points == nil && m.Comment == "" }

// Apply puts points given by hand in place of those of the checks, and of what
// was taken off for being late.
func (m Marks) Apply(reports []grade.Report) []grade.Report {
	for i := range reports {
		r := &reports[i]
		points := m.of(*r).Points
		if points == nil {
			continue
		}
		note := "Given by hand."
		if r.Judged() {
			note = fmt.Sprintf("Given by hand; the checks gave %s.", class.Number(r.Points()))
		}
		r.Score, r.Penalty, r.ByHand, r.Note = *points, 0, true, strings.TrimSpace(note+" "+r.Note)
	}
	return reports
}

// Table is MarksFile with a line for everybody and no points yet.
func (c Class) Table() []byte {
	return []byte("\ufeff" + strings.Join(columns, ",") + "\n" + c.missing()) // a spreadsheet knows UTF-8 by the mark
}

// missing are the lines that the table lacks.
func (c Class) missing() string {
	var out strings.Builder
	w := csv.NewWriter(&out)
	for _, r := range grade.Best(c.Reports) {
		if r.Exercise != "" && c.Marks.of(r).Line == 0 {
			_ = w.Write([]string{class.Plain(r.Student), r.Exercise, "", ""})
		}
	}
	w.Flush()
	return out.String()
}

// Unused are the lines that give something and match no student.
func (c Class) Unused() Marks {
	used := map[int]bool{}
	for _, r := range c.Reports {
		used[c.Marks.of(r).Line] = true
	}
	return slices.DeleteFunc(slices.Clone(c.Marks), func(m Mark) bool { return used[m.Line] || m.isEmpty() })
}
