package roster

import (
	"cmp"
	"encoding/csv"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strconv"
	"strings"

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
	l := &List{known: map[string]int{}, table: sheet{table.Table{Separator: ',', Rows: [][]string{{"student_id"}}}, map[kind][]int{id: {0}}}}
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
		err = f.write(w)
	}
	for _, notice := range f.notices {
		l.warn("%s", notice.Text)
	}
	return err
}

func (l *List) filling(columns []Column, grades func(student, column int) rules.Entry) *filling {
	f := &filling{List: l, columns: columns, grades: grades, width: l.table.Width(), possible: l.table.pointsPossible(), filled: map[int][]int{}}
	for i, row := range l.table.Rows {
		f.out = append(f.out, slices.Clone(row))
		for j, cell := range row {
			// Moodle imports its comments again, so they must not change.
			if !harmless.MatchString(cell) && !(l.moodle && slices.Contains(l.table.columns[comments], j)) {
				f.out[i][j] = Plain(cell)
			}
		}
	}
	return f
}

func (f *filling) write(w io.Writer) error {
	if f.table.Marked {
		if _, err := io.WriteString(w, "\ufeff"); err != nil {
			return err
		}
	}
	out := csv.NewWriter(w)
	out.Comma = f.table.Separator
	return out.WriteAll(f.out)
}

// harmless matches the cells that start like a formula but are a number or a placeholder.
var harmless = regexp.MustCompile(`^(-+|-\d[\d.,]*%?)$`)

// filling is the state of one call of FillGrades or Upload.
type filling struct {
	*List
	columns  []Column
	grades   func(student, column int) rules.Entry
	filled   map[int][]int // the exercises in each column of the table that has been filled
	out      [][]string
	width    int
	possible int // Canvas's row of maximum points, or -1
	notices  rules.Notices
	choose   func(rules.Cell) string // nil unless this is an upload
}

