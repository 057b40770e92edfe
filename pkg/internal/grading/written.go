package grading

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/grading/folder"
	"github.com/faultline-go/faultline/pkg/internal/grading/gradebook"
	"github.com/faultline-go/faultline/pkg/internal/grading/material"
	"github.com/faultline-go/faultline/pkg/internal/grading/report"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
)

// collectWrittenAnswers writes a file for each of the class's own exercises that asks for a text.
func (c *Class) collectWrittenAnswers() {
	for _, own := range c.Material.Own {
		if own.Problem != nil || !own.AsksForText() {
			continue
		}
		name := "answers/" + own.Name + ".txt"
		list := c.listForBonus
		if c.plan.Listed(own.Name).Written > 0 {
			list = c.listForMarks
		}
		if text := list(own, c.dir.Path(folder.Out, name)); text != "" {
			c.files[name] = []byte(text)
		}
	}
}

// listForMarks returns the text of the file at path, for answers that have a share of the points.
func (c *Class) listForMarks(own *material.Own, path string) (text string) {
	var unmarked, missing []string
	answers := c.Book.WrittenAnswers(own.Name, c.marks.Rules())
	hasAnswered := map[string]bool{}
	for _, a := range answers {
		hasAnswered[a.Owner] = hasAnswered[a.Owner] || a.Text != ""
	}
	for _, a := range answers {
		name := cmp.Or(a.Who.String(), a.Owner)
		text += listed(fmt.Sprintf("%s (%s): %s", name, a.File, c.lineOf(a)), a.Text)
		if a.NeedsMark {
			unmarked = append(unmarked, name)
		}
		if !hasAnswered[a.Owner] {
			missing = append(missing, a.File)
		}
	}
	number := folder.Number(own.Name)
	if unmarked != nil {
		c.Notices.Decide("%s: %s is unknown until the written answer is marked: read it in %s, and enter its points in the line of %s whose exercise begins with written%[2]s",
			strings.Join(slices.Compact(unmarked), ", "), number, path, c.plan.ByHand.Text)
	}
	if missing != nil {
		c.Notices.Note("no written answer to %s was found in %s; to mark one that is elsewhere, add a line with the exercise written%[1]s to %[3]s",
			number, strings.Join(missing, ", "), c.plan.ByHand.Text)
	}
	return text
}

// listForBonus returns the text of the file at path, for answers that can only earn a bonus.
func (c *Class) listForBonus(own *material.Own, path string) (text string) {
	var unmarked []string
	for _, r := range c.Reports {
		if r.Exercise != own.Name {
			continue
		}
		n, err := r.From.Read()
		if err != nil {
			continue // its report says so
		}
		name := r.Name()
		answer := own.Reader.WrittenAnswer(n)
		text += listed(fmt.Sprintf("%s (%s)", name, r.Submission), answer.Text)
		if answer.Text != "" && !answer.IsModel && !r.ByHand {
			unmarked = append(unmarked, name)
			c.question(r.Student, r.Exercise)
		}
	}
	if unmarked != nil {
		c.Notices.Decide("%s: the written answer in %s is not marked: read it in %s, and enter a bonus in %s, even if it is 0; or give it a share of the points, with written in the course file",
			strings.Join(unmarked, ", "), folder.Number(own.Name), path, c.plan.ByHand.Text)
	}
	return text
}

func listed(heading, answer string) string {
	indented := strings.ReplaceAll(cmp.Or(answer, "(no answer)"), "\n", "\n    ")
	return fmt.Sprintf("%s\n\n    %s\n\n", heading, indented)
}

// linesForMarks returns a report for each line that the table of points by hand needs for written answers.
func (c *Class) linesForMarks() (lines []report.Report) {
	for _, e := range c.plan.Exercises {
		if e.Written == 0 {
			continue
		}
		for _, a := range c.Book.WrittenAnswers(e.Name, c.marks.Rules()) {
			if a.NeedsMark {
				lines = append(lines, report.Report{Student: a.Owner, Who: a.Who, Verdict: verdict.Verdict{Exercise: c.lineOf(a)}})
			}
		}
	}
	return lines
}

// lineOf returns the name of the line for an answer. If the table has one, that keeps the maximum that it was written with.
func (c *Class) lineOf(a gradebook.WrittenAnswer) string {
	for _, m := range c.marks {
		if line, ok := rules.WrittenFor(m.Exercise); ok && m.Student == a.Owner && line.Number == a.Line.Number && line.Tag == a.Line.Tag {
			return m.Exercise
		}
	}
	return a.Line.String()
}

// mayBeMisplaced reports whether a line would replace a whole grade by a number that may be meant for its
// written answer. It then asks about the line.
func (c *Class) mayBeMisplaced(file handFile, m gradebook.Mark) bool {
	if m.Points == nil || m.Relative || m.HasUnit || m.Comment != "" {
		return false
	}
	points := float64(*m.Points) + m.Fraction
	if points == 0 || points > float64(c.Book.Course.Listed(m.Exercise).Written) {
		return false
	}
	c.Notices.Decide("%s, line %d, for %s, is not used: its %s would replace the whole grade. If it is the mark of the written answer, move it to the line whose exercise begins with written%s; otherwise add a comment to confirm it",
		file.Path, m.Line, cmp.Or(m.Name, m.Student), rules.Number(points), folder.Number(m.Exercise))
	return true
}

// acceptsMark reports whether a line that marks a written answer can be used, and otherwise says why not.
func (c *Class) acceptsMark(file handFile, m gradebook.Mark, share int) bool {
	line, _ := rules.WrittenFor(m.Exercise)
	most := cmp.Or(line.OutOf, share)
	var reason string
	switch {
	case m.Points == nil:
		return true
	case share == 0:
		reason = "the course file gives this written answer no share of the points; add the setting written to its exercise"
	case m.Relative || m.Excused || float64(*m.Points)+m.Fraction > float64(most):
		reason = fmt.Sprintf("a written answer gets a number from 0 to %d under points; a bonus or EX belongs in the line of the exercise itself", most)
	default:
		return true
	}
	c.Notices.Decide("%s, line %d, for %s, is not used: %s", file.Path, m.Line, cmp.Or(m.Name, m.Student), reason)
	return false
}
