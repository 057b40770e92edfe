//go:build browser

package reader

import (
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"testing"

	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"

	"github.com/faultline-go/faultline/pkg/internal/source/notices"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/internal/testkit/webtest"
)

// openSlides opens the slides as a file, so that the test fails if they ask any server for anything.
func (v *visitor) openSlides(query string) {
	v.t.Helper()
	v.Resize(1280, 720)
	v.Visit((&url.URL{Scheme: "file", Path: filepath.Join(v.dir, "read/slides-offline.html"), RawQuery: query}).String())
	v.Until(patience, "see the slides", "Reveal.isReady()")
}

// showCell goes to the slide of a cell, with all of its fragments.
func (v *visitor) showCell(cell int) {
	v.t.Helper()
	v.Do(`Reveal.slide(Reveal.getIndices(` + find(area(cell)) + `.closest("section")).h, 0, 99)`)
}

// misfits lists the slides on which something sticks out, or is too small to read.
const misfits = `[...document.querySelectorAll(".sheet")].flatMap((sheet, i) => {
	const frame = sheet.getBoundingClientRect();
	return [...sheet.querySelectorAll(".column > .text, .figure > *")].flatMap(content => {
		const box = content.getBoundingClientRect(), scale = Number(content.style.scale || 1);
		const fits = box.bottom <= frame.bottom && box.left + content.scrollWidth * scale <= frame.right + 1 && scale >= 0.6;
		return fits ? [] : ["slide " + (i + 1) + " at scale " + scale + ": " + content.textContent.slice(0, 80)];
	});
})`

func (v *visitor) checkFit() {
	v.t.Helper()
	for _, misfit := range webtest.Value[[]string](v.Browser, misfits) {
		v.t.Error(misfit)
	}
}

func TestSlidesAreLiveWithoutAServer(t *testing.T) {
	sample.Slow(t)
	v := newVisitor(t, folded)
	v.openSlides("")
	cells := slices.DeleteFunc(slices.Clone(v.cells), func(c liveCell) bool { return !webtest.Value[bool](v.Browser, "Boolean("+find(area(c.index))+")") })
	position := func() string { return webtest.Value[string](v.Browser, "JSON.stringify(Reveal.getIndices())") }
	turns := func(key string, want bool) {
		t.Helper()
		before := position()
		v.Press(key)
		if turned := position() != before; turned != want {
			t.Errorf("%s has turned the slide: %v, want %v", key, turned, want)
		}
	}
	turns("ArrowRight", true)

	control := cells[slices.IndexFunc(cells, func(c liveCell) bool { return c.controls })]
	v.showCell(control.index)
	v.checkControl(control)
	turns("ArrowRight", false)
	turns("PageDown", true)

	cluster := cells[slices.IndexFunc(cells, func(c liveCell) bool { return c.cluster })]
	v.showCell(cluster.index)
	v.checkCluster(cluster)
	v.Screenshot("slides-cluster")
	v.checkFit()
	v.Click(find(area(cluster.index) + ` [data-process="0"] .fc-body`))
	turns("ArrowRight", false)
	turns("Escape", false)
	turns("ArrowRight", true)
}

// A lecturer plays a scene from a file, and reads the notes.
func TestLinksLeadToTheLicences(t *testing.T) {
	v := newVisitor(t, folded)
	v.openSlides("")
	if got := readFile(t, v.Download(func() { v.Click(find(".tools a[download]")) })); got != notices.Text {
		t.Errorf("the slides give %d bytes of licences, want %d", len(got), len(notices.Text))
	}
	v.Resize(390, 844)
	for _, page := range []string{"index.html", "read/slides.html"} {
		v.Visit(v.address + page)
		v.Click(find(`a[href$="` + noticesPage + `"]`))
		v.Until(patience, "see the licences", `document.querySelector("main pre")?.textContent.includes("The Faultline authors")`)
	}
	v.checkWidth()
	v.checkAccessibility("html")
}

func TestASceneOnASlide(t *testing.T) {
	v := newVisitor(t, ours)
	v.openSlides("")
	for _, long := range webtest.Value[[]string](v.Browser, `[...document.querySelectorAll(".sheet")]
		.filter(sheet => !sheet.querySelector("h1, blockquote")) // the title and the takeaways have no scene to look at
		.map(sheet => [...sheet.querySelectorAll("h1, h2, h3, .text, .fs-question")].filter(e => !e.parentElement.closest(".text, .notes")).map(e => e.textContent).join(" "))
		.filter(text => text.trim().split(/\s+/).length > 40)`) {
		t.Errorf("a slide has more than 40 words: %s", long)
	}
	v.Click(find(`.present a[href="#chapter-2"]`))
	v.Until(patience, "arrive at the chapter", find(".present h2")+`?.textContent === "2 · Copies"`)
	c := v.cell("cap")
	v.showCell(c.index)
	p := v.sceneIn(area(c.index))
	p.bet(true)
	p.finish()
	p.move(solutions["cap"][0])
	p.want("goals reached", `.querySelectorAll("[data-reached]").length`, "1")
	p.want("the question is visible", `.querySelector(".fs-question").checkVisibility()`, "true")
	v.Screenshot("slides-scene")
	v.CheckFaces("the slide", v.Dark)
	v.checkFit()
	v.Press("Escape", "s")
	v.Until(patience, "read the notes", `(text => text.includes("three nodes") && text.includes("CAP theorem"))(open("", "faultline-notes").document.body.textContent)`)
}

