//go:build browser

package vscode

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/hands"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

const (
	markup      = `<img src=x onerror=alert(1)>`
	declaration = "func square(n int) int { return n * n }"
	sliderCell  = `%%
n := nb.Slider("side ` + markup + `", 1, 9, 3)
if n == 1 { panic("too small") }
fmt.Println("the area is", square(n), "` + markup + `")
nb.Markdown(fmt.Sprint("**bold ", n, "**"))
nb.Table([]string{"side"}, nb.Row{n * 111})
nb.Show(chart.Lines(chart.Spec{Title: fmt.Sprint("Up to ", n), Height: 160}, chart.Series{X: []float64{0, 1}, Y: []float64{0, float64(n)}}))`
	pictureCell = `%%
nb.Show(chart.Lines(chart.Spec{Title: "66 terms", Height: 160}, chart.Series{X: []float64{0, 1}, Y: []float64{0, 1}}))`
	serverCell = `type Server struct{ lesson.Idle }

func (s *Server) Receive(env sim.Env, from sim.ID, message any) {
	if from < 0 {
		env.Send(from, message)
	}
}`
	checkCell = `%%
nb.Card(raftlog.Check(new(Server), "match"))`
	slider = `.faultline-control input[type="range"]`
)

func (e *editor) scene() *notebook.Notebook {
	return e.course("pkg/internal/site/reader/testdata/folded.ipynb", func(c *notebook.Cell) bool {
		return c.ID == "guests"
	})
}

// The workspace is not trusted, and no Jupyter extension is installed.
func TestSavedOutputs(t *testing.T) {
	e := startEditor(t, false, false)
	e.see(".statusbar-item", "Restricted Mode")

	e.open("scene.ipynb", e.scene())
	e.see(".faultline-scene", "Who gets the coin?")
	e.seeNo(".view-line", "nb.Slider(\"guests\"")
	e.click(".fs-answers button", "Carol")
	e.see(".fs-verdict", "You bet “Carol”")
	e.seeNo("div", "This viewer cannot")
	e.Screenshot("scene")
	e.Press("Control+s")
	if !hands.Poll(patience, func() bool {
		saved, _ := os.ReadFile(filepath.Join(e.folder, "scene.ipynb"))
		return strings.Contains(string(saved), `"guess": "Carol"`)
	}) {
		t.Error("the bet is not saved with the notebook")
	}

	n := e.executed(declaration, pictureCell, sliderCell)
	n.Cells[1].FoldOutputs()
	e.open("saved.ipynb", n)
	e.see(".faultline-picture", "Up to 3")
	e.see(".faultline-output pre", "the area is 9 "+markup)
	e.see(".faultline-label", markup)
	e.see(".expandOutputIcon", "")
	e.seeNo(".faultline-picture", "66 terms")
	e.click(".expandOutputIcon", "")
	e.see(".faultline-picture", "66 terms")
	e.click(slider, "")
	e.see(".faultline-message", "Restricted Mode")
	e.Screenshot("restricted")

	e.open("exercise.ipynb", e.course("exercises/03a-exactly-once.ipynb", func(*notebook.Cell) bool { return true }))
	e.click(".notebook-toolbar-container .action-item", "Verdict")
	e.see(".notification-list-item", "do not run in Restricted Mode")
}

// No Jupyter extension is installed.
func TestEarlierHintsAndOurSolution(t *testing.T) {
	const path = "solutions/03a-exactly-once.ipynb"
	e := startEditor(t, true, false)
	n := e.course(path, func(*notebook.Cell) bool { return true })
	solution, err := n.Bytes()
	if err != nil {
		t.Fatal(err)
	}
	e.open("right.ipynb", n)
	e.write(filepath.Join(e.folder, path), string(solution))
	e.click(".notebook-toolbar-container .action-item", "Verdict")
	e.see(".faultline-panel", "our solution in "+path)
	e.Screenshot("offer-vscode")
	e.command("View: Close All Editors")

	for _, c := range n.Cells {
		c.Source = strings.Replace(c.Source, "env.Disk().Sync()", "", 1)
	}
	e.open("wrong.ipynb", n)
	e.click(".notebook-toolbar-container .action-item", "Verdict")
	e.see(".faultline-failed", "bank-crash")
	for _, says := range []string{"2 more hints", "1 more hint", "hints of an earlier step", "the hints for “answers”"} {
		e.command("Faultline: Hint")
		e.see(".faultline-panel", says)
	}
	e.Screenshot("earlier-hints-vscode")
}

