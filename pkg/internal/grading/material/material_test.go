package material

import (
	"bytes"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/added"
	"github.com/faultline-go/faultline/pkg/internal/grading/collect"
	"github.com/faultline-go/faultline/pkg/internal/grading/sandbox"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

func TestMain(m *testing.M) {
	if len(os.Args) > 1 && os.Args[1] == sandbox.HelperVerb {
		os.Exit(sandbox.Helper(os.Args[2:], nil))
	}
	os.Exit(m.Run())
}

const (
	ring   = "_versions/02b-ring-election.ipynb"
	commit = "../folder/sample/exercises/07x-two-phase-commit.ipynb"
)

var root, _ = filepath.Abs("../../../..")

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// edit replaces the first occurrence of each old text with the new one that follows it.
func edit(t *testing.T, n *notebook.Notebook, pairs ...string) *notebook.Notebook {
	t.Helper()
	for pair := range slices.Chunk(pairs, 2) {
		i := slices.IndexFunc(n.Cells, func(c *notebook.Cell) bool { return strings.Contains(c.Source, pair[0]) })
		if i < 0 {
			t.Fatalf("no cell has %q", pair[0])
		}
		n.Cells[i].Source = strings.Replace(n.Cells[i].Source, pair[0], pair[1], 1)
	}
	return n
}

func read(t *testing.T, path string, edits ...string) *notebook.Notebook {
	t.Helper()
	n, err := notebook.Read(path)
	must(t, err)
	return edit(t, n, edits...)
}

func save(t *testing.T, n *notebook.Notebook, path string) {
	t.Helper()
	must(t, os.MkdirAll(filepath.Dir(path), 0o755))
	must(t, n.Write(path))
}

// classWith returns a class's folder with an edited copy of an exercise.
func classWith(t *testing.T, path string, edits ...string) string {
	dir := t.TempDir()
	save(t, read(t, path, edits...), filepath.Join(dir, Exercises, filepath.Base(path)))
	return dir
}

// mistake is an edit of a notebook, and the place that the error must name.
type mistake struct{ name, path, old, new, place string }

func (m mistake) expect(t *testing.T, problem error) {
	t.Helper()
	if t.Log(problem); problem == nil || !strings.Contains(problem.Error(), filepath.Base(m.path)) || !strings.Contains(strings.ToLower(problem.Error()), m.place) {
		t.Errorf("%s: got %v, want an error at %s", m.name, problem, m.place)
	}
}

func TestMistakesInTheTextAreLocated(t *testing.T) {
	for _, m := range []mistake{
		{"syntax", ring, "n.me = m", "n.me = = m", "cell 3, line 5 "},
		{"syntax in a check", ring, "Points: 60,", "Points: 60", "cell 5, line 3 "},
		{"no end", ring, "// END SOLUTION", "", "cell 3, line 2 "},
		{"misspelt marker", ring, "// BEGIN SOLUTION", "// BEGIN SOLUTON", "cell 3, line 2 "},
		{"marker after code", ring, "me Begin", "me Begin // SOLUTION", "cell 2, line 10 "},
		{"no end in text", ring, "descend.\nEND SOLUTION", "descend.", "cell 7, line 3 "},
		{"hidden tests", ring, "\tknow :=", "// BEGIN HIDDEN TESTS\nknow :=", "cell 4, line 8 "},
		{"computed points", ring, "Points: 60", "Points: most", "cell 5, line 3 "},
		{"no points", ring, "Points: 60,", "", "cell 5, line 2 "},
		{"same name", ring, `"everybody"`, `"winner"`, "cell 6, line 2 "},
		{"nothing asked", ring, "Try(new(Node))", "Try()", "cell 5, line 7 "},
		{"unknown node", ring, "Try(new(Node))", "Try(new(Nod))", "cell 5, line 7 "},
		{"not last", ring, "Try(new(Node)))", "Try(new(Node)))\nprintln()", "cell 5, line 2 "},
		{"declared twice", ring, "func elect", "type Vote int\nfunc elect", "cell 4, line 1 "},
		{"hidden helper", ring, "n.me = m", "_ = elect", "cell 3, line 5 "},
		{"direct call", commit, "task.Call(t, Decide, votes)", "Decide(votes)", "cell 5, line 10 "},
		{"solution in a check", commit, "Try(Decide)", "Try(new(Participant))", "cell 4, line 2 "},
		{"two arguments", commit, "votes []Vote)", "votes []Vote, n int)", "cell 4, line 1 "},
	} {
		m.expect(t, Read(classWith(t, m.path, m.old, m.new), nil).Own[0].Problem)
	}
}

func TestMistakesThatShowWhenRunAreLocated(t *testing.T) {
	sample.Slow(t)
	mistakes := []mistake{
		{"check does not compile", ring, "elect(t, 5)", "elect(t, five)", "cell 6, line 5 "},
		{"wrong solution", ring, "m.Rank != n.me.Rank", "false", "cell 6, line 2 "},
		{"solution does not compile", ring, "n.me = m", "n.mine = m", "cell [3], line 5"},
		{"stub passes", ring, "elect(t, 1)", "elect(t, 0)", "cell 5, line 2 "},
		{"lower-case field", commit, "type Vote struct{ Yes bool }", "type Vote struct{ Yes bool; from int }", "cell 2, line 5 "},
		{"check panics", ring, "[:5]", "[:5+100*need]", "cell 4, line 2 "},
	}
	for _, m := range sample.One(t, mistakes) {
		class := Read(classWith(t, m.path, m.old, m.new), nil)
		class.Prepare(t.Context(), root, Settings{}, io.Discard)
		m.expect(t, class.Own[0].Problem)
	}
}

func TestNothingGeneratedHasTheSolution(t *testing.T) {
	const secret = "Confidential"
	n := read(t, ring,
		"n.me = m", "n.me = m\n"+secret+"()",
		"\tme Begin\n}", "\tme Begin\n\t//begin solution\n\t"+secret+" int\r\n\t/* End Solution */\n}\n// BEGIN SOLUTION\nfunc "+secret+"() {}\n// END SOLUTION",
		"Fifteen", "![](attachment:answer.png) "+secret)
	n.Metadata["widgets"] = secret
	for _, c := range n.Cells {
		c.Metadata["recording"] = secret
		c.Outputs = []*notebook.Output{{Type: notebook.Stream, Name: "stdout", Text: secret}}
	}
	n.Cells[6].Extra = map[string]any{"attachments": map[string]any{"answer.png": map[string]any{"image/png": secret}}}
	dir := t.TempDir()
	save(t, n, filepath.Join(dir, Exercises, filepath.Base(ring)))
	own := Read(dir, nil).Own[0]
	must(t, own.Problem)
	blank, err := own.definition.Blank.Bytes()
	must(t, err)
	for _, data := range [][]byte{blank, own.definition.Files[added.TypesFile], own.definition.Files[added.ChecksFile]} {
		if bytes.Contains(data, []byte(secret)) || bytes.Contains(data, []byte("n.me.Next")) || !bytes.Contains(data, []byte("Elected")) {
			t.Errorf("students would get:\n%s", data)
		}
	}
}

func TestSubmissionsAreNeverDefinitions(t *testing.T) {
	name := filepath.Join(Exercises, filepath.Base(ring))
	for _, link := range []string{"", name, Exercises} {
		dir := t.TempDir()
		save(t, read(t, ring), filepath.Join(dir, submissions, name))
		if link != "" {
			must(t, os.MkdirAll(filepath.Dir(filepath.Join(dir, link)), 0o755))
			must(t, os.Symlink(filepath.Join(dir, submissions, link), filepath.Join(dir, link)))
		}
		if own := Read(dir, nil).Own; slices.ContainsFunc(own, func(o *Own) bool { return o.Problem == nil }) {
			t.Errorf("with the link %q, a student's file defines an exercise", link)
		}
	}
}

func TestNumbersAreNotShared(t *testing.T) {
	dir := classWith(t, ring)
	if m := Read(dir, []*exercise.Exercise{{Name: "02b-ours"}}); m.Own != nil || len(m.Ignored) != 1 {
		t.Errorf("with the number of one of ours: %+v", m)
	}
	save(t, read(t, ring), filepath.Join(dir, Exercises, "02b-old.ipynb"))
	if m := Read(dir, nil); len(m.Own) != 1 || m.Own[0].Problem == nil {
		t.Errorf("one of two notebooks with the same number was chosen: %+v", m)
	}
}

func TestStage(t *testing.T) {
	lesson := func(text string) *notebook.Notebook {
		return &notebook.Notebook{Cells: []*notebook.Cell{{Type: notebook.Markdown, Source: text}}}
	}
	base, dir := t.TempDir(), classWith(t, ring)
	if course, _, _ := Read(t.TempDir(), nil).Stage(base, t.TempDir()); course != base {
		t.Errorf("a class that adds nothing gets a copy of the course")
	}
	save(t, lesson("ours"), base+"/notebooks/01-kept.ipynb")
	save(t, lesson("ours"), base+"/notebooks/02-replaced.ipynb")
	save(t, lesson("mine"), dir+"/lessons/02-replaced.ipynb")
	save(t, lesson("[a](../lessons/01-kept.ipynb)"), dir+"/lessons/21-rings.ipynb")
	save(t, lesson(strings.ReplaceAll(read(t, ring).Cells[2].Source, "SOLUTION", "")), dir+"/lessons/22-solved.ipynb")
	course, notes, err := Read(dir, nil).Stage(base, t.TempDir())
	must(t, err)
	var texts []string
	must(t, eachFile(course, func(name string) error {
		texts = append(texts, read(t, filepath.Join(course, name)).Cells[0].Source)
		return nil
	}))
	if !slices.Equal(texts, []string{"ours", "mine", "[a](../notebooks/01-kept.ipynb)"}) || len(notes) != 1 {
		t.Errorf("the course has %q, with the notes %q", texts, notes)
	}
}

func TestACardBlamesNoPlaceholderOfALaterStep(t *testing.T) {
	sample.Slow(t)
	const load = "func (a *Adder) load() {\n// BEGIN SOLUTION\n// END SOLUTION\n}"
	n := read(t, sum, "a.base = 6", "a.base = 6; a.load()")
	check := *n.Cells[4]
	check.ID, check.Source = "again", strings.Replace(check.Source, `"total"`, `"again"`, 1)
	n.Cells = append(n.Cells, &notebook.Cell{Type: notebook.Code, Source: load}, &check)
	dir := t.TempDir()
	save(t, n, filepath.Join(dir, Exercises, filepath.Base(sum)))
	class := Read(dir, nil)
	class.Prepare(t.Context(), root, Settings{}, io.Discard)
	must(t, class.Own[0].Problem)
	path := filepath.Join(t.TempDir(), "answer.ipynb")
	const stub = `panic("not implemented")`
	save(t, edit(t, class.Own[0].definition.Blank, stub, "env.Output(Total{m.N})", stub, ""), path)
	grader, err := verdict.Open(t.Context(), root, class.With(nil))
	must(t, err)
	reports, err := grader.Grade(t.Context(), []collect.Submission{{Path: path}})
	must(t, err)
	for i, c := range reports[0].Checks {
		if c.Passed || strings.Contains(c.Message, "load") != (i == 1) {
			t.Errorf("the card of %s says: %s", c.Name, c.Message)
		}
	}
}

func TestWrongAnswersEarnTheirShare(t *testing.T) {
	sample.Slow(t)
	cases := []struct {
		path  string
		score int
		edits []string
	}{
		{ring, 60, []string{"m.Rank != n.me.Rank", "false"}},
		{ring, 0, []string{"m.Rank > n.me.Rank", "m.Rank < n.me.Rank"}},
		{commit, 50, []string{"\tenv.Disk().Sync()", ""}},
		{commit, 50, []string{"case Prepare:", "case Prepare:\nenv.Send(from, Vote{p.work.Amount != 0})"}},
		{commit, 50, []string{"p.work.Amount != 0", "true"}},
		{commit, 80, []string{"!slices.Contains(votes, Vote{Yes: false})", "votes[0].Yes"}},
	}
	for _, c := range sample.One(t, cases) {
		class := Read(classWith(t, c.path), nil)
		class.Prepare(t.Context(), root, Settings{}, io.Discard)
		must(t, class.Own[0].Problem)
		path := filepath.Join(t.TempDir(), "answer.ipynb")
		save(t, edit(t, class.Own[0].definition.Solved, c.edits...), path)
		grader, err := verdict.Open(t.Context(), root, class.With(nil))
		must(t, err)
		grader.Draw, grader.Debug = true, true
		reports, err := grader.Grade(t.Context(), []collect.Submission{{Path: path}})
		must(t, err)
		if r := reports[0]; r.Score != c.score || r.Error+r.Note != "" {
			t.Errorf("%q earns %d points, want %d: %s%s", c.edits, r.Score, c.score, r.Error, r.Note)
		}
	}
}
