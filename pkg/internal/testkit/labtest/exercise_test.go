//go:build browser

package labtest

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

const (
	exercise = "exercises/03a-exactly-once.ipynb"
	solution = "solutions/03a-exactly-once.ipynb"
)

// panelText is what the panel over the notebook says.
const panelText = `(document.querySelector(".faultline-panel")?.innerText ?? "")`

// Press presses a button of the notebook's toolbar; a narrow one keeps its last
// buttons behind three dots.
func (p *Page) Press(label string) {
	p.lab.t.Helper()
	button := fmt.Sprintf(`[...document.querySelectorAll(".jp-Toolbar .jp-ToolbarButtonComponent, .jp-Toolbar-responsive-popup .jp-ToolbarButtonComponent")].find(b => b.textContent.trim() === %q)`, label)
	const dots = `document.querySelector(".jp-NotebookPanel-toolbar .jp-Toolbar-responsive-opener .jp-ToolbarButtonComponent")`
	shown := func(element string) string {
		return "[" + element + "].find(e => e?.getBoundingClientRect().width > 0)"
	}
	p.lab.until(30*time.Second, "see the toolbar", shown(button)+" ?? "+shown(dots))
	p.lab.hands().Aim(shown(button) + " ?? " + shown(dots))
	if !within(p.lab, 10*time.Second, "look for "+label, chromedp.Evaluate[bool]("Boolean("+shown(button)+")")) {
		p.lab.click("the three dots", dots)
	}
	p.lab.click("the button "+label, button)
}

// Says waits until the panel over the notebook holds a text.
func (p *Page) Says(limit time.Duration, text string) {
	p.lab.t.Helper()
	p.lab.until(limit, "read "+text, fmt.Sprintf(`%s.includes(%q)`, panelText, text))
}

// Solve writes the solution's cells into the open notebook, without saving it;
// change is made in the server's cell.
func (p *Page) Solve(solved *notebook.Notebook, change func(string) string) {
	p.lab.t.Helper()
	sources := map[string]string{}
	for _, c := range solved.Cells {
		if g, err := c.Grading(); err == nil && g != nil && g.Solution {
			sources[c.ID] = c.Source
		}
	}
	sources["server"] = change(sources["server"])
	data, err := json.Marshal(sources)
	if err != nil {
		p.lab.t.Fatal(err)
	}
	within(p.lab, 10*time.Second, "write the solution", chromedp.Evaluate[bool](script(fmt.Sprintf(`(() => {
		const sources = %s;
		for (const cell of panel.content.model.cells) if (cell.id in sources) cell.sharedModel.setSource(sources[cell.id]);
		return panel.context.model.dirty;
	})()`, data))))
}

