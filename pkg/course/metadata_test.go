package course

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/exercise/coin/fullnode"
	"github.com/faultline-go/faultline/pkg/exercise/coin/wallet"
	"github.com/faultline-go/faultline/pkg/exercise/warmup"
	"github.com/faultline-go/faultline/pkg/internal/course/quiz"
	"github.com/faultline-go/faultline/pkg/internal/grading/collect"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
	"github.com/faultline-go/faultline/pkg/internal/source/layout"
	"github.com/faultline-go/faultline/pkg/internal/testkit/pytools"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/carry"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/lab/program"
)

// strip removes all IDs and metadata.
func strip(n *notebook.Notebook) *notebook.Notebook {
	n.Metadata = map[string]any{}
	for i, c := range n.Cells {
		c.ID, c.Metadata = fmt.Sprint(i), map[string]any{}
	}
	return n
}

// rearrange merges, splits or pastes one of the code cells, with JupyterLab's effects on the metadata.
func rearrange(n *notebook.Notebook, r *rand.Rand) {
	code := n.CodeCells()
	if len(code) < 2 {
		return
	}
	i := r.IntN(len(code) - 1)
	c, next := code[i], code[i+1]
	switch at := slices.Index(n.Cells, c); r.IntN(3) {
	case 0:
		c.Source += "\n\n" + next.Source
		if r.IntN(2) == 0 {
			c.Metadata = next.Metadata
		}
		n.Cells = slices.DeleteFunc(n.Cells, func(other *notebook.Cell) bool { return other == next })
	case 1:
		if above, below, ok := strings.Cut(c.Source, "\n}\n\n"); ok && !strings.Contains(above, "%%") {
			c.Source = above + "\n}"
			half := &notebook.Cell{Type: notebook.Code, ID: fmt.Sprint(r.Uint64()), Source: below, Metadata: maps.Clone(c.Metadata)}
			n.Cells = slices.Insert(n.Cells, at+1, half)
		}
	default:
		c.ID, c.Metadata = fmt.Sprint(r.Uint64()), map[string]any{}
	}
}

// mergeWithText merges a code cell with the Markdown above or below it, into a cell of either type.
func mergeWithText(n *notebook.Notebook, r *rand.Rand) {
	at := r.IntN(len(n.Cells) - 1)
	c, next := n.Cells[at], n.Cells[at+1]
	if c.Type == next.Type {
		return
	}
	c.Source += "\n\n" + next.Source
	if r.IntN(2) == 0 {
		c.Type, c.Metadata = next.Type, next.Metadata
	}
	if carry.Ledger.StandIn.MatchString(c.Source) || carry.Node.StandIn.MatchString(c.Source) {
		c.Type = notebook.Code // in Markdown, a stand-in counts as deleted
	}
	n.Cells = slices.Delete(n.Cells, at+1, at+2)
}

// splitInside splits a cell above one of its indented lines.
func splitInside(n *notebook.Notebook, c *notebook.Cell, r *rand.Rand) {
	pieces := strings.Split(c.Source, "\n\t")
	at := 1 + r.IntN(len(pieces)-1)
	c.Source = strings.Join(pieces[:at], "\n\t")
	half := &notebook.Cell{Type: notebook.Code, ID: "half", Source: "\t" + strings.Join(pieces[at:], "\n\t")}
	n.Cells = slices.Insert(n.Cells, slices.Index(n.Cells, c)+1, half)
}

func askedBy(e *exercise.Exercise) []string {
	names := slices.Clone(e.Roles)
	for _, f := range e.Functions {
		names = append(names, f.Name)
	}
	return names
}

// gradedLines returns the sorted lines of code that are judged once what does not parse has been replaced by stubs.
func gradedLines(t *testing.T, n *notebook.Notebook, e *exercise.Exercise, folder project) []string {
	t.Helper()
	names, sent := askedBy(e), sentToKernel(t, n, folder)
	if sent.Ungraded {
		t.Fatalf("%s is not taken for an exercise", e.Name)
	}
	var cells []*program.Cell
	for _, c := range program.NewStubs(sent.GradedFor(names...)).Cells {
		cells = append(cells, program.Read(c.Number, c.Source))
	}
	units, imports := program.Answer(cells, e.Package, names...)
	code, err := program.Submission(units, imports, e.Package)
	if err != nil {
		t.Fatal(err)
	}
	return slices.DeleteFunc(slices.Sorted(strings.Lines(string(code))), func(line string) bool {
		return line == "\n" || strings.HasPrefix(line, "//")
	})
}

