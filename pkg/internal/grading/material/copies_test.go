package material

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/course/added"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

func codeCell(source string) *notebook.Cell {
	return &notebook.Cell{Type: notebook.Code, ID: "extra", Source: source}
}

func textCell(source string) *notebook.Cell {
	return &notebook.Cell{Type: notebook.Markdown, ID: "extra", Source: source}
}

// classWithCell returns a class's folder in which an exercise has one more cell at its end.
func classWithCell(t *testing.T, path string, c *notebook.Cell) string {
	n, dir := read(t, path), t.TempDir()
	n.Cells = append(n.Cells, c)
	save(t, n, filepath.Join(dir, Exercises, filepath.Base(path)))
	return dir
}

// ringSolution returns the solved cell of the ring without its markers.
func ringSolution(t *testing.T) string {
	return strings.NewReplacer("\t// BEGIN SOLUTION\n", "", "\t// END SOLUTION\n", "").Replace(read(t, ring).Cells[2].Source)
}

func commentedOut(code string) string { return "// " + strings.ReplaceAll(code, "\n", "\n// ") }

func TestACopyInTheExercisesOwnNotebookIsNamed(t *testing.T) {
	solution := ringSolution(t)
	variant := strings.NewReplacer("*Node", "*Sloppy", "m.Rank > n.me.Rank", "true").Replace(solution)
	const inRing = "cell 8, line "
	for name, c := range map[string]struct{ dir, place string }{
		"wrong variant":      {classWithCell(t, ring, codeCell("type Sloppy struct{ Node }\n"+variant)), inRing + "3 "},
		"commented out":      {classWithCell(t, ring, codeCell(commentedOut(solution))), inRing + "2 "},
		"folded":             {classWithCell(t, ring, textCell("<details><summary>Spoiler</summary>\n\n```go\n"+solution+"\n```\n</details>")), inRing + "5 "},
		"in the answer cell": {classWith(t, ring, "// END SOLUTION\n}", "// END SOLUTION\n}\n"+commentedOut(variant)), "cell 3, line 22 "},
		"one line":           {classWithCell(t, commit, codeCell("func hasty(votes []Vote) bool { return slices.Contains(votes, Vote{Yes: false}) }")), "hasty"},
		"the signature":      {classWithCell(t, ring, codeCell("func (n *Node) look(env sim.Env, message any) {\nswitch m := message.(type) {\ncase Vote:\nenv.Send(n.me.Next, m)\n}\n}")), ""},
	} {
		notices := Read(c.dir, nil).Notices(nil).String()
		isNamed := strings.Contains(notices, "repeats most of the solution")
		if isNamed != (c.place != "") || !strings.Contains(notices, c.place) {
			t.Errorf("%s: the notices are: %s", name, notices)
		}
	}
}

func TestACopyInTheExerciseDoesNotExcuseOneInALesson(t *testing.T) {
	solution := ringSolution(t)
	dir := classWithCell(t, ring, codeCell("type Sloppy struct{ Node }\n"+strings.Replace(solution, "*Node", "*Sloppy", 1)))
	save(t, &notebook.Notebook{Cells: []*notebook.Cell{codeCell(solution)}}, dir+"/lessons/21-rings.ipynb")
	course, notes, err := Read(dir, nil).Stage(t.TempDir(), t.TempDir())
	must(t, err)
	if exists(course, "notebooks/21-rings.ipynb") || !strings.Contains(fmt.Sprint(notes), "lines of the solution of 02b") {
		t.Errorf("the lesson is handed out, with the notes %q", notes)
	}
}

func TestProseInACodeCellIsOfferedForMarking(t *testing.T) {
	const (
		prose = "Each vote can't pass a higher rank, so there are n(n+1)/2 of them."
		given = "// The ranks of all processes differ."
	)
	dir := classWith(t, ring, "func (n *Node) Receive", given+"\n\nfunc (n *Node) Receive")
	answerIn := func(code, text string, more ...*notebook.Cell) added.WrittenAnswer {
		d := Read(dir, nil).Own[0].definition
		n := notebook.Notebook{Metadata: d.Blank.Metadata}
		n.Cells = append([]*notebook.Cell{
			{Type: notebook.Code, ID: "receive", Source: code},
			{Type: notebook.Markdown, ID: "cost", Source: strings.Replace(d.Blank.Cells[len(d.Blank.Cells)-1].Source, "*Write your answer here.*", text, 1)},
		}, more...)
		return d.WrittenAnswer(&n)
	}
	solution := ringSolution(t)
	inside := func(comment string) string {
		return strings.Replace(solution, "\tcase Vote:", comment+"\n\tcase Vote:", 1)
	}
	for name, found := range map[string]added.WrittenAnswer{
		"a new cell":      answerIn(solution, "", codeCell(prose)),
		"below %%":        answerIn(solution, "", codeCell("%%\n"+prose)),
		"below the code":  answerIn(solution+"\n\n// "+prose, ""),
		"above the code":  answerIn(given+"\r\n// "+prose+"\r\n\r\n"+solution, ""),
		"a block comment": answerIn(solution+"\n/*\n"+prose+"\n*/", ""),
		"with a label":    answerIn(inside("\t// Answer: "+prose), ""),
	} {
		if !strings.Contains(found.Text, prose) || strings.Contains(found.Text, given) || strings.Contains(found.Text, "env.Send") {
			t.Errorf("%s: the answer is %q", name, found.Text)
		}
	}
	for name, missing := range map[string]added.WrittenAnswer{
		"a given comment":    answerIn(given+"\n\n"+solution, ""),
		"a doc comment":      answerIn("// Receive passes on the higher ranks.\n"+solution, ""),
		"inside a function":  answerIn(inside("\t// Only a higher rank goes on.\n"), ""),
		"after a statement":  answerIn(strings.Replace(solution, "n.me = m", "n.me = m // This is needed later.\n", 1), ""),
		"a heading":          answerIn(solution+"\n\n// Helper functions\n\nfunc f() {}", ""),
		"code commented out": answerIn(solution+"\n\n"+commentedOut(solution), ""),
		"a syntax error":     answerIn(solution, "", codeCell("for i := range 5 {\n\tfmt.Println(i)")),
		"a command":          answerIn(solution, "", codeCell("!ls -l")),
	} {
		if missing.Text != "" {
			t.Errorf("%s: the answer is %q", name, missing.Text)
		}
	}
	marked, more := answerIn(solution, "Fifteen."), answerIn(solution+"\n\n// "+prose, "Fifteen.", codeCell(prose))
	if more.Tag != marked.Tag || !strings.Contains(more.Text, prose) {
		t.Errorf("prose beside the answer %+v gives %+v, but must be shown without voiding the mark", marked, more)
	}
}