// A student gets the verdict, hints, a fresh start and the list by buttons, in
// a copy of an exercise under a name of its own.
func TestButtonsOfAnExercise(t *testing.T) {
	const copied = "my work/Übung 2 (copy) <i>.ipynb"
	lab := Start(t, "go.mod", exercise, solution)
	original, err := os.ReadFile(filepath.Join(lab.Dir, exercise))
	if err != nil {
		t.Fatal(err)
	}
	if err := os.MkdirAll(filepath.Join(lab.Dir, "my work"), 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(lab.Dir, copied), original, 0o644); err != nil {
		t.Fatal(err)
	}
	solved, err := notebook.Read(filepath.Join(lab.Dir, solution))
	if err != nil {
		t.Fatal(err)
	}
	page := lab.Open(copied)
	page.Window(1280, 720)
	page.Screenshot("exercise-toolbar")
	const size = `JSON.stringify(panel.content.node.getBoundingClientRect())`
	before := evaluate[string](page, size)

	page.Solve(solved, func(source string) string { return strings.Replace(source, "env.Disk().Sync()", "", 1) })
	cells := len(page.Cells())
	page.Press("Verdict")
	page.Says(2*time.Minute, "50 of 100 points")
	lab.until(20*time.Second, "see the failing run drawn", `document.querySelector(".faultline-panel .faultline-cluster")?.getBoundingClientRect().width > 100`)
	page.Screenshot("exercise-verdict")
	within(lab, 10*time.Second, "scroll to the drawing", chromedp.Evaluate[bool](`(document.querySelector(".faultline-panel .faultline-cluster").scrollIntoView(), true)`))
	page.Screenshot("exercise-drawing")
	if now := evaluate[string](page, size); now != before {
		t.Errorf("the verdict has changed the notebook from %s to %s", before, now)
	}
	page.accessible(".faultline-panel, .faultline-action")
	lab.hands().CheckFaces("the verdict", func(dark bool) {
		if dark {
			page.Theme("JupyterLab Dark", false)
		}
	})
	page.accessible(".faultline-panel")
	page.Screenshot("exercise-dark")
	for i, c := range page.Cells() {
		if c.Count != 0 {
			t.Errorf("cell %d has the count %d after a verdict", i+1, c.Count)
		}
	}
	if now := len(page.Cells()); now != cells {
		t.Errorf("%d cells became %d", cells, now)
	}

	page.Press("Hint")
	page.Says(20*time.Second, "There are 2 more hints.")
	page.Command("apputils:activate-command-palette")
	lab.click("the palette's field", `document.querySelector(".lm-CommandPalette-input")`)
	lab.hands().Type("hint")
	lab.click("Hint in the palette", `document.querySelector('.lm-CommandPalette-item[data-command="faultline:hint"]')`)
	page.Says(20*time.Second, "There is 1 more hint.")
	page.Screenshot("exercise-hints")
	page.accessible(".faultline-panel")

	page.Solve(solved, func(source string) string { return source + "\n<b>x</b>" })
	page.Press("Verdict")
	page.Says(time.Minute, "does not compile")
	page.Screenshot("exercise-does-not-compile")
	if evaluate[bool](page, `[...document.querySelectorAll(".faultline-panel pre")].some(text => text.scrollWidth > text.clientWidth)`) {
		t.Error("the compiler's message is cut off")
	}

	page.Solve(solved, func(source string) string { return source })
	page.Press("Verdict")
	page.Says(2*time.Minute, "all 100 points")
	lab.expectSaved() // Verdict saves the notebook

	page.Press("Hint")
	page.Says(20*time.Second, "You have passed all checks")
	page.Says(time.Second, "our solution in "+solution)
	page.Solve(solved, func(source string) string { return source + "\n// not saved yet" })
	page.Press("Hint")
	page.Says(20*time.Second, "Press Verdict to check your present code")

	page.Press("Exercises")
	page.Says(20*time.Second, "100 of 100")
	page.Screenshot("exercise-list")
	page.accessible(".faultline-panel")
	lab.click("the hints that were given", `[...document.querySelectorAll(".faultline-link")].find(b => b.textContent === "2 given")`)
	page.Says(20*time.Second, "There is 1 more hint.")

	page.Press("Start over")
	page.Screenshot("exercise-start-over")
	lab.click("Start over in the question", `document.querySelector(".jp-Dialog-button.jp-mod-warn")`)
	page.Says(20*time.Second, "was reset")
	page.Screenshot("exercise-fresh")
	fresh, err := os.ReadFile(filepath.Join(lab.Dir, copied))
	if err != nil || string(fresh) != string(original) {
		t.Errorf("the notebook is not as it was handed out (%v)", err)
	}
	if kept, _ := filepath.Glob(filepath.Join(lab.Dir, "backups/*.ipynb")); len(kept) != 1 {
		t.Errorf("the backups are %q", kept)
	}
	lab.choose("Restore my work")
	page.Says(20*time.Second, "has been restored")
	if back, err := os.ReadFile(filepath.Join(lab.Dir, copied)); err != nil || !strings.Contains(string(back), "env.Disk().Sync()") {
		t.Errorf("the student's answer is not back (%v)", err)
	}
	if within(lab, 10*time.Second, "look for a question", chromedp.Evaluate[bool](`document.querySelector(".jp-Dialog") !== null`)) {
		t.Error("JupyterLab asks something")
	}
	checkHintFollows(t, page)
}

