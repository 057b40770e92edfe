//go:build browser && upgrade

package labtest

import (
	"bytes"
	"fmt"
	"path/filepath"
	"strings"
	"time"

	"github.com/chromedp/cdproto/browser"
	"github.com/chromedp/chromedp"

	"github.com/faultline-go/faultline/pkg/internal/testkit/hands"
)

// This file has the kinds of work that the two oldest releases lack.

const (
	lessonPage    = "read/03-unreliable-networks.html"
	betOnPage     = `document.querySelector(".faultline-bet")`
	designCard    = `document.querySelector(".fs-scorecard")`
	designFigures = designCard + `.querySelector("table")`
	designGoal    = designCard + `.querySelector(".fs-goals [data-reached]")`
)

// laterWork is what the old site has shown to the student.
type laterWork struct {
	link, figures string // of the design
	secondHint    string
	isGeneral     bool // whether the second hint is a general one
}

// doLaterWork stores bets, goals, a design and hints, and five files: a lesson, the tour, 00c, 20a and 20b.
func (l *Lab) doLaterWork(oldSite string) (work laterWork) {
	// Before 0c77fe24, a check had one hint, which the general hints followed.
	course := readFile(l.t, filepath.Join(oldSite, "page", "course.json"))
	work.isGeneral = !bytes.Contains(course, []byte(`"laterHints"`))
	l.readPage(lessonPage)
	l.loseBet(betOnPage, "3")
	work.link, work.figures = l.makeDesign()
	l.loseBet(l.follow(predictions).toBet(), "1")
	l.turnTo(tourPath).playAScene(work.isGeneral) // of the sites that are tested, only that one asks before a move
	work.secondHint = l.takeHints(work.isGeneral)
	l.carryLedger()
	return work
}

// findLaterWork expects what doLaterWork and answerQuiz have stored.
func (l *Lab) findLaterWork(work laterWork) {
	l.readPage(lessonPage)
	l.elementSays(betOnPage, "You bet “3”")
	l.follow(clockExercise)
	l.findBetsInNotebooks()
	l.findHints(work.secondHint, work.isGeneral)
	l.findLedger()
	l.findAnswers()
	l.findDesign(work.link, work.figures)
	l.readPage(lessonPage)
	l.elementSays(betOnPage, "You called it!") // as it has just been placed in the lab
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

// findBetAndWin expects the lost bet of lesson 03, and replaces it with the right answer.
func (l *Lab) findBetAndWin(bet, guess string) {
	l.elementSays(bet, "You bet “"+guess+"”")
	l.clickIn(bet, "Bet again")
	l.clickIn(bet, "2")
	l.elementSays(bet, "You called it!")
}

func (l *Lab) findBetsInNotebooks() {
	page := l.turnTo(predictions)
	l.elementSays(page.toBet(), "You bet “1”")
	l.fileMenu("faultline:latest")
	l.notice("03-unreliable-networks.ipynb is up to date")
	l.findBetAndWin(page.toBet(), "1")

	page = l.turnTo(tourPath)
	cell := page.toScene("cap")
	l.until(time.Minute, "see the lost bet", inCell(cell, `[data-won="false"]`)+".checkVisibility()")
	l.until(time.Minute, "see the reached goal", inCell(cell, "[data-reached]")+".checkVisibility()")
	page.Screenshot("upgrade-goal")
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
	return link, figures
}

func (l *Lab) findDesign(link, figures string) {
	l.readPage(tourPage)
	l.designHas("confirmations", "1")
	l.elementSays(designFigures, figures)
	l.elementSays(designGoal, "Lose no bike")
	l.chooseInDesign("agreement by", "voting") // now only the link has the old design

	l.readPage(lessonPage) // a new fragment alone would not load the tour again
	within(l, time.Minute, "follow the design's link", chromedp.Navigate(link))
	l.elementSays(designCard, "This is the design from your link.")
	l.elementSays(designFigures, figures)
	l.snapshot("upgrade-design")
}

// takeHints takes two hints for a failed check, and returns the text of the second.
func (l *Lab) takeHints(secondIsGeneral bool) string {
	page := l.turnTo(warmUp)
	answer := page.firstAnswer()
	page.Type(answer, page.Cells()[answer].Source+"\n// I am stuck.")
	page.Press("Verdict")
	page.Says(5*time.Minute, "0 of 100 points")
	page.Press("Hint")
	page.Says(time.Minute, "Which parameter of Receive")
	page.Press("Hint")
	if secondIsGeneral {
		page.Says(time.Minute, "There are 2 more hints.")
		return evaluate[string](page, `document.querySelector(".faultline-panel li").innerText`)
	}
	page.Says(time.Minute, "There is 1 more hint.")
	return evaluate[string](page, `document.querySelector(".faultline-panel li:nth-child(2)").innerText`)
}

func (l *Lab) findHints(second string, isGeneral bool) {
	const panel = `document.querySelector(".faultline-panel")`
	page := l.turnTo(warmUp)
	page.Press("Exercises")
	l.clickIn(panel, "2 given")
	page.Says(time.Minute, "Which parameter of Receive")
	next := 3
	if isGeneral {
		l.clickIn(panel, "Your general hints")
		next = 2
	}
	l.elementSays(panel, second)
	page.Screenshot("upgrade-hints")
	page.Press("Hint")
	l.until(time.Minute, "see the check's next hint", fmt.Sprintf(`%s.querySelector(".faultline-new:nth-child(%d)")`, panel, next))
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

// findLedger deletes 20a before it opens 20b, so that the ledger can only come from the old site's copy.
func (l *Lab) findLedger() {
	page := l.turnTo(ledgerFile)
	page.Press("Verdict")
	page.Says(5*time.Minute, "all 100 points")
	l.turnTo(clockExercise)
	awaited[bool](l, "delete 20a", fmt.Sprintf(`jupyterapp.serviceManager.contents.delete(%q).then(() => true)`, ledgerFile))
	if len(l.saved(ledgerFile)) > 0 {
		l.t.Fatal("20a is still stored")
	}
	page = l.turnTo(nodeFile)
	page.Command("notebook:clear-all-cell-outputs")
	page.usesOwnLedger("without 20a")
	page.Press("Verdict")
	page.Says(5*time.Minute, "all 100 points")
	page.Screenshot("upgrade-ledger")
	l.expectStored(nodeFile, "func (Ledger) Author()")
}

func (p *Page) usesOwnLedger(when string) {
	p.lab.t.Helper()
	p.expect(when, p.find("Ledger{}.Author()"), "my own ledger")
	p.expect(when, p.find(`"pool"))`), "this step passed")
}
