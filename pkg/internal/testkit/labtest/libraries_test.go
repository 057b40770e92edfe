//go:build browser

package labtest

import (
	"bytes"
	"fmt"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/faultline-go/faultline/pkg/internal/testkit/hands"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

const plotCell = `%%
p := plot.New()
p.Title.Text = "Loss by load"
plotutil.AddLinePoints(p, "steady", plotter.XYs{{X: 0, Y: 1}, {X: 1, Y: 3}, {X: 2, Y: 2}})
gonum.Show(p)`

// scriptedCell tries the ways in which a chart can run JavaScript. Each one reports
// to the page that it has run.
const scriptedCell = `import "github.com/go-echarts/go-echarts/v2/event"
import "github.com/go-echarts/go-echarts/v2/types"

func report(what string) string { return "parent.postMessage('ran " + what + "', '*')" }

%%
bar := charts.NewBar()
bar.SetGlobalOptions(
	charts.WithAnimation(false),
	charts.WithTitleOpts(opts.Title{Title: "Lost messages"}),
	charts.WithTooltipOpts(opts.Tooltip{Show: opts.Bool(true), Trigger: "axis", Formatter: types.FuncStr("{c} lost<br><img src=x onerror=\"" + report("html") + "\">")}),
	charts.WithYAxisOpts(opts.YAxis{AxisLabel: &opts.AxisLabel{Formatter: opts.FuncOpts("v => (" + report("function") + ", v + ' %')")}}),
	charts.WithEventListeners(event.Listener{EventName: "click", Handler: opts.FuncOpts("() => " + report("listener"))}),
)
bar.SetXAxis([]string{"steady"}).AddSeries("lost", []opts.BarData{{Value: 30}})
bar.AddJSFuncs(report("added"), "try { parent.document.title; " + report("in JupyterLab") + " } catch {}")
echarts.Show(bar)`

// allScripts is what scriptedCell reports in a trusted notebook.
const allScripts = "added function html listener"

const extensionsCell = `%%
size := charts.WithInitializationOpts(opts.Initialization{Width: "600px", Height: "200px"})
cloud, liquid, world := charts.NewWordCloud(), charts.NewLiquid(), charts.NewMap()
cloud.SetGlobalOptions(size)
cloud.AddSeries("words", []opts.WordCloudData{{Name: "quorum", Value: 9}, {Name: "leader", Value: 5}, {Name: "term", Value: 3}})
liquid.SetGlobalOptions(size)
liquid.AddSeries("full", []opts.LiquidData{{Value: 0.4}})
world.RegisterMapType("world")
world.SetGlobalOptions(size)
world.AddSeries("replicas", []opts.MapData{{Name: "Brazil", Value: 3}})
echarts.Show(components.NewPage().AddCharts(cloud, liquid, world))`

const threeDCell = `%%
cube := charts.NewScatter3D()
cube.AddSeries("runs", []opts.Chart3DData{{Value: []any{1, 2, 3}}, {Value: []any{3, 1, 2}}})
echarts.Show(cube)`

// Both libraries draw with the network cut. A chart's own JavaScript runs only
// in a trusted notebook, and even there it cannot reach JupyterLab.
func TestChartLibraries(t *testing.T) {
	lab := Start(t)
	page := lab.Open(lab.Write("libraries.ipynb", plotCell, scriptedCell, extensionsCell, threeDCell))
	const libraryLoaded = `performance.getEntriesByType("resource").some(e => /echarts[^/]*\.js/.test(e.name))`
	awaited[bool](lab, "make room in the list of downloads", `Promise.resolve((performance.setResourceTimingBufferSize(10000), true))`)
	page.Run(0)
	page.Chart(0).Until("read the plot's title", `chart.textContent.includes("Loss by load")`)
	lab.until(time.Second, "see that ECharts is not loaded yet", "!"+libraryLoaded)
	page.Screenshot("libraries-gonum")
	for cell := 1; cell < 4; cell++ {
		page.Run(cell)
	}
	checkCells(t, page.Cells())
	page.provoke(1, allScripts)
	lab.until(time.Second, "see that ECharts is loaded", libraryLoaded)
	for cell := 2; cell < 4; cell++ {
		if note := page.echarts(cell); note != "" {
			t.Errorf("cell %d says %q", cell, note)
		}
		page.Screenshot(fmt.Sprint("libraries-", cell))
	}
	page.Theme("JupyterLab Dark", false)
	page.echarts(1)
	lab.until(5*time.Second, "see it dark", script(`getComputedStyle(`+frameOf(1)+`).filter !== "none"`))
	page.Screenshot("libraries-dark")
	page.Theme("JupyterLab Light", true)
	page.Save()

	n, err := notebook.Read(filepath.Join(lab.Dir, "libraries.ipynb"))
	if err != nil {
		t.Fatal(err)
	}
	n.Metadata["changed"] = "so that no signature fits"
	if err := n.Write(filepath.Join(lab.Dir, "untrusted.ipynb")); err != nil {
		t.Fatal(err)
	}
	page = lab.Open("untrusted.ipynb")
	if note := page.echarts(1); page.Trusted(1) || !strings.Contains(note, "not trusted") {
		t.Errorf("the notebook is trusted, or the chart does not say that it is not: %q", note)
	}
	page.provoke(1, "")
	page.echarts(2)
	page.Screenshot("libraries-untrusted-extensions")
	if strangers := page.Strangers(); len(strangers) > 0 {
		t.Errorf("the page has loaded %q", strangers)
	}
}

// The web version runs both libraries after its server has gone.
func TestSiteChartLibraries(t *testing.T) {
	sample.Slow(t)
	t.Parallel()
	lab, server := visit(t)
	page := lab.follow(startHere)
	if problem := lab.storeOffline(); problem != "" {
		t.Fatal(problem)
	}
	server.Close()
	const cell = 0
	awaited[bool](lab, "add a cell", script(`Promise.resolve((panel.content.model.sharedModel.insertCell(0, {cell_type: "code", source: ""}), true))`))
	page.Type(cell, plotCell)
	page.Run(cell)
	page.Chart(cell).Until("read the plot's title", `chart.textContent.includes("Loss by load")`)
	page.Type(cell, scriptedCell)
	page.Run(cell)
	page.provoke(cell, allScripts)
}

func frameOf(cell int) string {
	return fmt.Sprintf(`panel.content.widgets[%d].node.querySelector(".faultline-echarts iframe")`, cell)
}

// echarts waits until a cell's go-echarts chart is drawn, checks that it is not
// blank, and returns the note below it.
func (p *Page) echarts(cell int) string {
	p.lab.t.Helper()
	within(p.lab, 10*time.Second, "scroll", chromedp.Evaluate[bool](script(fmt.Sprintf(`(panel.content.scrollToItem(%d, "end"), true)`, cell))))
	p.lab.until(time.Minute, "see the chart drawn", script(frameOf(cell)+`?.dataset.drawn`))
	for deadline := time.Now().Add(15 * time.Second); ; { // the browser paints a frame only once it is in view
		if share, _ := (Picture{Shot: p.look("the chart", frameOf(cell))}).Ink(); share > 0.005 {
			break
		}
		if time.Now().After(deadline) {
			p.Screenshot("libraries-blank")
			p.lab.t.Fatalf("the chart of cell %d is blank", cell)
		}
	}
	return within(p.lab, 10*time.Second, "read the note", chromedp.Evaluate[string](script(frameOf(cell)+`.nextSibling.textContent`)))
}

// provoke reloads the chart of scriptedCell, points at its bar, clicks it,
// and checks which scripts have run. They are listed in alphabetical order.
func (p *Page) provoke(cell int, want string) {
	p.lab.t.Helper()
	p.echarts(cell)
	awaited[bool](p.lab, "listen", script(`Promise.resolve((frame => {
		window.ran = new Set();
		addEventListener("message", ({ data }) => String(data).startsWith("ran ") && ran.add(data.slice(4)));
		delete frame.dataset.drawn;
		frame.parentNode.prepend(frame);
		return true;
	})(`+frameOf(cell)+`))`))
	p.echarts(cell)
	before := encode(p.look("the chart", frameOf(cell)))
	frame := script(frameOf(cell))
	if !hands.Poll(time.Minute, func() bool {
		p.lab.hands().Hover(frame)
		return !bytes.Equal(before, encode(p.look("the chart", frameOf(cell))))
	}) {
		p.lab.t.Error("the chart does not respond to the mouse")
	}
	p.Screenshot("libraries-hover-" + filepath.Base(p.path))
	p.lab.hands().Click(frame)
	p.look("the chart", frameOf(cell)) // a screenshot waits for the frame, which has then handled the click
	p.lab.until(10*time.Second, "see that JupyterLab keeps the keyboard", `document.activeElement.localName !== "iframe"`)
	var ran string
	if !hands.Poll(20*time.Second, func() bool {
		ran = evaluate[string](p, `[...ran].sort().join(" ")`)
		return ran == want
	}) {
		p.lab.t.Errorf("these scripts ran: %q, want %q", ran, want)
	}
}

// The page pretends that the map is missing until the server has run the command that downloads it.
func TestAChartAsksForTheMap(t *testing.T) {
	sample.Slow(t)
	lab := Start(t)
	page := lab.Open(lab.Write("map.ipynb", extensionsCell))
	evaluate[bool](page, `(real => {
		window.fetch = async (request, ...rest) =>
			String(request).endsWith("world.json") && !window.downloaded ? new Response("", {status: 404}) : real(request, ...rest);
		window.jupyterapp.serviceManager.serverSettings.fetch = async (request) => {
			const asks = (await request.clone().text()).includes("--echarts");
			const response = await real(request);
			window.downloaded ||= asks;
			return response;
		};
		return true;
	})(window.fetch.bind(window))`)
	page.Run(0)
	if note := page.echarts(0); note != "" || !evaluate[bool](page, "window.downloaded") {
		t.Errorf("the chart has not asked for the map, or says %q", note)
	}
}

// A slider redraws a go-echarts chart in its frame, without loading the library again.
func TestASliderKeepsTheChartsFrame(t *testing.T) {
	sample.Slow(t)
	lab := Start(t)
	page := lab.Open(lab.Write("slider.ipynb", `%%
lost := []opts.BarData{{Value: nb.Slider("lost", 1, 9, 2)}, {Value: 9}}
echarts.Show(charts.NewBar().SetXAxis([]string{"a", "b"}).AddSeries("lost", lost))`))
	page.Run(0)
	page.echarts(0)
	before := encode(page.look("the chart", frameOf(0)))
	evaluate[bool](page, frameOf(0)+".isFirst = true")
	lab.hands().Drag(inCell(0, `input[type="range"]`), 0.16, 0.73, 1) // from 2 to 7
	lab.until(time.Minute, "see the new value described", script(frameOf(0)+`?.title.includes("7")`))
	page.echarts(0)
	if bytes.Equal(before, encode(page.look("the chart", frameOf(0)))) || !evaluate[bool](page, "!!"+frameOf(0)+".isFirst") {
		t.Error("the chart has not changed, or its frame was replaced")
	}
}