func TestRearrangedCellsAreGradedAlike(t *testing.T) {
	folder := solvedProject(t)
	exercises := slices.DeleteFunc(slices.Clone(Exercises), quiz.Is)
	slices.Reverse(exercises) // the sample includes the project
	first := sample.Seed(t)
	for i := range sample.Size(128) {
		e, r := exercises[i%len(exercises)], rand.New(rand.NewPCG(first, uint64(i)))
		n := readNotebook(t, "solutions", e.Name)
		answers := slices.DeleteFunc(n.CodeCells(), func(c *notebook.Cell) bool { return !strings.Contains(c.Source, "\t// BEGIN SOLUTION") })
		broken := answers[r.IntN(len(answers))]
		isSplit := r.IntN(4) == 0
		if !isSplit {
			broken.Source = strings.Replace(broken.Source, "\t// BEGIN SOLUTION", "\tx := := 1", 1)
		}
		want := gradedLines(t, n, e, folder)
		if isSplit {
			splitInside(n, broken, r)
		} else {
			for range 12 {
				rearrange(n, r)
			}
			for range 6 {
				mergeWithText(n, r)
			}
		}
		if r.IntN(2) == 0 {
			strip(n)
		}
		if got := gradedLines(t, n, e, folder); !slices.Equal(got, want) {
			t.Errorf("case %d: %s has %d lines instead of %d", i, e.Name, len(got), len(want))
		}
	}
}

// Without metadata and under another name, each exercise is recognised, and so is each cell with a graded answer.
func TestTheTextSaysWhatTheMetadataSays(t *testing.T) {
	folder := project(t.TempDir())
	for _, e := range Exercises {
		folder.write(t, "mine", strip(readNotebook(t, layout.Blank, e.Name)))
		if got, err := collect.Identify(folder.path("mine"), Exercises); got != e {
			t.Errorf("%s is not recognised: %v", e.Name, err)
		}
		if quiz.Is(e) {
			continue
		}
		n := strip(readNotebook(t, "solutions", e.Name))
		for _, c := range sentToKernel(t, n, "").GradedFor(askedBy(e)...) {
			if strings.Contains(c.Note, " graded ") {
				t.Errorf("%s: an intact cell is repaired: %s", e.Name, c.Note)
			}
			isAnswer := strings.Contains(c.Source, "BEGIN SOLUTION") && !strings.Contains(c.Source, "func successRate")
			if isAnswer && !c.Solution {
				t.Errorf("%s: this is not taken for an answer: %.80s", e.Name, c.Source)
			}
		}
	}
}

func TestPastedPartsAreFoundWithoutMetadata(t *testing.T) {
	n := pastedNotebook(t, "20c-helper-clash")
	instruction := "# 20c · A wallet\n\nCopy your ledger's methods and their helpers from [20a](20a-ledger.ipynb) to the end of the next cell."
	n.Cells = slices.Insert(n.Cells, 0, &notebook.Cell{Type: notebook.Markdown, ID: "bring", Source: instruction})
	want := gradedLines(t, n, wallet.Exercise, "")
	if got := gradedLines(t, strip(n), wallet.Exercise, ""); !slices.Equal(got, want) {
		t.Errorf("other code is graded, with %d lines instead of %d", len(got), len(want))
	}
	if _, hint := program.WithStandIn(sentToKernel(t, n, "").GradedFor(askedBy(wallet.Exercise)...)); hint == "" {
		t.Error("no hint leads to the pasted ledger")
	}
}

func TestABlankPartIsNotCopied(t *testing.T) {
	for _, p := range []carry.Part{carry.Ledger, carry.Node} {
		if copied := (&carry.Copy{From: p.File}); copied.Refresh(filepath.Join(rootOf(t), layout.Blank)) {
			t.Errorf("the blank %s counts as begun", p.File)
		}
	}
}

// projectWithHelper returns a solved project whose node calls a method that the stand-in lacks.
func projectWithHelper(t *testing.T) project {
	p := solvedProject(t)
	p.edit(t, partA, "// above", "func (l Ledger) SameSender(a, b coin.Payment) bool { return a.From == b.From }\n\n// above")
	p.edit(t, partB, "other.From == p.From", "n.ledger.SameSender(other, p)")
	return p
}

