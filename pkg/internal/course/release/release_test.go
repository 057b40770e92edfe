package release

import (
	"bytes"
	"context"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/course"
	"github.com/faultline-go/faultline/pkg/exercise/exactlyonce"
	"github.com/faultline-go/faultline/pkg/internal/course/handout"
	"github.com/faultline-go/faultline/pkg/internal/source/layout"
	"github.com/faultline-go/faultline/pkg/internal/testkit/committed"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

const root = "../../../.."

func generated(t *testing.T) []File {
	t.Helper()
	files, err := Exercises(root, course.Exercises)
	if err != nil {
		t.Fatal(err)
	}
	return files
}

func TestExercisesAreWhatTheSolutionsGive(t *testing.T) {
	for _, f := range generated(t) {
		copies := []string{filepath.Join(layout.Blank, filepath.Base(f.Path))}
		if !sample.Quick() { // readers run the quick tests, and write their answers into this copy
			copies = append(copies, f.Path)
		}
		for _, name := range copies {
			if data, err := os.ReadFile(filepath.Join(root, name)); err != nil || !bytes.Equal(data, f.Data) {
				t.Errorf("%s differs from what its solution gives (%v): run faultline release", name, err)
			}
		}
		if strings.Contains(string(f.Data), "SOLUTION") || !strings.Contains(string(f.Data), `panic(\"not implemented\")`) && !strings.Contains(f.Path, "quiz") {
			t.Errorf("%s still shows a solution, or has no stub", f.Path)
		}
	}
}

func TestRegions(t *testing.T) {
	for name, c := range map[string]struct{ source, want, problem string }{
		"none":      {"a\nb", "a\nb", ""},
		"one":       {"f {\n\t// BEGIN SOLUTION\n\tx\n\t\ty\n\t// END SOLUTION\n}", "f {\n\tpanic(\"not implemented\")\n}", ""},
		"two":       {"// BEGIN SOLUTION\n// END SOLUTION\nb\n  ### BEGIN SOLUTION\n### END SOLUTION", "panic(\"not implemented\")\nb\n  panic(\"not implemented\")", ""},
		"hidden":    {"a\n// BEGIN HIDDEN TESTS\nx\n// END HIDDEN TESTS\nb", "a\nb", ""},
		"open":      {"a\n// BEGIN SOLUTION\nx", "", "BEGIN SOLUTION has no END SOLUTION"},
		"unopened":  {"a\n// END SOLUTION", "", "line 2: END SOLUTION without its BEGIN SOLUTION"},
		"nested":    {"// BEGIN SOLUTION\n// BEGIN SOLUTION\n", "", "line 2: BEGIN SOLUTION within a region"},
		"crosswise": {"// BEGIN SOLUTION\n// END HIDDEN TESTS\n", "", "END HIDDEN TESTS without its BEGIN HIDDEN TESTS"},
	} {
		got, err := withoutRegions(c.source)
		if got != c.want || (err == nil) != (c.problem == "") || err != nil && !strings.Contains(err.Error(), c.problem) {
			t.Errorf("%s: %q, %v", name, got, err)
		}
	}
}

func FuzzRegions(f *testing.F) {
	f.Add("a\n// BEGIN SOLUTION\nx\n// END SOLUTION\n")
	f.Fuzz(func(t *testing.T, source string) {
		got, err := withoutRegions(source)
		if err == nil && strings.Contains(got, "BEGIN SOLUTION") {
			t.Errorf("%q still has a region: %q", source, got)
		}
	})
}

// TestGenerateRefuses changes the real solution in one way each.
func TestGenerateRefuses(t *testing.T) {
	solutionCell := func(n *notebook.Notebook, solution bool) *notebook.Cell {
		for _, c := range n.Cells {
			if g, _ := c.Grading(); g != nil && g.Solution == solution {
				return c
			}
		}
		return nil
	}
	regrade := func(c *notebook.Cell, change func(*notebook.Grading)) {
		g, _ := c.Grading()
		change(g)
		c.SetGrading(g)
	}
	for problem, spoil := range map[string]func(n *notebook.Notebook){
		"metadata must hold": func(n *notebook.Notebook) { delete(n.Metadata, "faultline") },
		"END SOLUTION": func(n *notebook.Notebook) {
			c := solutionCell(n, true)
			c.Source = strings.ReplaceAll(c.Source, "END", "E")
		},
		"without BEGIN SOLUTION":  func(n *notebook.Notebook) { solutionCell(n, true).Source = "x" },
		"outside a solution cell": func(n *notebook.Notebook) { solutionCell(n, true).SetGrading(nil) },
		"use letters, digits": func(n *notebook.Notebook) {
			regrade(solutionCell(n, true), func(g *notebook.Grading) { g.GradeID = "a b" })
		},
		"occurs twice": func(n *notebook.Notebook) {
			regrade(solutionCell(n, true), func(g *notebook.Grading) { g.GradeID = "client-start" })
		},
		"not locked": func(n *notebook.Notebook) {
			regrade(solutionCell(n, false), func(g *notebook.Grading) { g.Locked = false })
		},
		"its checks are worth 10": func(n *notebook.Notebook) {
			regrade(solutionCell(n, false), func(g *notebook.Grading) { g.Points = 11 })
		},
		"the check \"loze\" does not": func(n *notebook.Notebook) { solutionCell(n, false).Source = `Check("loze")` },
		"and the checks of":           func(n *notebook.Notebook) { solutionCell(n, false).SetGrading(nil) },
		"schema_version": func(n *notebook.Notebook) {
			solutionCell(n, false).Metadata["nbgrader"].(map[string]any)["schema_version"] = 2
		},
		"nothing for students": func(n *notebook.Notebook) { n.Cells = nil },
	} {
		n, err := notebook.Read(filepath.Join(root, Solutions, "03a-exactly-once.ipynb"))
		if err != nil {
			t.Fatal(err)
		}
		spoil(n)
		if _, err := Generate(n, exactlyonce.Exercise); err == nil || !strings.Contains(err.Error(), problem) {
			t.Errorf("want an error with %q, got %v", problem, err)
		}
	}
}

func TestStrayAndMissingSolutions(t *testing.T) {
	dir := t.TempDir()
	if _, err := Exercises(dir, course.Exercises); err == nil || !strings.Contains(err.Error(), "no folder solutions") {
		t.Error(err)
	}
	os.Mkdir(filepath.Join(dir, Solutions), 0o755)
	if _, err := Exercises(dir, course.Exercises); err == nil || !strings.Contains(err.Error(), course.Exercises[0].Name) {
		t.Error(err)
	}
	os.WriteFile(filepath.Join(dir, Solutions, "99z-stray.ipynb"), []byte("{}"), 0o644)
	if _, err := Exercises(dir, course.Exercises); err == nil || !strings.Contains(err.Error(), "99z-stray") {
		t.Error(err)
	}
}

// markdownOf returns a page, or the texts of a notebook.
func markdownOf(t *testing.T, files fs.FS, name string) (text []byte) {
	data, err := fs.ReadFile(files, name)
	if err != nil {
		t.Fatal(err)
	}
	n, err := notebook.Parse(data)
	if err != nil {
		return data
	}
	for _, cell := range n.Cells {
		if cell.Type == notebook.Markdown {
			text = append(text, cell.Source+"\n"...)
		}
	}
	return text
}

// TestStudents looks for anything in a class's folder that gives a solution
// away, and builds it.
func TestStudents(t *testing.T) {
	sample.Slow(t)
	dir := filepath.Join(t.TempDir(), "class")
	absolute, _ := filepath.Abs(root)
	if _, err := StudentsFrom(context.Background(), absolute, committed.Course(), dir, generated(t)[1:]); err != nil { // all but the first
		t.Fatal(err)
	}
	for _, name := range []string{"go.mod", "main.go", "pkg/sim/node.go", "exercises/03a-exactly-once.ipynb", "pkg/lab/jupyter/execute.py"} {
		if _, err := os.Stat(filepath.Join(dir, name)); err != nil {
			t.Error(err)
		}
	}
	filepath.WalkDir(dir, func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			if strings.HasSuffix(entry.Name(), "versions") || entry.Name() == Solutions {
				t.Errorf("students are given %s", path)
			}
			return err
		}
		data, _ := os.ReadFile(path)
		if n, err := notebook.Parse(data); strings.HasSuffix(path, NotebookFile) && (err != nil || slices.ContainsFunc(n.Answers(), givesAway)) {
			t.Errorf("%s has outputs, which answer what students are to predict (%v)", path, err)
		}
		if strings.Contains(string(data), `env.SetTimer("retry", 200*time.Millisecond)`+"\n") || strings.HasSuffix(path, "_test.go") {
			t.Errorf("students are given %s", path)
		}
		return nil
	})
	given := os.DirFS(dir)
	pages, _ := fs.Glob(given, "docs/*/*.md") // the pattern is valid
	if !slices.Contains(pages, "docs/learn/course.md") || slices.ContainsFunc(pages, regexp.MustCompile(`^docs/(teach|internals)/`).MatchString) {
		t.Errorf("students are given the pages %v", pages)
	}
	exercises, _ := fs.Glob(given, "exercises/*"+NotebookFile)
	for _, page := range slices.Concat(pages, exercises, layout.LessonsIn(given), []string{"README.md", "pkg/README.md", handout.ManualIndex}) {
		text := markdownOf(t, given, page)
		for _, link := range handout.Links(page, text) {
			if _, err := fs.Stat(given, link.Path); err != nil {
				t.Errorf("%s links to %s, which students are not given", page, link.Path)
			}
		}
	}
	verb := []string{"list", "-deps"} // finds a package that is missing
	if sample.All() {
		verb = []string{"build"}
	}
	build := exec.Command("go", append(verb, "-mod=readonly", "./...")...)
	build.Dir = dir
	if out, err := build.CombinedOutput(); err != nil {
		t.Errorf("what students get does not build: %v\n%s", err, out)
	}
	if err := Students(context.Background(), absolute, dir, nil); err == nil || !strings.Contains(err.Error(), "not empty") {
		t.Errorf("a folder with something in it: %v", err)
	}
	if err := Students(context.Background(), absolute, filepath.Join(absolute, "class"), nil); err == nil || !strings.Contains(err.Error(), "inside this repository") {
		t.Errorf("a folder in the repository: %v", err)
	}
}

