package roster

import (
	"bytes"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
	"github.com/faultline-go/faultline/pkg/internal/system/convert"
	"github.com/faultline-go/faultline/pkg/internal/text/dates"
)

// Assignment is a column of grades in one download of a platform's table.
type Assignment struct {
	// ID is the same in all exports of a gradebook. It is empty in a worksheet.
	ID string
	// Exercises are those whose sum is the grade.
	Exercises []string
	// Decimals is the number of decimals to which the table rounds its grades.
	Decimals int
	// Problem says why no grade can be written, if that is so.
	Problem error

	list     *List
	at       int
	title    string
	columns  []Column
	summed   []int   // indexes into columns
	most     float64 // 0 if the table does not say
	isCapped bool    // the platform ignores a grade above most
}

// platformID matches the number with which Canvas and Blackboard end the title of an assignment.
var platformID = regexp.MustCompile(`[(|](\d+)\)?\s*$`)

func (l *List) assignmentAt(at int, title string, columns []Column, summed []int) *Assignment {
	a := &Assignment{ID: fold(title), Decimals: 2, list: l, at: at, title: title, columns: columns, summed: summed}
	a.Exercises = convert.All(slices.Sorted(slices.Values(summed)), func(c int) string { return columns[c].Exercise })
	if m := platformID.FindStringSubmatch(title); m != nil {
		a.ID = m[1]
	}
	return a
}

// Assignment returns the column that takes the points of one of the exercises, or nil. In a
// worksheet, that is the same column for all of them.
func (l *List) Assignment(columns []Column, c int) *Assignment {
	if l.moodle {
		return l.gradeColumn(columns)
	}
	a, skipped := l.assignmentOf(columns, c)
	if a == nil && skipped != nil {
		a = l.assignmentAt(-1, skipped[0], columns, []int{c})
		a.Problem = fmt.Errorf("the column %q also names an exercise that has no grades: add its submissions, or rename the assignment", skipped[0])
	}
	return a
}

// Platform returns "moodle", "canvas" or "blackboard".
func (a *Assignment) Platform() string {
	switch {
	case a.list.moodle:
		return "moodle"
	case a.list.canvas:
		return "canvas"
	}
	return "blackboard"
}

// Grade is a student's grade as an assignment takes it.
type Grade struct {
	State rules.State
	// Text is empty if there is nothing to write.
	Text string
	// Scale is what one of our points is worth on the platform.
	Scale float64
}

// Grade scales the sum of a student's entries, which are given by the index of their exercise. It
// leaves out the exercises from which the student is excused.
func (a *Assignment) Grade(who string, entry func(column int) rules.Entry, notices *rules.Notices) Grade {
	sum, ours := sumOf(a.columns, a.summed, entry)
	g := Grade{State: sum.State, Scale: 1}
	if a.most > 0 && ours > 0 {
		g.Scale = a.most / ours
	}
	points := sum.Points * g.Scale
	switch {
	case sum.State == rules.Earned, sum.State == rules.Missing:
		if a.isCapped && points > a.most+0.005 {
			notices.Note("%s gets %s instead of %s, because Moodle ignores a grade above the maximum", who, Number(a.most), Number(points))
			points = a.most
		}
		if a.most == 0 && a.at < a.list.table.Width() && (a.list.canvas || canvasAssignment.MatchString(a.title)) {
			notices.Note("%q has no Points Possible, so the points in it are out of %s", a.title, Number(ours))
		}
		g.Text = Number(points)
	case sum.State == rules.Excused && !a.list.moodle && !strings.Contains(a.title, "[Total Pts"): // Moodle and Blackboard import only numbers
		g.Text = rules.ExcusedText
	case sum.State == rules.Pending && a.isCapped:
		notices.Note("Grade stays empty for missing work until its exercises have closed, and Moodle leaves empty grades out of totals by default: it becomes 0 after closes in the course file, and after any extension or resit of the student")
	}
	return g
}

// sumOf returns the sum of some entries and of their maxima, without the excused ones.
func sumOf(columns []Column, summed []int, entry func(column int) rules.Entry) (sum rules.Entry, most float64) {
	sum.State = rules.Excused
	for _, c := range summed {
		if e := entry(c); e.State != rules.Excused {
			sum, most = sum.Plus(e), most+float64(columns[c].Most)
		}
	}
	return sum, most
}

