//go:build browser

package labtest

import (
	"fmt"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

// saysHowToHandIn waits until the verdict's sentence on handing in is on the screen, without scrolling.
func (p *Page) saysHowToHandIn() {
	p.lab.t.Helper()
	p.lab.until(time.Minute, "read how to hand in", `[...document.querySelectorAll(".faultline-panel p")].some(p => {
		const {left, top, height} = p.getBoundingClientRect();
		return p.innerText === "To hand in this notebook, choose File → Download." && p.contains(document.elementFromPoint(left + 5, top + height / 2));
	})`)
}

// onlyNotice waits until exactly one notice is visible, and has a text.
func (l *Lab) onlyNotice(text string) {
	l.t.Helper()
	l.until(time.Minute, "read only "+text, fmt.Sprintf(`(visible => visible.length === 1 && visible[0].innerText.includes(%q))(
		[...document.querySelectorAll(".faultline-notices > div")].filter(notice => notice.checkVisibility()))`, text))
}

func TestSiteShowsOnlyTheNewestNotice(t *testing.T) {
	sample.Slow(t)
	t.Parallel()
	const update, offline, reminder = "A new version of this site", "can store the whole course", "stored only in this browser"
	site := publishWithoutGo(t)
	lab := site.browser()
	page := lab.arrive(clockExercise)
	site.edit("files/"+raftExercise, `"# `, `"# Corrected: `)
	site.release()
	lab.hands().Return()
	lab.onlyNotice(update)
	lab.fileMenu("faultline:offline")
	lab.onlyNotice(offline)

	page.write("// my answer")
	lab.until(time.Minute, "see the daily reminder arrive", fmt.Sprintf(`document.querySelector(".faultline-notices").textContent.includes(%q)`, reminder))
	page.Screenshot("notices")
	for _, text := range []string{offline, update, reminder} { // the reminder waits for its turn, and none is lost
		lab.onlyNotice(text)
		lab.answer("Dismiss")
	}
	lab.until(time.Minute, "see no notice", `document.querySelector(".faultline-notices").offsetHeight === 0`)
}
