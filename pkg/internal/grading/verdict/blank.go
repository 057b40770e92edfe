package verdict

import (
	"maps"
	"regexp"
	"strings"
	"sync"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/release"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/lab/program"
)

// lostHandlers returns the handlers that the blank exercise declares and the graded cells do not. Such
// code still compiles, because an embedded lesson.Idle supplies handlers that do nothing.
func (g *Grader) lostHandlers(graded []program.GradedCell, e *exercise.Exercise) (lost []string) {
	blank, declared := g.blankFunctions(e.Name), map[string]string{}
	for _, c := range graded {
		maps.Copy(declared, functionsIn(&notebook.Cell{Type: notebook.Code, Source: c.Source}))
	}
	for _, role := range e.Roles {
		for _, handler := range []string{"Start", "Receive", "Timer"} {
			if name := role + "." + handler; blank[name] != "" && declared[name] == "" {
				lost = append(lost, name)
			}
		}
	}
	return lost
}

// blankFunctions is functionsIn for an exercise's whole blank notebook. It returns nil if that cannot be read.
func (g *Grader) blankFunctions(name string) map[string]string {
	e, err := exercise.Find(g.Exercises, name)
	if err != nil {
		return nil
	}
	data, err := release.Original(g.root, e)
	if err != nil {
		return nil
	}
	if known, ok := functionsByBlank.Load(string(data)); ok {
		return known.(map[string]string)
	}
	blank, err := notebook.Parse(data)
	if err != nil {
		return nil
	}
	functions := map[string]string{}
	for _, c := range blank.Cells {
		maps.Copy(functions, functionsIn(c))
	}
	functionsByBlank.Store(string(data), functions)
	return functions
}

// functionsByBlank has the results of blankFunctions, by the text of the blank notebook.
var functionsByBlank sync.Map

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
