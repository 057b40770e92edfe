//go:build browser

package labtest

import (
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

// After a click on a picture, it keeps the keys that it uses, and JupyterLab
// gets the others.
func TestKeysAfterAClickOnAPicture(t *testing.T) {
	sample.Slow(t)
	lab := Start(t)
	page := lab.Open(lab.Write("keys.ipynb", chartCell, "%%\nfmt.Println(1)"))
	page.RunAll(2 * time.Minute)
	chart := page.Chart(0)
	click := func() {
		lab.click("the picture", chart.script(`chart.querySelector("svg")`))
		chart.Until("see the picture focused", `document.activeElement === chart.querySelector("svg") && panel.content.activeCellIndex === 0`)
	}
	click()
	page.press("+")
	chart.Until("see it zoomed", `chart.querySelector(".zoomed") !== null`)
	page.press("0")
	page.press("0") // twice would be JupyterLab's "restart the kernel"
	chart.Until("see it whole, and no dialog", `!chart.querySelector(".zoomed") && !document.querySelector(".jp-Dialog")`)
	page.press("Escape")
	chart.Until("see the cell take the keyboard", `panel.content.widgets[0].node.contains(document.activeElement) && document.activeElement !== chart.querySelector("svg")`)
	click()
	page.press("Shift+Enter")
	lab.until(time.Minute, "see Shift+Enter run the cell and go on",
		script(`panel.content.activeCellIndex === 1 && panel.content.model.cells.get(0).executionCount === 3`))
}
