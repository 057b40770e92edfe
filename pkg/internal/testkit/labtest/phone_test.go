//go:build browser

package labtest

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"

	"github.com/faultline-go/faultline/pkg/internal/testkit/axe"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

const (
	phoneWarning = `document.querySelector("#faultline-phone")`
	plainLink    = phoneWarning + `?.querySelector("a")`
	continueLab  = phoneWarning + `?.querySelector("button")`
)

// takeDevice emulates a screen of some size, with or without touch.
func (l *Lab) takeDevice(width, height int64, touch bool) {
	l.t.Helper()
	screen := emulation.SetDeviceMetricsOverrideParams{Width: width, Height: height, ScreenWidth: width, ScreenHeight: height, DeviceScaleFactor: 1, Mobile: touch}
	if _, err := chromedp.Call(l.browser, emulation.SetDeviceMetricsOverride, screen); err != nil {
		l.t.Fatal(err)
	}
	if _, err := chromedp.Call(l.browser, emulation.SetTouchEmulationEnabled, emulation.SetTouchEmulationEnabledParams{Enabled: touch}); err != nil {
		l.t.Fatal(err)
	}
}

// warned follows a link into the lab, and waits for the warning that a phone gets.
func (l *Lab) warned(link string) {
	l.t.Helper()
	within(l, time.Minute, "follow the link", chromedp.Navigate(l.address+"lab/index.html?path="+link))
	l.until(time.Minute, "read the warning", phoneWarning+`?.innerText.includes("over 1 GB")`)
}

func TestSiteWarnsAPhone(t *testing.T) {
	sample.Slow(t)
	t.Parallel()
	site, link := publishWithoutGo(t), new(meter)
	link.attach(site)
	lab := site.browser()
	offers := func(label, address string) {
		t.Helper()
		lab.until(time.Minute, "see a link to "+address, fmt.Sprintf(`%s.innerText === %q && %[1]s.href === %[3]q`, plainLink, label, lab.address+address))
	}
	const lesson = "notebooks/03-unreliable-networks.ipynb"

	lab.takeDevice(390, 844, true)
	lab.warned(lesson + "&cell=claim")
	(&Page{lab: lab}).Screenshot("phone-warning")
	lab.until(time.Minute, "find no fault of accessibility", axe.Violations(t, "#faultline-phone")+`.then(faults => faults.length === 0)`)
	sent, table := link.total()
	t.Logf("before the choice: %v%s", sent, table)
	if sent.stored > 500e3 {
		t.Error("that is more than 0.5 MB")
	}
	lab.hands().Tap(plainLink)
	lab.until(time.Minute, "see the plain page", `location.pathname.endsWith("/read/03-unreliable-networks.html") && document.querySelector("main h1")`)

	lab.takeDevice(844, 390, true)
	lab.warned(warmUp)
	offers("Read the lessons as plain pages", "")
	further, _ := filepath.Glob(filepath.Join(site.dir, "files/notebooks/*/*.ipynb"))
	name := filepath.Base(filepath.Dir(further[0])) + "/" + strings.TrimSuffix(filepath.Base(further[0]), ".ipynb")
	lab.warned("notebooks/" + name + ".ipynb")
	offers("Read this lesson as a plain page", "read/"+strings.Replace(name, "/", "-", 1)+".html")

	// A laptop with a narrow window and a tablet are not warned.
	lab.takeDevice(390, 844, false)
	lab.arrive(clockExercise)
	lab.takeDevice(820, 1180, true)
	lab.arrive(raftExercise)

	// A site without plain pages does not promise them.
	if err := os.RemoveAll(filepath.Join(site.dir, "read")); err != nil {
		t.Fatal(err)
	}
	site.release()
	lab = site.browser()
	lab.takeDevice(390, 844, true)
	lab.warned(lesson)
	offers("Go to the front page", "")

	lab.hands().Tap(continueLab)
	lab.inFront(lesson)
	lab.arrive(warmUp) // without a second warning
}

func TestMenusFitAPhone(t *testing.T) {
	sample.Slow(t)
	t.Parallel()
	lab := publishWithoutGo(t).browser()
	lab.takeDevice(390, 844, true)
	lab.warned(clockExercise)
	lab.hands().Tap(continueLab)
	lab.inFront(clockExercise)
	for _, width := range []int64{390, 320} {
		lab.takeDevice(width, 640, true)
		for _, menu := range []string{"File", "Edit", "Run"} {
			lab.tapMenu(menu)
			lab.until(time.Minute, "see the menu", `document.querySelector(".lm-Menu")`)
			lab.hands().Screenshot(fmt.Sprint("phone-menu-", menu, "-", width))
			lab.until(10*time.Second, "see the whole width of the menu "+menu, fmt.Sprintf(`(menu => (({ left, right, bottom }) =>
				left >= 0 && right <= %d && bottom <= 640 && menu.scrollWidth <= menu.clientWidth)(menu.getBoundingClientRect()))(document.querySelector(".lm-Menu"))`, width))
			lab.hands().Press("Escape")
		}
		lab.expectDownload("Lamport", func() { lab.tapMenu("File", "Download") })
	}
}
