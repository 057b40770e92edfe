package grading

import (
	"path/filepath"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/grading/roster"
	"github.com/faultline-go/faultline/pkg/internal/grading/sandbox"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
)

// withoutBlankQuizzes leaves out the unanswered quizzes that still lie as [Quizzes.Write] has
// arranged them, or that Moodle has exported as feedback. One that a student has handed in stays.
func (r *Run) withoutBlankQuizzes(verdicts []verdict.Report) []verdict.Report {
	isBlank := func(v verdict.Report) bool {
		return v.Untouched && v.Quiz != nil && v.Quiz.Student != nil && !v.Quiz.Stray
	}
	around := func(v verdict.Report) string { return filepath.Dir(filepath.Dir(v.From.Path)) }
	hasWork := map[string]bool{}
	for _, v := range verdicts {
		hasWork[around(v)] = hasWork[around(v)] || !isBlank(v)
	}
	return slices.DeleteFunc(slices.Clone(verdicts), func(v verdict.Report) bool {
		if !isBlank(v) {
			return false
		}
		dir, _, _ := strings.Cut(filepath.Base(filepath.Dir(v.From.Path)), " (") // QuizFolder may have numbered it
		inFolder := v.From.Origin.System == "" && dir == QuizFolder(roster.Student{ID: v.Quiz.Student.ID}, map[string]bool{})
		inArchive := strings.HasSuffix(filepath.Dir(v.From.Path), archiveSuffix) && !hasWork[around(v)]
		if !inFolder && !inArchive && !strings.Contains(v.From.Path, "_assignfeedback_") {
			return false
		}
		r.Notices.Note("the unanswered quizzes in %s are those that were handed out, and are not graded", sandbox.Shown(around(v)))
		return true
	})
}
