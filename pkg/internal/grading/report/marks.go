package report

import (
	"encoding/csv"
	"math"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/grading/roster"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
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
	// HasUnit reports that the points are written as in "5 points", so that no spreadsheet can
	// have dropped a sign.
	HasUnit bool
	// Excused reports that the line has EX for its points, which are then 0.
	Excused bool
	// Name is the student's name, if the table has a column for it.
	Name string

	bonus // Points and Fraction include it
}

type bonus = rules.Bonus

var columns = []string{"student", "exercise", "points", "comment"}

// markIndex finds the lines of a large table.
type markIndex struct {
	Marks
	at      map[[2]string]int   // by student and exercise
	written map[[2]string][]int // the marks of written answers, by student and the exercise's number
}

// index prefers the first line that gives something.
func (m Marks) index() markIndex {
	x := markIndex{m, make(map[[2]string]int, len(m)), map[[2]string][]int{}}
	for i, one := range m {
		key := [2]string{roster.Plain(one.Student), one.Exercise}
		if first, seen := x.at[key]; one.Student != "" && (!seen || m[first].isEmpty()) {
			x.at[key] = i
		}
		if line, ok := rules.WrittenFor(one.Exercise); ok {
			key[1] = line.Number
			x.written[key] = append(x.written[key], i)
		}
	}
	return x
}

// lines returns the indexes of the lines for a report, the most specific first. A line
// may name the student as the class list does or as the path does, or name the team.
func (m markIndex) lines(r verdict.Report) (found []int) {
	for _, name := range []string{r.Student, r.From.Origin.Student, r.Team} {
		if i, ok := m.at[[2]string{roster.Plain(name), r.Exercise}]; ok && !slices.Contains(found, i) {
			found = append(found, i)
		}
	}
	return found
}

// allLines is lines, followed by those that mark the report's written answers.
func (m markIndex) allLines(r verdict.Report) []int {
	found := m.lines(r)
	number, _, _ := strings.Cut(r.Exercise, "-")
	for _, name := range slices.Compact([]string{r.Student, r.Team}) {
		found = append(found, m.written[[2]string{roster.Plain(name), number}]...)
	}
	return found
}

// comment joins the comments for a report, beginning with the team's.
func (m markIndex) comment(r verdict.Report) (text string) {
	for _, i := range m.allLines(r) {
		text = strings.TrimSpace(m.Marks[i].Comment + "\n" + text)
	}
	return text
}

// points returns the lines that give a report points, beginning with the team's.
func (m markIndex) points(r verdict.Report) (marks []rules.Mark) {
	for _, i := range slices.Backward(m.lines(r)) {
		if line := m.Marks[i]; line.Points != nil {
			marks = append(marks, rules.Mark{Points: float64(*line.Points) + line.Fraction, Relative: line.Relative, Excused: line.Excused})
		}
	}
	return marks
}

func (m Mark) isEmpty() bool { return m.Points == nil && m.Comment == "" }

// Apply puts points given by hand in place of those of the checks, and of what was taken
// off for being late. Relative points are added to the result after the late penalty.
// They leave an unknown result unknown.
func (m Marks) Apply(reports []verdict.Report) []verdict.Report { return m.index().apply(reports) }

func (m markIndex) apply(reports []verdict.Report) []verdict.Report {
	for i := range reports {
		r := &reports[i]
		points := rules.Range{Least: r.Points(), Most: r.Points()}
		if r.Broken || r.Unknown != "" {
			points.Most = math.Inf(1)
		}
		result := rules.Result{Points: points, Penalty: r.Penalty, Lateness: r.Lateness}
		result.GiveByHand(m.points(*r), r.Judged())
		if result.ByHand == "" || !result.Points.Known() {
			continue
		}
		r.Penalty, r.Lateness = min(result.Penalty, float64(r.Score)), result.Lateness
		score, note := result.Points.Least+r.Penalty, result.ByHand
		r.Score, r.Fraction = split(score)
		if r.Fraction != 0 {
			note += rules.ExactScore(float64(r.Score) + r.Fraction)
		}
		r.Excused = result.Excused
		r.ByHand, r.Unknown, r.Note = true, "", strings.TrimSpace(note+" "+r.Note)
	}
	return reports
}

// Table is MarksFile with a line for everybody and no points yet. If the class list
// has names, they are in a last column.
func (c Class) Table() []byte {
	header := columns
	named := slices.ContainsFunc(c.Reports, func(r verdict.Report) bool { return r.From.Who.First+r.From.Who.Last != "" })
	if named {
		header = append(slices.Clone(columns), "name")
	}
	return []byte("\ufeff" + strings.Join(header, ",") + "\n" + c.missing(named)) // a spreadsheet knows UTF-8 by the mark
}

// missing are the lines that the table lacks.
func (c Class) missing(named bool) string {
	var out strings.Builder
	w, marks := csv.NewWriter(&out), c.Marks.index()
	for _, r := range verdict.Best(c.Reports) {
		if r.Exercise == "" || len(marks.lines(r)) > 0 {
			continue
		}
		row := []string{roster.Plain(r.Student), r.Exercise, "", ""}
		if named {
			row = append(row, roster.Plain(r.From.Who.String()))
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
	used, marks := map[int]bool{}, c.Marks.index()
	for _, r := range c.Reports {
		for _, i := range marks.allLines(r) {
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
