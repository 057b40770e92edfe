package course

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/exercise/coin/fullnode"
	"github.com/faultline-go/faultline/pkg/exercise/coin/wallet"
	"github.com/faultline-go/faultline/pkg/internal/grading/collect"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
	"github.com/faultline-go/faultline/pkg/internal/source/layout"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/carry"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/lab/program"
	"github.com/faultline-go/faultline/pkg/lab/toolchain"
)

const partA, partB, partC = "20a-ledger", "20b-full-node", "20c-wallet"

// project is a folder with a student's three notebooks.
type project string

func solvedProject(t *testing.T) project {
	t.Helper()
	p := project(t.TempDir())
	for _, name := range []string{partA, partB, partC} {
		p.write(t, name, readNotebook(t, "solutions", name))
	}
	return p
}

func (p project) path(name string) string { return filepath.Join(string(p), name+".ipynb") }

func (p project) write(t *testing.T, name string, n *notebook.Notebook) {
	t.Helper()
	if err := n.Write(p.path(name)); err != nil {
		t.Fatal(err)
	}
}

// later returns a notebook with up-to-date copies of the earlier parts.
func (p project) later(t *testing.T, name string) *notebook.Notebook {
	t.Helper()
	n, err := notebook.Read(p.path(name))
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range n.Cells {
		carry.Refresh(c.Metadata, string(p))
	}
	return n
}

// edit replaces a text in the first code cell that has it.
func (p project) edit(t *testing.T, name, old, replacement string) {
	t.Helper()
	n := p.later(t, name)
	at := slices.IndexFunc(n.CodeCells(), func(c *notebook.Cell) bool { return strings.Contains(c.Source, old) })
	if at < 0 {
		t.Fatalf("%s does not contain %q", name, old)
	}
	n.CodeCells()[at].Source = strings.Replace(n.CodeCells()[at].Source, old, replacement, 1)
	p.write(t, name, n)
}

func openKernel(t *testing.T) *program.Book {
	t.Helper()
	goCommand, err := exec.LookPath("go")
	if err != nil {
		t.Fatal(err)
	}
	const library = "github.com/faultline-go/faultline/pkg/"
	own := func(context.Context) ([]string, error) {
		return []string{
			filepath.Dir(wallet.Exercise.Package), wallet.Exercise.Package, fullnode.Exercise.Package,
			library + "exercise/lamportclock", library + "lesson", library + "sim", library + "nb",
		}, nil
	}
	tools, err := toolchain.Open(t.Context(), toolchain.Options{Go: goCommand, Root: rootOf(t), Index: filepath.Join(t.TempDir(), "index"), Packages: own})
	if err != nil {
		t.Fatal(err)
	}
	return &program.Book{Packages: tools}
}

// runBelow builds a cell at the end of a notebook. The kernel reads the earlier parts from the folder, if one is given.
func runBelow(t *testing.T, b *program.Book, n *notebook.Notebook, folder project, source string) program.Outcome {
	t.Helper()
	return b.Run(program.Run{ID: "below", Number: 99, Source: source, Notebook: sentToKernel(t, n, folder)})
}

func sentToKernel(t *testing.T, n *notebook.Notebook, folder project) *program.Notebook {
	t.Helper()
	var entry map[string]any
	text, err := n.Bytes()
	if err != nil || json.Unmarshal(text, &entry) != nil {
		t.Fatal(err)
	}
	entry["folder"] = string(folder)
	return program.NotebookOf(entry)
}

func pastedNotebook(t *testing.T, name string) *notebook.Notebook {
	t.Helper()
	return readNotebook(t, "pkg/exercise/coin/_versions", name)
}

const usesAllParts = "%%\n_ = []sim.Node{new(Node), new(Wallet), new(Attacker)}"

