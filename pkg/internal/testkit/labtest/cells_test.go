//go:build browser

package labtest

import (
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

const startHere = "notebooks/00-start-here.ipynb"

// TestCells does what students do with cells. All of it shares one laboratory,
// since each takes seconds to start.
func TestCells(t *testing.T) {
	lab := Start(t, startHere)
	t.Run("edited", func(t *testing.T) { checkEdited(t, lab.In(t)) })
	t.Run("hidden", func(t *testing.T) {
		sample.Slow(t)
		checkNoHiddenState(t, lab.In(t))
	})
	t.Run("outdated", func(t *testing.T) { checkOutdated(t, lab.In(t)) })
	t.Run("random", func(t *testing.T) {
		sample.Slow(t)
		checkRandomEdits(t, lab.In(t))
	})
	t.Run("panic", func(t *testing.T) { checkRunAll(t, lab.In(t)) })
	t.Run("stop", func(t *testing.T) { lab.In(t).Open(lab.Write("stop.ipynb", "")).stopsALoop() })
	t.Run("endless", func(t *testing.T) {
		sample.Slow(t)
		checkEndless(t, lab.In(t))
	})
	t.Run("unchanged", func(t *testing.T) { checkUnchanged(t, lab.In(t)) })
	t.Run("tab", func(t *testing.T) { checkTab(t, lab.In(t)) })
}

// The kernel has exactly the declarations that the notebook's cells contain, after
// cells were edited, split, moved, copied and deleted.
func checkEdited(t *testing.T, lab *Lab) {
	page := lab.Open(lab.Write("cells.ipynb",
		"type Clerk struct{ count int }",
		"func (c *Clerk) Add() { c.count++ }",
		"%%\nc := &Clerk{}\nc.Add()\nfmt.Printf(\"%+v\", *c)",
	))
	expect := func(what string, cell int, part string) {
		t.Helper()
		if said := page.Run(cell); !strings.Contains(said, part) {
			t.Errorf("%s: cell %d shows %q, want %q", what, cell+1, said, part)
		}
	}
	page.Run(0)
	page.Run(1)
	expect("at first", 2, "{count:1}")

	page.Type(0, "type Clerk struct{ total int }")
	expect("a renamed field", 2, "uses `Clerk.count` in line 1")
	page.Type(1, "func (c *Clerk) Add() { c.total++ }")
	page.Run(1)
	expect("a renamed field and its method", 2, "{total:1}")

	// Two functions in one cell are split; then the first is renamed. Its old
	// name must be gone.
	page.Type(1, "func (c *Clerk) Add() { c.total += step() }\nfunc step() int { return 5 }")
	page.Run(1)
	expect("two functions", 2, "{total:5}")
	page.Choose(1)
	within(lab, 10*time.Second, "put the cursor between the functions", chromedp.Evaluate[bool](script(
		`(panel.content.mode = "edit", panel.content.activeCell.editor.setCursorPosition({line: 1, column: 0}), true)`)))
	page.Command("notebook:split-cell-at-cursor")
	lab.until(10*time.Second, "see four cells", script(`panel.content.model.cells.length === 4`))
	page.Run(1)
	page.Run(2)
	page.Type(2, "func stride() int { return 5 }")
	page.Run(2)
	expect("a split cell whose second half changes", 3, "step")
	page.Type(2, "func step() int { return 7 }")
	page.Run(2)
	expect("a split cell", 3, "{total:7}")

	page.Choose(2)
	page.Command("notebook:move-cell-up")
	lab.until(10*time.Second, "see the cell above", script(`panel.content.model.cells.get(1).sharedModel.getSource().startsWith("func step")`))
	page.Type(1, "func step() int { return 8 }")
	page.Run(1)
	expect("a moved cell", 3, "{total:8}")

	// The nearer of two copies counts, and the original counts again when the copy is deleted.
	page.Choose(1)
	page.Command("notebook:copy-cell")
	page.Command("notebook:paste-cell-below")
	lab.until(10*time.Second, "see the copy", script(`panel.content.model.cells.length === 5`))
	page.Type(2, "func step() int { return 9 }")
	page.Run(2)
	expect("a copied cell", 4, "{total:9}")
	page.Choose(2)
	page.Command("notebook:delete-cell")
	lab.until(10*time.Second, "see it gone", script(`panel.content.model.cells.length === 4`))
	expect("a deleted copy", 3, "{total:8}")
	page.Choose(1)
	page.Command("notebook:delete-cell")
	lab.until(10*time.Second, "see it gone", script(`panel.content.model.cells.length === 3`))
	expect("a deleted cell", 2, "step")
}

// Run All stops at a cell that panics.
func checkRunAll(t *testing.T, lab *Lab) {
	page := lab.Open(lab.Write("panic.ipynb",
		"%%\nfmt.Println(\"first\")", "%%\npanic(\"the bank is gone\")", "%%\nfmt.Println(\"third\")", "%%\nfmt.Println(\"fourth\")"))
	page.StartCell(3) // the kernel has started when it answers
	lab.until(time.Minute, "see an output", script(`panel.content.model.cells.get(3).outputs.length > 0`))
	page.Command("notebook:clear-all-cell-outputs")
	page.Command("notebook:run-all-cells")
	lab.until(time.Minute, "see the panic", script(`panel.content.model.cells.get(1).outputs.length > 0`))
	lab.until(time.Minute, "see the end", script(`panel.sessionContext.session.kernel.status === "idle" &&
		[...panel.content.model.cells].every(c => c.executionState !== "running")`))
	page.Screenshot("run-all-panic")
	for cell, want := range []string{"first", "the bank is gone", "", ""} {
		if said := page.Shown(cell); !strings.Contains(said, want) || want == "" && said != "" {
			t.Errorf("cell %d shows %q, want %q", cell+1, said, want)
		}
	}
}
