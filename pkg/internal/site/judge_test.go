package site

import (
	"bytes"
	"context"
	"encoding/json"
	"go/types"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/course"
	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/exercise/lamportclock"
	"github.com/faultline-go/faultline/pkg/internal/course/quiz"
	"github.com/faultline-go/faultline/pkg/internal/grading/collect"
	"github.com/faultline-go/faultline/pkg/internal/grading/sandbox"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
	"github.com/faultline-go/faultline/pkg/internal/site/kernel"
	"github.com/faultline-go/faultline/pkg/internal/source/layout"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/lab/jupyter"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/lab/program"
	"github.com/faultline-go/faultline/pkg/lab/setup"
	"github.com/faultline-go/faultline/pkg/lab/toolchain"
	"github.com/faultline-go/faultline/pkg/nb"
)

var judged = []*exercise.Exercise{lamportclock.Exercise}

// TestMain lets the test binary be the sandbox's helper.
func TestMain(m *testing.M) {
	if len(os.Args) > 1 && os.Args[1] == sandbox.HelperVerb {
		os.Exit(sandbox.Helper(os.Args[2:], judged))
	}
	os.Exit(m.Run())
}

// A variant is the solution of 04b with some texts replaced, and a cell added at each end.
type variant struct {
	name    string
	replace []string // pairs of an old and a new text
	first   string
	last    string
	points  int
	says    string // what the kernel tells the student
}

const (
	inTick   = "p.Time++"
	inStart  = "func (p *Process) Start(env sim.Env) {"
	inSwitch = "switch m := message.(type) {"
	inSend   = "lamportclock.Letter{Time:"
	inCase   = "case lamportclock.Letter:"
	inCheck  = "%%\nnb.Card(lamportclock.Check(new(Process), Before, \"chain\"))"
)

