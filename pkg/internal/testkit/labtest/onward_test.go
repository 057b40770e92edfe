//go:build browser

package labtest

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

const firstLesson = "notebooks/01-what-is-a-distributed-system.ipynb"

// followNext clicks the link at the end of the open notebook.
func (p *Page) followNext() {
	p.lab.t.Helper()
	last := evaluate[int](p, `panel.content.widgets.length - 1`)
	p.Choose(last)
	p.lab.click("Next", inCell(last, "p:last-child a"))
}

func TestSiteLeadsFromAnExerciseToAPlainPage(t *testing.T) {
	sample.Slow(t)
	t.Parallel()
	site := publishWithoutGo(t)
	lab := site.browser()
	page := lab.arrive(warmUp)
	page.Type(page.firstAnswer(), "// not saved yet")
	page.followNext()
	lab.until(time.Minute, "see the plain page", `location.pathname.endsWith("/read/01-what-is-a-distributed-system.html") && document.querySelector("main h1")`)
	page.Screenshot("onward-plain-page")
	lab.arrive(warmUp)
	lab.expectStored(warmUp, "// not saved yet")

	// Without plain pages, the link opens the notebook.
	if err := os.RemoveAll(filepath.Join(site.dir, "read")); err != nil {
		t.Fatal(err)
	}
	site.release()
	lab = site.browser()
	lab.arrive(warmUp).followNext()
	lab.inFront(firstLesson)
}

func TestSiteShowsALessonsSwitchBeforeItIsRun(t *testing.T) {
	sample.Slow(t)
	t.Parallel()
	lab := publishWithoutGo(t).browser()
	page := lab.arrive(firstLesson)
	claim := evaluate[int](page, `[...panel.content.model.cells].findIndex(c => c.id.startsWith("claim") && c.outputs?.length > 0)`)
	page.Choose(claim)
	rule := inCell(claim, ".faultline-options label:nth-child(2)")
	lab.click("a rule", rule)
	lab.until(time.Minute, "see it struck through", fmt.Sprintf(`getComputedStyle(%s).textDecorationLine === "line-through"`, rule))
	page.Screenshot("site-rule-off")
}
