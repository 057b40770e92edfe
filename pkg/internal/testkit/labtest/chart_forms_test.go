//go:build browser

package labtest

import (
	"os"
	"os/exec"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/jupyter"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

// checkExport turns a notebook into HTML, as nbconvert does without us, and
// sees its pictures in a browser.
func checkExport(t *testing.T, lab *Lab, name string) {
	h, err := setup.FindHere()
	if err != nil {
		t.Fatal(err)
	}
	out := t.TempDir()
	convert := exec.Command(h.Python(), "-m", "nbconvert", "--to", "html", "--output-dir", out, filepath.Join(lab.Dir, name))
	if text, err := convert.CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, text)
	}
	file := filepath.Join(out, strings.TrimSuffix(name, ".ipynb")+".html")
	within(lab, 20*time.Second, "open the exported page", chromedp.Navigate("file://"+file))
	const pictures = `[...document.querySelectorAll(".jp-RenderedSVG svg, .jp-RenderedSVG img, .jp-RenderedImage img")]`
	lab.until(20*time.Second, "see all four pictures in the exported page",
		pictures+`.filter(p => p.getBoundingClientRect().width > 300 && p.getBoundingClientRect().height > 200 && (p.complete ?? true)).length === 4`)
	within(lab, 10*time.Second, "scroll", chromedp.Evaluate[bool]("("+pictures+"[0].scrollIntoView(), true)"))
	lab.snapshot("charts-exported")
}

// checkSaved compares what JupyterLab has saved with the output as it came, and
// with what a second save makes of it.
func checkSaved(t *testing.T, lab *Lab, name string) {
	path := filepath.Join(lab.Dir, name)
	saved, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	n, err := notebook.Read(path)
	if err != nil {
		t.Fatal(err)
	}
	for i, cell := range n.CodeCells() {
		for _, mime := range []string{jupyter.ChartMIME, "image/svg+xml", "text/plain"} {
			if text, _ := cell.Outputs[0].Data[mime].(string); text == "" {
				t.Errorf("cell %d has no %s", i+1, mime)
			}
		}
	}
	ours, err := n.Bytes()
	if err != nil {
		t.Fatal(err)
	}
	if string(ours) != string(saved) {
		t.Error("what JupyterLab saves is not what we would write")
	}
	page := lab.Open(name)
	page.Chart(0)
	page.Save()
	again, err := notebook.Read(path)
	if err != nil {
		t.Fatal(err)
	}
	for i, cell := range again.CodeCells() {
		if !reflect.DeepEqual(cell.Outputs[0].Data, n.CodeCells()[i].Outputs[0].Data) {
			t.Errorf("cell %d: the second save has changed the output", i+1)
		}
	}
}

const smallSVG = `<svg xmlns="http://www.w3.org/2000/svg" width="300" height="200"><rect width="300" height="200" fill="#0072b2"/></svg>`

// Notebooks that were saved when the page drew charts from data of their own
// show their pictures, whatever that data is.
func TestChartsOfOldNotebooks(t *testing.T) {
	sample.Slow(t)
	lab := Start(t)
	n := &notebook.Notebook{FormatMinor: 5, Metadata: map[string]any{
		"kernelspec": map[string]any{"display_name": "Go (gonb)", "language": "go", "name": setup.KernelName},
	}}
	for i, chart := range []any{`{"kind":"echarts","content":{}}`, `no JSON`, map[string]any{"a": []any{}}} {
		n.Cells = append(n.Cells, &notebook.Cell{Type: notebook.Code, ID: "cell-" + string(rune('a'+i)), Source: "// nothing", ExecutionCount: 1,
			Outputs: []*notebook.Output{{Type: notebook.DisplayData, Data: map[string]any{
				jupyter.ChartMIME: chart, "image/svg+xml": smallSVG, "text/plain": "A blue picture.",
			}}}})
	}
	if err := n.Write(filepath.Join(lab.Dir, "old.ipynb")); err != nil {
		t.Fatal(err)
	}
	page := lab.Open("old.ipynb")
	for cell := range n.Cells {
		page.Chart(cell).Until("see the picture", `chart.querySelector("svg > rect").getBoundingClientRect().width === 300`)
	}
}
