//go:build browser

package labtest

import (
	"fmt"
	"os"
	"path/filepath"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/faultline-go/faultline/pkg/lab/jupyter"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

// Write makes a notebook of code cells, not executed, in the served folder, and
// returns its name.
func (l *Lab) Write(name string, cells ...string) string {
	l.t.Helper()
	n := &notebook.Notebook{FormatMinor: 5, Metadata: map[string]any{
		"kernelspec":    map[string]any{"display_name": "Go (gonb)", "language": "go", "name": setup.KernelName},
		"language_info": jupyter.LanguageInfo(),
	}}
	for i, source := range cells {
		n.Cells = append(n.Cells, &notebook.Cell{Type: notebook.Code, ID: fmt.Sprintf("cell-%d", i), Source: source})
	}
	if err := n.Write(filepath.Join(l.Dir, name)); err != nil {
		l.t.Fatal(err)
	}
	return name
}

// Read returns a file of the served folder.
func (l *Lab) Read(name string) []byte {
	l.t.Helper()
	content, err := os.ReadFile(filepath.Join(l.Dir, name))
	if err != nil {
		l.t.Fatal(err)
	}
	return content
}

// Choose makes a cell the active one, through JupyterLab's API.
func (p *Page) Choose(cell int) {
	p.lab.t.Helper()
	within(p.lab, 20*time.Second, "choose a cell", chromedp.Evaluate[bool](script(fmt.Sprintf(
		`(panel.content.deselectAll(), panel.content.activeCellIndex = %d, panel.content.mode = "command", panel.node.focus(), true)`, cell)))) // scripted: the cell may not be rendered yet
}

// Command carries out a command of JupyterLab's on the active cell.
func (p *Page) Command(name string) {
	p.lab.t.Helper()
	within(p.lab, 20*time.Second, name, chromedp.Evaluate[bool](fmt.Sprintf(`(window.jupyterapp.commands.execute(%q), true)`, name)))
}

// StartCell runs a cell and does not wait for its end.
func (p *Page) StartCell(cell int) {
	p.lab.t.Helper()
	p.Choose(cell)
	p.Command("notebook:run-cell")
}

// Run runs a cell and returns what it shows.
func (p *Page) Run(cell int) string {
	p.lab.t.Helper()
	before := p.Cells()[cell].Count
	p.StartCell(cell)
	p.lab.until(3*time.Minute, fmt.Sprintf("see the end of cell %d", cell+1),
		script(fmt.Sprintf(`(c => c.executionCount > %d && c.executionState !== "running")(panel.content.model.cells.get(%d))`, before, cell)))
	return p.Shown(cell)
}

// Shown is the text of a cell's outputs.
func (p *Page) Shown(cell int) string {
	p.lab.t.Helper()
	return within(p.lab, 20*time.Second, "read the outputs", chromedp.Evaluate[string](script(fmt.Sprintf(
		`panel.content.model.cells.get(%d).sharedModel.getOutputs().map(o =>
			[o.text ?? o.traceback ?? o.data["text/plain"]].flat().join("").replace(/\x1b\[[\d;]*m/g, "")).join("")`, cell))))
}

// Type replaces a cell's text through JupyterLab's API.
func (p *Page) Type(cell int, source string) {
	p.lab.t.Helper()
	within(p.lab, 20*time.Second, "write a cell", chromedp.Evaluate[bool](script(fmt.Sprintf(
		`(panel.content.model.cells.get(%d).sharedModel.setSource(%q), true)`, cell, source))))
}
