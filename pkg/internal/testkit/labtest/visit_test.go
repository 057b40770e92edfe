//go:build browser

package labtest

import (
	"bytes"
	"context"
	_ "embed"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/chromedp/cdproto/log"
	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/chromedp"

	"github.com/faultline-go/faultline/pkg/cli"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sessiontest"
	_ "github.com/faultline-go/faultline/pkg/internal/testkit/updateflag"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

const root = "../../../.."

var siteDir string // removed when all tests have ended

func TestMain(m *testing.M) {
	m.Run()
	if err := errors.Join(stopServer(), os.RemoveAll(siteDir)); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

// builtSite is built once for all tests, unless FAULTLINE_SITE names one.
var builtSite = sync.OnceValues(func() (dir string, err error) {
	if dir := os.Getenv("FAULTLINE_SITE"); dir != "" {
		return dir, nil
	}
	if siteDir, err = os.MkdirTemp("", "site ü *"); err != nil {
		return "", err
	}
	if exit := cli.Main([]string{"site", siteDir}, os.Stdout, os.Stderr); exit != 0 {
		return "", fmt.Errorf("site has ended with %d", exit)
	}
	return siteDir, nil
})

// visit starts a plain file server that has the site below a path, and a browser
// that has never been there. The test fails if anything is sent to the server, or
// the browser needs more than 2 GB.
func visit(t *testing.T) (*Lab, *httptest.Server) {
	t.Helper()
	dir, err := builtSite()
	if err != nil {
		t.Fatal(err)
	}
	files := http.StripPrefix(coursePath, http.FileServer(http.Dir(dir)))
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method != http.MethodGet {
			t.Errorf("the page sends %s %s", r.Method, r.URL)
		}
		files.ServeHTTP(w, r)
	}))
	t.Cleanup(server.Close)
	l := &Lab{Dir: dir, t: t, address: server.URL + coursePath}
	l.startBrowser()
	// While its log is enabled, Chromium keeps each element that an entry names, and with it a closed notebook.
	if _, err := chromedp.Call(l.browser, log.Disable, struct{}{}); err != nil {
		t.Fatal(err)
	}
	// Chromium would also keep every response for the driver, which a student's browser does not.
	if _, err := chromedp.Call(l.browser, network.Disable, struct{}{}); err != nil {
		t.Fatal(err)
	}
	peak := make(chan int)
	go func() { peak <- peakMemory(t.Context(), chromedp.FromContext(l.browser).Browser.Process().Pid) }()
	t.Cleanup(func() {
		megabytes := <-peak >> 10
		t.Logf("all processes of the browser had %d MB at most", megabytes)
		if megabytes > 2048 {
			t.Error("that is more than 2 GB")
		}
	})
	return l, server
}

// peakMemory watches a process and its descendants, in KB. It is 0 on
// other systems than Linux.
func peakMemory(ctx context.Context, pid int) (most int) {
	for ; ctx.Err() == nil; time.Sleep(500 * time.Millisecond) {
		most = max(most, memoryOf(strconv.Itoa(pid)))
	}
	return most
}

func memoryOf(pid string) (sum int) {
	status, _ := os.ReadFile("/proc/" + pid + "/status") // a process may have ended
	for _, kind := range []string{"RssAnon:", "RssShmem:"} {
		_, rest, _ := bytes.Cut(status, []byte(kind))
		var kilobytes int
		fmt.Sscan(string(rest), &kilobytes)
		sum += kilobytes
	}
	lists, _ := filepath.Glob("/proc/" + pid + "/task/*/children")
	for _, list := range lists {
		children, _ := os.ReadFile(list)
		for child := range strings.FieldsSeq(string(children)) {
			sum += memoryOf(child)
		}
	}
	return sum
}

// awaited is the value of an expression on the panel that gives a promise.
func awaited[T any](l *Lab, what, promise string) T {
	l.t.Helper()
	within(l, time.Minute, what, chromedp.Evaluate[bool](script(
		`(window.settled = null, Promise.resolve(`+promise+`).then(value => settled = {value}, error => settled = {error}), true)`)))
	l.until(5*time.Minute, what, "window.settled")
	return within(l, time.Minute, what, chromedp.Evaluate[T](`(() => { if (settled.error) throw settled.error; return settled.value })()`))
}

//go:embed testdata/session.js
var sessionScript string

// restarted is the kernel of the open notebook, after a restart.
func (l *Lab) restarted() sessiontest.Kernel {
	awaited[bool](l, "restart the kernel", `panel.sessionContext.restartKernel().then(() => {`+sessionScript+`return true})`)
	return func(r sessiontest.Request) sessiontest.Answer {
		request, err := json.Marshal(r)
		if err != nil {
			l.t.Fatal(err)
		}
		return awaited[sessiontest.Answer](l, "ask the kernel", fmt.Sprintf(`sessionAnswer(panel.sessionContext.session.kernel, %s)`, request))
	}
}

// follow loads the site, as a link to one of its notebooks does.
func (l *Lab) follow(path string) *Page {
	l.t.Helper()
	within(l, time.Minute, "follow the link", chromedp.Navigate(l.address+"lab/index.html?path="+path))
	return l.showing(path)
}

// turnTo saves and closes the notebook that is open in a site, and opens another one.
func (l *Lab) turnTo(path string) *Page {
	l.t.Helper()
	awaited[bool](l, "save", `panel.context.save().then(() => true)`)
	l.expectSaved()
	awaited[bool](l, "turn to "+filepath.Base(path), fmt.Sprintf(`(async () => {
		await jupyterapp.commands.execute("application:close-all");
		while (!panel.isDisposed) await new Promise(resolve => setTimeout(resolve, 50));
		return Boolean(await jupyterapp.commands.execute("docmanager:open", {path: %q}));
	})()`, path))
	return l.showing(path)
}

func (l *Lab) showing(path string) *Page {
	l.t.Helper()
	ready := `status === "idle"`
	if !l.inBrowser() { // a server's kernel may have no status until its first cell
		ready = `connectionStatus === "connected"`
	}
	l.until(3*time.Minute, "see "+filepath.Base(path), script(fmt.Sprintf(`panel.context.path === %q && panel.sessionContext.session?.kernel?.%s &&
		!document.querySelector("#jupyterlab-splash, #jupyterlite-loading-indicator")?.checkVisibility()`, path, ready)))
	return &Page{lab: l, path: path}
}

// barSays waits until the status bar of a site holds a text.
func (l *Lab) barSays(text string) {
	l.t.Helper()
	l.until(5*time.Minute, "read "+text, fmt.Sprintf(`document.querySelector(".faultline-bar")?.innerText.includes(%q)`, text))
}

// goIsWarm waits until a site has loaded Go and warmed it up.
func (l *Lab) goIsWarm() {
	l.t.Helper()
	l.until(5*time.Minute, "see Go warmed up", `performance.getEntriesByName("faultline-warm").length > 0`)
}

func committed(t testing.TB, path string) *notebook.Notebook {
	t.Helper()
	n, err := notebook.Read(filepath.Join(root, path))
	if err != nil {
		t.Fatal(err)
	}
	return n
}
