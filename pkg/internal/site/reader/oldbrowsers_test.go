//go:build browser

package reader

import (
	"testing"
	"testing/fstest"

	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"

	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// lack runs a script that removes features before every page's own scripts.
func (v *visitor) lack(script string) {
	v.t.Helper()
	source := page.AddScriptToEvaluateOnNewDocumentParams{Source: script}
	if _, err := chromedp.Call(v.Context(), page.AddScriptToEvaluateOnNewDocument, source); err != nil {
		v.t.Fatal(err)
	}
}

func TestPagesAndSlidesInAnOldBrowser(t *testing.T) {
	v := newVisitor(t, ours)
	v.lack("delete window.DecompressionStream")
	v.Visit(v.address + "read/search.html?q=quorums")
	v.Until(patience, "find a word in the compressed index", find("main ol mark"))

	v.lack("delete window.TextDecoderStream")
	for _, path := range []string{"read/search.html", "read/slides.html"} {
		v.Visit(v.address + path)
		v.Until(patience, "see the notice on "+path, find("#faultline-browser-notice")+`?.textContent.includes("too old")`)
	}
}

func TestOnlyAnOldBrowserMissesPako(t *testing.T) {
	lessons := map[string]*notebook.Notebook{"01-votes.ipynb": {Cells: []*notebook.Cell{textCell("# Votes\n\nAny two quorums overlap.")}}}
	dir := writeCourse(t, Site{Lab: fstest.MapFS{}}, lessons)
	v := newVisitor(t, func() (course, error) { return course{dir: dir}, nil })
	v.Visit(v.address + "read/search.html?q=quorums")
	v.Until(patience, "find a word in the compressed index", find("main ol mark"))

	v.lack("delete window.DecompressionStream")
	v.Visit(v.address + "read/search.html?q=overlap")
	v.Until(patience, "read the cause", find("main [role=status]")+`?.textContent.includes("too old")`)
}
