//go:build browser

package labtest

import (
	"fmt"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/faultline-go/faultline/pkg/internal/site"
)

const (
	clockExercise = "exercises/04b-lamport-clock.ipynb"
	raftExercise  = "exercises/10a-raft-election.ipynb"
)

// publication is a web server whose site a test can change. Like GitHub Pages, it
// lets browsers cache every file for ten minutes.
type publication struct {
	*httptest.Server
	t *testing.T

	mutex     sync.Mutex
	dir       string
	intercept func(http.ResponseWriter, *http.Request) (answered bool)
}

func publish(t *testing.T, dir string) *publication {
	p := &publication{t: t, dir: dir}
	p.Server = httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		p.mutex.Lock()
		dir, intercept := p.dir, p.intercept
		p.mutex.Unlock()
		w.Header().Set("Cache-Control", "max-age=600")
		if intercept == nil || !intercept(w, r) {
			http.StripPrefix(coursePath, http.FileServer(http.Dir(dir))).ServeHTTP(w, r)
		}
	}))
	t.Cleanup(p.Close)
	return p
}

// wholeSite returns the folder of the built site, which a test must not change.
func wholeSite(t *testing.T) string {
	t.Helper()
	dir, err := builtSite()
	if err != nil {
		t.Fatal(err)
	}
	return dir
}

// publishWithoutGo serves a copy of the site that lacks the compiler, and so starts quickly.
func publishWithoutGo(t *testing.T) *publication {
	t.Helper()
	from, dir := wholeSite(t), t.TempDir()
	err := fs.WalkDir(os.DirFS(from), ".", func(name string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() && !strings.HasPrefix(name, "page/go/") {
			copyFile(t, filepath.Join(from, name), filepath.Join(dir, name))
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	p := publish(t, dir)
	p.release()
	return p
}

// release makes the files as they are now a version of the site.
func (p *publication) release() {
	p.t.Helper()
	if err := site.WriteOffline("../../../..", p.dir); err != nil {
		p.t.Fatal(err)
	}
}

// edit replaces a text in a file of the site.
func (p *publication) edit(name, old, replacement string) {
	p.t.Helper()
	path := filepath.Join(p.dir, name)
	data, err := os.ReadFile(path)
	if err != nil || !strings.Contains(string(data), old) {
		p.t.Fatalf("%s lacks %q (%v)", name, old, err)
	}
	if err := os.WriteFile(path, []byte(strings.ReplaceAll(string(data), old, replacement)), 0o644); err != nil {
		p.t.Fatal(err)
	}
}

func (p *publication) setIntercept(intercept func(http.ResponseWriter, *http.Request) bool) {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	p.intercept = intercept
}

// browser starts a browser that has never visited the site.
func (p *publication) browser() *Lab {
	l := &Lab{Dir: p.dir, t: p.t, address: p.URL + coursePath}
	l.startBrowser()
	return l
}

// arrive follows a link, and waits until its notebook is the one in front.
func (l *Lab) arrive(path string) *Page {
	l.t.Helper()
	within(l, time.Minute, "follow the link", chromedp.Navigate(l.address+"lab/index.html?path="+path))
	l.inFront(path)
	return &Page{lab: l, path: path}
}

func (l *Lab) inFront(path string) {
	l.t.Helper()
	l.until(2*time.Minute, "see "+filepath.Base(path), fmt.Sprintf(`[...jupyterapp.shell.widgets("main")].some(w => w.isVisible && w.context?.isReady && w.context.path === %q &&
		w.sessionContext.session?.kernel?.status === "idle") &&
		!document.querySelector("#jupyterlab-splash, #jupyterlite-loading-indicator")?.checkVisibility()`, path))
}

const (
	offlineItem    = `document.querySelector(".faultline-offline")`
	downloadButton = `[...document.querySelectorAll(".faultline-notices button")].find(b => b.textContent.startsWith("Download "))`
)

// offlineSays waits until the status bar's item for the offline copy holds a text.
func (l *Lab) offlineSays(text string) {
	l.t.Helper()
	l.until(5*time.Minute, "read "+text, fmt.Sprintf(`%s?.innerText.includes(%q)`, offlineItem, text))
}

// storeOffline asks for the offline copy, as a student does. It returns the page's reason if that fails.
func (l *Lab) storeOffline() string {
	l.t.Helper()
	l.fileMenu("faultline:offline")
	l.click("Download", downloadButton)
	const problem = `document.querySelector(".faultline-notices").innerText.match(/The offline copy is not complete.*/)?.[0]`
	l.until(5*time.Minute, "see the site stored", fmt.Sprintf(`%s.innerText === "Works offline" || %s`, offlineItem, problem))
	return within(l, time.Minute, "read the notices", chromedp.Evaluate[string](problem+` ?? ""`))
}

// notice waits for a notice with a text.
func (l *Lab) notice(text string) {
	l.t.Helper()
	l.until(time.Minute, "read "+filepath.Base(text), fmt.Sprintf(`document.querySelector(".faultline-notices").innerText.includes(%q)`, text))
}

// answer clicks a button of a notice or a dialog.
func (l *Lab) answer(label string) {
	l.t.Helper()
	l.click(label, fmt.Sprintf(`[...document.querySelectorAll(".jp-Dialog button, .faultline-notices button")].findLast(b => b.textContent === %q)`, label))
}

func (l *Lab) fileMenu(command string) {
	l.t.Helper()
	l.click("the File menu", `[...document.querySelectorAll(".lm-MenuBar-itemLabel")].find(e => e.textContent === "File")`)
	l.click(command, fmt.Sprintf(`document.querySelector('.lm-Menu-item[data-command=%q]')`, command))
}

// expectStored checks that a file contains one text, and that each of the others is in exactly one backup.
func (l *Lab) expectStored(path, text string, backedUp ...string) {
	l.t.Helper()
	files := l.storedFiles()
	if !strings.Contains(files[path], text) {
		l.t.Errorf("%s lacks %q", path, text)
	}
	backups, found := 0, map[string]int{}
	for name, content := range files {
		if strings.HasPrefix(name, "backups/"+strings.TrimSuffix(filepath.Base(path), ".ipynb")+"-backup-") {
			backups++
			for _, text := range backedUp {
				found[text] += strings.Count(content, text)
			}
		}
	}
	for _, text := range backedUp {
		if found[text] != 1 {
			l.t.Errorf("%d backups of %s contain %q, want 1", found[text], path, text)
		}
	}
	if backups != len(backedUp) {
		l.t.Errorf("%s has %d backups, want %d", path, backups, len(backedUp))
	}
}

// write replaces the first answer of an exercise, and saves it.
func (p *Page) write(source string) {
	p.lab.t.Helper()
	p.Type(p.firstAnswer(), source)
	p.Save()
}

func (p *Page) firstAnswer() int {
	p.lab.t.Helper()
	return evaluate[int](p, `[...panel.content.model.cells].findIndex(c => c.getMetadata("nbgrader")?.solution)`)
}

// shows waits until the open notebook contains a text.
func (p *Page) shows(text string) {
	p.lab.t.Helper()
	p.lab.until(time.Minute, "see "+text, script(fmt.Sprintf(`panel.content.model.toString().includes(%q)`, text)))
}
