package course

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"go.yaml.in/yaml/v3"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/release"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
	"github.com/faultline-go/faultline/pkg/internal/library/steps"
	"github.com/faultline-go/faultline/pkg/internal/source/layout"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// amendment is a text that the step of a check adds to an earlier function, and what stood there before.
type amendment struct{ Check, Text, Before string }

// amendmentsOf reads those of an exercise, the latest step first. The file is missing if no step
// changes an earlier function.
func amendmentsOf(t *testing.T, e *exercise.Exercise) (list []amendment) {
	_, folder, _ := strings.Cut(e.Package, "/pkg/")
	data, err := os.ReadFile(filepath.Join("..", folder, layout.Versions, "unfinished.yaml"))
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err := errors.Join(err, yaml.Unmarshal(data, &list)); err != nil {
		t.Fatal(err)
	}
	return list
}

// A check must not need what a later step asks for, whichever rules and faults it has.
func TestEachStepEarnsItsPointsBeforeTheNextIsWritten(t *testing.T) {
	sample.Slow(t)
	var list []submitted
	due := map[string][]string{}
	for _, e := range Exercises {
		if len(e.Roles) == 0 {
			continue
		}
		t.Run(e.Name, func(t *testing.T) { // only collects, so that one program judges all
			var checks []string
			for i, step := range steps.Of(e.Name) {
				name := e.Name + "/" + step.Checks[0]
				checks = slices.Concat(checks, step.Checks)
				due[name] = checks
				list = append(list, submitted{name, e, answeredUpTo(t, e, i)})
			}
		})
	}
	results := runNatively[[]check.Result](t, list, "return e.Try(s, exercise.Options{}).Results")
	for name, checks := range due {
		for _, c := range checks {
			i := slices.IndexFunc(results[name], func(r check.Result) bool { return r.Name == c })
			if r := results[name][i]; !r.Passed {
				t.Errorf("the answer up to %s does not pass %s: %s", name, c, r.Message)
			}
		}
	}
}

// answeredUpTo returns the solution as it stands after a step. Later cells are blank.
func answeredUpTo(t *testing.T, e *exercise.Exercise, step int) []byte {
	read := func(folder string) *notebook.Notebook {
		n, err := notebook.Read(filepath.Join(rootOf(t), folder, e.Name+release.NotebookFile))
		if err != nil {
			t.Fatal(err)
		}
		return n
	}
	all, n, blank := steps.Of(e.Name), read(release.Solutions), read(layout.Blank)
	isCheck := func(c *notebook.Cell) bool {
		return strings.Contains(c.Source, ".Check(") && strings.Contains(c.Source, `"`+all[step].Checks[0]+`"`)
	}
	end := slices.IndexFunc(n.Cells, isCheck)
	n.Cells = slices.Concat(n.Cells[:end], blank.Cells[slices.IndexFunc(blank.Cells, isCheck):])
	for _, a := range amendmentsOf(t, e) {
		if !slices.ContainsFunc(read(release.Solutions).Cells, func(c *notebook.Cell) bool { return strings.Contains(c.Source, a.Text) }) {
			t.Fatalf("the solution of %s no longer has %q", e.Name, a.Text)
		}
		if all.OfCheck(a.Check) > step {
			for _, c := range n.Cells[:end] {
				c.Source = strings.ReplaceAll(c.Source, a.Text, a.Before)
			}
		}
	}
	source, err := verdict.Extract(n, e)
	if err != nil {
		t.Fatal(err)
	}
	return source.Code
}
