//go:build browser

package reader

import (
	"fmt"
	"io/fs"
	"os"
	"path"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/internal/testkit/webtest"
)

// The limits on downloads, in bytes, from a server that does not compress.
const (
	pageBudget    = 500_000
	programBudget = 3_000_000
)

const unfold = `document.querySelectorAll("main details").forEach(details => details.open = true)`

func TestFoldedResultsOnAPhone(t *testing.T) {
	v := newVisitor(t, folded)
	cells := v.cells
	v.Resize(390, 844)
	v.Visit(v.address + tourPage)
	v.Until(patience, "see a control and a picture", find(".faultline-control input")+" && "+find(".faultline-picture")+".tips")
	v.Screenshot("phone-folded")
	v.Do("scrollTo(0, 1e6)")
	if bytes := v.downloaded(); bytes > pageBudget {
		t.Errorf("the page has downloaded %d bytes before anything was touched", bytes)
	}

	v.Click(find(".faultline-guess input"))
	v.Type("<b>seven")
	v.Press("Enter")
	v.Until(patience, "see the result under the guess", find(`details[open] [data-faultline-guess="<b>seven"]`))
	v.Screenshot("phone-guess")

	v.Do(unfold)
	first := cells[slices.IndexFunc(cells, func(c liveCell) bool { return c.controls })]
	v.setBroken(true)
	v.move(first.index)
	v.Until(patience, "read that the download failed", find(area(first.index))+`.innerText.includes("could not be loaded")`)
	v.setBroken(false)
	v.checkControl(first)
	if bytes := v.downloaded(); bytes > programBudget {
		t.Errorf("the first control has downloaded %d bytes", bytes)
	}

	cluster := cells[slices.IndexFunc(cells, func(c liveCell) bool { return c.cluster })]
	v.Visit(v.address + tourPage)
	v.Until(patience, "see the guess again", find(".faultline-guess input")+`.value === "<b>seven"`)
	v.Do(unfold)
	v.Click(find(area(cluster.index) + " .start"))
	v.checkCluster(cluster)
	v.Screenshot("phone-cluster")
	v.checkWidth()
}

// Enter in the field of a guess opens the result below it, and leaves it open.
func TestEnterOpensEveryResult(t *testing.T) {
	v := newVisitor(t, folded)
	v.Visit(v.address + tourPage)
	const fields = `document.querySelectorAll(".faultline-guess input")`
	count := webtest.Value[int](v.Browser, fields+".length")
	for i := range count {
		v.Click(fmt.Sprintf("%s[%d]", fields, i))
		v.Type("B")
		v.Press("Enter")
	}
	if open := webtest.Value[int](v.Browser, `document.querySelectorAll("details.result[open]").length`); count == 0 || open != count {
		t.Errorf("%d of %d results are open", open, count)
	}
}

// start starts a cell's cluster. Once its program has been downloaded, a cluster starts
// by itself when it comes into view, so the button may go at any moment.
func (v *visitor) start(cell int) {
	v.t.Helper()
	v.Click(find(area(cell)+" .start") + " ?? " + find(area(cell)+` [data-process="0"] .fc-body`))
}

func TestFiguresAgreeWithTheNativeProgram(t *testing.T) {
	sample.Slow(t)
	v := newVisitor(t, folded)
	v.Visit(v.address + tourPage)
	v.Do(unfold)
	for _, c := range v.cells {
		if c.cluster {
			v.start(c.index)
			v.checkCluster(c)
		}
		if c.controls {
			v.checkControl(c)
		}
	}
}

func (v *visitor) checkWidth() {
	v.t.Helper()
	if width := webtest.Value[int](v.Browser, "document.documentElement.scrollWidth"); width > 390 {
		v.t.Errorf("%s is %d pixels wide on a phone", webtest.Value[string](v.Browser, "document.title"), width)
	}
}

func TestPagesAreNarrowAndAccessible(t *testing.T) {
	v := newVisitor(t, ours)
	pages := []string{"index.html", tourPage, "read/12-tendermint.html", "read/manual-learn-cells.html"}
	if sample.All() {
		pages, _ = fs.Glob(os.DirFS(v.dir), "read/[0-9fm]*.html") // the pattern is valid
		pages = append(pages, "index.html", "read/search.html")
	}
	for i, page := range pages {
		name := strings.TrimSuffix(path.Base(page), ".html")
		v.Dark(i%2 == 0)
		v.Resize(390, 844)
		v.Visit(v.address + page)
		v.Screenshot("phone-" + name)
		v.Do(unfold)
		v.checkWidth()
		v.Do(`document.querySelectorAll(".source").forEach(details => details.open = false)`) // thousands of spans would take axe-core long
		v.Resize(1280, 900)
		v.Screenshot("wide-" + name)
		v.checkAccessibility("html")
	}
}

