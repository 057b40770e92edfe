package program_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/lab/program"
)

const exercises = "github.com/faultline-go/faultline/pkg/exercise/"

// runLastCell runs the last of a notebook's cells, which are separated by ---.
func runLastCell(t *testing.T, cells string) program.Outcome {
	n := &program.Notebook{}
	for i, source := range strings.Split(cells, "---") {
		n.Cells = append(n.Cells, program.NotebookCell{ID: fmt.Sprint(i), Number: i + 1, Source: source})
	}
	last, book := n.Cells[len(n.Cells)-1], program.Book{Packages: packages(t)}
	return book.Run(program.Run{ID: last.ID, Number: last.Number, Source: last.Source, Notebook: n})
}

// formerImports stand in for the packages that a kernel finds without an import.
var formerImports = fmt.Sprintf("import (\n%q\n%q\n%q\n%q\n%q\n)---", exercises+"crdt", exercises+"locking", exercises+"exactlyonce",
	"github.com/faultline-go/faultline/pkg/sim", "github.com/faultline-go/faultline/pkg/nb")

func TestFormerNamesGetTheirSuccessors(t *testing.T) {
	for name, c := range map[string]struct{ cells, want string }{
		"an embedded field": {"type N struct{ crdt.Idle }\nfunc f(env sim.Env) { N{Idle: crdt.Idle{}}.Idle.Start(env) }", "N{Idle: lesson.Idle{}}.Idle.Start"},
		"a function":        {"func f(env sim.Env) { locking.ToAll(env, 1); locking.\nToAll(env, 2) }", "lesson.SendAll(env, 1); lesson.\nSendAll(env, 2)"},
		"a renamed import":  {"import l \"" + exercises + "locking\"---var f = l.ToAll", "f = lesson.SendAll"},
		"a dot import":      {"import . \"" + exercises + "locking\"---type N struct{ Idle }\nvar f = []any{N{}, ToAll}", "N{}, lesson.SendAll"},
		"a declared lesson": {"type lesson struct{ crdt.Idle }\nvar f = lesson{}", "struct{ lesson_.Idle }"},
		"a local lesson":    {"func f(env sim.Env, lesson int) { locking.ToAll(env, lesson) }", "lesson_.SendAll(env, lesson)"},
		"another lesson":    {"import lesson \"strings\"\nvar g = lesson.ToUpper\nvar f = []any{g, crdt.Idle{}}", "lesson_.Idle{}"},
		"a replaced name":   {"var g, f = []any{crdt.Idle{}}, crdt.Idle{}---var g = 1", "lesson.Idle{}"},

		"no string or comment":        {"var f = `crdt.Idle` + /* locking.ToAll */ ``", "`crdt.Idle` + /* locking.ToAll */"},
		"no local variable":           {"func f(crdt struct{ Idle int }) int { return crdt.Idle }", "return crdt.Idle"},
		"no variable of another cell": {"var locking struct{ ToAll int }---var f = locking.ToAll", "f = locking.ToAll"},
	} {
		t.Run(name, func(t *testing.T) {
			out := runLastCell(t, formerImports+c.cells+"---%%\n_ = f")
			if len(out.Problems) > 0 || !strings.Contains(string(out.File), c.want) {
				t.Errorf("the kernel has the problems %v in\n%s", out.Problems, out.File)
			}
			var cells []*program.Cell
			for i, source := range strings.Split(formerImports+c.cells, "---") {
				cells = append(cells, program.Read(i+1, source))
			}
			units, imports := program.Answer(cells, exercises+"crdt", "f")
			code, err := program.Submission(units, imports, exercises+"crdt")
			if err != nil || !strings.Contains(string(code), c.want) || strings.Contains(c.want, "lesson") != strings.Contains(string(code), "pkg/lesson\"") {
				t.Errorf("the grader has the error %v in\n%s", err, code)
			}
		})
	}
}

func TestAnErrorAfterAFormerNameKeepsItsPlace(t *testing.T) {
	for _, line := range []string{
		"func f(env sim.Env) { locking.ToAll(env, []any{crdt.Idle{}, nowhere}) }",
		"var f = []any{exactlyonce.Idle{}, nowhere, crdt.Idle{}}",
		"var f = func() any {\n_ = exactlyonce.Idle{}\nreturn nowhere }",
	} {
		before, _, _ := strings.Cut("\n"+line, "nowhere")
		wantLine, wantColumn := strings.Count(before, "\n"), len(before)-strings.LastIndex(before, "\n")
		problems := runLastCell(t, formerImports+line).Problems
		if len(problems) != 1 || problems[0].Line != wantLine || problems[0].Column != wantColumn {
			t.Errorf("want a problem at %d:%d of %s, got %#v", wantLine, wantColumn, line, problems)
		}
	}
}

func TestARemovedNameIsExplained(t *testing.T) {
	const (
		nodes   = "type Client struct{ exactlyonce.Idle }\ntype Server struct{ exactlyonce.Idle }---"
		run     = "exactlyonce.Run(`loss`, 1, new(Client), new(Server))"
		check   = "%%\nnb.Card(exactlyonce.Check(new(Client), new(Server)))"
		removed = "Faultline no longer has `exactlyonce.Run`"
	)
	for name, c := range map[string]struct {
		cells, note, problem string
		runs                 bool
	}{
		"a demonstration":                   {cells: "%%\ntrace := " + run + "\n_ = trace.Events", note: removed},
		"a mistake above a demonstration":   {cells: "var n int = ``\n%%\n" + run, problem: "as int"},
		"a declaration":                     {cells: "func show() { " + run + " }", problem: removed},
		"a call of that declaration":        {cells: "func show() { " + run + " }---%%\nshow()", problem: removed},
		"a check that also demonstrates":    {cells: check + "\n" + run, problem: removed},
		"a check after a demonstration":     {cells: "func (*Client) Start(sim.Env) {}\n%%\n" + run + "---" + check, runs: true},
		"a check after a variable":          {cells: "var trace = " + run + "---" + check, runs: true},
		"a name that the package never had": {cells: "%%\nexactlyonce.ToAll()", problem: "undefined: exactlyonce.ToAll"},
	} {
		t.Run(name, func(t *testing.T) {
			out := runLastCell(t, formerImports+nodes+c.cells)
			notes, problems := strings.Join(out.Notes, " "), fmt.Sprint(out.Problems)
			if !strings.Contains(notes, c.note) || !strings.Contains(problems, c.problem) || (len(out.Problems) > 0) != (c.problem != "") || (out.File != nil) != c.runs {
				t.Errorf("the notes are %q and the problems %s, with a program of %d bytes", notes, problems, len(out.File))
			}
		})
	}
}
