package verdict

import (
	"fmt"
	"slices"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/quiz"
	"github.com/faultline-go/faultline/pkg/internal/grading/sandbox"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// judgeQuiz grades a quiz, which needs no sandbox. A quiz that cannot be graded gets no
// score, rather than a score of 0.
func (g *Grader) judgeQuiz(n *notebook.Notebook, e *exercise.Exercise) Verdict {
	r := Verdict{Exercise: e.Name, MaxScore: e.Max(), Untouched: quiz.Untouched(n)}
	result, err := quiz.Mark(n, e, g.Secret)
	if err != nil {
		r.Error = sandbox.Shown(fmt.Sprintf("The quiz was not graded: %v.", err))
		return r
	}
	r.Quiz = &result
	for i, a := range result.Answers {
		c := Check{Name: a.CheckName(), Points: e.Checks[i].Points, Passed: a.Correct, Message: sandbox.Shown(a.Message())}
		if !a.Correct && a.Given != "" && a.Problem == "" {
			c.Hint = a.Explanation
		}
		r.Score, r.Checks = r.Score+c.Earned(), append(r.Checks, c)
	}
	if r.Untouched {
		r.AddNote("No question has been answered.")
	}
	if numbers := result.Unjudged(); numbers != "" {
		r.AddNote(fmt.Sprintf("The answers to these questions could not be judged, and earn no points: %s.", numbers))
	}
	return r
}

func onlyQuizzes(exercises []*exercise.Exercise) bool {
	return len(exercises) > 0 && !slices.ContainsFunc(exercises, func(e *exercise.Exercise) bool { return !quiz.Is(e) })
}