func TestWhatALaterPartUses(t *testing.T) {
	sample.Slow(t)
	const (
		ledger, standIn = "func (l Ledger) Apply", "type Ledger struct{ coin.StandIn }"
		node, idle      = "func (n *Node) take", "type Node struct{ coin.Idle }"
		root            = "return leaves[0]"
	)
	type edit struct{ part, old, new string }
	kernel := openKernel(t)
	for _, c := range []struct {
		name        string
		edits       []edit
		note        string
		has, lacks  string
		gone, blank string
	}{
		{name: "finished parts", has: ledger + "|" + node, lacks: standIn + "|" + idle + "|func Serve"},
		{name: "a missing ledger", gone: partA, note: "20a-ledger.ipynb cannot be read in this folder", has: standIn + "|" + node, lacks: ledger},
		{name: "an untouched ledger", blank: partA, note: "20a-ledger.ipynb is not finished", has: standIn + "|" + node},
		{name: "an untouched node", blank: partB, note: "a node that does nothing", has: ledger + "|" + idle},
		{name: "a stub", edits: []edit{{partA, root, carry.Stub}}, note: "`Ledger.Root`, in code cell 5 of 20a, still contains", has: standIn, lacks: ledger},
		{name: "a stub that is not used", edits: []edit{{partA, "// Root returns", "func later() { " + carry.Stub + " }\n// " + carry.Stub}}, has: ledger},
		{name: "a deleted method", edits: []edit{{partA, ") Prove(", ") prove("}}, note: "does not declare `Ledger.Prove`", has: standIn},
		{name: "a syntax error", edits: []edit{{partA, root, "return leaves[0"}}, note: "does not compile. Code cell 5 of 20a, line", has: standIn},
		{name: "a type error", edits: []edit{{partA, root, "return leafs[0]"}}, note: "undefined: leafs", has: standIn + "|" + node},
		{name: "another signature", edits: []edit{{partA, "index int)", "index int, _ bool)"}}, note: "20a-ledger.ipynb does not compile", has: standIn + "|" + node},
		{name: "a forbidden import", edits: []edit{{partA, "// above", "import \"net\"\n// above"}, {partA, root, "_ = net.IPv4len\n" + root}}, note: `imports "net"`, has: standIn},
		{name: "a broken node", edits: []edit{{partB, "waiting++", "wating++"}}, note: "of 20b, line", has: ledger + "|" + idle},
		{name: "a broken experiment", edits: []edit{{partA, "stolen := block", "stolen := := block"}}, has: ledger},
		{name: "an import under another name", edits: []edit{{partA, "// above", "import lists \"slices\"\n// above"}, {partA, "slices.Chunk", "lists.Chunk"}}, has: "lists.Chunk"},
		{name: "a method that the node adds to the ledger", edits: []edit{{partB, "// admit", "func (Ledger) one() int { return 1 }\n// admit"}, {partB, "waiting++", "waiting += n.ledger.one()"}}, has: ledger + "|" + node},
		{
			name: "one name in all parts",
			edits: []edit{
				{partA, "// above", "func workOf(n int) int {\nif n > 0 { return workOf(n-1) }\nreturn struct{ workOf int }{workOf: n}.workOf }\n// above"},
				{partA, root, "return leaves[workOf(2)]"},
				{partB, "// admit", "const (\nworkOf = iota\nwallet\n)\n// admit"},
				{partB, "waiting++", "waiting += map[int]int{workOf: wallet}[workOf]"},
			},
			has: "workOf_20a(n-1)|{workOf: n}.workOf }|{workOf_20b: wallet_20b}|func workOf(headers",
		},
		{
			name:  "an embedded type with a name of the later part",
			edits: []edit{{partB, "type Node struct {", "type Watched struct{ seen int }\ntype Node struct {\nWatched"}, {partB, "waiting++", "waiting++; n.Watched.seen++"}},
			has:   "n.Watched_20b.seen",
		},
		{
			name:  "a ledger that is pasted anyway",
			edits: []edit{{partC, standIn, standIn + "\nfunc (Ledger) Root([]coin.Hash) coin.Hash { return `pasted` }"}},
			note:  "does not use 20a-ledger.ipynb", has: "`pasted`|" + node, lacks: ledger,
		},
		{
			name:  "a ledger that is pasted with its type",
			edits: []edit{{partC, "// Watched", standIn + "\nfunc (Ledger) Root([]coin.Hash) coin.Hash { return `pasted` }\n// Watched"}},
			note:  "does not use 20a-ledger.ipynb", has: "`pasted`|" + node, lacks: ledger,
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			p := solvedProject(t)
			for _, e := range c.edits {
				p.edit(t, e.part, e.old, e.new)
			}
			if c.blank != "" {
				p.write(t, c.blank, readNotebook(t, layout.Blank, c.blank))
			}
			if err := os.Remove(p.path(c.gone)); c.gone != "" && err != nil {
				t.Fatal(err)
			}
			out := runBelow(t, kernel, p.later(t, partC), "", usesAllParts)
			if notes := strings.Join(out.Notes, "\n"); len(out.Problems) > 0 || !strings.Contains(notes, c.note) || len(out.Notes) != min(len(c.note), 1) {
				t.Fatalf("want the note %q, but got %q and the problems %v", c.note, notes, out.Problems)
			}
			for text := range strings.SplitSeq(c.has, "|") {
				if !strings.Contains(string(out.File), text) {
					t.Errorf("the program lacks %q", text)
				}
			}
			for text := range strings.SplitSeq(c.lacks, "|") {
				if text != "" && strings.Contains(string(out.File), text) {
					t.Errorf("the program contains %q", text)
				}
			}
		})
	}

	t.Run("the kernel reads the folder", func(t *testing.T) {
		p := solvedProject(t)
		n := p.later(t, partC)
		p.edit(t, partA, root, root+" // edited")
		if out := runBelow(t, kernel, n, p, usesAllParts); !strings.Contains(string(out.File), "// edited") {
			t.Errorf("the program lacks the edit: %v %v", out.Notes, out.Problems)
		}
		out := runBelow(t, kernel, n, project(t.TempDir()), usesAllParts)
		if !strings.Contains(string(out.File), ledger) || !strings.Contains(fmt.Sprint(out.Notes), "uses the copy") {
			t.Errorf("on its own, the notebook does not use its copy: %v %v", out.Notes, out.Problems)
		}
	})
	t.Run("a pasted helper has a name of the later part", func(t *testing.T) {
		out := runBelow(t, kernel, pastedNotebook(t, "20c-helper-clash"), "", usesAllParts)
		if !strings.Contains(string(out.File), "workOf_20b(b)") || len(out.Notes) > 0 {
			t.Errorf("it has the notes %q and the problems %v", out.Notes, out.Problems)
		}
	})
	t.Run("the node's notebook has a pasted ledger", func(t *testing.T) {
		p := solvedProject(t)
		p.write(t, partB, pastedNotebook(t, "20b-stale-ledger"))
		out := runBelow(t, kernel, p.later(t, partC), "", usesAllParts)
		if code := string(out.File); strings.Count(code, ") Apply(") != 1 || !strings.Contains(code, "s, ok = l.Pay(s, p); !ok") || len(out.Notes) > 0 {
			t.Errorf("the ledger is not that of 20a: %q %v", out.Notes, out.Problems)
		}
	})
}

