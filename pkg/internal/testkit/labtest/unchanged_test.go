//go:build browser

package labtest

import (
	"bytes"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
)

// A student who only reads a notebook has nothing to save, and git sees no change.
func checkUnchanged(t *testing.T, lab *Lab) {
	lab.openAndClose(startHere)

	executed := lab.Write("executed.ipynb", "%%\nfmt.Println(\"hello\")")
	page := lab.Open(executed)
	if said := page.Run(0); said != "hello\n" {
		t.Fatalf("the cell says %q", said)
	}
	if !page.changed() {
		t.Error("a notebook with a new output is not marked as changed")
	}
	page.Save()
	lab.openAndClose(executed)
}

// openAndClose opens a notebook, waits until its kernel has said what it is,
// saves it, as a careful reader does, and closes it.
func (l *Lab) openAndClose(path string) {
	l.t.Helper()
	before := l.Read(path)
	page := l.Open(path)
	within(l, 30*time.Second, "hear what the kernel is", chromedp.Evaluate[bool](script(
		`panel.sessionContext.session.kernel.info.then(() => new Promise(done => requestAnimationFrame(() => requestAnimationFrame(() => done(true)))))`), chromedp.EvalAwaitPromise))
	if page.changed() {
		l.t.Errorf("%s is marked as changed", path)
	}
	page.Save()
	l.click("the cross", `document.querySelector(".lm-DockPanel-tabBar .lm-mod-current .lm-TabBar-tabCloseIcon")`)
	l.until(20*time.Second, "see it closed", script("true")+" === null")
	if !bytes.Equal(before, l.Read(path)) {
		l.t.Errorf("%s has other bytes", path)
	}
}

func (p *Page) changed() bool {
	p.lab.t.Helper()
	return within(p.lab, 20*time.Second, "ask whether it has changed", chromedp.Evaluate[bool](script(`panel.context.model.dirty`)))
}