func TestHintAndExercisesLeaveAVerdictRunning(t *testing.T) {
	sample.Slow(t)
	lab := Start(t, "go.mod", exercise)
	page := lab.Open(exercise)
	page.Type(page.firstAnswer(), "// Verdict saves this")
	evaluate[bool](page, `(save => {
		panel.context.save = () => new Promise(resolve => window.release = () => resolve(save()));
		return true;
	})(panel.context.save.bind(panel.context))`)
	page.Press("Verdict")
	lab.until(time.Minute, "see the verdict begin", "window.release")
	for _, label := range []string{"Hint", "Exercises"} {
		page.Press(label)
		page.Says(20*time.Second, "Press "+label+" again after the verdict.")
	}
	evaluate[bool](page, "(delete panel.context.save, release(), true)")
	page.Says(2*time.Minute, "0 of 100 points")
	page.Press("Hint")
	page.Says(time.Minute, "There are 3 more hints.")
}

// checkHintFollows runs two checks that fail, and then selects the first again.
func checkHintFollows(t *testing.T, page *Page) {
	page.Solve(committed(t, exercise), strings.Clone)
	cellOf := func(check string) int {
		return slices.IndexFunc(page.Cells(), func(c Cell) bool {
			return strings.Contains(c.Source, "nb.Card(") && strings.Contains(c.Source, strconv.Quote(check))
		})
	}
	first, second := cellOf("perfect"), cellOf("loss")
	page.Run(first)
	page.Run(second)
	page.Choose(0)
	page.Press("Hint")
	page.Says(20*time.Second, "For the check “loss”")
	page.press("Escape")
	evaluate[bool](page, fmt.Sprintf(`(panel.content.scrollToItem(%d, "start"), true)`, first))
	page.lab.click("the first check", inCell(first, ".jp-InputPrompt"))
	page.press("Alt+H")
	page.Says(20*time.Second, "For the check “perfect”")
}

// A notebook that is no exercise has the list, and a click there opens one,
// also in a narrow window.
func TestListOpensAnExercise(t *testing.T) {
	sample.Slow(t)
	lab := Start(t, "go.mod", exercise, solution)
	lab.Write("plain.ipynb", "%%")
	page := &Page{lab: lab, path: "plain.ipynb"}
	page.Window(800, 900)
	page = lab.Open("plain.ipynb")
	page.Press("Exercises")
	page.Says(20*time.Second, "0 of 100")
	page.Screenshot("exercise-list-narrow")
	const buttons = `[...document.querySelectorAll(".jp-Toolbar .jp-ToolbarButtonComponent, .jp-Toolbar-responsive-popup .jp-ToolbarButtonComponent")].map(b => b.textContent.trim())`
	if within(lab, 10*time.Second, "read the toolbar", chromedp.Evaluate[bool](buttons+`.includes("Verdict")`)) {
		t.Error("a notebook that is no exercise has a button for a verdict")
	}
	lab.click("the exercise", `[...document.querySelectorAll(".faultline-link")].find(b => b.textContent === "03a Exactly once")`)
	lab.until(30*time.Second, "see the exercise's buttons", buttons+`.includes("Verdict")`)
	page.Press("Hint")
	page.Says(20*time.Second, "There are 3 more hints.")
	if !within(lab, 10*time.Second, "look for the notebook", chromedp.Evaluate[bool](`[...document.querySelectorAll(".jp-NotebookPanel")].some(n => n.checkVisibility() && n.textContent.includes("You will write a bank and a client"))`)) {
		t.Error("the hint hides the notebook")
	}
	page.Screenshot("exercise-hint-narrow")
}

// In Notebook 7 the same buttons do the same.
func TestButtonsInNotebook7(t *testing.T) {
	sample.Slow(t)
	lab := Start(t, "go.mod", exercise, solution)
	page := &Page{lab: lab, path: exercise}
	address := strings.Replace(lab.pageURL(exercise), "/lab/tree/", "/notebooks/", 1)
	within(lab, time.Minute, "open Notebook 7", chromedp.Navigate(address))
	lab.until(90*time.Second, "see the notebook with its kernel", `document.querySelector(".jp-Toolbar-kernelName")?.textContent.includes("gonb")`)
	lab.until(30*time.Second, "see the buttons in their order", `/Verdict\s*Hint\s*Start over/.test(document.querySelector(".jp-NotebookPanel-toolbar").textContent)`)
	page.Press("Verdict")
	page.Says(2*time.Minute, "0 of 100 points")
	page.Screenshot("exercise-notebook7")
	page.Press("Hint")
	page.Says(20*time.Second, "For the check “perfect”")
	page.Says(time.Second, "There are 3 more hints.")
	page.Screenshot("exercise-notebook7-hint")
}

