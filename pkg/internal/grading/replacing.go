package grading

import (
	"fmt"
	"math"
	"slices"

	"github.com/faultline-go/faultline/pkg/internal/grading/folder"
	"github.com/faultline-go/faultline/pkg/internal/grading/gradebook"
	"github.com/faultline-go/faultline/pkg/internal/grading/report"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
)

// replacement is a line by hand whose points have no sign. They do not include its bonus.
type replacement struct {
	points  float64
	comment string
}

// replacements are indexed by the student or the team, and the exercise.
type replacements map[[2]string]replacement

func replacingLines(marks gradebook.Marks) replacements {
	lines := replacements{}
	for _, m := range marks {
		if m.Points != nil && !m.Relative {
			points := math.Round(100*(float64(*m.Points)+m.Fraction-m.Bonus)) / 100
			lines[[2]string{m.Student, m.Exercise}] = replacement{points, m.Comment}
		}
	}
	return lines
}

// of returns the line that replaces a report's result.
func (lines replacements) of(r report.Report) (line replacement, found bool) {
	if line, found = lines[[2]string{r.Student, r.Exercise}]; !found {
		line, found = lines[[2]string{r.Team, r.Exercise}]
	}
	return line, found
}

// questionOvertakenLines asks for a decision wherever work earns more than the line that replaces it,
// and more than it did in the run before that line was written. Without a record of that run, the
// line may have been meant for the student's weakest attempt.
func (c *Class) questionOvertakenLines() {
	before := map[[2]string]folder.Earning{}
	for _, old := range c.dir.LastRun().Earnings {
		if id := c.present(old.Student); id != "" {
			before[[2]string{id, old.Number}] = old
		} else { // the student may return
			c.earnings = append(c.earnings, old)
		}
	}
	lines, earned := replacingLines(c.marks), c.earnedPoints()
	for _, r := range c.Reports {
		points := earned[[2]string{r.Student, r.Exercise}]
		if points == nil {
			continue
		}
		now := folder.Earning{Student: r.Student, Number: folder.Number(r.Exercise), Points: slices.Max(points)}
		if line, found := lines.of(r); found && !r.Excused {
			now.Line = fmt.Sprint(line.points, " ", line.comment)
			switch old, known := before[[2]string{now.Student, now.Number}]; {
			case !known:
				now.Replaced = slices.Min(points)
			case old.Line == now.Line:
				now.Replaced = old.Replaced
			default:
				now.Replaced = old.Points
			}
			if now.Points > max(line.points, now.Replaced) {
				c.question(r.Student, r.Exercise)
				c.Notices.Decide("%s: the work in %s now earns %s points, but a line by hand gives %s: clear the line's points, or change its comment to keep them",
					r.Name(), now.Number, rules.Number(now.Points), rules.Number(line.points))
			}
		}
		c.earnings = append(c.earnings, now)
	}
}

// earnedPoints returns what each attempt earns with no lines but the marks of written answers, by
// student and exercise.
func (c *Class) earnedPoints() map[[2]string][]float64 {
	written := slices.DeleteFunc(slices.Clone(c.marks), func(m gradebook.Mark) bool {
		_, _, isWritten := c.Book.WrittenShare(m.Exercise)
		return !isWritten
	})
	earned := map[[2]string][]float64{}
	for _, g := range c.Book.Grades(written.Rules()) {
		key := [2]string{g.Student, g.Exercise}
		for _, result := range g.Results {
			earned[key] = append(earned[key], math.Round(100*result.Points.Least)/100)
		}
	}
	return earned
}
