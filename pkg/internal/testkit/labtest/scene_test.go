//go:build browser

package labtest

import (
	"fmt"
	"path/filepath"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// JupyterLab matches outputs by their positions, and each guest puts another output before the scene.
func TestASliderThatAddsControlsKeepsItsScene(t *testing.T) {
	sample.Slow(t)
	lab := Start(t)
	cells := committed(t, "pkg/internal/site/reader/testdata/folded.ipynb").Cells
	page := lab.Open(lab.Write("guests.ipynb", cells[len(cells)-1].Source))
	page.Run(0)
	lab.click("the way past the bet", inScene(0, "Just show me"))
	lab.until(time.Minute, "see the end", inCell(0, `[data-phase="ended"]`))
	slider := inCell(0, `.faultline-scene [aria-label="guests"]`)
	evaluate[bool](page, "Boolean(window.held = "+slider+")")
	hasGuests := func(count int) {
		t.Helper()
		lab.until(time.Minute, fmt.Sprint("see ", count, " guests"), fmt.Sprintf(`%s.querySelectorAll('[aria-label^="guest "]').length === %d`, inCell(0, ".fs-controls"), count))
		if !evaluate[bool](page, "held.isConnected && document.activeElement === held") {
			t.Fatalf("with %d guests, the slider has been replaced or has lost the focus", count)
		}
		lab.until(time.Minute, "see only the scene", inCell(0, ".jp-OutputArea")+`.querySelectorAll(".jp-OutputArea-child").values().filter(e => e.checkVisibility()).toArray().length === 1`)
	}
	lab.hands().Drag(slider, 0, 1, 12)
	hasGuests(13)
	page.press("Home")
	hasGuests(1)
	page.press("ArrowRight")
	hasGuests(2)
}

func TestTheLabListsBetsOnQuestionsThatAreGone(t *testing.T) {
	sample.Slow(t)
	lab := Start(t)
	n := committed(t, tourPath)
	bet := map[string]any{"guess": "<b>Ed</b>", "right": "Bo", "won": false, "goals": []any{"a goal"}}
	last := n.Cells[len(n.Cells)-1]
	last.Metadata["faultline_scenes"] = map[string]any{"Who leads?": bet} // as an update leaves it
	n.Cells = []*notebook.Cell{last}
	if err := n.Write(filepath.Join(lab.Dir, "earlier.ipynb")); err != nil {
		t.Fatal(err)
	}
	lab.Open("earlier.ipynb")
	lab.click("the list", inCell(0, ".faultline-earlier-bets summary"))
	const want = "Who leads? You bet “<b>Ed</b>”, and lost. The answer was “Bo”. You reached 1 goal."
	lab.until(time.Minute, "read the bet", inCell(0, ".faultline-earlier-bets li")+fmt.Sprintf(".innerText === %q", want))
}
