//go:build browser

package labtest

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

// act carries out one of the notebook's commands on a cell, and waits for its end.
func (p *Page) act(cell int, command string) {
	p.lab.t.Helper()
	p.Choose(cell)
	awaited[bool](p.lab, command, fmt.Sprintf(`jupyterapp.commands.execute("notebook:%s").then(() => true)`, command))
}

// split splits a cell before a line, counted from 0.
func (p *Page) split(cell, line int) {
	p.lab.t.Helper()
	p.Choose(cell)
	awaited[bool](p.lab, "split a cell", fmt.Sprintf(`panel.content.activeCell.ready.then(() => {
		panel.content.activeCell.editor.setCursorPosition({line: %d, column: 0});
		return jupyterapp.commands.execute("notebook:split-cell-at-cursor");
	}).then(() => true)`, line))
}

func (p *Page) reloaded() *Page {
	p.lab.t.Helper()
	p.Save()
	return p.lab.Open(p.path)
}

func (p *Page) sources() []string {
	p.lab.t.Helper()
	return within(p.lab, 20*time.Second, "read the cells", chromedp.Evaluate[[]string](script(
		`[...panel.content.model.cells].map(c => c.sharedModel.getSource())`)))
}

// fresh runs a cell, whatever number it had, and returns what it shows.
func (p *Page) fresh(cell int) string {
	p.lab.t.Helper()
	p.act(cell, "run-cell")
	return strings.TrimSpace(p.Shown(cell))
}

func checkNoHiddenState(t *testing.T, lab *Lab) {
	page := lab.Open(lab.Write("hidden.ipynb",
		"func f() int { return 1 }", "func g() int { return 2 }\n\nfunc h() int { return 3 }", "func f() int { return 99 }", "%%\nfmt.Println(f(), g(), h())"))
	expect := func(what string, cell int, want string) {
		t.Helper()
		if got := page.fresh(cell); got != want {
			t.Errorf("%s: the cell shows %q, want %q", what, got, want)
		}
	}
	for cell, want := range []string{"", "", "", "99 2 3"} {
		expect("from top to bottom", cell, want)
	}
	page.act(2, "move-cell-down")
	page.Type(0, "func f() int { return 200 }")
	expect("a version below", 2, "200 2 3")
	page.Type(0, "func f() int { return 1 }")
	page.act(3, "move-cell-up")
	page.act(2, "delete-cell")
	page = page.reloaded()
	expect("deleted, and reloaded", 2, "1 2 3")
	page.act(1, "delete-cell")
	page.act(1, "undo-cell-action")
	expect("deleted and restored", 2, "1 2 3")
	page.act(1, "cut-cell")
	page.act(0, "paste-cell-below")
	expect("cut and pasted", 2, "1 2 3")
	page.split(1, 1)
	expect("the lower half", 2, "")
	expect("split", 3, "1 2 3")
}

func checkOutdated(t *testing.T, lab *Lab) {
	const working = "// f returns a number.\nfunc f() int { return 1 }"
	page := lab.Open(lab.Write("outdated.ipynb", working, "%%\nfmt.Println(f())", "%%\nfmt.Println(2)"))
	marked := func(what, want string) {
		t.Helper()
		lab.until(20*time.Second, "see the marks "+what, script(fmt.Sprintf(`panel.content.widgets.map(cell => Number(
			cell.outputArea && getComputedStyle(cell.outputArea.node, "::before").content.includes("Out of date"))).join("") === %q`, want)))
	}
	page.fresh(1)
	page.fresh(2)
	page.Type(0, "// f returns a number.\nfunc f() int { return one }")
	marked("after an edit", "010")
	page = page.reloaded()
	marked("after a reload", "010")
	if got := page.fresh(1); !strings.Contains(got, "`f`, from code cell 1 from the top, uses `one` in line 2") {
		t.Errorf("the cell shows %q", got)
	}
	marked("after a run", "000")
	lab.click("the way to the broken cell", `document.querySelector(".faultline-culprit button")`)
	lab.until(20*time.Second, "see the cursor in the broken line", script(
		`panel.content.activeCellIndex === 0 && panel.content.activeCell.editor.getCursorPosition().line === 1`))
	broken := page.sources()[0]
	page.Type(0, working)
	marked("on an error that is fixed", "010")
	page.Screenshot("out-of-date")
	page.Type(0, broken)
	marked("after the edit is undone", "000")
}

const printing = "%%\nfmt.Println(a())"

var returning = regexp.MustCompile(`func (\w)\(\) string \{ return "(\d+)"(?: \+ " " \+ (\w)\(\))? \}`)

// printed states the rule a second time. It returns what a function returns in a cell, or false if one is missing.
func printed(cells []string, at int, name string) (string, bool) {
	nearestFirst := slices.Clone(cells)
	slices.Reverse(nearestFirst[:at+1])
	for _, m := range returning.FindAllStringSubmatch(strings.Join(nearestFirst, "\n"), -1) {
		if m[1] == name && m[3] == "" {
			return m[2], true
		} else if m[1] == name {
			rest, ok := printed(cells, at, m[3])
			return m[2] + " " + rest, ok
		}
	}
	return "", false
}

// Whatever was done before, a cell prints what the notebook's text says.
func checkRandomEdits(t *testing.T, lab *Lab) {
	for i := range uint64(2) {
		seed := sample.Seed(t) + i
		random := rand.New(rand.NewPCG(seed, 0))
		functions := func() string {
			a, b, c := 100+random.IntN(900), 100+random.IntN(900), 100+random.IntN(900)
			all := []string{
				fmt.Sprintf(`func a() string { return "%d" + " " + b() }`, a),
				fmt.Sprintf(`func b() string { return "%d" + " " + c() }`, b),
				fmt.Sprintf(`func c() string { return "%d" }`, c),
			}
			left := random.IntN(3)
			return strings.Join(slices.Delete(all, left, left+1), "\n")
		}
		page := lab.Open(lab.Write(fmt.Sprintf("random-%d.ipynb", i), functions(), functions(), printing, functions(), functions()))
		var done []string
		steps := []string{"type", "delete-cell", "restore", "split", "move-cell-up", "move-cell-down", "run-cell", []string{"reload", "restart"}[i]}
		for _, k := range random.Perm(len(steps)) {
			cells := page.sources()
			cell := random.IntN(len(cells))
			if cells[cell] == printing {
				cell = (cell + 1) % len(cells)
			}
			done = append(done, fmt.Sprint(steps[k], " ", cell))
			switch steps[k] {
			case "type":
				page.Type(cell, functions())
			case "restore":
				page.act(cell, "delete-cell")
				page.fresh(slices.Index(page.sources(), printing))
				page.act(0, "undo-cell-action")
			case "split":
				page.split(cell, 1)
			case "reload":
				page = page.reloaded()
			case "restart":
				awaited[bool](lab, "restart the kernel", `panel.sessionContext.restartKernel().then(() => true)`)
			default:
				page.act(cell, steps[k])
			}
			cells = page.sources()
			at := slices.Index(cells, printing)
			want, ok := printed(cells, at, "a")
			if got := page.fresh(at); ok && got != want || !ok && !strings.Contains(got, "no cell declares") {
				t.Fatalf("seed %d, after %q: the cell shows %q, want %q (complete: %v) of %q", seed, done, got, want, ok, cells)
			}
		}
	}
}
