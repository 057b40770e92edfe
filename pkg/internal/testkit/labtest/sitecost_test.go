//go:build browser && speed

package labtest

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/testkit/bench"
)

// TestSiteCellCost prints what the cells of the first notebook take on a first
// visit. The first cell is run as soon as it can be; the others when the compiler
// is warm, and two seconds apart, as for a student who reads. Each is then changed
// and run at once, so that nothing is built ahead.
func TestSiteCellCost(t *testing.T) {
	lab, _ := visit(t)
	page := lab.follow(startHere)
	fmt.Printf("the notebook is open after %.0f ms\n", awaited[float64](lab, "read the clock", "performance.now()"))
	fmt.Println("cell    build    run  in all  since opening  changed (ms)")
	type times struct{ Build, Run, Start, End float64 }
	run := func(added string) times {
		return awaited[times](lab, "run a cell", fmt.Sprintf(`(async (added) => {
			const cell = [...jupyterapp.shell.widgets("main")].find((w) => w.isVisible).content.activeCell.model.sharedModel;
			if (added) cell.setSource(cell.getSource() + added);
			const start = performance.now();
			await jupyterapp.commands.execute("notebook:run-cell");
			await new Promise(requestAnimationFrame);
			return {...performance.getEntriesByName("faultline-cell").at(-1)?.detail, start, end: performance.now()};
		})(%q)`, added))
	}
	var pause time.Duration
	for i, cell := range page.Cells() {
		if cell.Type != "code" {
			continue
		}
		page.Choose(i)
		time.Sleep(pause)
		took := run("")
		if strings.Contains(cell.Source, "%%") {
			lab.goIsWarm()
			pause = 2 * time.Second
			time.Sleep(pause)
			change := func() float64 {
				changed := run("\n_ = 0")
				return changed.End - changed.Start
			}
			changed := change()
			fmt.Printf("%4d %8.0f %6.0f %7.0f %14.0f %8.0f\n", i+1, took.Build, took.Run, took.End-took.Start, took.End, changed)
			bench.AtMost(t, fmt.Sprintf("cell %d: the time after a change, in milliseconds", i+1), changed, 2000, change)
		}
	}
	for i, cell := range page.Cells() {
		if cell.Type == "code" && (cell.Count == 0 || slices.Contains(cell.Kinds, "error") || cell.Stderr != "") {
			t.Errorf("cell %d has not run to its end: %v %s", i+1, cell.Kinds, cell.Stderr)
		}
	}
}