// Each notebook is graded beside an untouched ledger, which the grader must not read.
func TestTheGraderLeadsToTheLedger(t *testing.T) {
	sample.Slow(t)
	g, err := verdict.Open(t.Context(), rootOf(t), []*exercise.Exercise{fullnode.Exercise, wallet.Exercise})
	if err != nil {
		t.Fatal(err)
	}
	withLedger := func(old, replacement string) *notebook.Notebook {
		p := solvedProject(t)
		p.edit(t, partA, old, replacement)
		return p.later(t, partC)
	}
	ownMistake := solvedProject(t)
	ownMistake.edit(t, partC, "a.lead > 0", "a.lead >= 0")
	const mines = "Previous: job.Previous"
	for _, c := range sample.Of(t, []struct {
		name       string
		n          *notebook.Notebook
		full       bool
		note, hint string
	}{
		{"a mistake in 20a", withLedger(mines, "Previous: coin.Genesis"), false, "", "Open 20a-ledger.ipynb"},
		{"20a is fixed", withLedger(mines, mines), true, "", ""},
		{"a mistake in 20c", ownMistake.later(t, partC), false, "", ""},
		{"20a does not compile", withLedger(mines, "Previous: previous"), true, "20a-ledger.ipynb does not compile. Code cell 9 of 20a", ""},
		{"20a has another signature", withLedger("job coin.Job)", "job coin.Job, _ int)"), true, "20a-ledger.ipynb does not compile", ""},
		{"a stale pasted ledger", pastedNotebook(t, "20b-stale-ledger"), false, "", "the ledger that you have pasted"},
		{"a pasted helper", pastedNotebook(t, "20c-helper-clash"), true, "", ""},
	}) {
		t.Run(c.name, func(t *testing.T) {
			handedIn := project(t.TempDir())
			handedIn.write(t, partA, readNotebook(t, layout.Blank, partA))
			handedIn.write(t, "ann", c.n)
			reports, err := g.Grade(t.Context(), []collect.Submission{{Path: handedIn.path("ann")}})
			if err != nil {
				t.Fatal(err)
			}
			r := reports[0]
			if r.Error != "" || r.Full() != c.full || !strings.Contains(r.Note, c.note) || c.note == "" && r.Note != "" {
				t.Errorf("it has %d points, the error %q and the note %q", r.Score, r.Error, r.Note)
			}
			for _, check := range r.Checks {
				if !check.Passed && (!strings.Contains(check.Hint, c.hint) || c.hint == "" && strings.Contains(check.Hint, "stand-in")) {
					t.Errorf("%s has the hint %q", check.Name, check.Hint)
				}
			}
		})
	}
}
