//go:build browser

package labtest

import (
	"crypto/rand"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/storage"
	"github.com/chromedp/chromedp"

	"github.com/faultline-go/faultline/pkg/internal/testkit/hands"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

// clockProgress is the key in localStorage for the points and hints of clockExercise.
const clockProgress = "faultline " + coursePath + " 04b-lamport-clock"

func (l *Lab) saveAllWork() string {
	l.t.Helper()
	return l.hands().Download(func() { l.fileMenu("faultline:save-work") })
}

func (l *Lab) loadWork(path string) {
	l.t.Helper()
	l.hands().Upload(path, func() { l.fileMenu("faultline:load-work") })
}

// drop drags a file into the list of files.
func (l *Lab) drop(name string, content []byte) {
	l.t.Helper()
	path := filepath.Join(l.t.TempDir(), name)
	if err := os.WriteFile(path, content, 0o644); err != nil {
		l.t.Fatal(err)
	}
	l.hands().Drop(path, `document.querySelector(".jp-DirListing-content")`)
}

func (l *Lab) workStatusSays(text string) {
	l.t.Helper()
	l.until(time.Minute, "read "+text, fmt.Sprintf(`document.querySelector(".faultline-work").innerText.includes(%q)`, text))
}

func readFile(t testing.TB, path string) []byte {
	t.Helper()
	data, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return data
}

// A student works at home, continues in the library, and then loads the wrong files.
func TestSiteWorkMovesBetweenBrowsers(t *testing.T) {
	t.Parallel()
	site := publishWithoutGo(t)
	home := site.browser()
	page := home.arrive(clockExercise)
	home.workStatusSays("My work (the browser may discard it)")
	page.Press("Hint")
	page.Says(time.Minute, "Hints for 04b")
	awaited[bool](home, "earn points and take notes", fmt.Sprintf(`(async () => {
		const key = %q;
		localStorage.setItem(key, JSON.stringify({...JSON.parse(localStorage.getItem(key)), share: 0.35}));
		const {contents} = jupyterapp.serviceManager, {path} = await contents.newUntitled({type: "directory"});
		await contents.save(path + "/größe.txt", {type: "file", format: "text", content: "my notes ✓"});
		return Boolean(await contents.save("dot.png", {type: "file", format: "base64", content: "AP+A"}));
	})()`, clockProgress))
	page.write("// Monday")
	home.workStatusSays("3 changed files not downloaded")
	home.notice("stored only in this browser")
	page.Screenshot("work-not-downloaded")
	page.accessible(".faultline-notices, .faultline-work")
	monday := home.saveAllWork()
	home.workStatusSays("My work")
	page.Type(page.firstAnswer(), "// Tuesday") // not saved yet
	tuesday := home.saveAllWork()

	library := site.browser()
	page = library.arrive(clockExercise)
	page.Save() // a blank copy that is newer than both files
	library.loadWork(monday)
	library.notice("Loaded 3 files")
	page.shows("// Monday")
	library.expectStored(clockExercise, "// Monday")
	library.expectStored("Untitled Folder/größe.txt", "my notes ✓")
	library.expectStored("dot.png", "AP+A")
	page.Press("Exercises")
	page.Says(time.Minute, "best so far: 35\t1 given")

	library.drop(filepath.Base(tuesday), readFile(t, tuesday))
	library.notice("was replaced by the version from the file")
	page.shows("// Tuesday")
	page.Type(page.firstAnswer(), "// Wednesday")
	page.Press("Hint")
	page.Says(time.Minute, "Hints for 04b")
	for _, older := range []string{tuesday, monday} {
		library.answer("Dismiss")
		library.loadWork(older)
		library.notice("was left as it is in this browser")
	}
	page.Screenshot("work-loaded")
	library.expectStored(clockExercise, "// Wednesday", "// Monday", "// Tuesday")
	page.Press("Exercises")
	page.Says(time.Minute, "best so far: 35\t2 given")

	whole := string(readFile(t, monday))
	for name, bad := range map[string]struct{ content, want string }{
		"cut.json":    {whole[:len(whole)/2], "is damaged"},
		"escape.json": {strings.Replace(whole, `"dot.png"`, `"../dot.png"`, 1), "is damaged"},
		"future.json": {strings.Replace(whole, `"faultline_work": 1`, `"faultline_work": 2`, 1), "was saved by a newer version"},
		"one.ipynb":   {`{"cells": []}`, "is a single notebook"},
	} {
		path := filepath.Join(t.TempDir(), name)
		if err := os.WriteFile(path, []byte(bad.content), 0o644); err != nil {
			t.Fatal(err)
		}
		library.loadWork(path)
		library.notice(name + " " + bad.want)
	}
	library.expectStored(clockExercise, "// Wednesday", "// Monday", "// Tuesday")
}

func TestSiteWorkUploadedExercise(t *testing.T) {
	sample.Slow(t)
	t.Parallel()
	site := publishWithoutGo(t)
	lab := site.browser()
	page := lab.arrive(clockExercise)
	version := func(mark string) []byte {
		n := committed(t, clockExercise)
		n.CodeCells()[0].Source = "// " + mark
		data, err := n.Bytes()
		if err != nil {
			t.Fatal(err)
		}
		return data
	}
	// A dropped file goes to the folder that is shown, and the link changes that folder last.
	lab.until(time.Minute, "see the exercises", `document.querySelector(".jp-BreadCrumbs").innerText.includes("exercises")`)
	lab.drop("exercises_04b-lamport-clock (1).ipynb", version("upload one"))
	lab.notice("is now your copy of " + clockExercise)
	page.shows("upload one")
	if files := lab.storedFiles(); len(files) != 1 {
		t.Errorf("the upload made %d files", len(files))
	}

	lab.drop("other.ipynb", version("upload two"))
	lab.answer("Keep both")
	lab.until(time.Minute, "see it listed", `document.querySelector(".jp-DirListing-content").innerText.includes("other.ipynb")`)
	lab.expectStored(clockExercise, "upload one")

	lab.drop("large.ipynb", version("upload three "+strings.Repeat("x", 2<<20))) // arrives in chunks
	lab.answer("Replace")
	lab.notice("large.ipynb is now your copy")
	lab.expectStored(clockExercise, "upload three", "upload one")
}

func TestSiteWorkWithFullStorage(t *testing.T) {
	sample.Slow(t)
	t.Parallel()
	site := publishWithoutGo(t)
	lab := site.browser()
	setQuota := func(bytes float64) {
		if _, err := chromedp.Call(lab.browser, storage.OverrideQuotaForOrigin, storage.OverrideQuotaForOriginParams{Origin: site.URL, QuotaSize: &bytes}); err != nil {
			t.Fatal(err)
		}
	}
	setQuota(100e6)
	page := lab.arrive(clockExercise)
	if problem := lab.storeOffline(); problem != "" {
		t.Fatal(problem)
	}
	// Chromium looks at the quota again only when what it has set aside for IndexedDB is used up or stale.
	overflow := func(mark, notice string) {
		hands.Poll(2*time.Minute, func() bool {
			page.Type(page.firstAnswer(), "// "+mark+" "+rand.Text())
			return awaited[bool](lab, "save", fmt.Sprintf(`panel.context.save().catch(() => {}).then(() => document.querySelector(".faultline-notices").innerText.includes(%q))`, notice))
		})
		lab.notice(notice)
	}
	setQuota(5e6)
	overflow("fits without the copy", "the offline copy of the course was removed")
	lab.expectStored(clockExercise, "fits without the copy")
	if left := awaited[[]string](lab, "list the caches", "caches.keys()"); len(left) > 0 {
		t.Errorf("the offline copy is still there: %q", left)
	}

	setQuota(1)
	overflow("only in memory", "your latest changes exist only in this tab")
	lab.workStatusSays("Not saved")
	page.Screenshot("work-storage-full")
	for name, path := range map[string]string{"Download": page.download(), "Save all my work": lab.hands().Download(func() { lab.answer("Save all my work") })} {
		if !strings.Contains(string(readFile(t, path)), page.Cells()[page.firstAnswer()].Source) {
			t.Errorf("%s lacks the latest change", name)
		}
	}

	setQuota(5e6)
	lab.until(time.Minute, "see it saved unasked", script(`!panel.context.model.dirty`))
	lab.expectStored(clockExercise, "only in memory")
	lab.arrive(clockExercise)
	if problem := lab.storeOffline(); !strings.Contains(problem, "too small") {
		t.Errorf("making an offline copy without room for it: %q", problem)
	}
}

func TestSiteWorkInTwoTabs(t *testing.T) {
	sample.Slow(t)
	t.Parallel()
	site := publishWithoutGo(t)
	first := site.browser()
	one := first.arrive(clockExercise)
	// With autosave, one tab would follow the other before both have been edited.
	awaited[bool](first, "turn autosave off", `jupyterapp.commands.execute("docmanager:toggle-autosave").then(() => true)`)
	second := first.newTab()
	two := second.arrive(clockExercise)
	second.notice("is also open in another tab")
	conflict := func(there, here, answer string) {
		// JupyterLab sees no conflict between saves that are at most half a second apart.
		second.until(time.Minute, "let the last save age",
			script(`Date.now() - Date.parse(panel.context.contentsModel.last_modified) > 500`))
		two.Type(two.firstAnswer(), here)
		one.Type(one.firstAnswer(), there)
		awaited[bool](first, "save in the background", `panel.context.save().then(() => true)`)
		first.expectSaved()
		evaluate[bool](two, `(panel.context.save(), true)`)
		second.answer(answer)
	}
	conflict("// first edit", "// second edit", "Overwrite")
	second.notice("that was saved elsewhere is kept as")
	second.until(time.Minute, "see it saved", script(`!panel.context.model.dirty`))
	second.expectStored(clockExercise, "second edit", "first edit")
	two.Screenshot("work-two-tabs")

	first.hands().Return()
	one.shows("second edit")
	conflict("// third edit", "// fourth edit", "Reload from Disk")
	two.shows("third edit")
	second.expectStored(clockExercise, "third edit", "first edit", "fourth edit")
}

// The page recognises WebKit by its user agent, so Chromium can stand in for it.
func TestSiteWorkWarningsInSafari(t *testing.T) {
	sample.Slow(t)
	t.Parallel()
	lab := publishWithoutGo(t).browser()
	const safari = "Mozilla/5.0 (Macintosh; Intel Mac OS X 10_15_7) AppleWebKit/605.1.15 (KHTML, like Gecko) Version/18.0 Safari/605.1.15"
	if _, err := chromedp.Call(lab.browser, emulation.SetUserAgentOverride, emulation.SetUserAgentOverrideParams{UserAgent: safari}); err != nil {
		t.Fatal(err)
	}
	page := lab.follow(clockExercise)
	page.write("// kept")
	lab.notice("after seven days without a visit")
	lab.workStatusSays("Safari keeps it 7 days")
	lab.click("■", `document.querySelector('[data-command="notebook:interrupt-kernel"]')`)
	lab.notice("cannot stop a cell that is in an endless loop")
	lab.notice("quit the browser")
	page.Screenshot("work-safari")

	lab.click("the bar", `document.querySelector(".faultline-bar")`)
	lab.until(time.Minute, "read about the page", `document.querySelector(".jp-MarkdownViewer table")`)
	page.accessible(".jp-MarkdownViewer table")
}