var variants = []variant{
	{name: "a counter for all processes", points: 35, says: "each process has its own copy of the variable `counter`", replace: []string{
		"func (p *Process) tick", "var counter uint64\n\nfunc (p *Process) tick",
		"p.Time++\n\tenv.Disk().Put(\"time\", p.Time)\n\tenv.Disk().Sync()", "counter++\n\tp.Time = counter",
		"\t\tp.Time = max(p.Time, m.Time)\n", ""}},
	{name: "an unused variable in the last step", points: 80, says: "`Before`, from code cell 9 from the top, does not compile, so it was replaced by its stub",
		replace: []string{"a, b := pair.A, pair.B", "a, b, unused := pair.A, pair.B, 1"}},
	{name: "the lessons' helpers", points: 100, replace: []string{inTick, "p.Time += uint64(new(lesson.Tally).Add(1, 0))"}},
	{name: "a stub's failure is not described", points: 20, says: live.CompileFirst, replace: []string{inTick, "p.Time += one"}},
	{name: "the rest of package lesson", says: "uses lesson.One", replace: []string{inTick, "p.Time += uint64(lesson.One(true))"}},
	{name: "two answers do not compile", points: 60, says: "`Process.Start`, from code cell",
		replace: []string{"return a.Time < b.Time", "return a.Time", inStart, inStart + " if {"}},
	{name: "a given cell does not compile", says: "uses `uint65`", replace: []string{"Time uint64 //", "Time uint65 //"}},
	{name: "a signature does not compile", says: "does not compile", replace: []string{"func Before(pair lamportclock.Pair)", "func Before(pair lamportclock.Pear)"}},
	{name: "a package that the kernel imports", points: 20, says: "If `clock` is a package, do without it",
		replace: []string{inTick, "c := clock.Lamport{Time: p.Time}\n\tp.Time = c.Tick()"}},
	{name: "variables that are right only if kept apart", points: 100,
		replace: []string{inTick, "if seen[env.ID()] = true; len(alias) == 2 && step == 3 { p.Time++ }", inStart, inStart + "\nif boot() != 1 { panic(`shared`) }"},
		last:    "var alias = seen\nvar seen = map[sim.ID]bool{-5: true}\nvar step int\nvar boot = func() func() int { n := 0; return func() int { n++; return n } }()\nfunc init() { step++ }\nfunc bump() int { step++; return 0 }\nvar _ = bump()\nvar unused = bump()"},
	{name: "a written import", says: `imports "net/url", which graded code may not`,
		replace: []string{inTick, "p.Time += uint64(len(url.PathEscape(`a`)))"}, first: `import "net/url"`},
	{name: "a refused import below the answer", points: 20, says: "If `url` is a package",
		replace: []string{inTick, "p.Time += uint64(len(url.PathEscape(`a`)))"}, last: `import "net/url"`},
	{name: "a package with an allowed name", points: 20, says: "rand.Text", replace: []string{inTick, "_ = rand.Text(); p.Time++"}},
	{name: "a directive", says: "uses //go:noinline", replace: []string{inTick, "p.Time = next(p.Time)"}, last: "//go:noinline\nfunc next(n uint64) uint64 { return n + 1 }"},
	{name: "a refused package in an answer's init function", points: 100, says: "If `nb` is a package", replace: []string{inStart, "func init() { nb.Markdown(`hello`) }\n" + inStart}},
	{name: "scratch cells import other packages", points: 100, first: "import (\nslices \"net/url\"\n\"math/rand\"\n. \"sort\"\n)",
		replace: []string{inTick, "p.Time += uint64(slices.Max([]int{1}) + rand.IntN(1))"},
		last:    "import (\n_ \"embed\"\n\"crypto/rand\"\nslices \"net/url\"\n)\nfunc key() string { return slices.PathEscape(rand.Text()) }"},
	{name: "a scratch cell runs code and has clashing names", points: 100, replace: []string{inTick, "type step struct{ by uint64 }; p.Time += step{by: uint64(time.Nanosecond)}.by"},
		last: "func init() { nb.Markdown(`hello`); panic(`init`) }\nvar by = boom()\nvar _ = boom()\nvar time, a = 5, boom()\nfunc boom() int { panic(`boom`) }"},
	{name: "a scratch cell adds methods that cannot be graded", points: 100, says: "left out",
		last: "import \"net/url\"\nfunc (p *Process) Show() { nb.Markdown(`hello`) }\nfunc (p *Process) wrong() int { return `` }\nfunc (p *Process) Link() { url.Parse(``) }"},
	{name: "scratch cells take the simulator's name", points: 100, first: "import lamportclock \"math/rand\"", last: "var sim = lamportclock.Run(1, new(Process))"},
	{name: "a scratch cell hides Go's own names", points: 100, says: "hides the `max` that",
		last: "func max(a, b int) int { return a }\nfunc any(xs []bool) bool { return false }\nfunc (p *Process) Time() uint64 { return 0 }"},
	{name: "two answers import packages of one name", points: 100,
		replace: []string{inTick, "p.Time += one()", "return a.Time < b.Time", "return rand.IntN(1) == 0 && a.Time < b.Time"},
		last:    "import \"math/rand\"\nfunc one() uint64 { return uint64(rand.Intn(1)) + 1 }"},
	{name: "a refused package that the submission does not need", points: 100, last: "func greet() { nb.Markdown(`hello`) }"},
	{name: "a later cell declares a function again", points: 80, last: "func Before(lamportclock.Pair) bool { return true }"},
	{name: "a helper in a check cell", points: 100,
		replace: []string{inTick, "p.Time += one", inCheck, "const one = 1\n" + inCheck}},
	{name: "a scratch cell does not parse", points: 100, says: "leave out a cell that does not parse", last: "func Before(lamportclock.Pair) bool {"},
	{name: "a solution cell does not parse", points: 80, says: "replaced by its stub", replace: []string{inStart, inStart + " if {"}},
	{name: "just within the limits of an event", points: 100,
		replace: []string{inStart, inStart + "\nif env.ID() == 0 { env.CancelTimer(strings.Repeat(`x`, 65536)); for range 9990 { env.CancelTimer(`x`) } }"}},
	{name: "too many actions", points: 20, says: "more than 10000 actions", replace: []string{inStart, inStart + "\nfor range 10001 { env.CancelTimer(`x`) }"}},
	{name: "too large a record", points: 20, says: "at most 65536", replace: []string{inStart, inStart + "\nenv.Disk().Put(`x`, strings.Repeat(`x`, 65536))"}},
	{name: "too many bytes in an event", points: 20, says: "bytes in one event",
		replace: []string{inStart, inStart + "\nfor range 65 { env.CancelTimer(strings.Repeat(`x`, 65536)) }"}},
	{name: "too many bytes in a run", points: 20, says: "total actions of this run",
		replace: []string{inStart, inStart + "\nenv.SetTimer(`x`, 0)"},
		last:    "func (p *Process) Timer(env sim.Env, _ string) { for range 60 { env.CancelTimer(strings.Repeat(`x`, 65536)) }; env.SetTimer(`x`, 0) }"},
	{name: "long prints and notes", points: 100,
		replace: []string{inStart, inStart + "\nif env.ID() == 0 { long := strings.Repeat(`x`, 300_000); fmt.Println(long); env.Note(`%s`, long) }"}},
	{name: "names with control characters", points: 100,
		replace: []string{`Put("time"`, `Put("time\x01"`, `Get("time"`, `Get("time\x01"`, inStart, inStart + "\nenv.SetTimer(`\x01`, 0)"},
		last:    "func (p *Process) Timer(_ sim.Env, name string) { if name != `\x01` { panic(name) } }"},
	{name: "a message of a local type", points: 35, says: "declare the type main.note at the top level",
		replace: []string{inSwitch, "type note struct{ Time uint64 }\n" + inSwitch, inSend, "note{Time:", inCase, "case note:"}},
	{name: "a message of a generic type", points: 35, says: "without type parameters",
		replace: []string{inSend, "Box[uint64]{Time:", inCase, "case Box[uint64]:"}, last: "type Box[T any] struct{ Time T }"},
	{name: "a message that contains a value of another declared type", points: 100,
		replace: []string{inSend, "Parcel{Content: Gift{}, Time:", inCase, "case Parcel:"},
		last:    "type Parcel struct{ Content any; Time uint64 }\ntype Gift struct{}"},
	{name: "a constraint and an alias", points: 100, replace: []string{inTick, "p.Time += IntBox{1}.Value"},
		last: "type Number interface{ ~uint64 }\ntype Box[T Number] struct{ Value T }\ntype IntBox = Box[uint64]"},
	{name: "a signature", points: 20, says: "called Sign", replace: []string{inStart, inStart + "\nenv.Sign(1)"}},
}

