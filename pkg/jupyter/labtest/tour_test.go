//go:build browser

package labtest

import (
	"fmt"
	"testing"
	"time"
)

const tourPath = "notebooks/00-blockchain-tour.ipynb"

// revealResult scrolls to the cell with that ID, unfolds its result, and returns its index.
func (p *Page) revealResult(id string) int {
	p.lab.t.Helper()
	cell := evaluate[int](p, fmt.Sprintf(`panel.content.widgets.findIndex(c => c.model.id === %q)`, id))
	awaited[bool](p.lab, "scroll to "+id, fmt.Sprintf(`panel.content.scrollToItem(%d, "center").then(() => true)`, cell))
	p.lab.click("the folded result", inCell(cell, ".jp-OutputPlaceholder .jp-PlaceholderText"))
	return cell
}

// A reader who does not program starts in the middle of the tour, moves a slider, and
// starts a cluster. No other cell runs, and no code is unfolded.
func TestTourNeedsNoCode(t *testing.T) {
	page := Start(t, tourPath).Open(tourPath)
	cell := page.revealResult("quorums")
	page.lab.click("the slider", inCell(cell, "input[type=range]"))
	page.press("End")
	page.lab.click("the control's offer to run", inCell(cell, ".faultline-message button"))
	page.lab.until(2*time.Minute, "see ten generals", script(fmt.Sprintf(
		`JSON.stringify(panel.content.widgets[%d].model.outputs.toJSON()).includes("General A counts 9 for attack")`, cell)))
	page.Screenshot("tour-quorums")

	cell = page.revealResult("raft")
	page.lab.click("the cluster's offer to run", inCell(cell, ".fc-still button[data-tone=accent]"))
	page.lab.until(2*time.Minute, "see the cluster", inCell(cell, ".faultline-cluster")+"?.viewer")

	if runs := page.Cells()[cell].Count; runs != 2 {
		t.Errorf("the kernel has run %d cells, want only these two", runs)
	}
	if open := evaluate[int](page, `panel.content.widgets.filter(c => c.model.type === "code" && !c.inputHidden).length`); open != 0 {
		t.Errorf("the code of %d cells is unfolded", open)
	}
}
