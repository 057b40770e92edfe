package verdict

import (
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/added"
	"github.com/faultline-go/faultline/pkg/lab/carry"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// untouched reports whether every answer cell still has a stub. A cell is an answer if it declares a function
// that is a stub in the blank exercise. Metadata decides only if that has no such function or cannot be read.
func (g *Grader) untouched(n *notebook.Notebook, name string) bool {
	if !slices.ContainsFunc(n.Cells, isStub) {
		return false
	}
	if g.hasWrittenAnswer(n, name) {
		return false
	}
	stubs, found := g.stubsOf(name), false
	for _, c := range n.Cells {
		isAnswer := len(stubs) == 0 && gradingOf(c).Solution
		for function := range functionsIn(c) {
			isAnswer = isAnswer || stubs[function]
		}
		if isAnswer && !isStub(c) {
			return false
		}
		found = found || isAnswer
	}
	return found
}

func (g *Grader) hasWrittenAnswer(n *notebook.Notebook, name string) bool {
	e, err := exercise.Find(g.Exercises, name)
	if err != nil {
		return false
	}
	own, _ := added.Of(e)
	return own.Reader != nil && own.Reader.WrittenAnswer(n).Text != ""
}

// stubsOf returns the functions that students write in an exercise. It finds none if the blank notebook cannot be read.
func (g *Grader) stubsOf(name string) map[string]bool {
	stubs := map[string]bool{}
	for function, text := range g.blankFunctions(name) {
		if strings.Contains(text, carry.Stub) {
			stubs[function] = true
		}
	}
	return stubs
}
