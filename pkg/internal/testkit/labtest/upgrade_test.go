//go:build browser && upgrade

package labtest

import (
	"bytes"
	"fmt"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
)

const (
	predictions = "notebooks/03-unreliable-networks.ipynb"
	tourPage    = "read/00-blockchain-tour.html"
	guessField  = `document.querySelector(".faultline-guess input")`
)

// A student has worked in the site of an earlier release, which FAULTLINE_OLD_SITE names.
func TestUpgradeFromReleasedSite(t *testing.T) {
	old := os.Getenv("FAULTLINE_OLD_SITE")
	if old == "" {
		t.Fatal("run .ci/full upgrade, which builds the released sites")
	}
	// The first release has no manifest, and also no guesses, quizzes or plain pages.
	_, err := os.Stat(filepath.Join(old, "version.json"))
	isFirstRelease := err != nil
	// The releases with the project have bets in place of guesses.
	_, err = os.Stat(filepath.Join(old, "files", nodeFile))
	hasProject := err == nil
	latest, site := wholeSite(t), publish(t, old)
	site.setIntercept(func(_ http.ResponseWriter, r *http.Request) bool {
		r.Header.Del("If-Modified-Since") // the old site may have been built after today's
		return false
	})
	lab, files := site.browser(), 4
	var later laterWork
	switch {
	case isFirstRelease:
		lab.solveAndTakeNotes(lab.follow(startHere))
	case hasProject:
		later = lab.doLaterWork(old)
		lab.solveAndTakeNotes(lab.answerQuiz())
		files += 6
	default:
		lab.guess()
		lab.solveAndTakeNotes(lab.answerQuiz())
		files += 2
	}
	if !hasProject {
		lab.barSays("works offline") // these sites store the copy unasked
	} else if problem := lab.storeOffline(); problem != "" {
		t.Fatal(problem)
	}
	before := lab.storedFiles()

	site.mutex.Lock()
	site.dir = latest
	site.mutex.Unlock()
	page := lab.follow(clockExercise) // still the old version, which makes the browser fetch the new one
	if isFirstRelease {
		lab.until(5*time.Minute, "see the new version take over", fmt.Sprintf(
			`await caches.match(%q) && navigator.serviceWorker.getRegistration().then(r => !r.installing && !r.waiting)`, lab.address+"version.json"))
	} else {
		lab.notice("A new version of this site is available")
		lab.until(5*time.Minute, "see the new version stored", updateIsWaiting)
	}
	page.Press("Verdict") // the old tab goes on working
	page.Says(5*time.Minute, "all 100 points")
	if !isFirstRelease {
		evaluate[bool](page, "window.isOldPage = true")
		lab.answer("Update now")
		lab.until(time.Minute, "see the page reloaded", "!window.isOldPage")
		lab.inFront(clockExercise)
	}

	site.Close() // from here on, only the new service worker can serve the new version
	lab.arrive(raftExercise)
	if got := awaited[string](lab, "read the service worker's version", `fetch("../version.json").then(r => r.json()).then(m => m.version)`); !bytes.Contains(readFile(t, filepath.Join(latest, "version.json")), fmt.Appendf(nil, "%q", got)) {
		t.Errorf("the service worker serves version %q, which is not today's", got)
	}
	lab.workStatusSays(" changed files not downloaded") // a lesson that has only bets is not among them
	if after := lab.storedFiles(); len(before) != files || !maps.Equal(before, after) {
		t.Errorf("the stored files have changed: there were %q, and are %q", slices.Sorted(maps.Keys(before)), slices.Sorted(maps.Keys(after)))
	}
	lab.turnTo(startHere).shows("My note on the lesson")
	if isFirstRelease {
		lab.notice("has a newer version of 00-start-here")
	}
	page = lab.turnTo("mine.ipynb")
	page.Press("Exercises")
	lab.until(time.Minute, "see the points and the hint", `/(100 of 100 ✓|best so far: 100)\t1 given/.test(`+panelText+`)`)
	page = lab.turnTo(clockExercise)
	page.Press("Verdict")
	page.Says(5*time.Minute, "all 100 points")
	page.Says(time.Minute, "Checked by Faultline ")
	page.Screenshot("upgrade")
	if work := string(readFile(t, lab.saveAllWork())); !strings.Contains(work, "My note on the lesson") || !strings.Contains(work, "größe") {
		t.Error("Save All My Work lacks what the old site stored")
	}
	lab.offlineSays("Works offline")
	lab.until(time.Minute, "see the old offline copy removed", `caches.keys().then(all => all.length === 1)`)
	if hasProject {
		lab.findLaterWork(later)
	} else if !isFirstRelease {
		lab.findGuessesAndAnswers()
	}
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

// guess stores a guess on a plain page, and one file: a lesson with a guess.
func (l *Lab) guess() {
	l.readPage(tourPage)
	l.click("the guess", guessField)
	l.hands().Type("Bob")

	page := l.follow(predictions)
	l.click("the guess", page.toGuess())
	l.hands().Type("about half")
	page.Save()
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

// findGuessesAndAnswers expects what guess and answerQuiz have stored.
func (l *Lab) findGuessesAndAnswers() {
	l.until(time.Minute, "see the guess in the lesson", l.turnTo(predictions).toGuess()+`.value === "about half"`)
	l.findAnswers()

	l.readPage(tourPage)
	l.until(time.Minute, "see the guess on the page", guessField+`.value === "Bob"`)
}

// findAnswers expects what answerQuiz has stored.
func (l *Lab) findAnswers() {
	page := l.openQuiz(practiceQuiz)
	page.toQuestion(6)
	page.formSays(6, "Correct")
	page.Press("Verdict")
	page.Says(time.Minute, "00a-quiz: 8 of 100 points")
}

// readPage opens a plain page, by its path below the site.
func (l *Lab) readPage(path string) {
	l.t.Helper()
	within(l, time.Minute, "open "+filepath.Base(path), chromedp.Navigate(l.address+path))
}

// toGuess scrolls to the notebook's first prediction, and returns an expression for its field.
func (p *Page) toGuess() string {
	cell := evaluate[int](p, `panel.content.widgets.findIndex(c => c.model.sharedModel.getSource().includes("**Predict:**"))`)
	awaited[bool](p.lab, "scroll to the prediction", fmt.Sprintf(`panel.content.scrollToItem(%d, "center").then(() => true)`, cell))
	return inCell(cell, ".faultline-guess input")
}
