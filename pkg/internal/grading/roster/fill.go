package roster

import (
	"encoding/csv"
	"io"
	"regexp"
	"slices"
	"strconv"

	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
	"github.com/faultline-go/faultline/pkg/internal/grading/table"
	"github.com/faultline-go/faultline/pkg/internal/text/dates"
)

// Column is an exercise in a table with a row for each student.
type Column struct {
	Exercise string
	Most     int // the points that one can have
}

// Of is a list of the students with these names, in that order.
func Of(students []string) *List {
	l := &List{known: map[string]int{}, table: sheet{Table: table.Table{Separator: ',', Rows: [][]string{{"student_id"}}}, columns: map[kind][]int{id: {0}}}}
	for i, student := range students {
		l.table.Rows = append(l.table.Rows, []string{Plain(student)})
		l.Students, l.rows = append(l.Students, Student{ID: student}), append(l.rows, i+1)
	}
	return l
}

// Fill is [List.FillGrades] for points that are either known or missing.
func (l *List) Fill(w io.Writer, columns []Column, points func(student, column int) (float64, bool)) error {
	return l.FillGrades(w, columns, func(student, column int) rules.Entry {
		if got, ok := points(student, column); ok {
			return rules.Entry{State: rules.Earned, Points: got}
		}
		return rules.Entry{}
	})
}

// FillGrades writes the table that the list was read from, with the grades of each student,
// by index. An exercise goes into the column whose name has its number, or into a new
// column. A column that names several of the exercises gets their sum, and the Grade of
// Moodle's grading worksheet gets the sum of all. Points are scaled to the maximum that
// the table states. Missing work never replaces what a cell contains. A worksheet's times
// of grading are written in a form that Moodle imports in any language. If it is unclear
// where the points belong, FillGrades writes nothing and returns an error.
func (l *List) FillGrades(w io.Writer, columns []Column, grades func(student, column int) rules.Entry) error {
	f := l.filling(columns, grades)
	err := f.fill()
	if err == nil {
		f.fillTotal()
		err = f.table.write(w, f.out)
	}
	for _, notice := range f.notices {
		l.warn("%s", notice.Text)
	}
	return err
}

func (l *List) filling(columns []Column, grades func(student, column int) rules.Entry) *filling {
	f := &filling{List: l, columns: columns, grades: grades, width: l.table.Width(), filled: map[int][]int{}}
	for i, row := range l.table.Rows {
		f.out = append(f.out, slices.Clone(row))
		for j, cell := range row {
			// Moodle imports its comments again, so they must not change.
			if !l.moodle || !slices.Contains(l.table.columns[comments], j) {
				f.out[i][j] = guarded(cell)
			}
		}
	}
	return f
}

// write writes rows with the table's separator and byte order mark.
func (t sheet) write(w io.Writer, rows [][]string) error {
	if t.Marked {
		if _, err := io.WriteString(w, "\ufeff"); err != nil {
			return err
		}
	}
	out := csv.NewWriter(w)
	out.Comma = t.Separator
	return out.WriteAll(rows)
}

// guarded is [Plain] for a cell that may be a negative number or a placeholder.
func guarded(cell string) string {
	if harmless.MatchString(cell) {
		return cell
	}
	return Plain(cell)
}

// harmless matches the cells that start like a formula but are a number or a placeholder.
var harmless = regexp.MustCompile(`^(-+|-\d[\d.,]*%?)$`)

// filling is the state of one call of FillGrades.
type filling struct {
	*List
	columns []Column
	grades  func(student, column int) rules.Entry
	filled  map[int][]int // the exercises in each column of the table that has been filled
	out     [][]string
	width   int
	notices rules.Notices
}

