//go:build browser

package labtest

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

// A reader bets on a plain page and in the lab, and finishes the warm-up.
func TestBothHomePagesOfASiteKnowWhereTheReaderIs(t *testing.T) {
	sample.Slow(t)
	lab, _ := visit(t)
	read := func(page, text string) {
		t.Helper()
		within(lab, time.Minute, "open "+page, chromedp.Navigate(lab.address+page))
		lab.until(time.Minute, "read "+text, fmt.Sprintf(`document.body.innerText.includes(%q)`, text))
	}
	read("", "Start the tour")
	read("read/12-tendermint.html", "Just show me")
	lab.until(time.Minute, "see no score of bets", `[...document.querySelectorAll(".faultline-bet")].every(b => b.querySelector("button")) && !document.querySelector(".score")`)
	read("read/00-start-here.html", "Just show me")
	lab.click("Just show me", `document.querySelector('.faultline-bet [data-tone="quiet"]')`)

	page := lab.follow("notebooks/06-cap.ipynb")
	page.skipBet(0)
	page.skipBet(1)
	page = lab.turnTo(warmUp)
	page.Solve(committed(t, "solutions/00c-warm-up.ipynb"), strings.Clone)
	page.Press("Verdict")
	page.Says(5*time.Minute, "You have done 3 of the 16 steps")
	page.Says(time.Second, "Short path: 1 of 3 exercises")
	page.Screenshot("site-medal")
	page.Type(page.firstAnswer(), "// not saved yet")
	lab.choose("Next lesson: 01")
	lab.until(time.Minute, "see the plain page", `location.pathname.includes("/read/01-")`)

	lab.expectStored(warmUp, "// not saved yet")

	read("", "Continue the short path: 01")
	lab.until(time.Minute, "see three ticks", `[...document.querySelectorAll(".lessons .done")].map(a => a.href.match(/\/(\d+c?)-/)[1]).join() === "00,00c,06"`)
	page.Window(1366, 2000)
	lab.snapshot("site-root-ticks")
	lab.follow(warmUp)
	lab.click("Home", `jupyterapp.shell.currentWidget.node.querySelector(".jp-Toolbar .faultline-home")`)
	lab.homeSays("You have done 3 of the 16 steps")
	lab.homeSays("✓ 06 ")
	lab.homeSays("(no verdict is recorded for this version; best so far: 100)")
	lab.snapshot("site-home-ticks")
}
