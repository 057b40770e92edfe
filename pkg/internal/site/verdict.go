package site

import (
	"fmt"
	"path"
	"strings"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/quiz"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

// verdictCell returns the cell that the button Verdict runs. Like the grader, it
// takes the roles and functions by their names and runs all checks on them.
func verdictCell(e *exercise.Exercise, points int) string {
	if quiz.Is(e) {
		return "" // the page grades it without the compiler
	}
	var nodes, codes []string
	for _, role := range e.Roles {
		nodes = append(nodes, "new("+role+")")
	}
	for _, f := range e.Functions {
		codes = append(codes, fmt.Sprintf("%q: faultlineExercise.CodeOf(%[1]q, (%s)(%[1]s))", f.Name, f.Signature))
	}
	return fmt.Sprintf(`import faultlineExercise "%[1]s/pkg/exercise"
import %[2]s %[3]q
%%%%
nb.Card(%[2]s.Exercise.OutOf(%[4]d, %[2]s.Exercise.Try(faultlineExercise.Submission{
	Nodes: %[2]s.Exercise.Nodes(%[5]s),
	Codes: faultlineExercise.Codes{%[6]s},
}, faultlineExercise.Options{})))`, setup.Module, path.Base(e.Package), e.Package, points, strings.Join(nodes, ", "), strings.Join(codes, ", "))
}
