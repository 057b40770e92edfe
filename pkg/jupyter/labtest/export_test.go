//go:build browser

package labtest

import (
	"bytes"
	"io"
	"net/http"
	"net/url"
	"testing"
	"time"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"

	"github.com/faultline-go/faultline/pkg/internal/sample"
)

// What File > Save and Export and File > Print make of notebooks, on a page as
// narrow as paper: each output has the room that it needs, so nothing is cut
// and there are no scroll bars.
func TestPrintedPicturesAreWhole(t *testing.T) {
	sample.Slow(t)
	notebooks := []string{"notebooks/00-start-here.ipynb", "notebooks/90-gallery.ipynb"}
	lab := Start(t, notebooks...)
	const betweenMargins = 650 // pixels
	if _, err := chromedp.Call(lab.browser, emulation.SetDeviceMetricsOverride, emulation.SetDeviceMetricsOverrideParams{Width: betweenMargins, Height: 900, DeviceScaleFactor: 1}); err != nil {
		t.Fatal(err)
	}
	if _, err := chromedp.Call(lab.browser, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Media: "print"}); err != nil {
		t.Fatal(err)
	}
	for _, path := range notebooks {
		within(lab, time.Minute, "open the exported page", chromedp.Navigate(lab.exportURL("html", path)))
		lab.until(20*time.Second, "see its pictures", `document.images.length > 3 && [...document.images].every(i => i.complete && i.naturalWidth > 0)`)
		const cut = `[...document.querySelectorAll(".jp-OutputArea-output, .highlight pre")]
			.filter(e => e.scrollWidth > e.clientWidth + 1 || e.getBoundingClientRect().right > innerWidth)
			.map(e => e.outerHTML.slice(0, 150) + "…")`
		if outputs := within(lab, 10*time.Second, "measure", chromedp.Evaluate[[]string](cut)); len(outputs) > 0 {
			t.Errorf("%s: on paper these are cut: %q", path, outputs)
		}
	}
}

// File > Save and Export > PDF works with the browser that is there.
func TestExportToPDF(t *testing.T) {
	const notebook = "notebooks/00-start-here.ipynb"
	lab := Start(t, notebook)
	answer, err := http.Get(lab.exportURL("pdf", notebook))
	if err != nil {
		t.Fatal(err)
	}
	defer answer.Body.Close()
	pdf, err := io.ReadAll(answer.Body)
	if err != nil {
		t.Fatal(err)
	}
	if pages := bytes.Count(pdf, []byte("/Type /Page\n")); !bytes.HasPrefix(pdf, []byte("%PDF-")) || pages < 3 {
		t.Errorf("the answer (%s) has %d pages and begins %.300q", answer.Status, pages, pdf)
	}
}

// exportURL is where JupyterLab has a notebook in another format.
func (l *Lab) exportURL(format, path string) string {
	address, err := url.Parse(l.address)
	if err != nil {
		l.t.Fatal(err)
	}
	address.Path = "/nbconvert/" + format + "/" + path
	return address.String()
}
