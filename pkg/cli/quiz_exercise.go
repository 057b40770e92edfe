//go:build !windows

package cli

import (
	"fmt"
	"slices"

	"github.com/faultline-go/faultline/pkg/course"
	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/quiz"
	"github.com/faultline-go/faultline/pkg/internal/course/release"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

// gradable are the course's exercises and the graded quiz. The graded quiz has no notebook
// in the course, so it is never listed or released.
var gradable = slices.Insert(slices.Clone(course.Exercises), slices.Index(course.Exercises, quiz.Practice)+1, quiz.Graded)

// withoutQuiz leaves the quiz out. If no exercise remains, the error gives the reason.
func withoutQuiz(list []*exercise.Exercise, reason string) ([]*exercise.Exercise, error) {
	if list = slices.DeleteFunc(slices.Clone(list), quiz.Is); len(list) == 0 {
		return nil, fmt.Errorf("%s %s", quiz.Practice.Name, reason)
	}
	return list, nil
}

// original returns the notebook as it was handed out. For a graded quiz, that is the
// student's own notebook without its answers.
func (w work) original(h setup.Home) ([]byte, error) {
	if w.Exercise != quiz.Graded {
		return release.Original(h.Root, w.Exercise)
	}
	n, err := notebook.Read(w.path)
	if err != nil {
		return nil, err
	}
	quiz.Clear(n)
	return n.Bytes()
}
