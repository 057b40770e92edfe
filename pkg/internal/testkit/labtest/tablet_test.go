//go:build browser

package labtest

import (
	"fmt"
	"os"
	"path"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

const currentTab = `document.querySelector("#jp-main-dock-panel .lm-TabBar-tab.jp-mod-current")`

// tapMenu taps menus and their entries in turn, with a finger that does not move.
func (l *Lab) tapMenu(labels ...string) {
	l.t.Helper()
	for _, label := range labels {
		l.hands().Tap(fmt.Sprintf(`[...document.querySelectorAll(".lm-MenuBar-itemLabel, .lm-Menu-itemLabel")].findLast(e => e.textContent === %q)`, label))
	}
}

// tapAction taps one of our buttons in the toolbar of the notebook in front.
func (l *Lab) tapAction(name string) {
	l.t.Helper()
	l.hands().Tap(fmt.Sprintf(`jupyterapp.shell.currentWidget.node.querySelector(".jp-Toolbar .faultline-%s")`, name))
}

// expectDownload checks that an action downloads a file that contains a text.
func (l *Lab) expectDownload(text string, action func()) {
	l.t.Helper()
	if file := l.hands().Download(action); !strings.Contains(string(readFile(l.t, file)), text) {
		l.t.Errorf("%s lacks %q", filepath.Base(file), text)
	}
}

func listedFile(file string) string {
	return fmt.Sprintf(`[...document.querySelectorAll(".jp-DirListing-itemText")].find(e => e.textContent === %q)`, path.Base(file))
}

// onTablets runs a test in the lab and on the site, with the warm-up open on an upright tablet.
func onTablets(t *testing.T, test func(*testing.T, *Page)) {
	t.Run("lab", func(t *testing.T) {
		lab := Start(t, "go.mod", warmUp)
		lab.takeDevice(820, 1180, true)
		test(t, lab.Open(warmUp))
	})
	t.Run("site", func(t *testing.T) {
		lab := publishWithoutGo(t).browser()
		lab.takeDevice(820, 1180, true)
		test(t, lab.arrive(warmUp))
	})
}

func TestEveryDownloadHasTheTextOnTheScreen(t *testing.T) {
	sample.Slow(t)
	onTablets(t, func(t *testing.T, page *Page) {
		lab := page.lab
		page.Type(0, "The first edit")
		lab.expectDownload("The first edit", func() { lab.tapMenu("File", "Download") })

		if !lab.inBrowser() { // the site has no exports, and no other program changes its files
			page.Type(0, "The second edit")
			lab.expectDownload("The second edit", func() { lab.tapMenu("File", "Save and Export Notebook As", "HTML") })
			lab.hands().Front()

			page.Type(0, "The third edit") // an unedited page would follow the file
			if err := os.WriteFile(filepath.Join(lab.Dir, warmUp), readFile(t, filepath.Join(root, warmUp)), 0o644); err != nil {
				t.Fatal(err)
			}
			lab.expectDownload("The third edit", func() {
				lab.tapMenu("File", "Download")
				lab.answer("Overwrite")
			})
		}

		page.Type(0, "The last edit")
		page.Command("faultline:home")
		lab.hands().RightClick(listedFile(warmUp)) // an emulated long press opens no context menu
		lab.expectDownload("The last edit", func() { lab.tapMenu("Download") })
	})
}

func TestClosingTheLastTabLeadsHome(t *testing.T) {
	sample.Slow(t)
	onTablets(t, func(t *testing.T, page *Page) {
		lab := page.lab
		onlyHome := func() {
			t.Helper()
			lab.until(time.Minute, "see only Home", `[...jupyterapp.shell.widgets("main")].map(w => w.id).join() === "faultline-home"`)
		}
		reload := func(isOpen bool) {
			lab.until(20*time.Second, "see the layout stored", fmt.Sprintf(`jupyterapp.serviceManager.workspaces.list().then(({values}) =>
				values.some(({data}) => JSON.stringify(data["layout-restorer:data"]?.main ?? "").includes(%q)) === %t)`, warmUp, isOpen))
			within(lab, time.Minute, "mark the page", chromedp.Evaluate[bool](`(setTimeout(() => location.reload()), window.isOld = true)`))
			lab.until(time.Minute, "see a new page", `!window.isOld && jupyterapp.restored.then(() => true)`)
		}
		closeNotebook := func() {
			lab.until(40*time.Second, "see the notebook", script(`panel.context.isReady`))
			lab.showing(warmUp)
			page.Save()
			lab.tapMenu("File", "Close Tab")
		}
		closeNotebook()
		onlyHome()
		lab.tapMenu("File", "Close Tab")
		onlyHome()
		reload(false)
		onlyHome()

		if lab.inBrowser() {
			lab.arrive(warmUp)
		} else {
			lab.Open(warmUp)
		}
		reload(true)
		closeNotebook()
		onlyHome()
	})
}

func TestNoNoticeCoversAHint(t *testing.T) {
	sample.Slow(t)
	onTablets(t, func(t *testing.T, page *Page) {
		lab := page.lab
		lab.tapMenu("View", "File Browser")
		notice := `document.querySelector(".Toastify__toast")`
		if lab.inBrowser() {
			notice = `document.querySelector(".faultline-notices")`
			page.write("// my answer")
			lab.notice("stored only in this browser")
		} else {
			awaited[bool](lab, "notify", `jupyterapp.commands.execute("apputils:notify", {message: "News", options: {autoClose: 600000}}).then(() => true)`)
		}
		for range 3 {
			lab.tapAction("hint")
			page.Says(time.Minute, "Hints for 00c")
			lab.hands().Aim(notice)
			if evaluate[bool](page, notice+`.getBoundingClientRect().bottom > document.querySelector(".faultline-panel").getBoundingClientRect().top`) {
				t.Error("the notice covers the hints")
			}
		}
		page.Screenshot("tablet-hint-" + path.Base(t.Name()))
	})
}

func TestSiteSaysThatDeleteIsPermanent(t *testing.T) {
	sample.Slow(t)
	t.Parallel()
	lab := publishWithoutGo(t).browser()
	lab.takeDevice(820, 1180, true)
	page := lab.arrive(warmUp)
	page.write("// my answer")
	ask := func(place, entry string) {
		lab.hands().RightClick(place)
		lab.tapMenu(entry)
		lab.until(time.Minute, "read the question", `/permanently delete: .*00c-warm-up/.test(document.querySelector(".jp-Dialog").innerText)`)
	}
	ask(listedFile(warmUp), "Delete")
	lab.answer("Cancel")
	ask(currentTab, "Delete Notebook")
	lab.answer("Cancel")
	lab.expectStored(warmUp, "my answer")

	// The question is about the tab under the finger, not the one in front.
	lab.hands().DoubleClick(listedFile(clockExercise))
	lab.inFront(clockExercise)
	ask(`document.querySelector('#jp-main-dock-panel .lm-TabBar-tab[title*="00c-warm-up"]')`, "Delete Notebook")
	page.Screenshot("tablet-delete")
	lab.answer("Delete")
	lab.until(time.Minute, "see the notebook closed", script(fmt.Sprintf(`panel.context.path === %q`, clockExercise)))
	if strings.Contains(lab.storedFiles()[warmUp], "my answer") {
		t.Error("the notebook is still stored")
	}
}

func TestTheDebuggersButtonsStayUnderTheFinger(t *testing.T) {
	sample.Slow(t)
	lab := Start(t, "go.mod", warmUp)
	lab.takeDevice(820, 1180, true)
	page := lab.Open(warmUp)
	page.Solve(committed(t, "solutions/"+path.Base(warmUp)), strings.Clone)
	page.edit(`env.CancelTimer("retry")`, "")
	lab.tapMenu("View", "File Browser")
	lab.tapAction("verdict")
	page.Says(3*time.Minute, " of 100 points")
	const viewer = `document.querySelector(".faultline-panel .faultline-cluster")`
	const back = viewer + `.querySelector('[aria-label^="Previous event"]')`
	for _, size := range [][2]int64{{820, 1180}, {1180, 820}} {
		lab.takeDevice(size[0], size[1], true)
		lab.hands().Tap(`[...` + viewer + `.querySelectorAll("button")].find(b => b.textContent.includes("the failure"))`)
		lab.until(time.Minute, "see the failure", viewer+`.viewer.player.frame > 0 && !`+viewer+`.viewer.player.stale`)
		_, first := lab.hands().Aim(back)
		for range 8 { // as far as the start, where no code has run
			lab.hands().Tap(back)
			lab.until(time.Minute, "see the event", `!`+viewer+`.viewer.player.stale`)
			if _, y := lab.hands().Aim(back); y != first {
				t.Errorf("at %v, the button has moved from %g to %g", size, first, y)
				break
			}
		}
		page.Screenshot(fmt.Sprint("tablet-debugger-", size[0]))
	}
}
