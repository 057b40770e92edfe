package grading

import (
	"fmt"
	"slices"

	"github.com/faultline-go/faultline/pkg/internal/course/quiz"
	"github.com/faultline-go/faultline/pkg/internal/grading/coursefile"
	"github.com/faultline-go/faultline/pkg/internal/grading/gradebook"
	"github.com/faultline-go/faultline/pkg/internal/grading/report"
	"github.com/faultline-go/faultline/pkg/internal/grading/roster"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
)

// handFile is the table of points by hand.
type handFile struct {
	Path  string
	Marks gradebook.Marks
}

// giveByHand applies the lines of the table.
func (c *Class) giveByHand(file handFile) (err error) {
	if c.marks, err = c.usableLines(file); err != nil {
		return err
	}
	for _, doubt := range c.Book.Doubts(c.marks.Rules()) {
		c.Notices.Add(doubt.Notices...)
		for _, student := range doubt.Students {
			c.question(student, doubt.Exercise)
		}
	}
	c.Reports = report.OfGrades(c.Book, c.marks)
	used := slices.DeleteFunc(slices.Clone(c.marks), gradebook.Mark.IsEmpty)
	if slices.ContainsFunc(used, adjustsBySign) {
		c.Notices.Note("%s: points with a sign, such as +5, adjust the result; only points without a sign replace it; spreadsheets drop the +, so prefer a column called bonus", file.Path)
	}
	for _, m := range (report.Class{Reports: c.Reports, Marks: used}).Unused() {
		c.Notices.Decide("%s, line %d is not used: %s", file.Path, m.Line, whyUnused(m, c.plan))
	}
	c.Notices.Add(changesByHand(c.marks, c.checked, c.Reports)...)
	return nil
}

// usableLines returns the lines that can count, with each student named as in the reports.
func (c *Class) usableLines(file handFile) (usable gradebook.Marks, err error) {
	for _, m := range file.Marks {
		if m.Points != nil {
			c.Book.Expect(m.Exercise)
		}
	}
	given := map[[2]string]int{} // the number of each line
	for _, m := range file.Marks {
		answered, share, isWritten := c.Book.WrittenShare(m.Exercise)
		if isWritten && !(c.Book.IsAssigned(answered) && c.acceptsMark(file, m, share)) || c.mayBeMisplaced(file, m) {
			continue
		}
		if !isWritten && !c.Book.IsAssigned(m.Exercise) && !c.Book.TakesOwnCode(m.Exercise) {
			c.explainUngraded(file, m)
			continue
		}
		if m.Student, err = studentOf(m, c.Book); err != nil {
			return nil, fmt.Errorf("%s, line %d: %w", file.Path, m.Line, err)
		}
		key := [2]string{m.Student, m.Exercise}
		switch first, twice := given[key]; {
		case c.Book.HasLeft(m.Student):
			continue
		case m.IsEmpty():
		case twice:
			return nil, fmt.Errorf("%s: lines %d and %d are both for %s in %s: leave one", file.Path, first, m.Line, m.Student, m.Exercise)
		default:
			given[key] = m.Line
		}
		usable = append(usable, m)
	}
	return usable, nil
}

// explainUngraded reports a line for an exercise that has no grades.
func (c *Class) explainUngraded(file handFile, m gradebook.Mark) {
	switch {
	case m.IsEmpty():
	case rules.IsOwnCode(m.Exercise):
		c.Notices.Decide("%s, line %d is not used: there is no column %s, because that exercise has no grades yet", file.Path, m.Line, m.Exercise)
	case !slices.Contains(c.plan.Names(), m.Exercise):
		c.Notices.Decide("%s, line %d is not used: %s is not among the exercises of the course file", file.Path, m.Line, m.Exercise)
	}
}

// adjustsBySign reports whether a line changes a result through points with a sign, and has no bonus.
func adjustsBySign(m gradebook.Mark) bool {
	return m.Relative && m.Bonus == 0 && (*m.Points != 0 || m.Fraction != 0)
}

// whyUnused explains why a line fits no report.
func whyUnused(m gradebook.Mark, plan coursefile.Course) string {
	switch isTeam := slices.ContainsFunc(plan.Teams, func(t coursefile.Team) bool { return t.Name.Text == m.Student }); {
	case isTeam && m.Exercise == quiz.Graded.Name:
		return fmt.Sprintf("%q is a team, and the graded quiz is individual; write a line for each member", m.Student)
	case isTeam:
		return fmt.Sprintf("the team %q has no row for %s; write a line for each member", m.Student, m.Exercise)
	}
	return fmt.Sprintf("%q has no row for %s; write the student as the class list or the folder does", m.Student, m.Exercise)
}

// studentOf returns the name under which the reports know the student of a line.
func studentOf(m gradebook.Mark, book *gradebook.Book) (string, error) {
	if answered, _, isWritten := book.WrittenShare(m.Exercise); isWritten {
		m.Exercise = answered
	}
	id, known := book.Student(m.Student, m.Exercise)
	byName, named := book.Student(m.Name, m.Exercise)
	switch {
	case !m.IsEmpty() && book.Ambiguous(m.Student, m.Exercise):
		return "", fmt.Errorf("%q fits both a group and a student: name the student by e-mail address, or write a line for each member of the group", m.Student)
	case known && named && id != byName && !m.IsEmpty():
		return "", fmt.Errorf("%q and %q are different students: correct one of them", m.Student, m.Name)
	case known:
		return id, nil
	case named:
		return byName, nil
	}
	return m.Student, nil
}

// changesByHand returns each change that points by hand have made.
func changesByHand(marks gradebook.Marks, before, after []report.Report) (changes rules.Notices) {
	was := map[[2]string]report.Report{}
	for _, r := range before {
		was[[2]string{r.Student, r.Exercise}] = r
	}
	replacing := replacingLines(marks)
	for _, r := range after {
		if !r.ByHand {
			continue
		}
		old, name := was[[2]string{r.Student, r.Exercise}], r.Name()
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
