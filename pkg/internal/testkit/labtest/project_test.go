//go:build browser

package labtest

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/internal/testkit/webtest"
)

// A student measures the attack, watches the race, saves it, protects the shop, and starts the challenge.
func TestProjectLaunch(t *testing.T) {
	sample.Slow(t)
	sources, declarations := map[string]string{}, []string{}
	for _, part := range []string{"20a-ledger", "20b-full-node", "20c-wallet"} {
		for _, c := range committed(t, "solutions/"+part+".ipynb").CodeCells() {
			if sources[c.ID] = c.Source; !strings.Contains("\n"+c.Source, "\n%%") && !strings.HasPrefix(c.ID, "your-") {
				declarations = append(declarations, c.Source)
			}
		}
	}
	bothKernels(t, func(t *testing.T, lab *Lab, open func(...string) *Page) {
		page := open(strings.Join(declarations, "\n\n"), sources["measure"], sources["race"], sources["challenge"])
		page.Run(0)
		began := time.Now()
		page.Run(1)
		t.Log("the measurement took", time.Since(began))
		page.Chart(1).Until("read the chart's title", `chart.textContent.includes("Double spends with 30")`)
		page.Screenshot("project-measured")

		page.Run(2)
		t.Log("with the race, it took", time.Since(began))
		lab.until(time.Minute, "see the race", inCell(2, ".faultline-scene"))
		page.Screenshot("project-race-bet")
		lab.click("a bet", inScene(2, "The shop"))
		lab.click("the end", inScene(2, "Skip to the end"))
		page.cellSays(2, "The shop has lost its bike and the 90 coins.")
		page.cellSays(2, "That is the block's root.")
		page.Screenshot("project-race-lost")
		page.accessible(".faultline-scene")
		lab.click("the name", inCell(2, ".fx-saving input"))
		lab.hands().Type("Zoe </title><b>")
		saved := lab.hands().Download(func() { lab.click("Save", inScene(2, "Save")) })
		page.Screenshot("project-race-saved")

		lab.click("the slider", inCell(2, `.faultline-scene input[aria-label="confirmations"]`))
		lab.hands().Press("End")
		page.cellSays(2, "The shop keeps the 90 coins.")
		page.cellSays(2, "Goal reached")
		page.Screenshot("project-race-kept")

		page.Run(3)
		page.Chart(3).Until("read the score", `chart.textContent.includes("short of the par")`)
		page.Screenshot("project-challenge")
		playsFromAFile(t, saved)
	})
}

// playsFromAFile opens the saved race in another browser, which fails the test if the page makes any request.
func playsFromAFile(t *testing.T, path string) {
	file, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	t.Logf("%s has %d kB", filepath.Base(path), len(file)/1000)
	b := webtest.Start(t)
	says := func(text string) {
		t.Helper()
		b.Until(time.Minute, "read "+text, fmt.Sprintf(`document.body.innerText.includes(%q)`, text))
	}
	named := func(name string) string {
		return fmt.Sprintf(`[...document.querySelectorAll("button, [role=button]")].find(e => (e.title || e.textContent).startsWith(%q))`, name)
	}
	b.Resize(900, 1200)
	b.Open(file)
	says("Zoe </title><b>’s blockchain")
	b.Screenshot("saved-bet")
	b.Click(named("Eve"))
	b.Until(time.Minute, "see both branches grow", `document.querySelectorAll(".fs-block").length >= 7`)
	b.Screenshot("saved-playing")
	says("You called it!")
	says("The shop has lost its bike")
	b.Screenshot("saved-end")
	if webtest.Value[bool](b, `Boolean(document.querySelector(".fs-controls input, .fs-goals li, .fx-saving"))`) {
		t.Error("the page offers something that it cannot do")
	}

	b.Click(named("Eve's block 1"))
	says("Eve pays Eve 90")
	nonce := `document.querySelector("input[aria-label=nonce]")`
	b.Click(nonce)
	b.Press("ArrowUp")
	says("which is too few")
	b.Press("ArrowDown")
	says("✓ It begins with") // the browser's hash is that of package coin
	b.Dark(true)
	b.Resize(400, 1900)
	b.Settle()
	b.Screenshot("saved-phone")
	if webtest.Value[bool](b, `document.documentElement.scrollWidth > innerWidth`) {
		t.Error("the page is wider than a phone")
	}
}