func TestABetHidesItsResultUntilItIsPlaced(t *testing.T) {
	v := newVisitor(t, ours)
	v.Resize(390, 844)
	bet := find(".faultline-bet")
	shown := bet + `.closest(".faultline-output").nextElementSibling.checkVisibility()`
	explained := bet + `.closest("main > *").nextElementSibling.querySelector("details").open`
	marked := bet + `.querySelector('[data-tone="right"]')?.textContent === "36"`
	press := func(name string) {
		v.Click(fmt.Sprintf(`[...%s.querySelectorAll("button")].find(b => b.textContent === %q)`, bet, name))
	}
	v.Visit(v.address + "read/12-tendermint.html")
	v.Until(patience, "see the answers, but no result", find(".faultline-bet button")+" && !"+shown)
	press("8")
	v.Until(patience, "lose, and see the result", bet+`.dataset.won === "false" && `+shown)
	v.Until(patience, "see the right answer and its explanation", marked+" && "+explained)
	v.Screenshot("phone-bet")
	v.checkAccessibility(".faultline-bet")
	v.Visit(v.address + "read/12-tendermint.html")
	v.Until(patience, "find the bet again", bet+`.innerText.includes("You bet “8”") && `+shown+" && "+explained)
	press("Bet again")
	v.Until(patience, "see nothing given away", "!("+marked+" || "+explained+")")
	v.Visit(v.address + "read/12-tendermint.html")
	v.Until(patience, "find the bet open again", find(".faultline-bet button")+" && !"+shown)
	press("36")
	v.Until(patience, "win", bet+`.dataset.won === "true" && `+shown)
}

func TestFromTheRootPageToALesson(t *testing.T) {
	v := newVisitor(t, ours)
	v.Resize(1366, 650)
	v.Visit(v.address)
	p := v.sceneIn("#cluster")
	p.wantInView(".fs-picture, .fs-panel")
	v.Screenshot("root")
	if bytes := v.downloaded(); bytes > pageBudget {
		t.Errorf("the root page has downloaded %d bytes", bytes)
	}
	p.bet(true)
	p.finish()
	p.move(solutions[rootScene][0])
	p.want("the goals reached", `.querySelectorAll("[data-reached]").length`, "1")
	v.Click(find("#tour"))
	v.Until(patience, "continue after the scene, with the bet won", find("#cell-double-spend-end:target")+" && "+find(`[data-won="true"]`)+" && "+find(".score"))

	v.Click(find(`nav a[href$="search.html"]`))
	for query, want := range map[string]string{"(xyzzy*": "No section", "Vector CLOCKS": "Vector clock"} {
		v.Click(find("[type=search]"))
		v.Press("Control+a")
		v.Type(query)
		v.Until(patience, "find "+want, fmt.Sprintf(`(%s ?? %s).textContent.startsWith(%q)`, find("main li a"), find("[role=status]"), want))
	}
	v.Screenshot("search")
	v.Visit(v.address + "read/search.html?q=junit")
	v.Until(patience, "find the manual", find(`main li a[href$="commands.html#grade"]`))
	v.Click(find(`main li a[href$="commands.html#grade"]`))
	v.Until(patience, "arrive in the manual", find("h3:target")+`?.textContent === "grade"`)

	v.Visit(v.address + "read/03-unreliable-networks.html")
	v.Do(unfold)
	v.Click(find(".edit"))
	v.Until(patience, "arrive in the lab", `location.href.endsWith("/~teacher/lab/index.html?path=notebooks/03-unreliable-networks.ipynb&cell=opening")`)
	if webtest.Value[bool](v.Browser, "Boolean(navigator.serviceWorker.controller)") {
		t.Error("the pages have started the offline copy")
	}

	v.Visit(v.address + "?path=exercises/04b-lamport-clock.ipynb")
	v.Until(patience, "be sent on to the lab", `location.href.endsWith("/~teacher/lab/index.html?path=exercises/04b-lamport-clock.ipynb")`)
}