// Cell is the place of a student's grade in an assignment.
type Cell struct {
	// Text is what the table shows.
	Text string
	// Graded is when the grade was last changed, or zero.
	Graded time.Time
	// Student is an index into the table's Students.
	Student int

	list *List
}

// Cell returns the cell of one of the table's Students.
func (a *Assignment) Cell(s Student) Cell {
	l := a.list
	i := slices.IndexFunc(l.Students, func(other Student) bool { return other.ID == s.ID })
	return Cell{l.table.Cell(l.rows[i], a.at), dates.Exact(l.table.cell(l.rows[i], gradedAt)), i, l}
}

// notApplicable is what Canvas shows in a cell that takes no grade.
const notApplicable = "N/A"

// IsClosed reports whether the cell takes no grade, because the student does not have the
// assignment, or because it [Assignment.IsHidden].
func (c Cell) IsClosed() bool { return c.Text == notApplicable }

// IsHidden reports whether all cells are closed, as they are until anonymous grades are posted.
func (a *Assignment) IsHidden() bool {
	return !slices.ContainsFunc(a.list.rows, func(row int) bool { return a.list.table.Cell(row, a.at) != notApplicable })
}

// warnOfSkipping reports the reasons for which Moodle will not import a new grade for a student.
func (l *List) warnOfSkipping(student int, notices *rules.Notices) {
	row := l.rows[student]
	if slices.Contains([]string{"no", "nein"}, fold(l.table.cell(row, changeable))) {
		notices.Decide("Moodle will not import the grade of %s, because it is locked or overridden in the gradebook", l.Students[student])
	}
	if text := l.table.cell(row, gradedAt); text != "" && dates.Exact(text).IsZero() {
		notices.Decide("Moodle may skip changed grades, because the worksheet's times of grading cannot be read: " +
			"download it again in English or German, and do not save it with a spreadsheet")
	}
}

// importedTime is a layout that PHP's strtotime reads. Moodle writes the time of each grade in the
// user's language, but skips a grade whose time strtotime cannot read.
const importedTime = "2006-01-02 15:04"

// Upload returns a table that the platform imports, with the new Text of some cells. These may be
// from other downloads of the assignment. The table has no other rows, and no other assignments.
func (a *Assignment) Upload(cells []Cell, notices *rules.Notices) []byte {
	t := a.list.table
	kept := a.list.identifying()
	if kept = append(kept, a.at); a.list.moodle {
		kept = append(kept, t.columns[gradedAt]...)
	}
	slices.Sort(kept)
	rows := [][]string{convert.All(kept, func(at int) string { return t.Rows[t.Header][at] })}
	if a.list.canvas {
		rows = append(rows, convert.All(kept, func(at int) string { return t.Cell(t.pointsPossible(), at) }))
	}
	for _, c := range cells {
		from := c.list.table
		c.list.warnOfSkipping(c.Student, notices)
		rows = append(rows, convert.All(kept, func(at int) string {
			switch {
			case at == a.at:
				return c.Text
			case a.list.moodle && t.isNumbered && at == t.columns[id][0]: // the other worksheet may be in another language
				return digits.ReplaceAllString(a.list.Students[0].ID, "") + c.list.numberIn(c.list.rows[c.Student])
			case slices.Contains(t.columns[gradedAt], at) && !c.Graded.IsZero():
				return c.Graded.Local().Format(importedTime)
			}
			return guarded(from.Cell(c.list.rows[c.Student], slices.Index(from.Rows[from.Header], t.Rows[t.Header][at])))
		}))
	}
	var out bytes.Buffer
	_ = t.write(&out, rows) // a buffer does not fail
	return out.Bytes()
}

// identifying returns the columns by which a platform finds a student.
func (l *List) identifying() (columns []int) {
	t, section := l.table, l.table.section()
	for at := range t.Rows[t.Header] {
		isKept := slices.Contains(slices.Concat(t.columns[id], t.columns[name], t.columns[first], t.columns[last], t.columns[email]), at)
		if l.canvas && section >= 0 {
			isKept = at <= section
		}
		if isKept {
			columns = append(columns, at)
		}
	}
	return columns
}
