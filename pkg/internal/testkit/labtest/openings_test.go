//go:build browser

package labtest

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// firstActions selects what an opening asks for first: a bet, an actor, the start of a cluster or a control.
// The last button of a bet only skips it.
const firstActions = `.fs-answers button:not(:last-child), .fs-actor[role=button], .fc-still > .fc-buttons button, .faultline-control, .faultline-chart :is(input, textarea)`

func TestOpeningsFitOnTheFirstScreen(t *testing.T) {
	sample.Slow(t)
	files, err := filepath.Glob(filepath.Join(root, "notebooks", "[01]*.ipynb"))
	if err != nil || len(files) == 0 {
		t.Fatalf("there are no lessons (%v)", err)
	}
	for _, file := range files {
		name := filepath.Base(file)
		path := "notebooks/" + name
		if path == startHere || strings.HasPrefix(name, "19-") {
			continue // these have no opening
		}
		opening := 1 + slices.IndexFunc(committed(t, path).Cells, func(c *notebook.Cell) bool {
			return strings.Contains(c.Source, "**Try it:**") || c.ID == "double-spend-ask"
		})
		t.Run(name, func(t *testing.T) {
			lab := Start(t, path)
			page := lab.Open(path)
			page.Window(1366, 768)
			actions := fmt.Sprintf(`[...panel.content.widgets[%d].node.querySelectorAll(%q)].filter(e => e.checkVisibility())`, opening, firstActions)
			lab.until(20*time.Second, "see the opening beside the file browser", script(actions+".length > 0 && !shell.leftCollapsed"))
			lab.hands().Settle()
			page.Screenshot("opening-" + name)
			room := evaluate[[]int](page, actions+`.map(e => Math.round(panel.node.getBoundingClientRect().bottom - e.getBoundingClientRect().bottom))`)
			t.Logf("pixels to spare: %v", room)
			if slices.Min(room) < 0 {
				t.Error("the opening's first action is below the first screen")
			}
		})
	}
}

func TestASceneWithoutABetTakesTheFirstClick(t *testing.T) {
	sample.Slow(t)
	const path = "notebooks/11-pbft.ipynb"
	lab := Start(t, path)
	page := lab.Open(path)
	cell := slices.IndexFunc(committed(t, path).Cells, func(c *notebook.Cell) bool { return c.ID == "opening" })
	lab.click("a replica", inCell(cell, "[data-untouched] .fs-actor[role=button]"))
	reached := inCell(cell, ".faultline-scene:not([data-untouched]) .fs-goals [data-reached]")
	lab.until(2*time.Minute, "reach the goal", reached)
	page.reloaded()
	lab.until(time.Minute, "see that the goal stays reached", reached)
}
