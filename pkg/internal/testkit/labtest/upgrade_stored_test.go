//go:build browser && upgrade

package labtest

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// Each sample is the storage of a browser in which a student has worked with a release's own site.
func TestStoredWorkOpens(t *testing.T) {
	withBets := []string{predictions, tourPath}
	for _, c := range []struct {
		release  string
		written  int      // how many files have the student's writing
		onlyBets []string // the other files
		find     func(*Lab, shownWork)
	}{
		{"b3b278f", 4, nil, func(l *Lab, _ shownWork) { // its notebooks do not name their edition
			l.notice("has a newer version of 00-start-here")
		}},
		{"d25d40fa", 6, nil, func(l *Lab, _ shownWork) { // it has guesses in place of bets
			l.findGuessesAndAnswers()
		}},
		{"7866d0fa", 8, withBets, func(l *Lab, shown shownWork) { // general hints follow the one hint of a check
			l.findHints(shown.SecondHint, true)
			l.findBetsAndProjects(shown)
		}},
		{"b5dc9634", 8, withBets, func(l *Lab, shown shownWork) {
			l.findHints(shown.SecondHint, false)
			l.findBetsAndProjects(shown)
		}},
	} {
		t.Run(c.release, func(t *testing.T) {
			lab, work := publish(t, wholeSite(t)).browser(), readSample(t, c.release)
			lab.restore(work)
			before := lab.storedFiles()
			lab.arrive(raftExercise)
			status := fmt.Sprintf("%d changed files not downloaded", c.written+lab.countReworded(c.onlyBets))
			t.Log(status)
			lab.until(time.Minute, "read "+status, fmt.Sprintf(`document.querySelector(".faultline-work").innerText.startsWith(%q)`, status))
			lab.expectFiles(before, c.written+len(c.onlyBets))
			lab.findSolution()
			lab.findNotes()
			c.find(lab, work.Shown)
		})
	}
}

// countReworded returns how many of these stored lessons have another text in today's site.
// The page cannot tell that from a student's edit, so it counts them as changed.
func (l *Lab) countReworded(lessons []string) (count int) {
	l.t.Helper()
	for _, path := range lessons {
		stored, err := notebook.Parse(l.saved(path))
		if err != nil {
			l.t.Fatal(err)
		}
		published, err := notebook.Read(filepath.Join(l.Dir, "files", path))
		if err != nil {
			l.t.Fatal(err)
		}
		if !slices.EqualFunc(stored.Cells, published.Cells, func(a, b *notebook.Cell) bool { return a.Source == b.Source }) {
			count++
		}
	}
	return count
}

// findSolution expects the points, the hint and the solved exercise that solveAndTakeNotes has stored.
func (l *Lab) findSolution() {
	l.turnTo("mine.ipynb").Press("Exercises")
	l.until(time.Minute, "see the points and the hint", `/(100 of 100 ✓|best so far: 100)\t1 given/.test(`+panelText+`)`)
	page := l.turnTo(clockExercise)
	page.Press("Verdict")
	page.Says(5*time.Minute, "all 100 points")
	page.Says(time.Minute, "Checked by Faultline ")
	page.Screenshot("upgrade")
}

// findNotes expects the notes that solveAndTakeNotes has stored, and leaves their lesson open.
func (l *Lab) findNotes() {
	if work := string(readFile(l.t, l.saveAllWork())); !strings.Contains(work, "My note on the lesson") || !strings.Contains(work, "größe") {
		l.t.Error("Save All My Work lacks what the old site stored")
	}
	l.turnTo(startHere).shows("My note on the lesson")
}

// findGuessesAndAnswers expects a guess in a lesson, one on a plain page, and what answerQuiz has stored.
func (l *Lab) findGuessesAndAnswers() {
	l.until(time.Minute, "see the guess in the lesson", l.turnTo(predictions).toGuess()+`.value === "about half"`)
	l.findAnswers()

	l.readPage(tourPage)
	l.until(time.Minute, "see the guess on the page", `document.querySelector(".faultline-guess input").value === "Bob"`)
}

// findBetsAndProjects expects the bets, goals, ledger, answers and design that doEveryKindOfWork has stored.
func (l *Lab) findBetsAndProjects(shown shownWork) {
	l.readPage(lessonPage)
	l.elementSays(betOnPage, "You bet “3”")
	l.arrive(clockExercise)
	l.findBetsInNotebooks()
	l.findLedger()
	l.findAnswers()
	l.findDesign(l.address+shown.Link, shown.Figures)
	l.readPage(lessonPage)
	l.elementSays(betOnPage, "You called it!") // as it has just been placed in the lab
}

// findAnswers expects what answerQuiz has stored.
func (l *Lab) findAnswers() {
	page := l.openQuiz(practiceQuiz)
	page.toQuestion(6)
	page.formSays(6, "Correct")
	page.Press("Verdict")
	page.Says(time.Minute, "00a-quiz: 8 of 100 points")
}

// toGuess scrolls to the notebook's first prediction, and returns an expression for its field.
func (p *Page) toGuess() string {
	cell := evaluate[int](p, `panel.content.widgets.findIndex(c => c.model.sharedModel.getSource().includes("**Predict:**"))`)
	awaited[bool](p.lab, "scroll to the prediction", fmt.Sprintf(`panel.content.scrollToItem(%d, "center").then(() => true)`, cell))
	return inCell(cell, ".faultline-guess input")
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