func TestACellSaysThatACopyIsGone(t *testing.T) {
	sample.Slow(t)
	kernel, p := openKernel(t), projectWithHelper(t)
	for _, c := range []struct{ part, source, gone string }{
		{partB, "%%\n_ = fullnode.Check(new(Node))", partA},
		{partB, "%%\nnew(Node).admit(nil, coin.Payment{})", partA},
		{partC, usesAllParts, partB},
	} {
		n := strip(p.later(t, c.part))
		out := runBelow(t, kernel, n, "", c.source)
		if said := fmt.Sprint(out.Problems, out.Notes); out.File != nil || !strings.Contains(said, c.gone+".ipynb, and press Verdict") || strings.Contains(said, "SameSender") {
			t.Errorf("%q says %s", c.source, said)
		}
		out = runBelow(t, kernel, n, p, c.source)
		if !strings.Contains(string(out.File), ") SameSender(") || len(out.Notes) > 0 {
			t.Errorf("beside the earlier parts, %q says %v %v", c.source, out.Problems, out.Notes)
		}
	}
}

func TestGradesSurviveNotebookTools(t *testing.T) {
	t.Setenv("PATH", filepath.Dir(pytools.Path(t, "nb-clean"))+string(os.PathListSeparator)+os.Getenv("PATH"))
	g, err := verdict.Open(t.Context(), rootOf(t), []*exercise.Exercise{quiz.Practice, warmup.Exercise, fullnode.Exercise})
	if err != nil {
		t.Fatal(err)
	}
	p := projectWithHelper(t)
	p.write(t, "unused", readNotebook(t, "solutions", warmup.Exercise.Name))
	p.edit(t, "unused", "env.CancelTimer(", "unused := 1\nenv.CancelTimer(")
	answered := readNotebook(t, layout.Blank, quiz.Practice.Name)
	quiz.PracticeQuiz().Solve(answered)
	examiner := verdict.Grader{Exercises: []*exercise.Exercise{quiz.Graded}, Secret: "four quite random words"}
	z := quiz.GradedQuiz(examiner.Secret, quiz.Student{ID: "17", Name: "Zoë Berg", Email: "zoe@example.org"})
	graded, err := z.Notebook()
	if err != nil {
		t.Fatal(err)
	}
	z.Solve(graded)
	const convert = "jupytext -q --to md *.ipynb && rm *.ipynb && jupytext -q --to ipynb *.md"
	for _, script := range []string{"nb-clean clean *.ipynb", "nbstripout *.ipynb", convert, "nb-clean clean *.ipynb && " + convert} {
		handedIn := project(t.TempDir())
		var submissions []collect.Submission
		for i, n := range []*notebook.Notebook{p.later(t, "unused"), answered, p.later(t, partB), readNotebook(t, layout.Blank, warmup.Exercise.Name)} {
			handedIn.write(t, fmt.Sprint(i), n)
			submissions = append(submissions, collect.Submission{Path: handedIn.path(fmt.Sprint(i))})
		}
		handedIn.write(t, "graded", graded)
		cmd := exec.Command("sh", "-c", script)
		cmd.Dir = string(handedIn)
		if out, err := cmd.CombinedOutput(); err != nil {
			t.Fatalf("%s: %v\n%s", script, err, out)
		}
		marked, err := examiner.Grade(t.Context(), []collect.Submission{{Path: handedIn.path("graded")}})
		if r := marked[0]; err != nil || !r.Full() || *r.Quiz.Student != *z.Student {
			t.Errorf("after %s, the graded quiz has %d points: %s %v", script, r.Score, r.Error, err)
		}
		reports, err := g.Grade(t.Context(), submissions)
		if err != nil {
			t.Fatal(err)
		}
		node := reports[2]
		isRight := node.Full()
		if strings.HasPrefix(script, "nb-clean") {
			isRight = !node.Judged() && strings.Contains(node.Error, partA+".ipynb, and press Verdict")
		}
		for i, ok := range []bool{reports[0].Score == 70, reports[1].Full(), isRight, reports[3].Untouched} {
			if r := reports[i]; !ok {
				t.Errorf("after %s, notebook %d has %d points: %s %s", script, i, r.Score, r.Error, r.Note)
			}
		}
	}
}
