//go:build browser

package labtest

import (
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

// putCleaned stores a committed notebook under another name, with no metadata but the kernel's.
func (l *Lab) putCleaned(from, to string) {
	l.t.Helper()
	n := committed(l.t, from)
	delete(n.Metadata, "faultline")
	for _, c := range n.Cells {
		c.Metadata = map[string]any{}
	}
	data, err := n.Bytes()
	if err != nil {
		l.t.Fatal(err)
	}
	l.putNotebook(to, data)
}

// A student has cleaned and renamed 20c, and merges cells after 20b has left the folder.
func TestACleanedExerciseKeepsItsButtonsAndParts(t *testing.T) {
	sample.Slow(t)
	const mine, quizFile = "exercises/mine.ipynb", "exercises/questions.ipynb"
	lab := Start(t, "go.mod", clockExercise, "solutions/20c-wallet.ipynb") // Start over makes the blank from it
	lab.Open(clockExercise)
	lab.putCleaned("solutions/20a-ledger.ipynb", ledgerFile)
	lab.putCleaned("solutions/20b-full-node.ipynb", nodeFile)
	lab.putCleaned("solutions/20c-wallet.ipynb", mine)
	lab.putCleaned("exercises/00a-quiz.ipynb", quizFile)
	page := lab.Open(mine)
	page.shows("func (n *Node) admit")
	awaited[bool](lab, "delete 20b", `jupyterapp.serviceManager.contents.delete("`+nodeFile+`").then(() => true)`)

	page.act(page.find("type Ledger"), "merge-cell-below")
	race := page.find("finale.Race")
	page.Run(race)
	lab.until(time.Minute, "see the race", inCell(race, ".faultline-scene"))
	page.act(page.find(`"pay"))`), "merge-cell-above")
	page.expect("an answer in its check's cell", page.find(") pay("), "this step passed")

	page.Press("Hint")
	page.Says(time.Minute, "20c")
	page.Press("Verdict")
	page.Says(5*time.Minute, "all 100 points")
	if !strings.Contains(string(lab.saved(mine)), "func (n *Node) admit") {
		t.Error("the saved notebook has lost the node")
	}
	page.Press("Start over")
	lab.answer("Start over")
	page.Says(time.Minute, "was reset")

	awaited[bool](lab, "open the quiz", `jupyterapp.commands.execute("docmanager:open", {path: "`+quizFile+`"}).then(() => true)`)
	lab.until(time.Minute, "read the options", `document.body.innerText.includes("Its clocks disagree")`)
}
