package gradebook

import (
	"cmp"
	"slices"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/grading/roster"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
)

// addWrittenShares adds the points for written answers to the maximum of their exercises.
// Until then, an exercise has only the points of its checks.
func (b *Book) addWrittenShares() {
	b.Exercises = slices.Clone(b.Exercises)
	for i, e := range b.Exercises {
		if share := b.Course.Listed(e.Name).Written; share > 0 {
			whole := *e
			whole.Checks = append(slices.Clip(e.Checks), exercise.Check{Name: rules.WrittenCheck, Points: share})
			b.Exercises[i] = &whole
		}
	}
}

// readAnswer finds the written answer in some work, if that has a share of the points.
func (b *Book) readAnswer(w *Attempt) {
	if w.Verdict.Own.Reader == nil || b.Course.Listed(w.Exercise).Written == 0 {
		return
	}
	n, err := w.Submission.Read()
	if err != nil {
		return // its report says so
	}
	if answer := w.Verdict.Own.Reader.WrittenAnswer(n); answer.Text != "" {
		w.answer = answer.Text
		w.AnswerTag = answer.Tag
		w.IsModelAnswer = answer.IsModel
	}
}

// WrittenShare reports whether a name is that of a line which marks a written answer. It returns
// the exercise, and the points that the course file gives to such an answer, which may be 0.
func (b *Book) WrittenShare(name string) (exerciseName string, share int, ok bool) {
	line, ok := rules.WrittenFor(name)
	e, err := exercise.Find(b.Exercises, line.Number)
	if !ok || err != nil {
		return "", 0, false
	}
	return e.Name, b.Course.Listed(e.Name).Written, true
}

// WrittenAnswer is one text of a student or a team.
type WrittenAnswer struct {
	// Owner is the student's ID or the team's name. Who is zero for a team.
	Owner string
	Who   roster.Student
	// File is the first in which it was found, and Text is empty if that has no answer.
	File, Text string
	// Line is the name under which a line by hand marks it.
	Line rules.WrittenLine
	// NeedsMark reports that a grade is unknown without its mark.
	NeedsMark bool
}

// WrittenAnswers returns the different answers in an exercise in which they have a share of the points.
func (b *Book) WrittenAnswers(exerciseName string, marks []rules.Mark) (answers []WrittenAnswer) {
	index := map[[2]string]int{}
	for _, g := range b.Grades(marks) {
		if g.Exercise != exerciseName {
			continue
		}
		for _, result := range g.Results {
			if result.Attempt < 0 {
				continue
			}
			w := b.Attempts[result.Attempt]
			if w.Empty || w.Clue || w.Problem != "" {
				continue
			}
			answer := WrittenAnswer{Owner: cmp.Or(g.Team, g.Student), File: w.Name, Text: w.answer, Line: rules.WrittenOf(g.Exercise, w.AnswerTag)}
			answer.Line.OutOf = b.Course.Listed(g.Exercise).Written
			if g.Team == "" {
				answer.Who = b.people.byID[g.Student].Student
			}
			key := [2]string{answer.Owner, answer.Line.Tag}
			if _, seen := index[key]; !seen {
				index[key] = len(answers)
				answers = append(answers, answer)
			}
			if !result.Written.Points.Known() && result.Points.Most > g.Points.Least && g.Unknown != "" {
				answers[index[key]].NeedsMark = true
			}
		}
	}
	return answers
}
