//go:build browser

package labtest

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

const (
	twoBets     = "notebooks/06-cap.ipynb"
	twoBetsPage = "read/06-cap.html"
	twoBetsLink = `document.querySelector('.lessons a[href$="06-cap.html"]')`
)

// pageBet returns an expression for a bet on a plain page, counted from 0.
func pageBet(number int) string {
	return fmt.Sprintf(`document.querySelectorAll(".faultline-bet")[%d]`, number)
}

func pageButton(label string) string {
	return fmt.Sprintf(`[...document.querySelectorAll("button")].find(b => b.textContent.startsWith(%q))`, label)
}

func (l *Lab) browse(page string) {
	l.t.Helper()
	within(l, time.Minute, "open "+page, chromedp.Navigate(l.address+page))
}

// elementSays waits until an element is visible and shows a text.
func (l *Lab) elementSays(element, text string) {
	l.t.Helper()
	l.until(2*time.Minute, fmt.Sprintf("read %.60s", text), fmt.Sprintf(`(e => e.checkVisibility() && e.innerText.includes(%q))(%s)`, text, element))
}

func (l *Lab) pageSays(text string) {
	l.t.Helper()
	l.elementSays("document.body", text)
}

func (l *Lab) tap(element string) {
	l.t.Helper()
	l.until(time.Minute, "find what to tap", element)
	l.hands().Tap(element)
}

func (l *Lab) dismissNotices() {
	l.t.Helper()
	for within(l, time.Minute, "look for a notice", chromedp.Evaluate[bool](`Boolean(document.querySelector(".faultline-notices button"))`)) {
		l.answer("Dismiss")
	}
}

// showHome presses Home in the toolbar of the notebook that is in front.
func (l *Lab) showHome() {
	l.t.Helper()
	l.click("Home", `jupyterapp.shell.currentWidget.node.querySelector(".jp-Toolbar .faultline-home")`)
}

// A student reads on a phone, which never opens the lab, and continues on a laptop.
func TestSiteRecordMovesBetweenPagesAndLabs(t *testing.T) {
	t.Parallel()
	site := publishWithoutGo(t)
	phone, laptop := site.browser(), site.browser()
	(&Page{lab: phone}).Window(390, 800)

	t.Log("The last bet alone finishes nothing, and a withdrawn one does not count.")
	phone.browse(twoBetsPage)
	phone.tap(pageBet(1) + `?.querySelector("button")`)
	phone.tap(pageBet(0) + `.querySelector("button")`)
	phone.pageSays("You have placed all bets.")
	phone.tap(pageBet(0) + `.querySelector('[data-tone="quiet"]')`)
	phone.pageSays("You have placed 1 of 2 bets.")
	phone.tap(pageButton("Go to the first open bet"))
	phone.until(time.Minute, "arrive at the bet", `(top => top > -5 && top < innerHeight / 2)(`+pageBet(0)+`.getBoundingClientRect().top)`)
	phone.browse("read/quiz.html")
	phone.tap(`document.querySelectorAll(".question input")[2]`)
	phone.browse("")
	phone.until(time.Minute, "see one bet", twoBetsLink+`.matches('[data-bets="1 of 2 bets"]:not(.done)')`)
	phone.pageSays("A lesson is ticked when")
	fromPhone := phone.hands().Download(func() { phone.tap(pageButton("Save All My Work")) })
	phone.snapshot("record-phone-saved")

	t.Log("The laptop has skipped the second bet. Home follows the load, and the phone's guess stays.")
	page := laptop.arrive(twoBets)
	page.skipBet(1)
	laptop.workStatusSays("Progress not downloaded")
	laptop.showHome()
	laptop.homeSays("1 of 2 bets")
	laptop.loadWork(fromPhone)
	laptop.notice("Loaded your bets")
	laptop.dismissNotices()
	other := laptop.newTab()
	other.browse(twoBetsPage)
	other.until(time.Minute, "see the phone's guess", pageBet(1)+`?.matches("[data-won]")`)
	other.click("Just show me", pageBet(0)+`.querySelector('[data-tone="quiet"]')`)
	laptop.until(time.Minute, "see the tick while in the background", `document.querySelector(".faultline-home-page").textContent.includes("✓ 06 ")`)
	laptop.hands().Front()
	laptop.snapshot("record-home")

	t.Log("The lab has the practice answer, and the plain page follows a change of it.")
	page = laptop.turnTo(clockExercise)
	page.write("// from the laptop")
	page = laptop.openQuiz(practiceQuiz)
	laptop.until(time.Minute, "see the phone's answer", page.toQuestion(1)+`.querySelectorAll("input")[2].checked`)
	other.browse("read/quiz.html")
	laptop.hands().Front()
	page.clickInput(1, 1)
	other.until(time.Minute, "see the lab's answer", `document.querySelectorAll(".question input")[1]?.checked`)
	fromLaptop := laptop.saveAllWork()

	t.Log("The phone takes everything in without the lab, which then finds it.")
	phone.hands().Upload(fromLaptop, func() { phone.tap(pageButton("Load My Work")) })
	phone.pageSays("and your bets, answers")
	phone.until(time.Minute, "see the tick", twoBetsLink+`.matches(".done")`)
	phone.snapshot("record-phone-loaded")
	(&Page{lab: phone}).Window(1280, 900)
	phone.arrive(clockExercise).shows("// from the laptop")
	page = phone.turnTo(twoBets)
	if got := strings.Count(string(readFile(t, page.download())), `"placedAt"`); got != 2 {
		t.Errorf("the downloaded lesson has %d bets, want 2", got)
	}
}

