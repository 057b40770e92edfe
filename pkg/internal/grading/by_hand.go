package grading

import (
	"fmt"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/course/quiz"
	"github.com/faultline-go/faultline/pkg/internal/grading/coursefile"
	"github.com/faultline-go/faultline/pkg/internal/grading/gradebook"
	"github.com/faultline-go/faultline/pkg/internal/grading/report"
	"github.com/faultline-go/faultline/pkg/internal/grading/roster"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
)

// HandFile is a file of points by hand.
type HandFile struct {
	Path       string
	Remembered bool // an earlier run has used it for these submissions
	Marks      report.Marks
}

// mergeByHand returns the lines of all files, with each student named as in the reports.
// If two files give points for the same work, the first file counts.
func (r *Run) mergeByHand(files []HandFile) (merged report.Marks, err error) {
	book, graded := r.Book, map[string]bool{}
	for _, report := range r.checked {
		graded[report.Exercise] = true
	}
	type place struct {
		path  string
		line  int
		index int // into merged
	}
	given := map[[2]string]place{}
	for _, file := range files {
		var used report.Marks
		var ungraded []string
		for _, m := range file.Marks {
			answered, share, isWritten := book.WrittenShare(m.Exercise)
			if isWritten && !(graded[answered] && r.acceptsMark(file, m, share)) || r.mayBeMisplaced(file, m) {
				continue
			}
			expected := !isWritten && m.Points != nil && book.Expect(m.Exercise)
			if !graded[m.Exercise] && !isWritten && !expected && !book.TakesOwnCode(m.Exercise) {
				if r.explainUngraded(file, m) && !slices.Contains(ungraded, m.Exercise) {
					ungraded = append(ungraded, m.Exercise)
				}
				continue
			}
			if m.Student, err = studentOf(m, book); err != nil {
				return nil, fmt.Errorf("%s, line %d: %w", file.Path, m.Line, err)
			}
			key := [2]string{m.Student, m.Exercise}
			switch first, twice := given[key]; {
			case book.HasLeft(m.Student):
			case !givesSomething(m):
				merged = append(merged, m)
			case !twice:
				given[key], used = place{file.Path, m.Line, len(merged)}, append(used, m)
				merged = append(merged, m)
			case first.path == file.Path:
				return nil, fmt.Errorf("%s: lines %d and %d are both for %s in %s: leave one", file.Path, first.line, m.Line, m.Student, m.Exercise)
			case m.Points == nil || merged[first.index].Points == nil: // a comment hides no points
				used = append(used, m)
				if m.Points != nil {
					given[key] = place{file.Path, m.Line, first.index}
				}
				merged[first.index] = combine(merged[first.index], m)
			default:
				r.Notices.Decide("%s, line %d is not used: %s, line %d is for the same work", file.Path, m.Line, first.path, first.line)
			}
		}
		if ungraded != nil {
			r.Notices.Decide("%s: the lines for %s are not used, because this run grades only other exercises", file.Path, strings.Join(ungraded, ", "))
		}
		r.explainUsed(file, used)
	}
	return merged, nil
}

// explainUngraded reports a line for an exercise that the run does not grade. It returns true
// instead if the table serves the whole term, so that its lines are not worth listing.
func (r *Run) explainUngraded(file HandFile, m report.Mark) bool {
	switch listed := r.Book.Course.Names(); {
	case !givesSomething(m):
	case rules.IsOwnCode(m.Exercise):
		r.Notices.Decide("%s, line %d is not used: this run has no column %s, because it does not grade that exercise or fills in a worksheet", file.Path, m.Line, m.Exercise)
	case len(listed) > 0 && !slices.Contains(listed, m.Exercise):
		r.Notices.Decide("%s, line %d is not used: %s is not among the exercises of the course file", file.Path, m.Line, m.Exercise)
	case file.Remembered:
	case r.Book.Course.Path == "":
		r.Notices.Decide("%s, line %d is not used: %s is not graded in this run", file.Path, m.Line, m.Exercise)
	default:
		return r.Book.WholeClass
	}
	return false
}

// explainUsed reports what may be surprising about the lines of a file that give something.
func (r *Run) explainUsed(file HandFile, used report.Marks) {
	if file.Remembered && len(used) > 0 {
		r.Notices.Note("using the points by hand in %s, as an earlier run on these submissions did (rename the file to leave them out)", file.Path)
	}
	if slices.ContainsFunc(used, adjustsBySign) {
		r.Notices.Note("%s: points with a sign, such as +5, adjust the result; only points without a sign replace it; spreadsheets drop the +, so prefer a column called bonus", file.Path)
	}
	if r.Book.WholeClass || len(r.checked) > 1 {
		for _, m := range (report.Class{Reports: r.Book.Reports(asRules(used)), Marks: used}).Unused() {
			r.Notices.Decide("%s, line %d is not used: %s", file.Path, m.Line, whyUnused(m, r.Book.Course))
		}
	}
}

