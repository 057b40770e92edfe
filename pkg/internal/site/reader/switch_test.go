//go:build browser

package reader

import (
	"fmt"
	"regexp"
	"testing"
	"testing/fstest"

	"github.com/faultline-go/faultline/pkg/internal/testkit/webtest"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

func TestASwitchShowsStoredAnswers(t *testing.T) {
	lessons := switchLesson("")
	cells, err := liveCellsOf(t.Context(), clone(t), &lesson{notebook: lessons["01-a.ipynb"]})
	if err != nil {
		t.Fatal(err)
	}
	v := newVisitor(t, func() (course, error) { return course{dir: writeCourse(t, Site{Lab: fstest.MapFS{}}, lessons)}, nil })
	choose := func(n int) { v.Click(find(fmt.Sprintf(".faultline-options label:nth-child(%d)", n))) }
	says := func(text string) string { return fmt.Sprintf("%s.innerText.includes(%q)", find(area(0)), text) }
	v.Resize(390, 844)
	v.Visit(v.address + "read/01-a.html")
	v.Until(patience, "see the choice", find(".faultline-options"))
	v.checkControl(cells[0])
	v.Until(patience, "see the debugger", find(".faultline-cluster:not(.fc-still)"))
	if !webtest.Value[bool](v.Browser, `(([fold, hint]) => fold.font === hint.font && fold.color === hint.color)(
		[".fc-story summary", ".fc-story .fc-hint"].map(name => getComputedStyle(document.querySelector(name))))`) {
		t.Error(`"About this run" does not look like the small text above it`)
	}
	if count := webtest.Value[int](v.Browser, `performance.getEntriesByType("resource").filter(({ name }) => name.endsWith(".bin")).length`); count != 1 {
		t.Errorf("the page has downloaded %d answers and programs, want only the chosen answer", count)
	}

	v.setBroken(true)
	choose(1)
	v.Until(patience, "read that the download failed", says("could not be loaded"))
	v.setBroken(false)
	v.Click(find(".faultline-message button"))
	v.Until(patience, "see the result after trying again", says("searched with kept"))

	// The next download arrives only after the one that replaces it.
	v.Do(`(real => window.fetch = (address) => {
		window.fetch = real;
		return new Promise(resolve => window.release = () => resolve(real(address)));
	})(fetch)`)
	choose(2)
	v.Until(patience, "hear that the cell is running", find(`[role="status"].faultline-running`))
	v.checkAccessibility(".faultline-control")
	choose(3)
	v.Until(patience, "see the last choice's result", says("searched with <bent>"))
	v.Do(`(json => Response.prototype.json = function () {
		return json.call(this).finally(() => setTimeout(() => window.arrived = true));
	})(Response.prototype.json)`)
	v.Do("release()")
	v.Until(patience, "still see it when the earlier one has arrived", "window.arrived && "+says("searched with <bent>")+" && !"+find(".faultline-running"))
}

func TestADroppedRuleLooksSwitchedOff(t *testing.T) {
	cells := []*notebook.Cell{textCell("# A")}
	for _, c := range []struct{ id, saved string }{
		{"claim", `{"kind":"choice","label":"ohne","options":["(none)","retry","no message is lost"],"chosen":2}`},
		{"claim-crash", `{"kind":"choice","label":"rule to switch off","options":["(none)","a","b","c","d","e","f"],"chosen":1}`},
		{"search", `{"kind":"choice","label":"message to drop","options":["(none)","ping"],"chosen":1}`},
	} {
		cell := codeCell("%%\nnb.Choice(\"rule\", \"\", \"retry\")", "the saved result")
		cell.ID = c.id
		cell.Outputs = append(cell.Outputs, &notebook.Output{Type: notebook.DisplayData, Data: map[string]any{live.ControlMIME: c.saved}})
		cells = append(cells, cell)
	}
	lessons := map[string]*notebook.Notebook{"01-a.ipynb": {Cells: cells}}
	v := newVisitor(t, func() (course, error) { return course{dir: writeCourse(t, Site{Lab: fstest.MapFS{}}, lessons)}, nil })
	const (
		struck = `[...document.querySelectorAll(".faultline-control :is(label, select)")]
			.filter(e => getComputedStyle(e).textDecorationLine === "line-through").map(e => e.value ?? e.textContent).join()`
		spoken = `[...document.querySelectorAll(".faultline-control :is(input, option)[aria-label]")].map(e => e.ariaLabel).join()`
	)
	expect := func(seen, heard string) {
		t.Helper()
		v.Until(patience, "see and hear that "+seen+" are off", fmt.Sprintf("%s === %q && %s === %q", struck, seen, spoken, heard))
	}
	v.Visit(v.address + "read/01-a.html")
	expect("no message is lost,a", "no message is lost, switched off,a, switched off")
	v.Screenshot("rule-off")
	v.checkAccessibility(".faultline-control")
	v.Click(find(".faultline-options label"))
	v.Until(patience, "see that (none) restores the rule", "!"+struck+`.includes("no") && !`+spoken+`.includes("no")`)
}

// One selector such as "a:has(b) > *" makes Chromium restyle everything inside any element that has a :has() rule.
func TestNoSelectorRestylesTheWholePage(t *testing.T) {
	v := newVisitor(t, func() (course, error) {
		return course{dir: writeCourse(t, Site{Lab: fstest.MapFS{}}, map[string]*notebook.Notebook{
			"01-a.ipynb": {Cells: []*notebook.Cell{textCell("# A")}},
		})}, nil
	})
	v.Visit(v.address + "read/01-a.html")
	selectors := webtest.Value[[]string](v.Browser, `(function all(rules) {
		return [...rules].flatMap(rule => [rule.selectorText ?? "", ...all(rule.cssRules ?? [])]);
	})(document.styleSheets).filter(selector => selector.includes(":has("))`)
	if len(selectors) == 0 {
		t.Fatal("the page has no rule with :has()")
	}
	endsInAnyElement := regexp.MustCompile(`:has\(.*\)(?: [>~+])? (?:\*|:has\(|:not\()`)
	for _, selector := range selectors {
		if endsInAnyElement.MatchString(selector) {
			t.Errorf("%s makes every new element restyle the page: end it in a class", selector)
		}
	}
}
