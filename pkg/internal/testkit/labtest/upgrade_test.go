//go:build browser && upgrade

package labtest

import (
	"bytes"
	"flag"
	"fmt"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"
)

var sampleName = flag.String("sample", "", "keep what the released site stores as the sample of this `commit`")

// A student has worked in the site of the latest release, which FAULTLINE_OLD_SITE names, and has
// its offline copy. TestStoredWorkOpens looks at each kind of that work in today's site.
func TestUpgradeFromReleasedSite(t *testing.T) {
	old := os.Getenv("FAULTLINE_OLD_SITE")
	if old == "" {
		t.Fatal("run .ci/full upgrade, which builds the latest release's site")
	}
	latest, site := wholeSite(t), publish(t, old)
	site.setIntercept(func(_ http.ResponseWriter, r *http.Request) bool {
		r.Header.Del("If-Modified-Since") // the old site may have been built after today's
		return false
	})
	lab := site.browser()
	shown := lab.doEveryKindOfWork()
	if problem := lab.storeOffline(); problem != "" {
		t.Fatal(problem)
	}
	if *sampleName != "" {
		lab.keepSample(*sampleName, shown)
	}
	before := lab.storedFiles()

	site.mutex.Lock()
	site.dir = latest
	site.mutex.Unlock()
	page := lab.follow(clockExercise) // still the old version, which makes the browser fetch the new one
	lab.notice("A new version of this site is available")
	lab.until(5*time.Minute, "see the new version stored", updateIsWaiting)
	page.Press("Verdict") // the old tab goes on working
	page.Says(5*time.Minute, "all 100 points")
	evaluate[bool](page, "window.isOldPage = true")
	lab.answer("Update now")
	lab.until(time.Minute, "see the page reloaded", "!window.isOldPage")
	lab.inFront(clockExercise)

	site.Close() // from here on, only the new service worker can serve the new version
	lab.arrive(raftExercise)
	version := awaited[string](lab, "read the service worker's version", `fetch("../version.json").then(r => r.json()).then(m => m.version)`)
	if !bytes.Contains(readFile(t, filepath.Join(latest, "version.json")), fmt.Appendf(nil, "%q", version)) {
		t.Errorf("the service worker serves version %q, which is not today's", version)
	}
	lab.expectFiles(before, 10)
	lab.findSolution()
	lab.offlineSays("Works offline")
	lab.until(time.Minute, "see the old offline copy removed", `caches.keys().then(all => all.length === 1)`)
}

// expectFiles checks that the browser has a number of files, which are as they were before.
func (l *Lab) expectFiles(before map[string]string, count int) {
	l.t.Helper()
	if after := l.storedFiles(); len(before) != count || !maps.Equal(before, after) {
		l.t.Errorf("want %d unchanged files: there were %q, and are %q", count, slices.Sorted(maps.Keys(before)), slices.Sorted(maps.Keys(after)))
	}
}
