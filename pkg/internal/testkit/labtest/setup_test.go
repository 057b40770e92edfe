//go:build browser

package labtest

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/fetch"
	"github.com/chromedp/chromedp"

	"github.com/faultline-go/faultline/pkg/internal/system/atomicfile"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

// A scene stays in view, and in the file, while its program waits for set-up. Then the move is made.
func TestASceneWaitsForSetup(t *testing.T) {
	sample.Slow(t)
	lab := Start(t, tourPath)
	publish := setupState(t)
	publish(`{"pending": {"tour": "the tour", "cells": "packages for cells"}}`)
	page := lab.Open(tourPath)
	cell := page.toScene("cap")
	lab.click("the way past the bet", inScene(cell, "Just show me"))
	lab.click("the way to the end", inScene(cell, "Skip to the end"))
	lab.click("a move", inScene(cell, "Let Carol buy"))
	message := inCell(cell, ".fs-panel > .faultline-message")
	lab.until(time.Minute, "see that it starts, without scrolling", message+`.textContent === "Starting…" && `+
		message+`.getBoundingClientRect().bottom - 1 <= document.querySelector(".jp-WindowedPanel-outer").getBoundingClientRect().bottom`)
	page.Save()
	if saved := string(lab.saved(tourPath)); strings.Contains(saved, "will run as soon as") || !evaluate[bool](page, "Boolean("+inCell(cell, ".fs-stage")+")") {
		t.Error("the scene has been replaced while it waits")
	}
	publish(`{"pending": {"cells": "packages for cells"}}`)
	lab.until(2*time.Minute, "reach the move's goal", inCell(cell, "[data-reached]"))
}

// Until set-up has built the program that lists the course, the home page has only the lessons and the warm-up.
func TestHomeBeforeTheProgramIsBuilt(t *testing.T) {
	sample.Slow(t)
	lab := Start(t, "go.mod", startHere)
	publish := setupState(t)
	publish(`{"pending": {"faultline": "faultline itself"}, "warmUp": "exercises/00c-warm-up.ipynb",
		"lessons": [{"path": "` + startHere + `", "title": "An early title"}]}`)
	// The real program answers at once, so its answer is held back as the stand-in would do.
	if _, err := chromedp.Call(lab.browser, fetch.Enable, fetch.EnableParams{Patterns: []*fetch.RequestPattern{{URLPattern: "*/faultline/run*"}}}); err != nil {
		t.Fatal(err)
	}
	within(lab, time.Minute, "open the lab", chromedp.Navigate(lab.address+"&reset"))
	says := func(text string) {
		lab.until(time.Minute, "read "+text, fmt.Sprintf(`document.querySelector(".faultline-home-page")?.innerText.includes(%q)`, text))
	}
	says("An early title")
	says("The exercises will be listed here")
	says("Start the course")
	says("Start the warm-up")
	lab.snapshot("home-early")
	publish(`{}`)
	if _, err := chromedp.Call(lab.browser, fetch.Disable, struct{}{}); err != nil {
		t.Fatal(err)
	}
	says("exercises finished")
}

// A cell that is run before the session has started waits for it, even if the notebook names no kernel.
func TestACellWaitsForItsSession(t *testing.T) {
	sample.Slow(t)
	const cleaned = `{"nbformat": 4, "nbformat_minor": 5, "metadata": {}, "cells": [{"id": "a",
		"cell_type": "code", "metadata": {}, "execution_count": null, "outputs": [], "source": "%%\nfmt.Print(6 * 7)"}]}`
	for name, held := range map[string]string{"before a kernel is chosen": "*/api/sessions?*", "while it starts": "*/api/sessions/*"} {
		t.Run(name, func(t *testing.T) {
			lab := Start(t, "go.mod")
			setupState(t)(`{"pending": {"gonb": "the kernel"}}`)
			page := &Page{lab: lab, path: "cleaned.ipynb"}
			if err := os.WriteFile(filepath.Join(lab.Dir, page.path), []byte(cleaned), 0o644); err != nil {
				t.Fatal(err)
			}
			within(lab, time.Minute, "open the lab", chromedp.Navigate(lab.address+"&reset"))
			lab.until(time.Minute, "see the home page", `document.querySelector(".faultline-home-page")`)
			if _, err := chromedp.Call(lab.browser, fetch.Enable, fetch.EnableParams{Patterns: []*fetch.RequestPattern{{URLPattern: held}}}); err != nil {
				t.Fatal(err)
			}
			lab.click("the file", `[...document.querySelectorAll(".jp-DirListing-itemText")].find(e => e.textContent === "cleaned.ipynb")`)
			page.press("Enter")
			lab.click("the cell", inCell(0, ".cm-content"))
			page.press("Shift+Enter")
			lab.until(time.Minute, "see a new cell, and no session", script(`panel.content.widgets.length === 2 && !panel.sessionContext.session`))
			if _, err := chromedp.Call(lab.browser, fetch.Disable, struct{}{}); err != nil {
				t.Fatal(err)
			}
			page.cellSays(0, "42")
			page.Window(390, 768)
			lab.until(10*time.Second, "see the whole strip", `(e => e.scrollHeight <= e.clientHeight)(document.getElementById("faultline-setup"))`)
			page.Screenshot("setup-phone")
		})
	}
}