// adjustsBySign reports whether a line changes a result through points with a sign, and has no bonus.
func adjustsBySign(m report.Mark) bool {
	return m.Relative && rules.BonusOf(m) == 0 && (*m.Points != 0 || m.Fraction != 0)
}

// combine joins two lines for the same work, of which at most one gives points.
func combine(first, second report.Mark) report.Mark {
	if first.Points == nil {
		first, second = second, first
	}
	if second.Comment != first.Comment {
		first.Comment = strings.TrimSpace(first.Comment + "\n" + second.Comment)
	}
	return first
}

// whyUnused explains why a line fits no report.
func whyUnused(m report.Mark, plan coursefile.Course) string {
	switch isTeam := slices.ContainsFunc(plan.Teams, func(t coursefile.Team) bool { return t.Name.Text == m.Student }); {
	case isTeam && m.Exercise == quiz.Graded.Name:
		return fmt.Sprintf("%q is a team, and the graded quiz is individual; write a line for each member", m.Student)
	case isTeam:
		return fmt.Sprintf("the team %q has no row for %s; write a line for each member", m.Student, m.Exercise)
	}
	return fmt.Sprintf("%q has no row for %s; write the student as the class list or the folder does", m.Student, m.Exercise)
}

// asRules returns the lines that give points.
func asRules(marks report.Marks) (given []rules.Mark) {
	for _, m := range marks {
		if m.Points != nil {
			given = append(given, rules.Mark{Name: m.Student, Exercise: m.Exercise, Points: float64(*m.Points) + m.Fraction, Relative: m.Relative, Excused: m.Excused})
		}
	}
	return given
}

func givesSomething(m report.Mark) bool { return m.Points != nil || m.Comment != "" }

// studentOf returns the name under which the reports know the student of a line.
func studentOf(m report.Mark, book *gradebook.Book) (string, error) {
	if answered, _, isWritten := book.WrittenShare(m.Exercise); isWritten {
		m.Exercise = answered
	}
	id, known := book.Student(m.Student, m.Exercise)
	byName, named := book.Student(m.Name, m.Exercise)
	switch {
	case givesSomething(m) && book.Ambiguous(m.Student, m.Exercise):
		return "", fmt.Errorf("%q fits both a group and a student: name the student by e-mail address, or write a line for each member of the group", m.Student)
	case known && named && id != byName && givesSomething(m):
		return "", fmt.Errorf("%q and %q are different students: correct one of them", m.Student, m.Name)
	case known:
		return id, nil
	case named:
		return byName, nil
	}
	return m.Student, nil
}

// changesByHand returns each change that points by hand have made.
func changesByHand(marks report.Marks, before, after []verdict.Report) (changes rules.Notices) {
	was := map[[2]string]verdict.Report{}
	for _, r := range verdict.Best(before) {
		was[[2]string{r.Student, r.Exercise}] = r
	}
	replacing := replacingLines(marks)
	for _, r := range verdict.Best(after) {
		if !r.ByHand {
			continue
		}
		old, name := was[[2]string{r.Student, r.Exercise}], r.Student
		if r.From.Who.ID != "" {
			name = r.From.Who.String()
		}
		instead := "no score"
		if old.Judged() {
			instead = roster.Number(old.Points())
		}
		line, replaced := replacing.of(r)
		change := rules.Notice{Decision: line.points > float64(r.MaxScore)}
		change.Text = fmt.Sprintf("a line by hand gives %s %s of %d points in %s instead of %s", name, roster.Number(r.Points()), r.MaxScore, r.Exercise, instead)
		switch {
		case r.Excused:
			change.Text = fmt.Sprintf("a line by hand excuses %s from %s", name, r.Exercise)
		case change.Decision:
			change.Text += ": lower them unless that is a bonus, which belongs in a column called bonus"
		case old.Judged() && r.Points() == old.Points(), old.Lack == rules.NoMark && !replaced:
			continue
		}
		changes = append(changes, change)
	}
	return changes
}

// Omitted counts the grades of the run for which another table has points that were not given.
func (r *Run) Omitted(other report.Marks) (count int) {
	graded, given := map[[2]string]bool{}, asRules(r.marks)
	for _, report := range r.Reports {
		graded[[2]string{report.Student, report.Exercise}] = true
		graded[[2]string{report.Team, report.Exercise}] = true
	}
	other = slices.Clone(other)
	for i := range other {
		other[i].Student, _ = studentOf(other[i], r.Book)
	}
	for _, m := range asRules(other) {
		if m.Name != "" && graded[[2]string{m.Name, m.Exercise}] && !slices.Contains(given, m) {
			count++
		}
	}
	return count
}
