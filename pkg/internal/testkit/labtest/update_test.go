//go:build browser

package labtest

import (
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

// updateIsWaiting is a promise for whether the browser has stored a new version of the site.
const updateIsWaiting = `navigator.serviceWorker.getRegistration().then(r => r.waiting)`

// addExercise publishes a version in which an exercise has a new path, and returns that path.
func (p *publication) addExercise(old, name string) string {
	p.t.Helper()
	path := "exercises/" + name
	if err := os.Rename(filepath.Join(p.dir, "files", old), filepath.Join(p.dir, "files", path)); err != nil {
		p.t.Fatal(err)
	}
	p.edit("api/contents/exercises/all.json", filepath.Base(old), name)
	p.release()
	return path
}

// Each link names a notebook that the returning student's version of the site lacks.
func TestSiteUpdateByLink(t *testing.T) {
	sample.Slow(t)
	t.Parallel()
	site := publishWithoutGo(t)
	lab := site.browser()
	lab.arrive(clockExercise).write("// my answer")
	path := site.addExercise(raftExercise, "week-2.ipynb") // the old version is in the HTTP cache
	lab.arrive(path)

	if problem := lab.storeOffline(); problem != "" {
		t.Fatal(problem)
	}
	path = site.addExercise(path, "week-3.ipynb") // and now in the offline copy
	lab.arrive(path)
	lab.expectStored(clockExercise, "my answer")

	lab.arrive(clockExercise) // is open already, behind the others
	within(lab, time.Minute, "follow a wrong link", chromedp.Navigate(lab.address+"lab/index.html?path=exercises/typo.ipynb"))
	lab.until(2*time.Minute, "read why", `document.querySelector(".faultline-notices").innerText.includes("this site has no such file")`)
}

// The teacher corrects an exercise that a student has begun.
func TestSiteUpdateIsAnnounced(t *testing.T) {
	sample.Slow(t)
	t.Parallel()
	site := publishWithoutGo(t)
	lab := site.browser()
	page := lab.arrive(clockExercise)
	if problem := lab.storeOffline(); problem != "" {
		t.Fatal(problem)
	}
	evaluate[bool](page, `Boolean(panel.content.model.sharedModel.insertCell(3, {cell_type: "code", source: "// my helper"}))`)
	evaluate[bool](page, `(panel.content.model.cells.get(1).setMetadata("faultline_guess", "my guess"), true)`)
	site.edit("files/"+clockExercise, `"# `, `"# Corrected: `)
	site.edit("files/"+clockExercise, `"faultline_edition": "`, `"faultline_edition": "2`)
	site.release()
	lab.hands().Return()
	lab.notice("A new version of this site is available")
	page.Screenshot("update-announced")
	lab.until(5*time.Minute, "see it stored", updateIsWaiting)
	site.Close() // the rest works offline
	page.Type(page.firstAnswer(), "// my last keystroke")
	lab.answer("Update now")
	lab.until(2*time.Minute, "hear of the correction", `document.querySelector(".faultline-notices").innerText.includes("has a newer version of 04b")`)
	lab.inFront(clockExercise)
	lab.answer("Get the new version")
	for _, text := range []string{"# Corrected: ", "my last keystroke", "my helper", "my guess"} {
		page.shows(text)
	}
	page.Screenshot("update-corrected")
	lab.expectStored(clockExercise, "# Corrected: ", "my last keystroke")

	lab.offlineSays("Works offline")
	lab.until(time.Minute, "see only one version of the site kept", `caches.keys().then(all => all.length === 1)`)
}

// signInInstead answers requests for some files with a page, as a server does after a login has expired.
func signInInstead(suffix string) func(http.ResponseWriter, *http.Request) bool {
	return func(w http.ResponseWriter, r *http.Request) bool {
		if strings.HasSuffix(r.URL.Path, suffix) {
			_, _ = io.WriteString(w, "<html>Please sign in")
		}
		return strings.HasSuffix(r.URL.Path, suffix)
	}
}

func TestSiteUpdateChecksHashes(t *testing.T) {
	sample.Slow(t)
	t.Parallel()
	site := publishWithoutGo(t)
	lab := site.browser()
	lab.arrive(clockExercise)
	site.setIntercept(signInInstead(raftExercise))
	if problem := lab.storeOffline(); !strings.Contains(problem, "wrong or missing files/"+raftExercise) {
		t.Errorf("with a wrong file, the page says %q", problem)
	}
	site.setIntercept(nil)
	// The wrong answer is in the HTTP cache now. An earlier version's copy may also have it.
	address := lab.address + "files/" + raftExercise
	awaited[bool](lab, "store a wrong file", fmt.Sprintf(`caches.open("faultline %s earlier").then(c => c.put(%q, new Response("sign in"))).then(() => true)`, lab.address, address))
	if problem := lab.storeOffline(); problem != "" {
		t.Fatal(problem)
	}
	site.Close()
	lab.arrive(raftExercise)
	within(lab, time.Minute, "read a lesson offline", chromedp.Navigate(lab.address+"read/03-unreliable-networks.html"))
	lab.until(time.Minute, "see its pictures", `document.querySelector(".faultline-picture")?.tips`)
	lab.click("Start the simulation", `document.querySelector(".start")`)
	lab.until(time.Minute, "see its cluster run", `document.querySelector(".fc-process")`)
	const code = `document.querySelector("details.source:has(+ * .fc-process)")`
	lab.click("Go code", code+`?.querySelector("summary")`)
	lab.click("Edit", code+`?.querySelector(".edit")`)
	lab.until(time.Minute, "see that cell in the lab", `(cell => cell?.model.sharedModel.source.includes("nb.Cluster") && cell.node.offsetHeight > 0 &&
		Math.abs(cell.node.getBoundingClientRect().top) < innerHeight)(window.jupyterapp?.shell.currentWidget?.content?.activeCell)`)
	within(lab, time.Minute, "follow a link to the root", chromedp.Navigate(lab.address+"?path="+clockExercise))
	lab.inFront(clockExercise)
}

func TestSiteUpdateWithWrongScriptType(t *testing.T) {
	sample.Slow(t)
	t.Parallel()
	site := publishWithoutGo(t)
	site.setIntercept(func(w http.ResponseWriter, r *http.Request) bool {
		if strings.HasSuffix(r.URL.Path, ".js") {
			w.Header().Set("Content-Type", "text/plain")
		}
		return false
	})
	lab := site.browser()
	for _, page := range []string{"?path=" + clockExercise, "lab/"} {
		within(lab, time.Minute, "open the site", chromedp.Navigate(lab.address+page))
		lab.until(time.Minute, "read why", `document.body.innerText.includes("text/javascript")`)
	}
}

// The compiler's download fails and leaves wrong files in the HTTP cache. Then the server recovers.
func TestSiteRecoversFromFailedDownloads(t *testing.T) {
	sample.Slow(t)
	t.Parallel()
	site := publish(t, wholeSite(t))
	site.setIntercept(signInInstead(".bin"))
	lab := site.browser()
	page := lab.follow(clockExercise)
	lab.barSays("Go could not be loaded")
	cell := page.firstAnswer()
	page.Type(cell, "%%\nfmt.Print(6 * 7)")
	page.StartCell(cell)
	page.cellSays(cell, "could not be downloaded")

	site.setIntercept(nil)
	page.StartCell(cell)
	lab.barSays("Go is ready")
	page.cellSays(cell, "42")

	// The second write passes 64 KB, and no later one pushes it out of a buffer.
	page.Type(cell, "%%\nfor range 2 {\n\tfmt.Print(strings.Repeat(strings.Repeat(\"again \", 20)+\"\\n\", 300))\n}\ntime.Sleep(time.Hour)")
	page.StartCell(cell)
	lab.notice("shows nothing more until it ends")
	lab.click("■", `document.querySelector('[data-command="notebook:interrupt-kernel"]')`)
	lab.until(time.Minute, "see the notice go", `!/64 KB|cannot stop/.test(document.querySelector(".faultline-notices").innerText)`)
}
