//go:build browser

package labtest

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
)

// Tab after "env." lists the methods of env, although the function is not finished.
func checkTab(t *testing.T, lab *Lab) {
	page := lab.Open(lab.Write("tab.ipynb", "type Me struct{}", ""))
	page.Run(0)
	lab.click("the empty cell", inCell(1, ".cm-content"))
	lab.hands().Type("func (m *Me) Start(env sim.Env) {\renv.")
	const list = `[...document.querySelectorAll(".jp-Completer-item, .cm-tooltip-autocomplete li")].map(e => e.textContent.trim())`
	page.press("Tab")
	lab.until(time.Minute, "see the list", list+".length > 0")
	page.Screenshot("tab")
	names := within(lab, 10*time.Second, "read the list", chromedp.Evaluate[[]string](list))
	for _, want := range []string{"Send", "SetTimer", "Disk"} {
		if !slices.ContainsFunc(names, func(name string) bool { return strings.HasPrefix(name, want) }) {
			t.Errorf("the list has no %s: %q", want, names)
		}
	}
	page.press("Escape")
	checkEditor(t, page)
}