func TestTheStripGoesIfSetupEndsWhileThePageLoads(t *testing.T) {
	sample.Slow(t)
	lab := Start(t, "go.mod")
	publish := setupState(t)
	publish(`{"pending": {"cells": "packages for cells"}}`)
	// JupyterLab lays out its page only when it has its settings.
	if _, err := chromedp.Call(lab.browser, fetch.Enable, fetch.EnableParams{Patterns: []*fetch.RequestPattern{{URLPattern: "*/api/settings*"}}}); err != nil {
		t.Fatal(err)
	}
	within(lab, time.Minute, "open the lab", chromedp.Navigate(lab.address+"&reset"))
	const answers = `(performance.setResourceTimingBufferSize(1e4), performance.getEntriesByType("resource").filter(e => e.name.includes("/faultline/setup")))`
	lab.until(time.Minute, "hear that set-up runs", answers+`.length > 0`)
	publish(`{}`)
	lab.until(time.Minute, "hear that it has ended", answers+`.some(e => e.decodedBodySize === "{}".length)`)
	if _, err := chromedp.Call(lab.browser, fetch.Disable, struct{}{}); err != nil {
		t.Fatal(err)
	}
	lab.until(time.Minute, "see the home page", `document.querySelector(".faultline-home-page")`)
	lab.until(5*time.Second, "see no strip", `!document.getElementById("faultline-setup")`)
}

// setupState returns a function that replaces the state of the lab's set-up, until the test ends.
func setupState(t *testing.T) (publish func(state string)) {
	h, err := setup.FindHere()
	if err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(h.Dir(), "jupyter", fmt.Sprintf("setup-%d.json", os.Getpid()))
	t.Cleanup(func() { os.Remove(file) })
	return func(state string) {
		if err := atomicfile.Write(file, []byte(state), 0o644); err != nil {
			t.Fatal(err)
		}
	}
}

// While set-up runs beside the lab, the page says what works, and a cell and a verdict wait only for their steps.
func TestWaitingForSetup(t *testing.T) {
	lab := Start(t, "go.mod", exercise)
	publish := setupState(t)
	stripSays := func(text string) {
		lab.until(20*time.Second, "read "+text, fmt.Sprintf(`document.getElementById("faultline-setup")?.innerText.includes(%q)`, text))
	}
	const later = `"cells": "packages for cells, compiled once", "sandbox": "packages for grading, compiled once"`
	publish(`{"pending": {"basics": "the simulator", ` + later + `}}`)
	page := lab.Open(exercise)
	stripSays("Plain Go runs now.")

	cell := slices.IndexFunc(page.Cells(), func(c Cell) bool { return c.Type == "code" })
	shows := func(what, condition string) {
		lab.until(time.Minute, what, script(fmt.Sprintf(`(text => %s)(panel.content.model.cells.get(%d).sharedModel.getOutputs().map(o => o.text).join(""))`, condition, cell)))
	}
	page.Type(cell, "%%\nfmt.Print(6 * 6)")
	page.StartCell(cell)
	shows("see the result of a cell that needs none of our packages", `text === "36"`)
	page.Type(cell, "%%\nfmt.Print(sim.ID(6 * 7))")
	page.StartCell(cell)
	shows("see the cell wait", `text.startsWith("This cell will run as soon as")`)
	page.Press("Verdict")
	page.Says(10*time.Second, "as soon as set-up has compiled the packages for grading")
	page.Screenshot("setup-waiting")

	publish(`{"pending": {` + later + `}}`)
	shows("see only the result", `text === "42"`)
	stripSays("Verdict waits")
	page.Says(time.Second, "as soon as set-up has compiled the packages for grading")

	publish(`{"problem": "the disk is full"}`)
	stripSays("Set-up is incomplete: the disk is full")
	page.Says(2*time.Minute, "not judged") // the cell has replaced a type that the exercise needs
	lab.click("Close", `document.querySelector("#faultline-setup button")`)
	lab.until(10*time.Second, "see the strip go", `document.getElementById("jp-top-panel").getBoundingClientRect().top === 0`)
}