func TestVerdictSaysThatTheLabDoesNotAnswer(t *testing.T) {
	sample.Slow(t)
	page := Start(t, "go.mod", exercise).Open(exercise)
	evaluate[bool](page, `(jupyterapp.serviceManager.serverSettings.fetch = () => Promise.reject(new TypeError("Failed to fetch")), true)`)
	page.Press("Verdict")
	page.Says(20*time.Second, "The lab does not answer")
	page.Screenshot("exercise-lab-stopped")
}

func TestACardCanBeReadOnAPhone(t *testing.T) {
	sample.Slow(t)
	lab := Start(t, "go.mod", exercise)
	page := lab.Open(exercise)
	page.Window(390, 844)
	page.Run(page.find("nb.Card("))
	lab.until(10*time.Second, "see the whole width of the message", `[...document.querySelectorAll(".faultline-failed > td:last-child")].some(message => {
		const own = message.getBoundingClientRect(), room = message.closest(".jp-OutputArea-output").getBoundingClientRect();
		return own.width > 0.7 * room.width && own.right <= room.right;
	})`)
	page.Screenshot("card-on-a-phone")
}

func TestACardNamesTheStepOfAnEarlierRule(t *testing.T) {
	sample.Slow(t)
	const remark = "The broken rule comes from step 1, and still applies."
	lab := Start(t, "go.mod", exercise)
	page := lab.Open(exercise)
	page.Solve(committed(t, solution), strings.Clone)
	page.edit("\tc.Last++", "\tif len(c.Waiting) == 64 {\n\t\treturn\n\t}\n\tc.Last++")
	card := page.find(`"copies", "answers"))`)
	page.Run(card)
	page.cellSays(card, remark)
	for _, width := range []int64{1366, 390} {
		page.Window(width, 768)
		lab.hands().Aim(inCell(card, ".faultline-failed"))
		page.Screenshot(fmt.Sprint("earlier-rule-", width))
	}
	page.Window(1366, 768)
	page.Press("Hint")
	page.Says(time.Minute, remark)
	page.Screenshot("earlier-rule-hint")
}

func TestEarlierHintsAndOurSolutionAreOffered(t *testing.T) {
	sample.Slow(t)
	lab := Start(t, "go.mod", exercise, solution)
	page := lab.Open(exercise)
	solved := committed(t, solution)
	page.Solve(solved, func(source string) string { return strings.Replace(source, "env.Disk().Sync()", "", 1) })
	page.Window(1366, 768)
	page.Press("Verdict")
	page.Says(3*time.Minute, "of 100 points")
	const offer = `[...document.querySelectorAll(".faultline-link")].find(b => b.textContent === "Compare with our solution")`
	if evaluate[bool](page, "Boolean("+offer+")") {
		t.Error("the solution is offered before full marks")
	}
	hint := func(says string) {
		evaluate[bool](page, `(jupyterapp.commands.execute("faultline:hint"), true)`) // a phone's toolbar folds the button away
		page.Says(time.Minute, says)
	}
	hint("There are 2 more hints.")
	hint("There is 1 more hint.")
	hint("press Hint for the hints of an earlier step, because the bug may be there")
	page.Screenshot("last-hint")
	for _, c := range []struct {
		width int64
		check string
	}{{1366, "answers"}, {390, "copies"}} {
		page.Window(c.width, 768)
		hint("Compare your code with the hints for “" + c.check + "”")
		page.accessible(".faultline-panel")
		page.Screenshot("earlier-hints-" + c.check)
	}

	page.Window(1366, 768)
	page.Solve(solved, strings.Clone)
	page.Press("Verdict")
	page.Says(3*time.Minute, "You finished 03a")
	page.Screenshot("offer")
	page.Window(390, 768)
	page.Screenshot("offer-narrow")
	lab.click("the offer", offer)
	lab.until(30*time.Second, "see the solution", `jupyterapp.shell.currentWidget.context?.path === "`+solution+`"`)
	const label = `jupyterapp.shell.currentWidget.node.querySelector(".faultline-solution")?.offsetHeight > 0`
	lab.until(30*time.Second, "see whose notebook it is", label)
	page.Screenshot("solution")
	if evaluate[bool](page, `jupyterapp.commands.isEnabled("faultline:start-over")`) {
		t.Error("Start over would erase the solution")
	}
}
