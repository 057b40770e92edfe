//go:build browser

package labtest

import (
	"encoding/json"
	"net/http"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// solvedAt returns an exercise's solution as a release has it.
func solvedAt(t *testing.T, release, name string) *notebook.Notebook {
	t.Helper()
	data, err := exec.Command("git", "show", release+":solutions/"+name).Output()
	if err != nil {
		t.Skip("this copy does not have the history")
	}
	n, err := notebook.Parse(data)
	if err != nil {
		t.Fatal(err)
	}
	return n
}

// edited returns a notebook's file after each old text of the pairs has been replaced.
func edited(t *testing.T, n *notebook.Notebook, pairs ...string) []byte {
	t.Helper()
	n.ClearOutputs()
	for pair := range slices.Chunk(pairs, 2) {
		i := slices.IndexFunc(n.CodeCells(), func(c *notebook.Cell) bool { return strings.Contains(c.Source, pair[0]) })
		if i < 0 {
			t.Fatalf("the notebook lacks %q", pair[0])
		}
		c := n.CodeCells()[i]
		c.Source = strings.Replace(c.Source, pair[0], pair[1], 1)
	}
	data, err := n.Bytes()
	if err != nil {
		t.Fatal(err)
	}
	return data
}

// A student has solved an exercise with fields and functions of their own, and gets its new version.
func TestAnUpdateKeepsEditsOfProvidedCode(t *testing.T) {
	sample.Slow(t)
	const (
		client   = "type Client struct {\n"
		transmit = "transmit(env sim.Env) {\n"
		proposer = "type Proposer struct {\n"
		receive  = "func (p *Proposer) Receive(env sim.Env, from sim.ID, message any) {\n"
		try      = "try(env sim.Env) {\n"
		kept     = "is up to date, and still has your answers, and the fields, functions and cells that you added"
	)
	counting := []string{client, "func count(n *int) { *n++ }\n\n" + client + "\tsent int\n", transmit, transmit + "\tcount(&c.sent)\n"}
	site := publishWithoutGo(t)
	// Today's copy records its provided code, which the teacher then corrects.
	today := solvedAt(t, "HEAD", "03a-exactly-once.ipynb")
	published, err := notebook.Read(filepath.Join(site.dir, "files/exercises/03a-exactly-once.ipynb"))
	if err != nil {
		t.Fatal(err)
	}
	today.Metadata = published.Metadata
	site.edit("files/exercises/03a-exactly-once.ipynb", `type Client struct {\n`, `type Client struct {\n\tcorrected bool\n`)
	site.edit("files/exercises/03a-exactly-once.ipynb", `c.settle(env, m)`, `c.settle(env, m) // corrected`)
	site.release()

	lab := site.browser()
	lab.arrive(clockExercise)
	for _, c := range []struct {
		name, exercise string
		mine           *notebook.Notebook
		edits          []string
		says, arrives  string
	}{
		{"today", "03a-exactly-once.ipynb", today, counting, kept, "corrected bool"},
		{"b5dc9634", "03a-exactly-once.ipynb", solvedAt(t, "b5dc9634", "03a-exactly-once.ipynb"), counting, kept, "// corrected"},
		{"d25d40fa", "09a-paxos.ipynb", solvedAt(t, "d25d40fa", "09a-paxos.ipynb"), []string{
			proposer, proposer + "\ttries map[bool]int\n",
			receive, receive + "\tif p.tries == nil {\n\t\tp.tries = map[bool]int{}\n\t}\n",
			try, try + "\tp.tries[true]++\n",
		}, kept, "if !p.begun {"},
		{"a conflict", "03a-exactly-once.ipynb", solvedAt(t, "b5dc9634", "03a-exactly-once.ipynb"), []string{
			"c.settle(env, m)", "(*Client).settle(c, env, m)",
		}, "up to date except for Client.Receive", "corrected bool"},
	} {
		t.Run(c.name, func(t *testing.T) {
			lab, path := lab.In(t), "exercises/"+c.exercise
			lab.turnTo(clockExercise)
			lab.putNotebook(path, edited(t, c.mine, c.edits...))
			page := lab.turnTo(path)
			lab.fileMenu("faultline:latest")
			page.shows(c.arrives) // perhaps only in the metadata
			lab.notice(c.says)
			lab.until(time.Minute, "see more than the first cell", script(`panel.content.widgets[1].node.checkVisibility()`))
			page.Screenshot("update-" + c.name)
			merged, err := notebook.Parse(lab.saved(path))
			if err != nil || !slices.ContainsFunc(merged.Cells, func(cell *notebook.Cell) bool { return strings.Contains(cell.Source, c.arrives) }) {
				t.Errorf("no cell has %q (%v)", c.arrives, err)
			}
			expectFullMarks(t, c.exercise, lab.saved(path))
		})
	}
}

// expectFullMarks grades a notebook with the faultline command.
func expectFullMarks(t *testing.T, name string, content []byte) {
	t.Helper()
	path := filepath.Join(t.TempDir(), name)
	if err := os.WriteFile(path, content, 0o644); err != nil {
		t.Fatal(err)
	}
	grade := exec.CommandContext(t.Context(), "go", "run", ".", "grade", "--json", path)
	grade.Dir = root
	out, err := grade.Output()
	var reports []struct{ Score int }
	if json.Unmarshal(out, &reports) != nil || len(reports) != 1 || reports[0].Score != 100 {
		t.Errorf("the grader says (%v): %s", err, out)
	}
}

func TestAnExercisesPictureIsFound(t *testing.T) {
	sample.Slow(t)
	site := publishWithoutGo(t)
	site.setIntercept(func(_ http.ResponseWriter, r *http.Request) bool {
		if _, err := os.Stat(filepath.Join(site.dir, strings.TrimPrefix(r.URL.Path, coursePath))); err != nil && path.Ext(r.URL.Path) == ".svg" {
			t.Errorf("the page asks for %s, which the site does not have", r.URL.Path)
		}
		return false
	})
	lab := site.browser()
	lab.arrive(clockExercise)
	lab.until(time.Minute, "see the picture", `(img => img.naturalWidth > 0 && !img.src.endsWith(".svg"))(document.querySelector(".jp-MarkdownCell img"))`)
}
