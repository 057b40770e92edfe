//go:build browser

package labtest

import (
	"encoding/json"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// homeSays waits until the home page is in front and contains a text.
func (l *Lab) homeSays(text string) {
	l.t.Helper()
	l.until(90*time.Second, "read "+text, fmt.Sprintf(`document.querySelector(".faultline-home-page:not(.lm-mod-hidden)")?.innerText.includes(%q)`, text))
}

// choose clicks a button of the home page or of the drawer, by the beginning of its text.
func (l *Lab) choose(label string) {
	l.t.Helper()
	l.click(label, fmt.Sprintf(`[...document.querySelectorAll(".faultline-home-page button, .faultline-panel button")].find(b => b.textContent.startsWith(%q))`, label))
}

func TestTheLauncherOffersGoFirst(t *testing.T) {
	lab := Start(t, startHere)
	lab.Open(startHere)
	awaited[bool](lab, "open the launcher", `jupyterapp.commands.execute("launcher:create").then(() => true)`)
	lab.until(30*time.Second, "see Go offered first", `document.querySelector(".jp-LauncherCard")?.title === "Go (gonb)"`)
}

// A student arrives, gets stuck, finishes an exercise, and goes on.
func TestHome(t *testing.T) {
	lab := Start(t, "go.mod", startHere, "notebooks/04-no-global-clock.ipynb", exercise, "exercises/04a-clock-sync.ipynb")
	within(lab, time.Minute, "open the lab", chromedp.Navigate(lab.address))
	lab.homeSays("0 of 2 exercises finished; 0 of 200 points.")
	lab.until(30*time.Second, "see the cluster run", `document.querySelector(".faultline-home-page .faultline-cluster")?.viewer.player.frame > 5`)
	page := &Page{lab: lab, path: exercise}
	page.Screenshot("home")

	lab.choose("Open exercise 03a")
	lab.until(90*time.Second, "see the exercise", script(`panel.sessionContext.isReady`))
	solved := committed(t, solution)
	page.Solve(solved, strings.Clone)
	const failLoss = `([...panel.content.model.cells].find(c => c.id === "exactly-once-loss")
		.outputs.add({output_type: "display_data", metadata: {}, data: {"text/plain": "a card",
			"application/vnd.faultline.verdict+json": '{"checks": [{"name": "loss", "points": 20, "passed": false}]}'}}), true)`
	lab.until(10*time.Second, "let a check fail", script(failLoss))
	page.Press("Hint")
	page.Says(30*time.Second, "For the check “loss”")
	page.Says(time.Second, "There are 3 more hints.")
	page.Press("Hint")
	page.Says(30*time.Second, "There are 2 more hints.")
	page.Press("Hint")
	lab.until(30*time.Second, "see the recipe's code, with room for the notebook",
		`document.querySelector(".faultline-hints li:nth-child(3) code") && document.querySelector(".faultline-panel").offsetHeight <= innerHeight / 2`)
	page.Screenshot("home-hint")

	page.Press("Verdict")
	page.Says(2*time.Minute, "You finished 03a")
	page.press("Escape")
	page.Solve(committed(t, exercise), strings.Clone) // the same check fails after the verdict
	page.Run(slices.IndexFunc(page.Cells(), func(c Cell) bool {
		return strings.Contains(c.Source, "nb.Card(") && strings.Contains(c.Source, `"loss"`)
	}))
	page.Choose(0)
	page.Press("Hint")
	page.Says(30*time.Second, "For the check “loss”")

	page.Solve(solved, strings.Clone)
	page.Press("Verdict")
	page.Says(2*time.Minute, "You finished 03a")
	page.Says(time.Second, "1 of 2 exercises finished")
	page.accessible(".faultline-achievement")
	page.Screenshot("home-achievement")
	lab.choose("Next lesson: 04")
	lab.until(30*time.Second, "see the lesson", `jupyterapp.shell.currentWidget.context?.path === "notebooks/04-no-global-clock.ipynb"`)

	lab.click("Home", `jupyterapp.shell.currentWidget.node.querySelector(".jp-Toolbar .faultline-home")`)
	lab.homeSays("✓ 03a")
	lab.homeSays("Continue where you left off: 04")
	page.accessible(".faultline-home-page")
	page.Window(1280, 1500)
	page.Screenshot("home-later")
}

func TestHomeEndsWithTheProject(t *testing.T) {
	sample.Slow(t)
	lab := Start(t, "go.mod", startHere, "notebooks/18-questions-to-consider.ipynb", "notebooks/19-can-you-trust-this.ipynb", "notebooks/91-glossary.ipynb",
		"exercises/18a-questions.ipynb", "exercises/20a-ledger.ipynb", "exercises/20c-wallet.ipynb")
	within(lab, time.Minute, "open the lab", chromedp.Navigate(lab.address))
	lab.homeSays("0 of 3 exercises finished")
	page := &Page{lab: lab}
	page.Window(1280, 1300)
	page.Screenshot("home-project")
	lab.until(10*time.Second, "see the project before the reference",
		`/18a Four questions\s+The project.*\s+20a The ledger\s+20c.*\s+Reference\s+19 .*\s+.*Glossary/.test(document.querySelector(".faultline-home-page").innerText)`)
}

func TestHomeOffersThreePaths(t *testing.T) {
	sample.Slow(t)
	lab := Start(t, "go.mod", tourPath, startHere, "notebooks/09-paxos.ipynb", "notebooks/10-raft.ipynb", warmUp)
	within(lab, time.Minute, "open the lab", chromedp.Navigate(lab.address))
	lab.homeSays("0 of 1 exercises finished")
	(&Page{lab: lab}).Screenshot("home-paths")
	const page = `/An evening.* hours.*The short path.* hours.*The full course.* hours.*Paxos\s*0 of 4 bets\s+10 · Raft\s*short path\s*0 of 5 bets/s`
	lab.until(10*time.Second, "see the paths", page+`.test(document.querySelector(".faultline-home-page").innerText)`)
	lab.choose("Start the short path")
	lab.showing(tourPath)
}

// skipBet presses "Just show me" at the bet with this number, counted from 0.
func (p *Page) skipBet(number int) {
	p.lab.t.Helper()
	skip := p.betNumbered(number) + `?.querySelector('[data-tone="quiet"]')`
	p.lab.until(30*time.Second, "see the bet", skip)
	p.lab.click("Just show me", skip)
}

// betNumbered scrolls to a bet of the lesson, and returns an expression for it.
func (p *Page) betNumbered(number int) string {
	p.lab.t.Helper()
	cells := slices.DeleteFunc(committed(p.lab.t, p.path).Cells, func(cell *notebook.Cell) bool {
		return !slices.ContainsFunc(cell.Outputs, func(o *notebook.Output) bool { return live.IsBet(o.String(live.SceneMIME)) })
	})
	return inCell(p.toScene(cells[number].ID), ".faultline-bet")
}

// This class has few of the steps, and its student leaves one of them out at first.
func TestHomeFollowsTheShortPathToItsMedal(t *testing.T) {
	sample.Slow(t)
	const last = "exercises/18a-questions.ipynb"
	lab := Start(t, "go.mod", tourPath, startHere, last, exercise)
	tour := committed(t, tourPath)
	for _, cell := range tour.Cells {
		for _, output := range cell.Outputs {
			var scene struct{ Question string }
			if json.Unmarshal([]byte(output.String(live.SceneMIME)), &scene) == nil {
				cell.Metadata = map[string]any{"faultline_scenes": map[string]any{scene.Question: map[string]any{"guess": "x"}}}
			}
		}
	}
	if err := tour.Write(filepath.Join(lab.Dir, tourPath)); err != nil {
		t.Fatal(err)
	}
	page := lab.Open(last)
	page.Solve(committed(t, "solutions/18a-questions.ipynb"), strings.Clone)
	page.Press("Verdict")
	page.Says(3*time.Minute, "You have done 2 of the 3 steps of the short path. Still to do: “"+committed(t, startHere).Title())
	page.Save()
	page.Command("application:close-all") // Home follows the last tab
	lab.homeSays("✓ Why is a blockchain")
	page.Screenshot("home-short-path")
	lab.choose("Continue: ")
	lab.showing(startHere).skipBet(0)
	lab.turnTo(last).Press("Verdict")
	page.Says(2*time.Minute, "You have completed the short path.")
	page.Screenshot("home-short-path-medal")
}

// A link to a heading that has been reworded leads to the anchor that keeps its old name.
func TestOldAnchor(t *testing.T) {
	sample.Slow(t)
	lab := Start(t, startHere)
	lab.Open(startHere)
	filler := slices.Repeat([]string{"**Text**" + strings.Repeat("\n\nA paragraph.", 20)}, 8)
	lab.openNew(slices.Concat([]string{"**[back](#Copied)**"}, filler, []string{"**End**\n\n<a id=\"Copied\"></a>\n\n## Duplicated"}, filler)...)
	lab.until(time.Minute, "see the anchor rendered", `document.querySelector('[data-jupyter-id="Copied"]')`)
	lab.click("the link", `[...document.querySelectorAll(".jp-MarkdownOutput a")].find(a => a.textContent === "back")`)
	lab.until(20*time.Second, "see the heading", `[...document.querySelectorAll("h2")].some(h => h.textContent.startsWith("Duplicated") &&
		h.getBoundingClientRect().top > 0 && h.getBoundingClientRect().top < innerHeight)`)
}
