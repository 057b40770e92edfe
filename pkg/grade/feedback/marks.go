package feedback

import (
	"encoding/csv"
	"fmt"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/grade"
	"github.com/faultline-go/faultline/pkg/grade/class"
)

// Marks are what an instructor gives by hand, in the table MarksFile.
type Marks []Mark

// Mark is a line of it, for what a student or a team did in an exercise.
type Mark struct {
	Student, Exercise string
	Points            *int // in place of those of the checks; nil: theirs count
	Comment           string
	Line              int
	// Fraction is added to Points. It is at least 0 and less than 1.
	Fraction float64
	// Relative reports that the points, which may be negative, are added to those that
	// would count otherwise.
	Relative bool
	// Name is the student's name, if the table has a column for it.
	Name string
}

var columns = []string{"student", "exercise", "points", "comment"}

// find returns the index of the line for a name, or -1. It prefers a line that gives something.
func (m Marks) find(name, exercise string) int {
	found := -1
	for i, one := range m {
		if name != "" && one.Exercise == exercise && (one.Student == name || one.Student == class.Plain(name)) && (found < 0 || m[found].isEmpty()) {
			found = i
		}
	}
	return found
}

// lines returns the indexes of the lines for a report, the most specific first. A line
// may name the student as the class list does or as the path does, or name the team.
func (m Marks) lines(r grade.Report) (found []int) {
	for _, name := range []string{r.Student, r.From.Origin.Student, r.Team} {
		if i := m.find(name, r.Exercise); i >= 0 && !slices.Contains(found, i) {
			found = append(found, i)
		}
	}
	return found
}

// of merges the lines for a report. The result is the zero Mark if there are none.
func (m Marks) of(r grade.Report) (merged Mark) {
	for _, i := range m.lines(r) {
		switch next := m[i]; {
		case merged.isEmpty():
			merged = next
			continue
		case next.Points == nil:
		case merged.Points == nil:
			merged.Points, merged.Fraction, merged.Relative = next.Points, next.Fraction, next.Relative
		case merged.Relative: // a member's adjustment applies on top of the team's points
			whole, fraction := split(merged.value() + next.value())
			merged.Points, merged.Fraction, merged.Relative = &whole, fraction, next.Relative
		}
		merged.Comment = strings.TrimSpace(m[i].Comment + "\n" + merged.Comment)
	}
	return merged
}

func (m Mark) isEmpty() bool { return m.Points == nil && m.Comment == "" }

func (m Mark) value() float64 { return float64(*m.Points) + m.Fraction }

// Apply puts points given by hand in place of those of the checks, and of what was taken
// off for being late. Relative points are added to the result after the late penalty.
// They leave an unknown result unknown.
func (m Marks) Apply(reports []grade.Report) []grade.Report {
	for i := range reports {
		r := &reports[i]
		mark := m.of(*r)
		if mark.Points == nil || mark.Relative && (r.Broken || r.Unknown != "") {
			continue
		}
		points, note := max(0, mark.value()), "Given by hand."
		switch {
		case mark.Relative:
			r.Penalty = min(r.Penalty, float64(r.Score))
			change := max(mark.value(), -r.Points())
			points, note = float64(r.Score)+change, fmt.Sprintf("Adjusted by hand from %s by %+g.", class.Number(r.Points()), mark.value())
		case r.Judged():
			note = fmt.Sprintf("Given by hand; the checks gave %s.", class.Number(r.Points()))
			fallthrough
		default:
			r.Penalty, r.Lateness = 0, ""
		}
		if r.Score, r.Fraction = split(points); r.Fraction != 0 {
			note += fmt.Sprintf(" The exact score is %s.", class.Number(points))
		}
		r.ByHand, r.Unknown, r.Note = true, "", strings.TrimSpace(note+" "+r.Note)
	}
	return reports
}

// Table is MarksFile with a line for everybody and no points yet. If the class list
// has names, they are in a last column.
func (c Class) Table() []byte {
	header := columns
	named := slices.ContainsFunc(c.Reports, func(r grade.Report) bool { return r.From.Who.First+r.From.Who.Last != "" })
	if named {
		header = append(slices.Clone(columns), "name")
	}
	return []byte("\ufeff" + strings.Join(header, ",") + "\n" + c.missing(named)) // a spreadsheet knows UTF-8 by the mark
}

// missing are the lines that the table lacks.
func (c Class) missing(named bool) string {
	var out strings.Builder
	w := csv.NewWriter(&out)
	for _, r := range grade.Best(c.Reports) {
		if r.Exercise == "" || c.Marks.of(r).Line != 0 {
			continue
		}
		row := []string{class.Plain(r.Student), r.Exercise, "", ""}
		if named {
			row = append(row, class.Plain(r.From.Who.String()))
		}
		_ = w.Write(row)
	}
	w.Flush()
	return out.String()
}

// Unused are the lines that give something and match no student.
func (c Class) Unused() (unused Marks) {
	if !slices.ContainsFunc(c.Marks, func(m Mark) bool { return !m.isEmpty() }) {
		return nil
	}
	used := map[int]bool{}
	for _, r := range c.Reports {
		for _, i := range c.Marks.lines(r) {
			used[i] = true
		}
	}
	for i, m := range c.Marks {
		if !used[i] && !m.isEmpty() {
			unused = append(unused, m)
		}
	}
	return unused
}
