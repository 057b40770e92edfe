//go:build browser

package labtest

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

const tourPath = "notebooks/00-blockchain-tour.ipynb"

// toScene scrolls to the cell with that ID, and returns its index.
func (p *Page) toScene(id string) int {
	p.lab.t.Helper()
	cell := evaluate[int](p, fmt.Sprintf(`panel.content.widgets.findIndex(c => c.model.id === %q)`, id))
	awaited[bool](p.lab, "scroll to "+id, fmt.Sprintf(`panel.content.scrollToItem(%d, "start").then(() => true)`, cell))
	return cell
}

// inScene returns an expression for the button or option of a cell's scene whose name begins with a text.
func inScene(cell int, name string) string {
	return fmt.Sprintf(`[...%s.querySelectorAll("button, label, [role=button]")].find(e => (e.title || e.textContent).startsWith(%q))`, inCell(cell, ".faultline-scene"), name)
}

// A reader who does not program starts in the middle of the tour, bets, and reaches goals.
// No other cell runs, no code is unfolded, and the saved notebook remembers it all.
func TestTourNeedsNoCode(t *testing.T) {
	lab := Start(t, tourPath)
	page := lab.Open(tourPath)
	page.playTheTour()
	page.Save()
	saved := string(lab.saved(tourPath))
	for _, want := range []string{`"faultline_scenes"`, `"guess": "Both shops"`, `What does the rule cost her?`} {
		if !strings.Contains(saved, want) {
			t.Errorf("the saved notebook lacks %s", want)
		}
	}
}

func TestSiteTourNeedsNoCode(t *testing.T) {
	sample.Slow(t)
	lab, _ := visit(t)
	lab.follow(tourPath).playTheTour()
}

// playAScene loses a bet and reaches a goal.
func (p *Page) playAScene() {
	lab := p.lab
	cell := p.toScene("cap")
	lab.click("a wrong answer", inScene(cell, "Both shops"))
	lab.click("the way to the end", inScene(cell, "Skip to the end"))
	lab.until(time.Minute, "lose the bet", inCell(cell, `[data-won="false"]`))
	lab.click("Carol", inScene(cell, "Let Carol buy"))
	lab.until(2*time.Minute, "reach the goal", inCell(cell, "[data-reached]"))
	p.Screenshot("tour-cap")
}

func (p *Page) playTheTour() {
	lab, t := p.lab, p.lab.t
	lab.click("the link to a chapter", inCell(0, `a[href$="chapter-2"]`))
	lab.until(time.Minute, "see that chapter", script(`(node => node.checkVisibility() && (box => box.top > 0 && box.top < innerHeight)(node.getBoundingClientRect()))(
		panel.content.widgets.find(c => c.model.id === "chapter-2").node.querySelector("h2") ?? document.head)`))

	p.playAScene()

	cell := p.toScene("raft")
	lab.click("the way past the bet", inScene(cell, "Just show me"))
	lab.click("the way to the end", inScene(cell, "Skip to the end"))
	lab.click("the leader", inScene(cell, "Crash Berlin"))
	lab.until(2*time.Minute, "see the cell run", script(fmt.Sprintf(`panel.content.widgets[%d].model.executionCount === 2`, cell)))
	lab.until(time.Minute, "see the refused move made", inScene(cell, "Restart Berlin"))
	lab.click("the way to the end", inScene(cell, "Skip to the end"))
	lab.until(time.Minute, "reach the goal", inCell(cell, "[data-reached]"))
	p.Screenshot("tour-raft")

	// One drag passes through several options, and each of them replaces the cell's outputs.
	cell = p.toScene("timeouts")
	handle := inCell(cell, ".fs-actor[role=slider]")
	lab.click("the way past the bet", inScene(cell, "Just show me"))
	lab.click("the way to the end", inScene(cell, "Skip to the end"))
	next := evaluate[int](p, "Number("+handle+".ariaValueNow) + 1")
	lab.click("the cloud", handle)
	lab.until(2*time.Minute, "still see the stage", inCell(cell, fmt.Sprintf(`[role=slider][aria-valuenow="%d"]`, next))+" && "+script(fmt.Sprintf(`panel.content.widgets[%d].model.executionCount === 3`, cell)))
	lab.until(time.Minute, "see the run end", inCell(cell, `[data-phase="ended"]`)+" && "+handle+".getAnimations().length === 0")
	lab.hands().Drag(handle, 0.5, 7, 12)
	lab.until(time.Minute, "see the longest delay", handle+".ariaValueNow === "+handle+".ariaValueMax && "+inCell(cell, `[data-phase="ended"]`))
	lab.click("the clock", inScene(cell, "the timeout: "))
	lab.until(time.Minute, "reach the goal of the longest delay", inCell(cell, "li:nth-child(2)[data-reached]"))

	cell = p.toScene("your-chain")
	lab.click("mining", inScene(cell, "mining"))
	lab.until(2*time.Minute, "see the choices of a mined chain", inCell(cell, ".jp-OutputArea")+`.innerText.includes("confirmations")`)
	lab.click("the button that submits the design", inScene(cell, "Let Alice try"))
	lab.until(time.Minute, "see its figures", inCell(cell, ".fs-figures")+`.checkVisibility()`)
	p.Screenshot("tour-finale")

	if runs := p.Cells()[cell].Count; runs != 4 {
		t.Errorf("the kernel has run %d cells, want only these four", runs)
	}
	if open := evaluate[int](p, `panel.content.widgets.filter(c => c.model.type === "code" && !c.inputHidden).length`); open != 0 {
		t.Errorf("the code of %d cells is unfolded", open)
	}
}
