//go:build browser

package labtest

import (
	"slices"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

// inkOfAChart is the least share of a chart's pixels that its lines, axes and
// letters take; a blank picture has none.
const inkOfAChart = 0.005

// A reader opens the gallery of a fresh clone and sees the committed charts before
// running anything, although JupyterLab does not trust the notebook.
func TestCommittedChartsAreDrawn(t *testing.T) {
	sample.Slow(t)
	const path = "notebooks/90-gallery.ipynb"
	page := Start(t, path).Open(path)
	if first := slices.IndexFunc(page.Cells(), Cell.hasPicture); page.Trusted(first) {
		t.Error("the lab has signed the notebook")
	}
	page.Screenshot("committed-gallery")
	checkPictures(t, page, 1)
}

// A reader opens the first notebook, where results that answer a prediction are
// folded, runs it from the menu, places a bet and sees its pictures.
func TestStartHereRunsFromTheMenu(t *testing.T) {
	sample.Slow(t)
	const path = "notebooks/00-start-here.ipynb"
	page := Start(t, path).Open(path)
	page.Choose(evaluate[int](page, `panel.content.widgets.findIndex(cell => cell.model.id === "first-loss")`))
	page.lab.until(20*time.Second, "see no markup in place of a folded picture", `(() => {
		const text = document.querySelector(".jp-OutputPlaceholder .jp-PlaceholderText");
		return text && getComputedStyle(text).fontSize === "0px" && getComputedStyle(text, "::after").content.includes("Click to see");
	})()`)
	page.RunAll(4 * time.Minute)
	page.Screenshot("00-after-run")
	checkCells(t, page.Cells())

	cell := page.toScene("distribution")
	hidden := "!" + inCell(cell, ".faultline-chart") + ".checkVisibility()"
	page.lab.until(20*time.Second, "see a bet without its result", inCell(cell, ".faultline-bet button")+" && "+hidden)
	page.lab.click("the first answer", inCell(cell, ".faultline-bet button"))
	page.lab.until(20*time.Second, "lose the bet", inCell(cell, `[data-won="false"]`))
	page.lab.until(20*time.Second, "see the right answer and its explanation", inCell(cell, `[data-tone="right"]`)+" && "+inCell(cell+1, "details[open]"))
	checkPictures(t, page, 1)
}

// checkCells fails on any cell that was not run or that says an error.
func checkCells(t *testing.T, cells []Cell) {
	t.Helper()
	next := 1
	for i, cell := range cells {
		if cell.Type != "code" || cell.Source == "" {
			continue
		}
		if cell.Count != next {
			t.Errorf("cell %d has the count %d, want %d", i+1, cell.Count, next)
		}
		next++
		if slices.Contains(cell.Kinds, "error") || cell.Stderr != "" {
			t.Errorf("cell %d failed: %v %s", i+1, cell.Kinds, cell.Stderr)
		}
	}
	if next == 1 {
		t.Error("the notebook has no code cell")
	}
}

// checkPictures fails unless at least so many pictures are drawn, none blank.
func checkPictures(t *testing.T, page *Page, least int) {
	t.Helper()
	pictures := page.Pictures()
	if len(pictures) < least {
		t.Errorf("%d pictures are drawn, want at least %d", len(pictures), least)
	}
	for _, p := range pictures {
		share, colours := p.Ink()
		t.Logf("cell %d: %d×%d, ink %.3f, %d colours", p.Cell+1, p.Width, p.Height, share, colours)
		if p.Width == 0 || p.Height == 0 {
			t.Errorf("cell %d: the picture did not load", p.Cell+1)
		}
		if share < inkOfAChart || colours < 3 {
			t.Errorf("cell %d: the picture is blank (ink %.4f, %d colours)", p.Cell+1, share, colours)
		}
	}
}
