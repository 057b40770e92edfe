//go:build browser

package labtest

import (
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

const chartCell = `%%
load := []float64{10, 20, 40, 80, 160}
nb.Show(chart.Lines(chart.Spec{
	Title: "Latency doubles once the queue fills",
	X:     chart.Axis{Label: "load", Unit: "requests/s"},
	Y:     chart.Axis{Label: "latency", Unit: "ms"},
	Note:  "five runs of each, seeds 1 to 5",
},
	chart.Series{Name: "steady", X: load, Y: []float64{10, 11, 12.5, 14, 15}},
	chart.Series{Name: "bursty", X: load, Y: []float64{10, 12, 18, 31.25, 64}},
))`

const barsCell = `%%
nb.Show(chart.Bars(chart.Spec{
	Title: "Retries lose nothing",
	X:     chart.Axis{Label: "policy"},
	Y:     chart.Axis{Label: "lost", Unit: "%"},
},
	chart.Bar{Name: "none", Value: 30, Low: 27, High: 33},
	chart.Bar{Name: "three", Value: 2.5, Low: 1.5, High: 3.75},
))`

const bandCell = `%%
load := []float64{10, 20, 40, 80, 160}
nb.Show(chart.Lines(chart.Spec{
	Title: "Half of the bursty runs at eighty requests a second and more never came to an end within an hour",
	X:     chart.Axis{Label: "load", Unit: "requests/s", Log: true},
	Y:     chart.Axis{Label: "latency", Unit: "ms", Marks: []chart.Mark{{At: 50, Label: "promised"}}},
},
	chart.Series{Name: "steady", X: load, Y: []float64{10, 11, 12.5, 14, 15}, Low: []float64{9, 10, 11, 12, 13}, High: []float64{11, 12, 14, 16, 18}},
	chart.Series{Name: "bursty", X: load, Y: []float64{10, 12, 18, 31.25, 64}, Hollow: []bool{false, false, false, true, true}},
), chart.Histogram(chart.Spec{
	Title: "Most runs end early", X: chart.Axis{Label: "time", Unit: "s"},
}, 4, chart.Sample{Name: "runs", Values: []float64{1, 1.5, 2, 2, 2.5, 3, 9}}))`

// A chart answers the mouse, with the network cut: where the cell has just
// run, and where the saved notebook is opened by somebody who does not trust
// it. Elsewhere the same output is a picture.
func TestChartsAnswer(t *testing.T) {
	lab := Start(t)
	page := lab.Open(lab.Write("charts.ipynb", chartCell, barsCell, bandCell))
	page.RunAll(2 * time.Minute)
	checkCells(t, page.Cells())
	t.Run("run", func(t *testing.T) { checkLines(t, page.Chart(0)) })
	t.Run("bars", func(t *testing.T) { checkBars(t, page.Chart(1)) })
	t.Run("bands", func(t *testing.T) { checkBands(t, page.Chart(2)) })
	t.Run("theme", func(t *testing.T) { checkThemes(t, page) })
	t.Run("width", func(t *testing.T) { checkWidth(t, page.Chart(0)) })
	page.Save()
	t.Run("exported", func(t *testing.T) { checkExport(t, lab, "charts.ipynb") })
	t.Run("saved", func(t *testing.T) { checkSaved(t, lab, "charts.ipynb") })

	t.Run("reopened untrusted", func(t *testing.T) {
		n, err := notebook.Read(filepath.Join(lab.Dir, "charts.ipynb"))
		if err != nil {
			t.Fatal(err)
		}
		n.Metadata["changed"] = "so that no signature fits"
		if err := n.Write(filepath.Join(lab.Dir, "untrusted.ipynb")); err != nil {
			t.Fatal(err)
		}
		page := lab.Open("untrusted.ipynb")
		page.Screenshot("charts-untrusted")
		chart := page.Chart(0)
		if page.Trusted(0) {
			t.Error("the notebook is trusted, so this shows nothing")
		}
		checkLines(t, chart)
		if strangers := page.Strangers(); len(strangers) > 0 {
			t.Errorf("the page has loaded %q", strangers)
		}
	})
}

func checkLines(t *testing.T, c *Chart) {
	c.page.Screenshot("charts-" + filepath.Base(c.page.path))
	text := c.Text()
	for _, want := range []string{"Latency doubles once the queue fills", "load (requests/s)", "latency (ms)", "steady", "bursty", "five runs of each"} {
		if !strings.Contains(text, want) {
			t.Errorf("the chart does not say %q: %s", want, text)
		}
	}
	c.PointAt("load 80 requests/s")
	c.Until("read the value with its unit under the mouse", `chart.textContent.includes("bursty: 31.25 ms") && chart.textContent.includes("steady: 14 ms")`)
	c.page.Screenshot("charts-hover-" + filepath.Base(c.page.path))
}

func checkBars(t *testing.T, c *Chart) {
	c.PointAt("three")
	c.Until("read a bar with its unit and interval", `chart.textContent.includes("three: 2.5 % (between 1.5 and 3.75)")`)
	c.page.Screenshot("charts-bars")
}

func checkBands(t *testing.T, c *Chart) {
	c.PointAt("load 80 requests/s")
	c.Until("read an interval and what did not finish", `chart.textContent.includes("steady: 14 ms (between 12 and 16)") && chart.textContent.includes("bursty: 31.25 ms, not finished")`)
	c.page.Screenshot("charts-bands")
}

func checkThemes(t *testing.T, page *Page) {
	page.Theme("JupyterLab Dark", false)
	const filter = `getComputedStyle(chart.querySelector(".faultline-picture")).filter`
	page.Chart(0).Until("see it dark", filter+` !== "none"`)
	page.Screenshot("charts-dark")
	page.Theme("JupyterLab Light", true)
	page.Chart(0).Until("see it light", filter+` === "none"`)
}

// checkWidth makes the window narrow: the picture keeps within its cell.
func checkWidth(t *testing.T, c *Chart) {
	c.page.Window(800, 900)
	c.Until("see the chart within the narrow cell", `(svg => svg.clientWidth > 200 && svg.getBoundingClientRect().right <= chart.getBoundingClientRect().right + 1)(chart.querySelector("svg")) && chart.scrollWidth <= chart.clientWidth`)
	c.page.Screenshot("charts-narrow")
	c.page.Window(1280, 1000)
}
