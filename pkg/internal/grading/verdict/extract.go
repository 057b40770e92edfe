package verdict

import (
	"fmt"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/added"
	"github.com/faultline-go/faultline/pkg/internal/grading/sandbox"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/lab/program"
)

// Extract takes from a notebook the declarations that make up the submission:
// those that the exercise's roles and functions need, in the state that running all cells
// from the top leaves them. A *sandbox.Refused error says what is wrong with
// the submission.
func Extract(n *notebook.Notebook, e *exercise.Exercise) (sandbox.Source, error) {
	return extract(readCells(n, e), e)
}

func extract(cells []cell, e *exercise.Exercise) (sandbox.Source, error) {
	source := sandbox.Source{Roles: e.Roles, Functions: e.Functions, Package: e.Package}
	source.Own, _ = added.Of(e)
	var skipped []string
	for _, c := range cells {
		if c.Err != nil {
			if c.must {
				return source, &sandbox.Refused{Message: "The code does not parse. " + c.problem()}
			}
			skipped = append(skipped, c.problem())
		}
	}
	units, imports := answer(cells, e)
	if err := allDeclared(units, e, skipped); err != nil {
		return source, err
	}
	code, err := program.Submission(units, imports, e.Package)
	if err != nil {
		return source, &sandbox.Refused{Message: "The code does not parse: " + err.Error() + "."}
	}
	source.Code = code
	return source, nil
}

// answer returns the declarations that are graded, and the notebook's imports.
func answer(cells []cell, e *exercise.Exercise) ([]*program.Unit, []program.Import) {
	var all []*program.Cell
	for _, c := range cells {
		all = append(all, c.Cell)
	}
	return program.Answer(all, e.Package, asked(e)...)
}

// asked are the names that a submission must declare.
func asked(e *exercise.Exercise) []string {
	names := slices.Clone(e.Roles)
	for _, f := range e.Functions {
		names = append(names, f.Name)
	}
	return names
}

const restoreCell = "If you have just deleted its cell, choose Edit > Undo Cell Operation. " +
	"Otherwise choose Start over, and copy your answers back from the backup that it keeps."

func allDeclared(units []*program.Unit, e *exercise.Exercise, skipped []string) error {
	declared := map[string]bool{}
	for _, u := range units {
		for _, name := range u.Names {
			declared[name] = true
		}
	}
	names := asked(e)
	for i, name := range names {
		if declared[name] {
			continue
		}
		kind := "type"
		if i >= len(e.Roles) {
			kind = "function"
		}
		message := fmt.Sprintf("No code cell declares the %s %s; this exercise needs %s.", kind, name, strings.Join(names, " and "))
		if len(skipped) > 0 {
			message += " A cell was left out because it does not parse: " + skipped[0]
		} else {
			message += " " + restoreCell
		}
		return &sandbox.Refused{Message: message}
	}
	return nil
}
