//go:build browser

package labtest

import (
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

// TestDebuggerShowsTheForks plants two mistakes in a full node, whose checks read its state with an Ask.
func TestDebuggerShowsTheForks(t *testing.T) {
	sample.Slow(t)
	const node = "20b-full-node.ipynb"
	p := Start(t, "go.mod", "exercises/"+node).Open("exercises/" + node)
	p.Window(1366, 900)
	p.Solve(committed(t, "solutions/"+node), strings.Clone)
	// shows expects the debugger to open on a block, with a line in view and the tips in the tree.
	shows := func(place, line string, tips ...string) {
		t.Helper()
		p.lab.until(time.Minute, "open on the block", place+`.querySelector(".fc-code summary")?.innerText.includes("receives Block")`)
		inView := `(pane => [...pane.querySelectorAll(".fc-source[data-ran]")].filter(row =>
			row.offsetTop >= pane.scrollTop && row.offsetTop < pane.scrollTop + pane.clientHeight).map(row => row.innerText).join())`
		if got := evaluate[string](p, inView+`(`+place+`.querySelector(".fc-listing"))`); !strings.Contains(got, line) {
			t.Errorf("the lines in view lack %q: %s", line, got)
		}
		tree := evaluate[string](p, place+`.querySelector(".fc-forks svg").getAttribute("aria-label")`)
		for _, tip := range tips {
			if !strings.Contains(tree, "The "+tip+" tip is") {
				t.Errorf("the fork tree lacks the %s tip: %s", tip, tree)
			}
		}
	}
	look := func(cell int, name string) {
		evaluate[bool](p, `(`+inCell(cell, ".faultline-cluster")+`.scrollIntoView(), true)`)
		p.Screenshot(name)
		p.accessible(".faultline-cluster")
	}

	const abandonedFirst = "slices.Concat(abandoned.Payments, candidates)"
	p.edit(abandonedFirst, "slices.Concat(candidates, abandoned.Payments)")
	reorganise := p.find(`new(Node), "reorganise"`)
	p.expect("the wrong order in the pool", reorganise, "not passed: reorganise")
	shows(inCell(reorganise, ".jp-OutputArea"), "n.pool, n.pending = append", "expected and actual", "previous")
	look(reorganise, "debugger-pool")

	p.edit("parent.Work + 1<<b.Difficulty", "parent.Work + 1")
	blocks := p.find(`new(Node), "blocks"`)
	p.expect("counting blocks", blocks, "not passed: blocks")
	shows(inCell(blocks, ".jp-OutputArea"), "n.tip", "expected", "actual")
	look(blocks, "debugger-forks")
}
