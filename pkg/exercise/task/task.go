// Package task lets one notebook define an exercise. Each check is a cell that ends like this:
//
//	nb.Card(task.Check{
//		Name: "loss", Points: 40,
//		Expect: "Every node outputs Done, although messages are lost.",
//		Run: func(t *task.T) error {
//			c := sim.Config{Nodes: 3, Link: sim.Link{Loss: 0.3}}
//			w := t.Run(c, time.Second, new(Node))
//			…
//		},
//	}.Try(new(Node)))
//
// The command class turns such a notebook into an ordinary exercise; see docs/teach/teaching.md.
package task

import (
	"encoding/json"
	"fmt"
	"reflect"
	"runtime"
	"strings"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/sim"
)

// runs is the number of seeds with which each check is run.
const runs = 40

// Check is one thing that must hold. In a notebook, all fields but Run are written as literals.
type Check struct {
	// Name consists of lower-case letters, digits and hyphens.
	Name string
	// Points are earned if Run returns nil for each of 40 seeds.
	Points int
	// Expect says what must hold, in one sentence.
	Expect string
	// Hints are given one at a time to a student who is stuck at this check. A good order is
	// a question, then the idea, and then the recipe.
	Hints []string
	// Run performs one run, and returns what went wrong. Its only source of randomness is t.Rand.
	Run func(t *T) error
}

// Try runs the check on what students are asked to write: nodes, such as new(Server), and
// functions with one argument and one result.
func (c Check) Try(answers ...any) check.Report {
	s := exercise.Submission{Nodes: exercise.Nodes{}, Codes: exercise.Codes{}}
	for _, answer := range answers {
		if node, ok := answer.(sim.Node); ok {
			s.Nodes[typeName(node)] = exercise.Fresh(node)
			continue
		}
		f := reflect.ValueOf(answer)
		if f.Kind() != reflect.Func || f.Type().NumIn() != 1 || f.Type().NumOut() != 1 {
			panic(fmt.Sprintf("Try got a %T: give it a node, such as new(Server), or a function with one argument and one result", answer))
		}
		s.Codes[functionName(answer)] = codeOf(f)
	}
	return Define(exercise.Exercise{Name: "Your solution"}, c).Try(s, exercise.Options{})
}

// Define returns the exercise with these checks and their hints added. The package that is
// generated from a notebook calls it. If the exercise already has general Hints, it keeps
// that one list, which each check's later hints join.
func Define(e exercise.Exercise, checks ...Check) *exercise.Exercise {
	e.CheckHints = map[string]string{}
	hasCommonList := len(e.Hints) > 0
	later := map[string][]string{}
	for _, c := range checks {
		e.Checks = append(e.Checks, exercise.Check{Name: c.Name, Points: c.Points, Expect: c.Expect, Runs: runs, Run: c.perform})
		if len(c.Hints) > 0 {
			e.CheckHints[c.Name] = c.Hints[0]
			later[c.Name] = c.Hints[1:]
			e.Hints = append(e.Hints, c.Hints[1:]...) // stored progress may count into this list
		}
	}
	if !hasCommonList {
		e.LaterHints = later
	}
	return &e
}

// codeOf is exercise.CodeOf for a function whose type is known only at run time.
func codeOf(f reflect.Value) exercise.Code {
	return exercise.CodeOf(functionName(f.Interface()), func(data json.RawMessage) any {
		argument := reflect.New(f.Type().In(0))
		if err := json.Unmarshal(data, argument.Interface()); err != nil {
			panic(err)
		}
		return f.Call([]reflect.Value{argument.Elem()})[0].Interface()
	})
}

func typeName(node sim.Node) string { return reflect.Indirect(reflect.ValueOf(node)).Type().Name() }

func functionName(f any) string {
	name := runtime.FuncForPC(reflect.ValueOf(f).Pointer()).Name()
	return name[strings.LastIndexByte(name, '.')+1:]
}