func (f *filling) fill() error {
	var all []int
	for c := range f.columns {
		all = append(all, c)
	}
	has := func(k kind) bool { return f.table.columns[k] != nil }
	worksheet := f.moodle && (has(grade) || has(most) || has(changeable)) // and not just its column of times
	if worksheet && len(all) > 0 {
		if err := f.fillGrade(all); err != nil {
			return err
		}
		f.rewriteGradingTimes()
	}
	for c, column := range f.columns {
		at, summed, err := f.columnOf(c)
		switch {
		case err != nil:
			return err
		case at >= 0:
			limit, err := f.maximumOf(at)
			if err != nil {
				return err
			}
			f.fillColumn(at, summed, limit)
		case !worksheet || len(all) > 1 && f.choose == nil:
			at = f.addColumn(column.Exercise)
			if f.canvas {
				f.set(f.possible, at, strconv.Itoa(column.Most))
				f.notices.Note("no assignment has %s in its name, so Canvas will offer to create one from the new column", numberOf(column))
			}
			f.fillColumn(at, []int{c}, 0)
		}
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

// sum returns a student's grade in some exercises together, and their maximum. Both leave out
// the exercises from which the student is excused.
func (f *filling) sum(student int, exercises []int) (sum rules.Entry, most float64) {
	sum.State = rules.Excused
	for _, c := range exercises {
		if entry := f.grades(student, c); entry.State != rules.Excused {
			sum, most = sum.Plus(entry), most+float64(f.columns[c].Most)
		}
	}
	return sum, most
}

// keeps reports whether a student's cell stays as it is, and says so where that hides a grade.
func (f *filling) keeps(student, at int, sum rules.Entry) bool {
	old, title := f.table.Cell(f.rows[student], at), f.out[f.table.Header][at]
	switch {
	case f.choose != nil:
		return false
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

// fillColumn fills the column of some exercises. Points are scaled to the limit, unless it is 0.
func (f *filling) fillColumn(at int, exercises []int, limit float64) {
	f.filled[at] = exercises
	title := f.out[f.table.Header][at]
	for i := range f.rows {
		sum, most := f.sum(i, exercises)
		if f.keeps(i, at, sum) {
			continue
		}
		scale := 1.0
		if limit > 0 && most > 0 {
			scale = limit / most
		} else if limit == 0 && at < f.table.Width() && (f.canvas || canvasAssignment.MatchString(title)) {
			f.notices.Note("%q has no Points Possible, so the points in it are out of %s", title, Number(most))
		}
		sum.Points *= scale
		f.put(i, at, exercises, sum, scale)
	}
}

// put writes a grade that has been scaled, and reports whether that changes the cell.
func (f *filling) put(student, at int, exercises []int, sum rules.Entry, scale float64) bool {
	cell := rules.Cell{Student: student, State: sum.State, Old: f.table.Cell(f.rows[student], at), Scale: scale}
	for _, c := range exercises {
		cell.Exercises = append(cell.Exercises, f.columns[c].Exercise)
	}
	switch title := f.out[f.table.Header][at]; {
	case sum.State == rules.Earned, sum.State == rules.Missing:
		cell.New = Number(sum.Points)
	case sum.State == rules.Excused && !f.moodle && !strings.Contains(title, "[Total Pts"): // Moodle and Blackboard import only numbers
		cell.New = rules.ExcusedText
	}
	text := cell.New
	if f.choose != nil {
		text = f.choose(cell)
	}
	if !harmless.MatchString(text) {
		text = Plain(text)
	}
	f.set(f.rows[student], at, text)
	return text != cell.Old
}

func isNumber(text string) bool {
	_, ok := table.Number(text)
	return ok
}

// fillGrade fills the only column from which Moodle imports points.
func (f *filling) fillGrade(exercises []int) error {
	t := f.table
	switch {
	case t.columns[grade] == nil:
		return errors.New("the worksheet has no column Grade: download it from Moodle again, in English or German")
	case t.columns[most] == nil:
		return errors.New("the worksheet has no column Maximum grade, so the assignment is graded on a scale or not at all: set its grade type to Point, and download the worksheet again")
	}
	for i, row := range f.rows {
		sum, ours := f.sum(i, exercises)
		if sum.State == rules.Pending && t.cell(row, grade) == "" {
			f.notices.Note("Grade stays empty for missing work until its exercises have closed, and Moodle leaves empty grades out of totals by default: it becomes 0 after closes in the course file, and after any extension or resit of the student")
		}
		if f.keeps(i, t.columns[grade][0], sum) {
			continue
		}
		limit, ok := table.Number(t.cell(row, most))
		if !ok || limit == 0 {
			return fmt.Errorf("line %d of the worksheet: the maximum grade is %q, so the points cannot be scaled to it: write a number such as 100", t.Lines[row], t.cell(row, most))
		}
		scale := limit / cmp.Or(ours, limit)
		got := sum.Points * scale
		if got > limit+0.005 {
			f.notices.Note("%s gets %s instead of %s, because Moodle ignores a grade above the maximum", f.Students[i], Number(limit), Number(got))
		}
		sum.Points = min(got, limit)
		if f.put(i, t.columns[grade][0], exercises, sum, scale) && slices.Contains([]string{"no", "nein"}, fold(t.cell(row, changeable))) {
			f.notices.Decide("Moodle will not import the grade of %s, because it is locked or overridden in the gradebook", f.Students[i])
		}
	}
	return nil
}

// rewriteGradingTimes writes the time of each grade in a form that PHP's strtotime reads. Moodle
// writes these times in the user's language, but skips a grade whose time strtotime cannot read.
func (f *filling) rewriteGradingTimes() {
	filled, column := table.Table{Rows: f.out}, f.table.columns[grade][0]
	for _, row := range f.rows {
		text := f.table.cell(row, gradedAt)
		switch at := dates.Exact(text); {
		case !at.IsZero():
			f.set(row, f.table.columns[gradedAt][0], at.Local().Format("2006-01-02 15:04"))
		case text != "" && filled.Cell(row, column) != f.table.Cell(row, column):
			f.notices.Decide("Moodle may skip changed grades, because the worksheet's times of grading cannot be read: " +
				"download it again in English or German, and do not save it with a spreadsheet")
		}
	}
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
