package report

import (
	"cmp"
	_ "embed"
	"html/template"

	"github.com/faultline-go/faultline/pkg/internal/course/quiz"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
	"github.com/faultline-go/faultline/pkg/internal/viewer/web"
)

//go:embed student.html
var studentHTML string

var studentPage = template.Must(template.New("student").Parse(studentHTML))

// Card is the verdict as a notebook shows it, with the command that the student
// has for it.
func (w work) Card() template.HTML {
	v := w.Shown()
	v.Exercise, v.Replay = w.Title, "faultline grade "+w.Exercise
	if w.ByHand || w.Penalty > 0 && w.Score > 0 {
		v.Exercise = "The checks' result, before any late penalty or points by hand"
	}
	if w.HasWrittenShare() {
		v.Exercise = "The checks' result, without the written answer"
	}
	if w.Quiz != nil {
		for i := range v.Results {
			v.Results[i].Hint = "" // Review explains every question
		}
	}
	return template.HTML(v.HTML())
}

// HasWrittenShare reports whether the checks are worth only a part of the exercise's points.
func (w work) HasWrittenShare() bool {
	return w.Own.Reader != nil && len(w.Checks) > 0 && w.Shown().Max() < w.MaxScore
}

// OnlyByHand reports whether points were given by hand without any file, as for a quiz on paper.
func (w work) OnlyByHand() bool {
	return w.ByHand && w.Error != "" && w.Missing
}

// place orders a page by the exercises' numbers. Questions on a student's own code follow their
// exercise, and files of no known exercise come last.
func (w work) place() string {
	if number, ok := rules.OwnCodeFor(w.Exercise); ok {
		return number + "~"
	}
	return cmp.Or(w.Exercise, "~")
}

// Withheld reports whether the work is a graded quiz whose key must not be shown yet. The
// page then does not even say which answers are right.
func (w work) Withheld() bool {
	return w.Exercise == quiz.Graded.Name && w.Quiz == nil && w.Error == ""
}

// IsOwnCode reports whether the work is the answers to questions on the student's own code.
func (w work) IsOwnCode() bool { return rules.IsOwnCode(w.Exercise) }

// Review shows each question of a quiz with the student's answer and the explanation.
func (w work) Review() (template.HTML, error) {
	if w.Quiz == nil {
		return "", nil
	}
	return quiz.Review(w.Quiz.Answers)
}

// failure is a check that failed, with its run.
type failure struct {
	verdict.Check
	First   bool          // its hint is on the card
	Picture template.HTML // "" if no run was recorded
}

// Failures are the checks that failed.
func (w work) Failures() (list []failure) {
	for _, c := range w.Checks {
		if c.Passed || w.Error != "" || w.Quiz != nil || w.Withheld() {
			continue
		}
		f := failure{Check: c, First: len(list) == 0}
		if svg := c.Drawing["image/svg+xml"]; svg != "" {
			f.Picture = web.Picture([]byte(svg))
		}
		list = append(list, f)
	}
	return list
}
