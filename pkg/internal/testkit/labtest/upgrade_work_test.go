//go:build browser && upgrade

package labtest

import (
	"fmt"
	"path/filepath"
	"strings"
	"time"

	"github.com/chromedp/cdproto/browser"
	"github.com/chromedp/chromedp"

	"github.com/faultline-go/faultline/pkg/internal/testkit/hands"
)

// This file does a student's work in the latest release's site.

const (
	predictions   = "notebooks/03-unreliable-networks.ipynb"
	lessonPage    = "read/03-unreliable-networks.html"
	tourPage      = "read/00-blockchain-tour.html"
	betOnPage     = `document.querySelector(".faultline-bet")`
	designCard    = `document.querySelector(".fs-scorecard")`
	designFigures = designCard + `.querySelector("table")`
	designGoal    = designCard + `.querySelector(".fs-goals [data-reached]")`
)

// doEveryKindOfWork stores bets, goals, a design, hints, points and ten files.
func (l *Lab) doEveryKindOfWork() (shown shownWork) {
	l.readPage(lessonPage)
	l.loseBet(betOnPage, "3")
	shown.Link, shown.Figures = l.makeDesign()
	l.loseBet(l.follow(predictions).toBet(), "1")
	l.turnTo(tourPath).playAScene()
	shown.SecondHint = l.takeHints()
	l.carryLedger()
	l.solveAndTakeNotes(l.answerQuiz())
	return shown
}

// solveAndTakeNotes stores four files, a hint and a verdict, beginning in the open lesson.
func (l *Lab) solveAndTakeNotes(page *Page) {
	page.Type(0, "My note on the lesson")
	page = l.turnTo(clockExercise)
	page.Press("Hint")
	page.Says(time.Minute, "Hints for 04b")
	page.Solve(committed(l.t, "solutions/"+filepath.Base(clockExercise)), strings.Clone)
	page.Press("Verdict")
	page.Says(5*time.Minute, "all 100 points")
	awaited[bool](l, "upload a notebook and take notes", `Promise.all([
		jupyterapp.serviceManager.contents.save("mine.ipynb", {type: "file", format: "base64", content: btoa(unescape(encodeURIComponent(panel.content.model.toString())))}),
		jupyterapp.serviceManager.contents.save("notes.txt", {type: "file", format: "text", content: "größe"}),
	]).then(() => true)`)
}

// answerQuiz stores a quiz with two answers. It returns the first lesson, which is then the only open notebook.
func (l *Lab) answerQuiz() *Page {
	// The old site is built with a few exercises only, so the student brings the quiz.
	l.putNotebook(practiceQuiz, readFile(l.t, filepath.Join(root, practiceQuiz)))
	page := l.openQuiz(practiceQuiz)
	page.answerTwo()
	page.Save()
	return l.turnTo(startHere)
}

// clickIn clicks the button, option or fold of an element that has this label.
func (l *Lab) clickIn(element, label string) {
	l.t.Helper()
	l.click(label, fmt.Sprintf(`[...%s.querySelectorAll("button, label, summary")].find(e => e.textContent.startsWith(%q))`, element, label))
}

// toBet scrolls to the first bet of lesson 03, and returns an expression for it.
// A notebook that has just opened may return to its top, so it scrolls until the bet has been drawn.
func (p *Page) toBet() (bet string) {
	hands.Poll(time.Minute, func() bool {
		bet = inCell(p.toScene("silence"), ".faultline-bet")
		return evaluate[bool](p, `Boolean(`+bet+`?.checkVisibility())`)
	})
	return bet
}

func (l *Lab) loseBet(bet, guess string) {
	l.clickIn(bet, guess)
	l.elementSays(bet, "You bet “"+guess+"”")
}

// chooseInDesign chooses an option on the tour's plain page, and waits for its scorecard.
func (l *Lab) chooseInDesign(label, option string) {
	l.t.Helper()
	l.clickIn(fmt.Sprintf(`%s.querySelector('[aria-label=%q]')`, designCard, label), option)
	l.designHas(label, option)
}

func (l *Lab) designHas(label, option string) {
	l.t.Helper()
	l.until(2*time.Minute, "see the scorecard for "+option, fmt.Sprintf(`%s.scorecard.design[%q] === %q`, designCard, label, option))
}

// makeDesign reaches a goal with one design, and ends with another that does not reach it again.
func (l *Lab) makeDesign() (link, figures string) {
	for _, name := range []string{"clipboard-read", "clipboard-write"} {
		permission := browser.SetPermissionParams{Permission: &browser.PermissionDescriptor{Name: name}, Setting: browser.PermissionSettingGranted}
		if _, err := chromedp.Call(l.browser, browser.SetPermission, permission); err != nil {
			l.t.Fatal(err)
		}
	}
	l.readPage(tourPage)
	l.elementSays(designCard, "Let Alice try")
	l.chooseInDesign("who may vote", "members only")
	l.clickIn(designCard, "Let Alice try")
	l.chooseInDesign("quorum, out of 7", "5")
	l.elementSays(designGoal, "Lose no bike")
	l.chooseInDesign("agreement by", "mining")
	l.chooseInDesign("confirmations", "1")
	l.clickIn(designCard, "Copy a link")
	l.elementSays(designCard, "Copied")
	link = within(l, time.Minute, "read the clipboard", chromedp.Evaluate[string](`navigator.clipboard.readText()`, chromedp.EvalAwaitPromise))
	figures = within(l, time.Minute, "read the scorecard", chromedp.Evaluate[string](designFigures+".innerText"))
	return strings.TrimPrefix(link, l.address), figures
}

// takeHints takes two hints for a failed check, and returns the text of the second.
func (l *Lab) takeHints() string {
	page := l.turnTo(warmUp)
	answer := page.firstAnswer()
	page.Type(answer, page.Cells()[answer].Source+"\n// I am stuck.")
	page.Press("Verdict")
	page.Says(5*time.Minute, "0 of 100 points")
	page.Press("Hint")
	page.Says(time.Minute, "Which parameter of Receive")
	page.Press("Hint")
	page.Says(time.Minute, "There is 1 more hint.")
	return evaluate[string](page, `document.querySelector(".faultline-panel li:nth-child(2)").innerText`)
}

// carryLedger solves 20a and 20b. The ledger gets a method that the stand-in lacks.
func (l *Lab) carryLedger() {
	page := l.turnTo(ledgerFile)
	page.Solve(committed(l.t, "solutions/20a-ledger.ipynb"), strings.Clone)
	answer := page.firstAnswer()
	page.Type(answer, page.Cells()[answer].Source+"\n\n"+`func (Ledger) Author() string { return "my own ledger" }`)
	page.Press("Verdict")
	page.Says(5*time.Minute, "all 100 points")

	page = l.turnTo(nodeFile)
	page.shows("my own ledger")
	page.Solve(committed(l.t, "solutions/20b-full-node.ipynb"), strings.Clone)
	check := page.find(`"pool"))`)
	page.act(check, "insert-cell-below")
	page.Type(check+1, "%%\nfmt.Println(Ledger{}.Author())")
	page.usesOwnLedger("before the upgrade")
	page.Save()
}

func (p *Page) usesOwnLedger(when string) {
	p.lab.t.Helper()
	p.expect(when, p.find("Ledger{}.Author()"), "my own ledger")
	p.expect(when, p.find(`"pool"))`), "this step passed")
}
