//go:build browser

package labtest

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/testkit/hands"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

// slowStart takes its time when it is executed, so that the reader's moves overlap with that.
const slowStart = `%%
n := nb.Slider("n", 0, 10, 0)
side := nb.Choice("side", "left", "right")
name := nb.Text("name", "A")
if os.Getenv("FAULTLINE_REPEAT") == "" {
	time.Sleep(2 * time.Second)
}
fmt.Printf("[%d %s %s]\n", n, side, name)`

var firstSlider = inCell(0, `input[type="range"]`)

// savedSlider returns a notebook with slowStart, whose saved outputs are its slider and some HTML.
func savedSlider(html string) string {
	const control = `{"kind": "slider", "label": "n", "options": ["0", "5", "10"], "chosen": 0}`
	return fmt.Sprintf(`{"nbformat": 4, "nbformat_minor": 5, "metadata": {"kernelspec": {"name": "gonb", "display_name": "Go"}},
		"cells": [{"id": "a", "cell_type": "code", "metadata": {}, "execution_count": 7, "source": %q, "outputs": [
			{"output_type": "display_data", "metadata": {}, "data": {"application/vnd.faultline.control+json": %q}},
			{"output_type": "display_data", "metadata": {}, "data": {"text/html": %q}}]}]}`,
		slowStart, control, html)
}

// reopen shows the notebook's saved outputs, with a kernel that has not run it.
func (p *Page) reopen() *Page {
	p.lab.t.Helper()
	awaited[bool](p.lab, "restart the kernel", `panel.sessionContext.restartKernel().then(() => true)`)
	p.lab.turnTo(startHere)
	return p.lab.turnTo(p.path)
}

// touchSlider sends one event of a finger, at a fraction of the first slider's width.
func (p *Page) touchSlider(kind hands.TouchPhase, fraction float64) {
	p.lab.t.Helper()
	box := evaluate[struct{ X, Y, Width, Height float64 }](p, firstSlider+".getBoundingClientRect().toJSON()")
	p.lab.hands().Touch(kind, box.X+8+fraction*(box.Width-16), box.Y+box.Height/2)
	p.lab.hands().Frame()
}

func TestAControlWorksAtTheFirstTouch(t *testing.T) {
	sample.Slow(t)
	bothKernels(t, func(t *testing.T, lab *Lab, open func(...string) *Page) {
		page := open(slowStart)
		page.Run(0)
		executing := script(`panel.content.widgets[0].model.executionState === "running"`)
		for _, way := range []struct {
			name, want string
			move       func()
		}{
			{"a finger that stays down", "[8 left A]", func() {
				lab.hands().Aim(firstSlider)
				page.touchSlider(hands.TouchStart, 0)
				page.touchSlider(hands.TouchMove, 0.2)
				page.touchSlider(hands.TouchMove, 0.3)
				page.cellSays(0, "[3 left A]")
				page.touchSlider(hands.TouchMove, 0.8)
				page.touchSlider(hands.TouchEnd, 0.8)
			}},
			{"the mouse, and then keys", "[2 left A]", func() {
				lab.hands().Drag(firstSlider, 0.8, 0, 8)
				lab.until(time.Minute, "read that the cell runs", inCell(0, ".faultline-running"))
				page.Screenshot("first-touch")
				page.press("ArrowRight", "ArrowRight")
			}},
			{"a tap on a choice", "[2 right A]", func() { lab.hands().Tap(inCell(0, ".faultline-options label:last-child")) }},
			{"typing", "[2 right Ann]", func() {
				lab.click("the field", inCell(0, `input[type="text"]`))
				lab.hands().Type("n")
				lab.until(time.Minute, "see the cell run", executing)
				lab.hands().Type("n")
			}},
		} {
			t.Log(way.name)
			page = page.reopen()
			way.move()
			page.cellSays(0, way.want)
			if cell := page.Cells()[0]; cell.Count != 1 || !strings.Contains(page.Shown(0), way.want) {
				t.Errorf("after %s, the kernel has run %d cells, and the notebook has %q", way.name, cell.Count, page.Shown(0))
			}
		}

		t.Log("A cell that no longer compiles shows its error.")
		page = page.reopen()
		page.Type(0, slowStart+"\nmissing()")
		lab.click("a choice", inCell(0, ".faultline-options label:first-child"))
		page.cellSays(0, "undefined: missing")
	})
}

// Neither opening a notebook nor moving its slider runs the scripts in its saved outputs.
func TestASliderWaitsForSetupAndTrustsNoSavedOutput(t *testing.T) {
	sample.Slow(t)
	lab := Start(t, startHere)
	publish := setupState(t)
	publish(`{"pending": {"tour": "the tour"}}`)
	saved := savedSlider("saved<script>window.hacked = true</script>")
	if err := os.WriteFile(filepath.Join(lab.Dir, "saved.ipynb"), []byte(saved), 0o644); err != nil {
		t.Fatal(err)
	}
	page := lab.Open("saved.ipynb")
	lab.hands().Drag(firstSlider, 0, 0.5, 4)
	lab.until(time.Minute, "read that the cell runs", inCell(0, ".faultline-running"))
	page.press("End")
	page.cellSays(0, "saved")
	publish(`{}`)
	page.cellSays(0, "[10 left A]")
	if count := page.Cells()[0].Count; count != 1 || evaluate[bool](page, "window.hacked === true") {
		t.Errorf("a saved script has run, or the kernel has run %d cells", count)
	}
}