func TestEverySlideFitsWhenItIsLive(t *testing.T) {
	sample.Slow(t)
	v := newVisitor(t, ours)
	v.Resize(1280, 720)
	v.Visit(v.address + "read/slides.html")
	v.Until(patience, "see the slides", "Reveal.isReady()")
	v.checkAccessibility("html")
	for i := range webtest.Value[int](v.Browser, "Reveal.getTotalSlides()") {
		v.Do(fmt.Sprintf("Reveal.slide(%d, 0, 99)", i))
		v.Until(patience, "see the clusters run", "!"+find(".present .fc-still"))
		v.Settle()
		v.Screenshot(fmt.Sprintf("slide-%03d", i+1))
		v.checkFit()
	}
}

func TestSlidesPrintWithAllFiguresAndAnswers(t *testing.T) {
	sample.Slow(t)
	v := newVisitor(t, ours)
	if _, err := chromedp.Call(v.Context(), page.AddScriptToEvaluateOnNewDocument, page.AddScriptToEvaluateOnNewDocumentParams{Source: "print = () => window.printed = true"}); err != nil {
		t.Fatal(err)
	}
	v.openSlides("print-pdf")
	v.Until(patience, "see the print dialog", "window.printed")
	v.checkFit()
	if hidden := webtest.Value[[]string](v.Browser, `[...document.querySelectorAll(".answer, .figure, .fs-why")].filter(e => !e.checkVisibility({ opacityProperty: true, visibilityProperty: true })).map(e => e.className + " in " + e.parentElement.className)`); len(hidden) > 0 {
		t.Errorf("these answers and figures are hidden: %q", hidden)
	}
	yes := true
	pdf, err := chromedp.Call(v.Context(), page.PrintToPDF, page.PrintToPDFParams{PreferCSSPageSize: &yes})
	if err != nil {
		t.Fatal(err)
	}
	if got, want := len(regexp.MustCompile(`/Type /Page\b`).FindAll(pdf.Data, -1)), webtest.Value[int](v.Browser, `document.querySelectorAll(".sheet").length`); got != want {
		t.Errorf("the PDF has %d pages for %d slides", got, want)
	}
	if dir := os.Getenv("FAULTLINE_SCREENSHOTS"); dir != "" {
		if err := os.WriteFile(filepath.Join(dir, "slides.pdf"), pdf.Data, 0o644); err != nil {
			t.Error(err)
		}
	}
}

func TestASlideGrowsAgainAfterItsDetails(t *testing.T) {
	sample.Slow(t)
	v := newVisitor(t, ours)
	v.openSlides("")
	c := v.cell("raft")
	v.showCell(c.index)
	p := v.sceneIn(area(c.index))
	p.bet(true)
	p.finish()
	scale := "Number(" + find(area(c.index)) + ".style.scale)"
	before := webtest.Value[float64](v.Browser, scale)
	p.Click(p.button("Details"))
	p.Aim(p.button("Close the details"))
	v.Screenshot("slides-details")
	v.checkFit()
	v.Do(p.scene + `.querySelector(".faultline-cluster").style.minHeight = "1200px"`) // scripted: an instructor's scene may have taller details
	v.Until(patience, "see the slide shrink", scale+" < 0.5")
	p.Click(p.button("Close the details"))
	v.Settle()
	v.Screenshot("slides-after-details")
	v.wantAtLeast("the scale after the details", scale, before/1.1)
	v.checkFit()
}

func TestTheNotesFollowTheSlides(t *testing.T) {
	sample.Slow(t)
	v := newVisitor(t, ours)
	const notes = `open("", "faultline-notes")`
	read := func(text string) {
		t.Helper()
		v.Front()
		v.Until(patience, "read "+text, fmt.Sprintf(`%s.document.body.textContent.includes(%q)`, notes, text))
	}
	v.openSlides("")
	for _, address := range []string{webtest.Value[string](v.Browser, "location.href"), v.address + "read/slides.html"} {
		v.Visit(address)
		p := v.sceneIn(area(v.cell("cap").index))
		v.Until(patience, "see the slides", "Reveal.isReady()")
		v.showCell(v.cell("cap").index)
		p.bet(true)
		v.Press("S")
		read("CAP theorem")

		v.Do(`(window.isOld = true, setTimeout(() => location.reload()))`)
		v.Until(patience, "see the slides again", "!window.isOld && Reveal.isReady()")
		v.showCell(v.cell("raft").index)
		v.Until(patience, "find a new window instead of the old notes", notes+`.document.body.textContent === ""`)
		v.Do(notes + ".close()")
		v.Front()
		v.Click(find(".tools button"))
		read("Raft")
		v.Do(notes + ".close()")
	}
}