func TestStudentsInterrupted(t *testing.T) {
	parent := t.TempDir()
	ctx, cancel := context.WithCancel(context.Background())
	cancel()
	absolute, _ := filepath.Abs(root)
	if err := Students(ctx, absolute, filepath.Join(parent, "class"), nil); err == nil {
		t.Error("an interrupted release ended well")
	}
	if left, _ := os.ReadDir(parent); len(left) > 0 {
		t.Errorf("left behind: %v", left)
	}
}

func TestStudentsGetEveryOutputButTheAnswers(t *testing.T) {
	lessons, err := Notebooks(committed.Course(), layout.Lessons, layout.Further)
	if err != nil || len(lessons) == 0 {
		t.Fatalf("there are no lessons (%v)", err)
	}
	for name, data := range lessons {
		ours, err := notebook.Read(filepath.Join(committed.Course(), name))
		if err != nil {
			t.Fatal(err)
		}
		given, err := notebook.Parse(data)
		if err != nil {
			t.Fatal(err)
		}
		answers := ours.Answers()
		for i, cell := range ours.Cells {
			if slices.Contains(answers, cell) {
				if givesAway(given.Cells[i]) {
					t.Errorf("%s: the cell %s answers a prediction", name, cell.ID)
				}
			} else if len(given.Cells[i].Outputs) != len(cell.Outputs) {
				t.Errorf("%s: the cell %s has lost outputs", name, cell.ID)
			}
		}
	}
}