func (f *filling) fill() error {
	has := func(k kind) bool { return f.table.columns[k] != nil }
	worksheet := f.moodle && (has(grade) || has(most) || has(changeable)) // and not just its column of times
	if worksheet && len(f.columns) > 0 {
		a := f.gradeColumn(f.columns)
		if a.Problem != nil {
			return a.Problem
		}
		f.fillColumn(a)
		for _, row := range f.rows {
			if at := dates.Exact(f.table.cell(row, gradedAt)); !at.IsZero() {
				f.set(row, f.table.columns[gradedAt][0], at.Local().Format(importedTime))
			}
		}
	}
	for c, column := range f.columns {
		a, skipped := f.assignmentOf(f.columns, c)
		for _, title := range skipped {
			f.notices.Note("the column %q is left as it is, because it also names an exercise that was not graded", title)
		}
		switch {
		case a != nil && a.Problem != nil:
			return a.Problem
		case a == nil && worksheet && len(f.columns) == 1:
			continue
		case a == nil:
			a = f.assignmentAt(f.addColumn(column.Exercise), column.Exercise, f.columns, []int{c})
			if f.canvas {
				f.set(f.table.pointsPossible(), a.at, strconv.Itoa(column.Most))
				f.notices.Note("no assignment has %s in its name, so Canvas will offer to create one from the new column", numberOf(column))
			}
		}
		f.filled[a.at] = a.summed
		f.fillColumn(a)
	}
	return nil
}

func (f *filling) set(row, column int, text string) {
	// Canvas takes a table for another one if its lines are not equally long.
	if len(f.out[f.table.Header]) <= column || len(f.out[row]) <= column {
		for i := f.table.Header; i < len(f.out); i++ {
			for len(f.out[i]) <= column {
				f.out[i] = append(f.out[i], "")
			}
		}
	}
	f.out[row][column] = text
}

func (f *filling) addColumn(title string) int {
	f.set(f.table.Header, f.width, title)
	f.width++
	return f.width - 1
}

// entries returns a student's grades by exercise.
func (f *filling) entries(student int) func(column int) rules.Entry {
	return func(column int) rules.Entry { return f.grades(student, column) }
}

// keeps reports whether a student's cell stays as it is, and says so where that hides a grade.
func (f *filling) keeps(student, at int, sum rules.Entry) bool {
	old, title := f.table.Cell(f.rows[student], at), f.out[f.table.Header][at]
	switch {
	case sum.State == rules.Pending, sum.State == rules.Excused && excused.MatchString(old):
	case sum.State == rules.Unknown:
		if isNumber(old) {
			f.notices.Note("%q keeps the earlier %s of %s, although the points are now unknown", title, old, f.Students[student])
		}
	case excused.MatchString(old):
		f.notices.Note("%s is excused from %q or is not assigned to it, so %s stays in place of %s points", f.Students[student], title, old, Number(sum.Points))
	case sum.State == rules.Missing && isNumber(old):
		if n, _ := table.Number(old); n > 0 {
			f.notices.Note("%q keeps the earlier %s of %s, of whom this run has no work", title, old, f.Students[student])
		}
	default:
		return false
	}
	return true
}

// excused matches how Canvas and Blackboard mark a student who needs no grade.
var excused = regexp.MustCompile(`^((?i:EX|Exempt)|N/A)$`)

func (f *filling) fillColumn(a *Assignment) {
	for i, row := range f.rows {
		g := a.Grade(f.Students[i].String(), f.entries(i), &f.notices)
		if sum, _ := sumOf(f.columns, a.summed, f.entries(i)); f.keeps(i, a.at, sum) {
			continue
		}
		if a.isCapped && g.Text != f.table.Cell(row, a.at) {
			f.warnOfSkipping(i, &f.notices)
		}
		f.set(row, a.at, g.Text)
	}
}

func isNumber(text string) bool {
	_, ok := table.Number(text)
	return ok
}

// Number writes points, with two decimals where they are needed.
func Number(points float64) string { return rules.Number(points) }

// Plain keeps a spreadsheet from taking a text for a formula.
func Plain(s string) string {
	if table.IsFormula(s) {
		return "'" + s
	}
	return s
}
