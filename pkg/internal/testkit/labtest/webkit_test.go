//go:build browser && webkit

package labtest

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"slices"
	"syscall"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/testkit/freeport"
	"github.com/faultline-go/faultline/pkg/internal/testkit/hands"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

func TestWebKitSwitchesAClaim(t *testing.T) {
	d := startWebKit(t, "read/03-unreliable-networks.html")
	cells := committed(t, "notebooks/03-unreliable-networks.ipynb").Cells
	claim := fmt.Sprintf(`document.querySelector('[data-cell="%d"]')`, slices.IndexFunc(cells, func(c *notebook.Cell) bool { return c.ID == "claim" }))
	d.await(`(` + claim + `.scrollIntoView({ behavior: "instant" }), true)`)
	choose := func(n int) {
		d.click(fmt.Sprintf(`%s?.querySelectorAll(".faultline-options label")[%d]`, claim, n))
	}
	counterexample := claim + `.querySelector(".faultline-cluster:not(.fc-still)")`
	choose(1)
	d.await(counterexample)
	choose(0)
	d.await(`!` + counterexample + ` && ` + claim + `.innerText.includes("No counterexample in")`)
}

func TestWebKitGradesTheWarmUp(t *testing.T) {
	d := startWebKit(t, "lab/index.html?path="+warmUp)
	d.await(script(`panel.context.isReady && panel.sessionContext.isReady && !document.querySelector("#jupyterlab-splash")`))
	for _, cell := range committed(t, "solutions/00c-warm-up.ipynb").Cells {
		if grading, err := cell.Grading(); err == nil && grading != nil && grading.Solution {
			d.await(script(fmt.Sprintf(`([...panel.content.model.cells].find(c => c.id === %q).sharedModel.setSource(%q), true)`, cell.ID, cell.Source)))
		}
	}
	d.await(`(jupyterapp.commands.execute("notebook:run-all-cells"), true)`)
	d.await(`document.querySelector(".jp-OutputArea .faultline-cluster")`) // the last cell's output
	d.click(`[...document.querySelectorAll(".jp-Toolbar .jp-ToolbarButtonComponent")].find(b => b.textContent.trim() === "Verdict")`)
	d.await(panelText + `.includes("all 100 points")`)
}

// startWebKit opens a page of the site in WebKitGTK, which has no headless mode, on a virtual screen.
func startWebKit(t *testing.T, page string) *webDriver {
	t.Helper()
	site := publish(t, wholeSite(t))
	port, err := freeport.Find()
	if err != nil {
		t.Fatal(err)
	}
	driver := exec.Command("xvfb-run", "--auto-servernum", "--server-args=-screen 0 1500x1100x24",
		"WebKitWebDriver", "--host=127.0.0.1", fmt.Sprint("--port=", port))
	home := t.TempDir()
	driver.Env = append(os.Environ(), "HOME="+home, "TMPDIR="+home, "NO_AT_BRIDGE=1", "GIO_USE_PROXY_RESOLVER=dummy",
		"WEBKIT_DISABLE_COMPOSITING_MODE=1") // there is no graphics card
	driver.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	if err := driver.Start(); err != nil {
		t.Fatalf("WebKit does not start (%v): run .ci/full webkit, which installs it", err)
	}
	t.Cleanup(func() {
		_ = syscall.Kill(-driver.Process.Pid, syscall.SIGTERM) // the group has the screen and the browser's processes
		_ = driver.Wait()
	})

	address := fmt.Sprintf("http://127.0.0.1:%d/session", port)
	var session any
	if !hands.Poll(time.Minute, func() bool {
		// The tests wait for what they need, because WebKit's own wait for a page can hang.
		session, err = postCommand(address, map[string]any{"capabilities": map[string]any{"alwaysMatch": map[string]any{"pageLoadStrategy": "none"}}})
		return err == nil
	}) {
		t.Fatalf("WebKit does not answer (%v): run .ci/full webkit, which installs it", err)
	}
	address += fmt.Sprint("/", session.(map[string]any)["sessionId"], "/")
	d := &webDriver{t, func(command string, parameters map[string]any) (any, error) {
		return postCommand(address+map[string]string{
			"Navigate": "url", "SetWindowRect": "window/rect", "ExecuteScript": "execute/sync",
			"ElementClick":    fmt.Sprint("element/", parameters["id"], "/click"),
			"ElementSendKeys": fmt.Sprint("element/", parameters["id"], "/value"),
		}[command], parameters)
	}}
	d.must("SetWindowRect", map[string]any{"width": 1366, "height": 900})
	d.must("Navigate", map[string]any{"url": site.URL + coursePath + page})
	return d
}

// postCommand sends a WebDriver command over HTTP, and returns its value or the browser's error.
func postCommand(address string, parameters map[string]any) (any, error) {
	body, err := json.Marshal(parameters)
	if err != nil {
		return nil, err
	}
	response, err := (&http.Client{Timeout: 2 * time.Minute}).Post(address, "application/json", bytes.NewReader(body))
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	var answer struct{ Value any }
	if err := json.NewDecoder(response.Body).Decode(&answer); err != nil || response.StatusCode != http.StatusOK {
		return nil, fmt.Errorf("%s: %v (%v)", response.Status, answer.Value, err)
	}
	return answer.Value, nil
}

func TestWebKitKeepsOneRecord(t *testing.T) { startWebKit(t, twoBetsPage).keepsOneRecord() }

func TestWebKitKeepsTheLatestWork(t *testing.T) { startWebKit(t, retriesInLab).keepsTheLatestWork() }