func (v variant) notebook(t *testing.T) *notebook.Notebook {
	n, err := notebook.Read("../../../solutions/04b-lamport-clock.ipynb")
	if err != nil {
		t.Fatal(err)
	}
	for pair := range slices.Chunk(v.replace, 2) {
		i := slices.IndexFunc(n.Cells, func(c *notebook.Cell) bool { return c.Type == notebook.Code && strings.Contains(c.Source, pair[0]) })
		if i < 0 {
			t.Fatalf("the solution does not contain %q", pair[0])
		}
		n.Cells[i].Source = strings.Replace(n.Cells[i].Source, pair[0], pair[1], 1)
	}
	for _, c := range n.Cells {
		c.Outputs, c.ExecutionCount = nil, 0
	}
	if v.first != "" {
		n.Cells = slices.Insert(n.Cells, 0, &notebook.Cell{Type: notebook.Code, ID: "first", Source: v.first})
	}
	n.Cells = append(n.Cells, &notebook.Cell{Type: notebook.Code, ID: "last", Source: v.last})
	return n
}

// TestOneJudge gives the same notebook to the grader, to the page's Verdict, and to
// the first check cell, in a kernel in which no other cell has run.
func TestOneJudge(t *testing.T) {
	sample.Slow(t)
	root, _ := filepath.Abs("../../..")
	grader, tools := judges(t, root)
	for _, v := range slices.Concat(variants[:4], sample.Of(t, variants[4:])) {
		t.Run(v.name, func(t *testing.T) {
			n := v.notebook(t)
			want := passedByGrader(t, grader, n, v.points)
			for judge, r := range map[string]kernel.Request{
				"Verdict":      {Code: verdictCell(lamportclock.Exercise, 100), Verdict: true},
				"a check cell": {Code: "%%\nnb.Card(lamportclock.Check(new(Process), Before))", Cell: "lamport-alone", Counted: true},
			} {
				r.Type, r.Notebook = "execute_request", cellsOf(t, n)
				if got, said := passedByKernel(t, tools, r); !slices.Equal(got, want) || !strings.Contains(strings.ToLower(said), strings.ToLower(v.says)) {
					t.Errorf("the grader passes %v and %s passes %v. It should say %q, and says:\n%s", want, judge, got, v.says, said)
				}
			}
		})
	}
}

// withoutNetwork lacks some packages, as a site does.
type withoutNetwork struct{ program.Packages }

func (p withoutNetwork) Import(path string) (*types.Package, error) {
	if slices.Contains([]string{"net/http", "os/exec", "C"}, path) {
		return kernel.NewLibrary(kernel.Index{}, nil, "").Import(path)
	}
	return p.Packages.Import(path)
}

func TestVerdictRefusesAnImportInTheGradersWords(t *testing.T) {
	sample.Slow(t)
	root, _ := filepath.Abs("../../..")
	grader, tools := judges(t, root)
	for _, code := range []string{
		"import \"net/http\"\nvar _ = http.Get",
		"import \"net/http\"\nfunc init() { http.Get(``) }",
		"import _ \"net/http\"",
		"import web \"net/http\"\nfunc (p *Process) client() *web.Client { return nil }",
		"import \"os/exec\"\nfunc (p *Process) run() { exec.Command(``) }",
		"import \"C\"\nvar _ C.int",
		"import \"unsafe\"\nvar _ = unsafe.Sizeof(0)",
		"import \"net/url\"\nvar _ = url.Parse\nvar _ int = `also wrong`",
	} {
		const tick = "func (p *Process) tick"
		n := variant{}.notebook(t)
		answer := n.Cells[slices.IndexFunc(n.Cells, func(c *notebook.Cell) bool { return strings.Contains(c.Source, tick) })]
		answer.Source = code + "\n" + answer.Source
		want := graded(t, grader, n).Error
		out := (&program.Book{Packages: withoutNetwork{tools}}).Run(program.Run{
			Source: verdictCell(lamportclock.Exercise, 100), Notebook: program.NotebookOf(cellsOf(t, n)),
		})
		if !strings.Contains(want, "graded code may not") || len(out.Problems) != 1 || !strings.HasSuffix(out.Problems[0].Message, want) {
			t.Errorf("for %q the grader says %q, and Verdict %q", code, want, out.Problems)
		}
	}
}