// runACell changes the outputs of the open notebook and nothing else.
func (p *Page) runACell() {
	p.lab.t.Helper()
	evaluate[bool](p, `([...panel.content.model.cells].find(c => c.outputs).outputs.add({output_type: "stream", name: "stdout", text: "a run"}), true)`)
}

func TestSiteLatestTextWins(t *testing.T) {
	sample.Slow(t)
	t.Parallel()
	site := publishWithoutGo(t)
	a, b := site.browser(), site.browser()
	inA, inB := a.arrive(clockExercise), b.arrive(clockExercise)
	inA.write("// begun")
	b.loadWork(a.saveAllWork())
	inB.shows("// begun")
	inB.write("// finished")
	finished := b.saveAllWork()

	t.Log("Running a cell does not make a notebook newer.")
	inA.runACell()
	inA.Save()
	a.loadWork(finished)
	inA.shows("// finished")
	a.expectStored(clockExercise, "// finished", "// begun")

	t.Log("If both sides have changed, the student is asked, and only once.")
	inA.write("// changed in A")
	inB.write("// changed in B")
	a.loadWork(b.saveAllWork())
	a.pageSays("Which version of 04b")
	a.snapshot("latest-question")
	a.answer("Keep this browser's")
	a.notice("was left as it is")
	a.expectStored(clockExercise, "// changed in A", "// begun", "// changed in B")
	b.loadWork(a.saveAllWork())
	inB.shows("// changed in A")
	inA.write("// again in A")
	inB.write("// again in B")
	a.loadWork(b.saveAllWork())
	a.answer("Use the file's")
	inA.shows("// again in B")

	t.Log("Download takes what another tab has saved since this one got the focus.")
	second := a.newTab()
	inSecond := second.arrive(clockExercise)
	inSecond.runACell()
	inA.Type(inA.firstAnswer(), "// saved in the first tab")
	awaited[bool](a, "save in the background", `panel.context.save().then(() => true)`)
	if !strings.Contains(string(readFile(t, inSecond.download())), "// saved in the first tab") {
		t.Error("Download gives the old text")
	}
}

// Earlier releases kept a backup beside its notebook, and a lesson's bets only in the notebook.
func TestSiteTakesInWhatEarlierReleasesStored(t *testing.T) {
	sample.Slow(t)
	t.Parallel()
	const backup = "06-cap-backup-20261001100000000.ipynb"
	lab := publishWithoutGo(t).browser()
	page := lab.arrive(twoBets)
	page.skipBet(0)
	page.skipBet(1)
	lab.expectSaved()
	awaited[bool](lab, "store a backup", fmt.Sprintf(`jupyterapp.serviceManager.contents.save("notebooks/%s",
		{type: "notebook", format: "json", content: panel.context.model.toJSON()}).then(() => true)`, backup))
	lab.browse("licences.html")
	lab.until(time.Minute, "forget the record", `(localStorage.clear(), true)`)
	lab.browse("")
	lab.until(time.Minute, "see the tick", twoBetsLink+`.matches(".done")`)
	lab.arrive(clockExercise)
	lab.showHome()
	lab.homeSays("✓ 06 ")
	if files := lab.storedFiles(); files["backups/"+backup] == "" || files["notebooks/"+backup] != "" {
		t.Error("the backup has not moved")
	}
}

func (l *Lab) commitAll() {
	l.t.Helper()
	git := exec.Command("sh", "-c", "git init -q && git add . && git -c user.name=Ann -c user.email=ann@example.org commit -qm course")
	git.Dir = l.Dir
	if said, err := git.CombinedOutput(); err != nil {
		l.t.Fatalf("%v: %s", err, said)
	}
}

func TestBetsInTheLocalLab(t *testing.T) {
	first := Start(t, "go.mod", twoBets, "exercises/06a-cap-register.ipynb")
	first.commitAll()
	if err := os.WriteFile(filepath.Join(first.Dir, "notebooks/06-cap-Copy1.ipynb"), first.Read(twoBets), 0o644); err != nil {
		t.Fatal(err)
	}
	second := first.newTab()
	one, two := first.Open(twoBets), second.Open(twoBets)

	t.Log("A bet is stored when it is placed, and cleared outputs change no count.")
	two.runACell()
	first.hands().Front()
	first.click("an answer", one.betNumbered(0)+`?.querySelector("button")`)
	first.until(5*time.Second, "see it saved before any autosave", script(`!panel.context.model.dirty`))
	one.Command("notebook:clear-all-cell-outputs")
	one.Save()
	first.showHome()
	first.homeSays("1 of 2 bets")
	first.until(time.Minute, "see the copy apart, and the exercise at its lesson",
		`/1 of 2 bets\s+06a .*Your own notebooks\s+06-cap-Copy1.ipynb\s*a copy of 06/s.test(document.querySelector(".faultline-home-page").innerText)`)
	first.snapshot("record-local-home")

	t.Log("The other tab's skips are merged without a question, and replace no guess.")
	second.hands().Front()
	two.skipBet(1)
	first.until(time.Minute, "see the tick while in the background", `document.querySelector(".faultline-home-page").textContent.includes("✓ 06 ")`)
	if saved := string(first.Read(twoBets)); strings.Count(saved, `"guess"`) != 1 || strings.Count(saved, `"placedAt"`) != 2 {
		t.Error("the file does not have the guess and the skip")
	}
}
