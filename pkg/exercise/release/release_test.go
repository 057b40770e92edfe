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
	"github.com/faultline-go/faultline/pkg/internal/layout"
	"github.com/faultline-go/faultline/pkg/internal/publish/manual"
	"github.com/faultline-go/faultline/pkg/internal/sample"
	"github.com/faultline-go/faultline/pkg/internal/testkit/committed"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/notebook"
)

const root = "../../.."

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
	dir := filepath.Join(t.TempDir(), "class")
	absolute, _ := filepath.Abs(root)
	if _, err := StudentsFrom(context.Background(), absolute, committed.Course(), dir, generated(t)[1:]); err != nil { // all but the first
		t.Fatal(err)
	}
	for _, name := range []string{"go.mod", "main.go", "pkg/sim/node.go", "exercises/03a-exactly-once.ipynb", "pkg/jupyter/execute.py"} {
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
		if n, err := notebook.Parse(data); strings.HasSuffix(path, NotebookFile) && (err != nil || slices.ContainsFunc(afterOpeningCluster(n), givesAway)) {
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
	for _, page := range slices.Concat(pages, exercises, layout.LessonsIn(given), []string{"README.md", "pkg/README.md", manual.Index}) {
		text := markdownOf(t, given, page)
		for _, link := range manual.Links(page, text) {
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

// afterOpeningCluster returns a notebook's code cells, without the first if that shows only a cluster.
func afterOpeningCluster(n *notebook.Notebook) []*notebook.Cell {
	cells := n.CodeCells()
	if len(cells) > 0 && len(cells[0].Outputs) == 1 && cells[0].Outputs[0].Data[live.ClusterMIME] != nil {
		return cells[1:]
	}
	return cells
}

func TestStudentsGetTheClusterOrSceneThatOpensALesson(t *testing.T) {
	lessons, err := Notebooks(committed.Course(), "notebooks")
	if err != nil {
		t.Fatal(err)
	}
	for name, mime := range map[string]string{
		"10-raft": live.ClusterMIME, "13-nakamoto": live.SceneMIME,
		"09-paxos": live.SceneMIME, "11-pbft": live.SceneMIME, "12-tendermint": live.SceneMIME,
		"13.3-stake-and-finality": live.SceneMIME, "15-replication": live.SceneMIME,
	} {
		n, err := notebook.Parse(lessons["notebooks/"+name+NotebookFile])
		shows := func(o *notebook.Output) bool { return o.Data[mime] != nil }
		if err != nil || !slices.ContainsFunc(n.CodeCells()[0].Outputs, shows) {
			t.Errorf("%s does not begin with an output of type %s (%v)", name, mime, err)
		}
	}
}

// givesAway reports whether a cell has outputs other than a scene and its controls, that no bet hides.
func givesAway(c *notebook.Cell) bool {
	if c.ID == openingCell {
		return false
	}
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

func TestStudentsGetTheScenesWithoutTheAuthorsBets(t *testing.T) {
	shown := func(mime string) *notebook.Output {
		return &notebook.Output{Type: notebook.DisplayData, Data: map[string]any{mime: "{}"}}
	}
	n := &notebook.Notebook{Cells: []*notebook.Cell{
		{ID: "scene", Type: notebook.Code, Metadata: map[string]any{"faultline_scenes": "a bet"}, Outputs: []*notebook.Output{shown(live.ControlMIME), shown(live.SceneMIME), shown("text/plain")}},
		{ID: "chart", Type: notebook.Code, Outputs: []*notebook.Output{shown(live.ControlMIME), shown("image/svg+xml")}},
		{ID: openingCell, Type: notebook.Code, Outputs: []*notebook.Output{shown("image/svg+xml")}},
	}}
	data, err := n.Bytes()
	if err == nil {
		data, err = Unanswered(data)
	}
	if err == nil {
		n, err = notebook.Parse(data)
	}
	if err != nil {
		t.Fatal(err)
	}
	if scene := n.Cells[0]; len(scene.Outputs) != 2 || givesAway(scene) || len(scene.Metadata) > 0 || len(n.Cells[1].Outputs) > 0 {
		t.Errorf("students get %s", data)
	}
	if len(n.Cells[2].Outputs) != 1 {
		t.Error("students do not get the opening picture")
	}
}
