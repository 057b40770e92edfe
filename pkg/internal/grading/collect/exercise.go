package collect

import (
	"errors"
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/grading/sandbox"
	"github.com/faultline-go/faultline/pkg/internal/system/convert"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// Identify returns the exercise of the notebook at a path.
func Identify(path string, exercises []*exercise.Exercise) (*exercise.Exercise, error) {
	return Submission{Path: path, Name: sandbox.Shown(path)}.Identify(exercises)
}

// Identify returns the exercise as which a submission is judged. It may return both an exercise
// and the reason why its notebook cannot be read.
func (s Submission) Identify(exercises []*exercise.Exercise) (*exercise.Exercise, error) {
	n, err := s.Read()
	if e, unknown := exercise.Find(exercises, s.Exercise); unknown == nil {
		return e, err
	}
	switch {
	case s.Problem != "":
		return nil, err
	case err != nil:
		return named(s.Path, exercises), err
	}
	e, err := identify(n, s.Path, exercises)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", s.Path, err)
	}
	return e, nil
}

var errNameless = errors.New("it does not say which exercise it is")

// identify returns the exercise that a notebook's metadata names, or else its text, or else its path.
func identify(n *notebook.Notebook, path string, exercises []*exercise.Exercise) (*exercise.Exercise, error) {
	if ours, ok := n.Metadata["faultline"].(map[string]any); ok {
		if name, ok := ours["exercise"].(string); ok {
			e, err := exercise.Find(exercises, name)
			if err != nil {
				return nil, fmt.Errorf("its metadata names an exercise that is not known: %w", err)
			}
			return e, nil
		}
	}
	sources := sourcesOf(n)
	if e, err := exercise.Find(exercises, notebook.ExerciseOf(sources)); err == nil {
		return e, nil
	}
	if e := named(path, exercises); e != nil {
		return e, nil
	}
	if e, err := exercise.Find(exercises, notebook.Authored(sources)); err == nil {
		return e, nil
	}
	if len(sources) > 0 && notebook.IsLesson(sources[0]) {
		return nil, errors.New("it seems to be a lesson: the file to hand in is in the folder exercises")
	}
	return nil, fmt.Errorf("%w: begin the file's name with the exercise's, such as %s", errNameless, exercises[0].Name)
}

func sourcesOf(n *notebook.Notebook) []string {
	return convert.All(n.Cells, func(c *notebook.Cell) string { return c.Source })
}

// named returns the exercise whose name or number is in the name of a file or of its folder, or nil.
func named(path string, exercises []*exercise.Exercise) *exercise.Exercise {
	for _, part := range []string{stem(path), filepath.Base(filepath.Dir(path))} {
		words := strings.FieldsFunc(part, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
		for _, e := range exercises {
			if strings.Contains(part, e.Name) || slices.Contains(words, number(e.Name)) {
				return e
			}
		}
	}
	return nil
}

var declaration = regexp.MustCompile(`(?m)^(?:type|func) (\w+)`)

// answered returns the exercises of which a notebook declares every type and function.
func answered(n *notebook.Notebook, exercises []*exercise.Exercise) (found []*exercise.Exercise) {
	declared := map[string]bool{}
	for _, m := range declaration.FindAllStringSubmatch(strings.Join(sourcesOf(n), "\n"), -1) {
		declared[m[1]] = true
	}
	for _, e := range exercises {
		asked := slices.Clone(e.Roles)
		for _, f := range e.Functions {
			asked = append(asked, f.Name)
		}
		if len(asked) > 0 && !slices.ContainsFunc(asked, func(name string) bool { return !declared[name] }) {
			found = append(found, e)
		}
	}
	return found
}

func number(exercise string) string {
	n, _, _ := strings.Cut(exercise, "-")
	return n
}