func TestVerdictAndHint(t *testing.T) {
	e := startEditor(t, true, false)
	e.open("-a $(touch expanded); b.ipynb", e.course("exercises/03a-exactly-once.ipynb", func(*notebook.Cell) bool { return true }))
	e.click(".notebook-toolbar-container .action-item", "Verdict")
	e.see(".faultline-panel", "0 of 100 points")
	e.Screenshot("verdict")
	e.click(".faultline-panel b", "0 of 100 points")
	e.Press("End")
	e.click(".faultline-panel .fc-process", "Ben")
	e.click(".faultline-panel button[aria-label=\"Next event\"]", "")
	e.click(".faultline-panel .fc-source[data-ran] button", "")
	e.see(".monaco-editor.focused .view-line", "message")
	e.Screenshot("verdict-line")
	e.command("Faultline: Hint")
	e.see(".faultline-panel", "For the check “perfect”")
	e.Screenshot("hint")
	if _, err := os.Stat(filepath.Join(e.folder, "expanded")); err == nil {
		t.Error("a shell has read the notebook's name")
	}
	e.command("View: Close All Editors")

	e.open("check.ipynb", e.executed(serverCell, checkCell))
	e.see(".faultline-failed", "match")
	e.click(`.fc-source button[aria-label="Go to line 4, which ran"]`, "")
	e.see(".monaco-editor.focused .view-line", "Receive")
	e.Screenshot("debugger")
	e.Type("1")
	e.see(".view-line", "1if")
	e.command("Faultline: Verdict")
	e.see(".notification-list-item", "Open one of Faultline's exercises")

	e.open("slider.ipynb", e.executed(declaration, sliderCell))
	e.click(slider, "")
	e.see(".faultline-message", "needs the Jupyter extension")
}

// The stand-in in testdata runs the cells.
func TestLiveOutputs(t *testing.T) {
	e := startEditor(t, true, true)
	e.moveASlider()
	e.crashAProcess()
	e.playAScene()
}

// The kernel sees cells that have not been run, and forgets one that is deleted.
func TestCellsSeeTheText(t *testing.T) {
	e := startEditor(t, true, true)
	n := e.executed("const side = 3", "const side = 4", "%%\nfmt.Println(\"the side is\", side)")
	e.open("text.ipynb", n)
	e.see(".output", "the side is 4")
	e.seeNo(".cell-status-item", "Out of date")
	e.click(".view-line", "4")
	e.Press("End")
	e.Type("5")
	e.see(".cell-status-item", "Out of date")
	e.Screenshot("out-of-date")
	e.click(".view-line", "Println")
	e.command("Notebook: Execute Cell")
	e.see(".output", "the side is 45")
	e.seeNo(".cell-status-item", "Out of date")
	e.click(".notebook-toolbar-container .action-item", "Run All")
	e.click(".view-line", "45")
	e.command("Notebook: Delete Cell")
	e.see(".cell-status-item", "Out of date")
	e.click(".notebook-toolbar-container .action-item", "Run All")
	e.see(".output", "the side is 3")
}

func (e *editor) moveASlider() {
	e.open("slider.ipynb", e.executed(declaration, sliderCell))
	e.click(slider, "")
	e.see(".faultline-output pre", "the area is 25")
	e.see(".faultline-output td", "555")
	e.see(".faultline-picture", "Up to 5")
	e.seeNo(".output", "the area is 9")

	b := e.boxOf(slider, "")
	e.DragAt(b.X+b.Width/2, b.X+b.Width-1, b.Y+b.Height/2, 20)
	e.see(".faultline-output pre", "the area is 81 "+markup)
	e.Press("ArrowLeft")
	e.see(".faultline-picture", "Up to 8")
	e.Screenshot("slider")
	e.Press("Home")
	e.see(".faultline-message", "too small")
	e.Press("ArrowRight")
	e.see(".faultline-picture", "Up to 2")

	e.command("Notebook: Run All")
	e.see(".faultline-picture", "Up to 3")
	e.command("Jupyter: Restart Kernel")
	e.click(slider, "")
	e.see(".faultline-picture", "Up to 5")
}

func (e *editor) crashAProcess() {
	n := e.executed(declaration, "%%\ngame.Cluster(\"raft\")")
	n.Cells[1].FoldOutputs()
	e.open("cluster.ipynb", n)
	e.see(".expandOutputIcon", "")
	e.click(".notebook-toolbar-container .action-item", "Run All")
	e.click(`.fc-process[data-process="2"]`, "")
	e.click(".faultline-cluster button", "Crash")
	e.see(`.fc-process[data-process="2"]`, "crashed")
	e.Screenshot("cluster")
	e.command("Preferences: Toggle between Light/Dark Themes")
	e.see(`body[data-jp-theme-light="false"] .faultline-cluster`, "")
	e.Screenshot("cluster-dark")
}

func (e *editor) playAScene() {
	e.open("scene.ipynb", e.scene())
	e.click(".fs-answers button", "Just show me")
	e.see(`.faultline-scene[data-phase="ended"]`, "")
	e.click(".faultline-scene "+slider, "")
	e.see(`.faultline-scene[data-phase="playing"] .faultline-value`, "7")
	e.see(`.faultline-scene[data-phase="ended"]`, "")
	e.Screenshot("scene-live")
}
