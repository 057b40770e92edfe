// Package judge is the sandbox's judging process for one of an instructor's exercises. It is public
// only because the generated program lies outside pkg, and so cannot import the sandbox.
package judge

import (
	"fmt"
	"os"
	"regexp"
	"runtime/debug"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/definition"
	"github.com/faultline-go/faultline/pkg/internal/grading/sandbox"
)

// Main judges submissions to an exercise, and ends the program.
func Main(e *exercise.Exercise) {
	defer reportPanic(e)
	os.Exit(sandbox.Helper(os.Args[2:], []*exercise.Exercise{e}))
}

// reportPanic names the notebook's line in place of a stack.
func reportPanic(e *exercise.Exercise) {
	cause := recover()
	place := regexp.MustCompile(definition.CellPrefix + `(\d+):(\d+)`).FindSubmatch(debug.Stack())
	if place == nil {
		panic(cause)
	}
	fmt.Fprintf(os.Stderr, "(a check panicked in cell %s, line %s of the instructor's %s.ipynb: %v)",
		place[1], place[2], e.Name, cause)
	os.Exit(2)
}
