package grading

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/quiz"
	"github.com/faultline-go/faultline/pkg/internal/grading/collect"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
)

// Judge returns a verdict on each submission. Outside tests, it is [Sandbox.Judge].
type Judge func(context.Context, []*exercise.Exercise, []collect.Submission) ([]verdict.Verdict, error)

// Sandbox says how to judge submissions.
type Sandbox struct {
	// Root is the folder of Faultline's sources.
	Root string
	// Secret, Store, Seed, Draw and Debug are as in [verdict.Grader].
	Secret, Store string
	Seed          uint64
	Draw, Debug   bool
	// Compiling is called before the grader is compiled, and Progress after each submission.
	Compiling func()
	Progress  func(done, total int)
}

// Judge runs the checks on each submission.
func (s Sandbox) Judge(ctx context.Context, exercises []*exercise.Exercise, submissions []collect.Submission) ([]verdict.Verdict, error) {
	exercises = neededFor(submissions, exercises)
	judged := 0
	show := func(done, total int) {
		judged = done
		s.Progress(done, total)
	}
	grader, err := verdict.OpenWithNotice(ctx, s.Root, exercises, s.Compiling)
	if err == nil {
		show(0, len(submissions))
		grader.Seed, grader.Secret, grader.Done, grader.Remember = s.Seed, s.Secret, show, len(submissions) > 1 || s.Store != ""
		grader.Draw, grader.Debug, grader.Store = s.Draw, s.Debug, s.Store
		var reports []verdict.Verdict
		if reports, err = grader.Grade(ctx, submissions); err == nil {
			return reports, nil
		}
	}
	if ctx.Err() != nil && judged > 0 && s.Seed == 0 {
		return nil, fmt.Errorf("grading was interrupted after %d of %d submissions: run the same command again to continue", judged, len(submissions))
	}
	if ctx.Err() != nil {
		return nil, errors.New("grading was interrupted, and no grade was written")
	}
	return nil, err
}

// neededFor returns only the quizzes if all submissions are quizzes, so that grading
// them does not wait for the compiler. Otherwise it returns all exercises.
func neededFor(submissions []collect.Submission, exercises []*exercise.Exercise) []*exercise.Exercise {
	for _, s := range submissions {
		if e, _ := exercise.Find(exercises, s.Exercise); !quiz.Is(e) {
			return exercises
		}
	}
	return slices.DeleteFunc(slices.Clone(exercises), func(e *exercise.Exercise) bool { return !quiz.Is(e) })
}

// Broken returns an error if the grader itself has failed on a submission.
func Broken(verdicts []verdict.Verdict) error {
	for _, r := range verdicts {
		if r.Broken && r.Own.Problem != nil {
			return r.Own.Problem
		}
		if r.Broken {
			return fmt.Errorf("%s: %s", r.Submission, r.Error)
		}
	}
	return nil
}