// givesAway reports whether a cell has outputs other than a scene and its controls, that no bet hides.
func givesAway(c *notebook.Cell) bool {
	for _, o := range c.Outputs {
		if live.IsBet(o.String(live.SceneMIME)) {
			break
		}
		if o.Data[live.SceneMIME] == nil && o.Data[live.ControlMIME] == nil {
			return true
		}
	}
	return false
}

func TestStudentsGetABetWithTheResultThatItHides(t *testing.T) {
	printed := func(text string) *notebook.Output { return &notebook.Output{Type: notebook.Stream, Text: text} }
	bet := &notebook.Output{Type: notebook.DisplayData, Data: map[string]any{live.SceneMIME: `{"bet": {}}`}}
	after := printed("after")
	if kept := unanswered([]*notebook.Output{printed("before"), bet, after}); !slices.Equal(kept, []*notebook.Output{bet, after}) {
		t.Errorf("the outputs %v are kept", kept)
	}
}

func TestUnansweredRemovesAnswersAndBets(t *testing.T) {
	shows := func(mimes ...string) *notebook.Cell {
		cell := &notebook.Cell{Type: notebook.Code, ExecutionCount: 1, Metadata: map[string]any{"faultline_scenes": "my bet"}}
		for _, mime := range mimes {
			cell.Outputs = append(cell.Outputs, &notebook.Output{Type: notebook.DisplayData, Data: map[string]any{mime: "{}"}})
		}
		return cell
	}
	predict := func() *notebook.Cell {
		return &notebook.Cell{Type: notebook.Markdown, Source: "**Predict:** Who wins?", Metadata: map[string]any{"faultline_guess": "my bet"}}
	}
	cells := []*notebook.Cell{
		predict(), shows(live.ControlMIME, live.SceneMIME, "text/plain"),
		predict(), shows(), shows("text/plain"),
		shows(live.ControlMIME, "image/svg+xml"),
	}
	for kind, want := range map[string][]int{"lesson": {2, 0, 0, 2}, "exercise": {0, 0, 0, 0}} {
		n := &notebook.Notebook{Cells: cells, Metadata: map[string]any{"faultline": map[string]any{kind: "01a-own"}}}
		data, err := n.Bytes()
		if err != nil {
			t.Fatal(err)
		}
		for _, source := range []string{"a clone", "a hand-out"} { // a site can be built from either
			if data, err = Unanswered(data); err != nil {
				t.Fatal(err)
			}
			if n, err = notebook.Parse(data); err != nil {
				t.Fatal(err)
			}
			var outputs []int
			for _, cell := range n.CodeCells() {
				outputs = append(outputs, len(cell.Outputs))
			}
			if !slices.Equal(outputs, want) || bytes.Contains(data, []byte("my bet")) {
				t.Errorf("the %s from %s has %v outputs, want %v and no bets:\n%s", kind, source, outputs, want, data)
			}
		}
	}
}
