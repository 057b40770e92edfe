//go:build browser

package labtest

import (
	"bytes"
	"compress/gzip"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"path"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/chromedp"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

const warmUp = "exercises/00c-warm-up.ipynb"

// traffic is a number of bytes, from a server that sends files as they are stored, and from one that compresses text with gzip.
type traffic struct{ stored, gzipped int }

func (t traffic) String() string {
	return fmt.Sprintf("%.1f MB as stored, %.1f MB with gzip", float64(t.stored)/1e6, float64(t.gzipped)/1e6)
}

// meter records a server's answers. It counts on the server's side, because the browser's own
// figures and its throttling leave out workers.
type meter struct {
	bitsPerSecond float64 // of all answers together; 0 is no limit
	compresses    bool

	mutex   sync.Mutex
	answers []sentFile
	free    time.Time // when the link has sent all that it was given
}

type sentFile struct {
	name string
	body []byte
}

// attach makes the meter answer all requests for a site.
func (m *meter) attach(site *publication) {
	files := http.StripPrefix(coursePath, http.FileServer(http.Dir(site.dir)))
	site.setIntercept(func(w http.ResponseWriter, r *http.Request) bool {
		answer := httptest.NewRecorder()
		files.ServeHTTP(answer, r)
		file := sentFile{strings.TrimPrefix(r.URL.Path, coursePath), answer.Body.Bytes()}
		m.mutex.Lock()
		m.answers = append(m.answers, file)
		m.mutex.Unlock()
		maps.Copy(w.Header(), answer.Header())
		body := file.body
		if m.compresses && file.isText() {
			body = file.gzipped()
			w.Header().Del("Content-Length")
			w.Header().Set("Content-Encoding", "gzip")
		}
		w.WriteHeader(answer.Code)
		for part := range slices.Chunk(body, 16<<10) {
			m.wait(len(part))
			if _, err := w.Write(part); err != nil {
				break
			}
		}
		return true
	})
}

// wait returns when the link has had the time to send so many bytes.
func (m *meter) wait(bytes int) {
	if m.bitsPerSecond == 0 {
		return
	}
	m.mutex.Lock()
	if earliest := time.Now().Add(-20 * time.Millisecond); m.free.Before(earliest) { // a sleep that ends late must not slow the link
		m.free = earliest
	}
	m.free = m.free.Add(time.Duration(float64(8*bytes) / m.bitsPerSecond * float64(time.Second)))
	pause := time.Until(m.free)
	m.mutex.Unlock()
	time.Sleep(pause)
}

func (f sentFile) isText() bool {
	return len(f.body) > 0 && slices.Contains([]string{"", ".html", ".js", ".css", ".json", ".svg"}, path.Ext(f.name))
}

func (f sentFile) gzipped() []byte {
	if !f.isText() {
		return f.body
	}
	var b bytes.Buffer
	w := gzip.NewWriter(&b)
	_, _ = w.Write(f.body) // a Buffer takes everything
	_ = w.Close()
	return b.Bytes()
}

// total returns what has been sent so far, and a table of it by folder and kind of file.
func (m *meter) total() (all traffic, table string) {
	m.mutex.Lock()
	answers := m.answers
	m.mutex.Unlock()
	kinds := map[string]traffic{}
	for _, f := range answers {
		folder, _, _ := strings.Cut(path.Dir(f.name), "/")
		kind, stored, gzipped := folder+"/*"+path.Ext(f.name), len(f.body), len(f.gzipped())
		kinds[kind] = traffic{kinds[kind].stored + stored, kinds[kind].gzipped + gzipped}
		all = traffic{all.stored + stored, all.gzipped + gzipped}
	}
	for _, kind := range slices.Sorted(maps.Keys(kinds)) {
		if kinds[kind].stored >= 50e3 {
			table += fmt.Sprintf("\n%-20s %v", kind, kinds[kind])
		}
	}
	return all, table
}

// passFirstCheck writes the answers into an exercise, and runs its cells from the top until the first check has passed.
func (p *Page) passFirstCheck() {
	p.lab.t.Helper()
	p.Solve(committed(p.lab.t, "solutions/"+path.Base(p.path)), strings.Clone)
	cells := p.Cells()
	check := slices.IndexFunc(cells, func(c Cell) bool { return strings.Contains(c.Source, "nb.Card(") })
	for i, cell := range cells[:check+1] {
		if cell.Type == "code" {
			p.Choose(i)
			p.press("Shift+Enter")
		}
	}
	p.lab.until(5*time.Minute, "see the check's result", script(fmt.Sprintf(`panel.content.model.cells.get(%d).executionCount > 0`, check)))
	if cell := p.Cells()[check]; cell.Stderr != "" || !slices.Contains(cell.Kinds, "text/html") || slices.Contains(cell.Kinds, "error") {
		p.lab.t.Fatalf("the check has not passed: %q", p.Shown(check))
	}
}

// A student takes the longest way to the warm-up: through the root page, the home page and the first lesson.
func TestSiteDownloadsWhatIsNeeded(t *testing.T) {
	sample.Slow(t)
	t.Parallel()
	const (
		limit  = 32e6  // bytes until the first result, from a server that compresses text
		little = 200e3 // bytes that may follow
	)
	site := publish(t, wholeSite(t))
	var link meter
	link.attach(site)
	lab := site.browser()
	within(lab, time.Minute, "follow the link", chromedp.Navigate(lab.address))
	lab.click("Open the lab", `document.querySelector("#lab")`)
	lab.choose("Start the course")
	lab.showing(startHere)
	page := lab.turnTo(warmUp)
	page.passFirstCheck()
	first, table := link.total()
	t.Logf("until the first result: %v%s", first, table)
	if first.gzipped > limit {
		t.Errorf("that is more than %g MB with gzip", limit/1e6)
	}

	lab.goIsWarm()
	page.RunAll(5 * time.Minute)
	page.Press("Verdict")
	page.Says(2*time.Minute, "all 100 points")
	lab.offlineSays("Use offline")
	if all, table := link.total(); all.stored > first.stored+little {
		t.Errorf("by the end of the exercise, that has grown to %v%s", all, table)
	}
}

// The offline copy is made when the student asks for it, follows the site's versions, and can be removed.
func TestSiteOfflineCopyIsAChoice(t *testing.T) {
	sample.Slow(t)
	t.Parallel()
	site := publishWithoutGo(t)
	lab := site.browser()
	page := lab.arrive(clockExercise)
	page.Window(1366, 768)
	size := awaited[string](lab, "read the site's size", `fetch("../version.json").then(r => r.json()).then(m => Math.ceil(m.bytes / 1e6) + " MB")`)
	hasNoCopy := func() {
		lab.offlineSays("Use offline (" + size + ")")
		if awaited[bool](lab, "look for a copy", `caches.keys().then(async all => all.length > 0 || Boolean(await navigator.serviceWorker.getRegistration()))`) {
			t.Error("the browser has a copy or a service worker")
		}
	}
	hasNoCopy()
	lab.click("the offer", offlineItem)
	lab.notice("a download of up to " + size)
	page.Screenshot("offline-offer")
	lab.answer("Download " + size)
	lab.offlineSays("Works offline")
	page.write("// my answer")

	lab.click("the copy", offlineItem)
	lab.answer("Remove the copy")
	hasNoCopy()
	lab.expectStored(clockExercise, "my answer")
	if problem := lab.storeOffline(); problem != "" {
		t.Fatal(problem)
	}

	// A link to a new exercise makes the page give up its service worker, and load the new version from the server.
	added := site.addExercise(raftExercise, "week-2.ipynb")
	lab.arrive(added)
	lab.offlineSays("Works offline")
	site.Close()
	if _, err := chromedp.Call(lab.browser, network.ClearBrowserCache, struct{}{}); err != nil {
		t.Fatal(err)
	}
	lab.arrive(added)
	lab.offlineSays("Works offline")
}

func TestSiteOnAPhone(t *testing.T) {
	sample.Slow(t)
	t.Parallel()
	lab := publishWithoutGo(t).browser()
	lab.takeDevice(390, 844, true)
	lab.warned(warmUp)
	lab.hands().Tap(continueLab)
	lab.inFront(warmUp)
	page := &Page{lab: lab, path: warmUp}
	fills := func(path string) {
		lab.until(time.Minute, "see the whole width used", fmt.Sprintf(
			`[...jupyterapp.shell.widgets("main")].some(w => w.isVisible && w.context?.path === %q && w.node.offsetWidth === innerWidth)`, path))
	}
	fills(warmUp)
	lab.until(time.Minute, "see the toolbar in one row", script(`panel.toolbar.node.scrollHeight < 40`))
	page.Screenshot("phone-notebook")

	page.Type(page.firstAnswer(), "// my answer")
	lab.expectDownload("my answer", func() { lab.tapMenu("File", "Download") })

	lab.tapMenu("View", "File Browser")
	file := fmt.Sprintf(`[...document.querySelectorAll(".jp-DirListing-itemText")].find(e => e.checkVisibility() && e.textContent === %q)`, path.Base(clockExercise))
	lab.until(time.Minute, "see the files", file)
	page.Screenshot("phone-files")
	lab.hands().DoubleClick(file)
	fills(clockExercise)

	page.Window(1366, 768)
	lab.until(time.Minute, "see the side bar again", `document.querySelector(".jp-SideBar.jp-mod-left").offsetWidth > 30`)
	page.Window(390, 844)
	fills(clockExercise)
}