func graded(t *testing.T, grader *verdict.Grader, n *notebook.Notebook) verdict.Verdict {
	path := filepath.Join(t.TempDir(), "04b-lamport-clock.ipynb")
	if err := n.Write(path); err != nil {
		t.Fatal(err)
	}
	reports, err := grader.Grade(t.Context(), []collect.Submission{{Name: path, Path: path}})
	if err != nil {
		t.Fatal(err)
	}
	return reports[0]
}

func passedByGrader(t *testing.T, grader *verdict.Grader, n *notebook.Notebook, points int) (passed []string) {
	report := graded(t, grader, n)
	if !report.Judged() || report.Score != points {
		t.Fatalf("want %d points from the grader, got %+v", points, report)
	}
	for _, c := range report.Checks {
		if c.Passed {
			passed = append(passed, c.Name)
		}
	}
	return passed
}

var passedRow = regexp.MustCompile(`✓ (\S+)`)

// passedByKernel runs the page's kernel with native programs.
func passedByKernel(t *testing.T, tools *toolchain.Toolchain, r kernel.Request) (passed []string, said string) {
	machine := func(ctx context.Context, p kernel.Process) (int, error) {
		dir := t.TempDir()
		cmd := exec.CommandContext(ctx, filepath.Join(dir, "cell"))
		if _, err := tools.Build(ctx, dir, p.Source, cmd.Path); err != nil {
			return 0, err
		}
		cmd.Env, cmd.Stderr = []string{nb.PageEnv + "=1"}, p.Stderr
		out, err := cmd.Output()
		for line := range bytes.Lines(out) {
			p.Show(line)
		}
		return 0, err
	}
	kernel.New(tools, machine).Handle(t.Context(), r, func(kind string, c kernel.Content) {
		switch kind {
		case "stream":
			said += c["text"].(string)
		case "error":
			said += strings.Join(c["traceback"].([]string), "\n")
		case "display_data":
			said += c["data"].(kernel.Content)["text/plain"].(string)
		}
	})
	for _, m := range passedRow.FindAllStringSubmatch(said, -1) {
		passed = append(passed, m[1])
	}
	return passed, said
}

// Verdict and every check cell accept each exercise's solution, and its stubs, when
// no other cell has run.
func TestNoExerciseIsRefused(t *testing.T) {
	root, _ := filepath.Abs("../../..")
	_, tools := judges(t, root)
	for _, e := range course.Exercises {
		if quiz.Is(e) {
			continue // it has no code
		}
		for _, folder := range []string{"solutions", layout.Blank} {
			n, err := notebook.Read(filepath.Join(root, folder, e.Name+".ipynb"))
			if err != nil {
				t.Fatal(err)
			}
			runs := []program.Run{{Source: verdictCell(e, e.Max())}}
			for _, c := range n.CodeCells() {
				if strings.Contains(c.Source, "nb.Card(") {
					runs = append(runs, program.Run{ID: c.ID, Source: c.Source})
				}
			}
			cells := program.NotebookOf(cellsOf(t, n))
			for _, r := range sample.Of(t, runs) {
				r.Notebook = cells
				out := (&program.Book{Packages: tools}).Run(r)
				// A later part of the project says that it uses the stand-in for the earlier ones.
				out.Notes = slices.DeleteFunc(out.Notes, func(note string) bool { return strings.Contains(note, ".ipynb is not finished") })
				if out.File == nil || len(out.Notes) > 0 {
					t.Errorf("%s/%s: %v %q for\n%s", folder, e.Name, out.Problems, out.Notes, r.Source)
				}
			}
		}
	}
}

func judges(t *testing.T, root string) (*verdict.Grader, *toolchain.Toolchain) {
	grader, err := verdict.Open(t.Context(), root, judged)
	if err != nil {
		t.Fatal(err)
	}
	tools, err := jupyter.Toolchain(t.Context(), setup.Home{Root: root}, "")
	if err != nil {
		t.Fatal(err)
	}
	return grader, tools
}

// cellsOf returns the cells as a front end sends them.
func cellsOf(t *testing.T, n *notebook.Notebook) any {
	var file struct{ Cells any }
	if data, err := n.Bytes(); err != nil || json.Unmarshal(data, &file) != nil {
		t.Fatal("the notebook cannot be encoded:", err)
	}
	return file.Cells
}
