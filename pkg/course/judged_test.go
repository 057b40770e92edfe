package course

import (
	"bytes"
	"encoding/json"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/quiz"
	"github.com/faultline-go/faultline/pkg/internal/course/release"
	"github.com/faultline-go/faultline/pkg/internal/grading/collect"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
	"github.com/faultline-go/faultline/pkg/internal/source/layout"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// TestSolutionsPassAndStubsFail judges the solution and the stub of every exercise. They
// are linked into one native program, which is much cheaper than a sandbox for each.
func TestSolutionsPassAndStubsFail(t *testing.T) {
	sample.Slow(t)
	root := rootOf(t)
	natively := judgeNatively(t, root)
	for _, e := range Exercises {
		for folder, want := range map[string]bool{release.Solutions: true, layout.Blank: false} {
			t.Run(folder+"/"+e.Name, func(t *testing.T) {
				results := natively[t.Name()]
				if quiz.Is(e) {
					results = judgeQuiz(t, root, folder, e)
				}
				if len(results) != len(e.Checks) {
					t.Fatalf("%d of %d checks were judged", len(results), len(e.Checks))
				}
				for _, r := range results {
					if r.Passed != want {
						t.Errorf("%s: passed is %v: %s", r.Name, r.Passed, r.Message)
					}
				}
			})
		}
	}
}

func judgeQuiz(t *testing.T, root, folder string, e *exercise.Exercise) (results []check.Result) {
	g, err := verdict.Open(t.Context(), root, []*exercise.Exercise{e})
	if err != nil {
		t.Fatal(err)
	}
	reports, err := g.Grade(t.Context(), []collect.Submission{{Path: filepath.Join(root, folder, e.Name+release.NotebookFile)}})
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range reports[0].Checks {
		results = append(results, check.Result{Name: c.Name, Passed: c.Passed, Message: c.Message})
	}
	return results
}

// judgeNatively returns the results of every notebook with code, by the name of its subtest.
func judgeNatively(t *testing.T, root string) map[string][]check.Result {
	var list []submitted
	for _, e := range Exercises {
		if quiz.Is(e) {
			continue
		}
		for _, folder := range []string{release.Solutions, layout.Blank} {
			list = append(list, submitted{t.Name() + "/" + folder + "/" + e.Name, e, codeIn(t, root, folder, e)})
		}
	}
	return runNatively[[]check.Result](t, list, "return e.Try(s, exercise.Options{}).Results")
}

// codeIn returns the graded code of an exercise's notebook in a folder.
func codeIn(t *testing.T, root, folder string, e *exercise.Exercise) []byte {
	n, err := notebook.Read(filepath.Join(root, folder, e.Name+release.NotebookFile))
	if err != nil {
		t.Fatal(err)
	}
	source, err := verdict.Extract(n, e)
	if err != nil {
		t.Fatalf("%s/%s: %v", folder, e.Name, err)
	}
	return source.Code
}

// submitted is the code of a submission, with a unique name.
type submitted struct {
	name     string
	exercise *exercise.Exercise
	code     []byte
}

// runNatively links submissions into one program, and returns by name what judge returns for
// each. That is the body of a function of an exercise e and a submission s.
func runNatively[T any](t *testing.T, list []submitted, judge string) (results map[string]T) {
	root, files := rootOf(t), map[string]string{}
	var imports, calls strings.Builder
	for i, s := range list {
		name := fmt.Sprint("submission", i)
		dir := "pkg/course/judged/" + name
		files[filepath.Join(root, dir, "submission.go")] = strings.Replace(string(s.code), "package main", "package "+name, 1)
		files[filepath.Join(root, dir, "export.go")] = exportSubmission(name, s.exercise)
		fmt.Fprintf(&imports, "\t%q\n", "github.com/faultline-go/faultline/"+dir)
		fmt.Fprintf(&calls, "\tresults[%q] = judge(course.Exercises[%d], %s.FaultlineSubmission)\n",
			s.name, slices.Index(Exercises, s.exercise), name)
	}
	files[filepath.Join(root, "pkg/course/judged/main.go")] = fmt.Sprintf(judgeAll, &imports, judge, &calls)
	out := runOverlay(t, "./pkg/course/judged", files)
	if err := json.Unmarshal(out[bytes.LastIndexByte(out, 0)+1:], &results); err != nil {
		t.Fatal(err)
	}
	return results
}

// exportSubmission returns a Go file that exports the nodes and functions of its package.
func exportSubmission(pkg string, e *exercise.Exercise) string {
	var nodes, codes string
	for _, role := range e.Roles {
		nodes += fmt.Sprintf("%q: faultline.Fresh(&%[1]s{}), ", role)
	}
	for _, f := range e.Functions {
		codes += fmt.Sprintf("%q: faultline.CodeOf(%[1]q, %[1]s), ", f.Name)
	}
	return fmt.Sprintf(`package %s

import faultline "github.com/faultline-go/faultline/pkg/exercise"

var FaultlineSubmission = faultline.Submission{Nodes: faultline.Nodes{%s}, Codes: faultline.Codes{%s}}
`, pkg, nodes, codes)
}

// judgeAll is the program. A zero byte separates its results from what submissions print.
const judgeAll = `package main

import (
	"encoding/json"
	"os"

	"github.com/faultline-go/faultline/pkg/course"
	"github.com/faultline-go/faultline/pkg/exercise"
%s)

var results = map[string]any{}

func judge(e *exercise.Exercise, s exercise.Submission) any {
	%s
}

func main() {
%s	os.Stdout.WriteString("\x00")
	json.NewEncoder(os.Stdout).Encode(results)
}
`
