package verdict

import (
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/added"
	"github.com/faultline-go/faultline/pkg/internal/course/release"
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

// stubsOf returns the functions that students write in an exercise, or nil if its blank notebook cannot be read.
func (g *Grader) stubsOf(name string) map[string]bool {
	e, err := exercise.Find(g.Exercises, name)
	if err != nil {
		return nil
	}
	data, err := release.Original(g.root, e)
	if err != nil {
		return nil
	}
	if known, ok := stubsByBlank.Load(string(data)); ok {
		return known.(map[string]bool)
	}
	blank, err := notebook.Parse(data)
	if err != nil {
		return nil
	}
	stubs := map[string]bool{}
	for _, c := range blank.Cells {
		for function, text := range functionsIn(c) {
			if strings.Contains(text, carry.Stub) {
				stubs[function] = true
			}
		}
	}
	stubsByBlank.Store(string(data), stubs)
	return stubs
}

// stubsByBlank has the results of stubsOf, by the text of the blank notebook.
var stubsByBlank sync.Map

var functionName = regexp.MustCompile(`^(?:\([^)]*?(\w+)\) *)?(\w+)`)

// functionsIn returns the text of each function in a code cell, by its receiver's type and its name.
// The cell need not parse.
func functionsIn(c *notebook.Cell) map[string]string {
	functions := map[string]string{}
	for _, text := range strings.Split("\n"+c.Source, "\nfunc ")[1:] {
		if m := functionName.FindStringSubmatch(text); m != nil && c.Type == notebook.Code {
			functions[m[1]+"."+m[2]] = text
		}
	}
	return functions
}
