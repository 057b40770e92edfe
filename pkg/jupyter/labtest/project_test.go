//go:build browser

package labtest

import (
	"strings"
	"testing"
	"time"
)

// A student measures the attack, launches the chain, and undoes a confirmed payment with the mouse.
func TestProjectLaunch(t *testing.T) {
	sources, declarations := map[string]string{}, []string{}
	for _, part := range []string{"20a-ledger", "20b-full-node", "20c-wallet"} {
		for _, c := range committed(t, "solutions/"+part+".ipynb").CodeCells() {
			if sources[c.ID] = c.Source; !strings.HasPrefix(c.Source, "%%") && !strings.HasPrefix(c.ID, "your-") {
				declarations = append(declarations, c.Source)
			}
		}
	}
	bothKernels(t, 3, func(t *testing.T, lab *Lab, open func(...string) *Page) {
		page := open(strings.Join(declarations, "\n\n"), sources["measure"], sources["live-cluster"])
		page.Run(0)
		began := time.Now()
		page.Run(1)
		t.Log("the measurement took", time.Since(began))
		page.Chart(1).Until("read the chart's title", `chart.textContent.includes("Double spends with 30")`)
		page.Screenshot("project-measured")

		c := page.runCluster(2)
		at := func(now time.Duration, process int, labels ...string) {
			c.seek(now)
			c.selectProcess(process)
			for _, label := range labels {
				c.press(label)
			}
		}
		c.seek(100 * time.Millisecond)
		for _, label := range []string{"Network", "n2", "shop", "Cut off from the rest"} {
			c.press(label)
		}
		at(200*time.Millisecond, 2, "Eve pays the shop 90", "Mine a block", "Mine a block")
		at(400*time.Millisecond, 0, "Eve pays Ben 90", "Mine a block", "Mine a block", "Mine a block", "Mine a block")
		c.seek(2 * time.Second) // n2 has found a third block by itself
		c.cellSays(c.cell, "90: 3 conf.")
		c.Screenshot("project-confirmed")
		c.press("Network")
		c.press("Heal all")
		c.seek(7 * time.Second)
		c.cellSays(c.cell, "90: 0 conf.")
		c.cellSays(c.cell, "Goal reached")
		c.Screenshot("project-undone")
		c.accessible(".faultline-cluster")
	})
}
