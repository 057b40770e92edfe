//go:build browser

package labtest

import (
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// In the web version, the solved exercise in measuring draws its three charts.
func TestSiteMeasuringCharts(t *testing.T) {
	sample.Slow(t)
	t.Parallel()
	lab, _ := visit(t)
	lab.follow(startHere)
	page := lab.turnTo("exercises/14a-measuring.ipynb")
	solved := committed(t, "solutions/14a-measuring.ipynb")
	page.Solve(solved, strings.Clone)
	run := func(id string) int {
		cell := slices.IndexFunc(solved.Cells, func(c *notebook.Cell) bool { return c.ID == id })
		page.Run(cell)
		return cell
	}
	run("drift")
	page.Chart(run("drift-chart")).Until("read the plot's title", `chart.textContent.includes("drift in a day")`)
	page.Screenshot("measuring-drift")
	for _, function := range []string{"delivery", "latency"} {
		run(function)
		if note := page.echarts(run(function + "-chart")); note != "" {
			t.Errorf("the chart of %s says %q", function, note)
		}
		page.Screenshot("measuring-" + function)
	}
}
