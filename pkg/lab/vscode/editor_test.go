//go:build browser

package vscode

import (
	"context"
	"fmt"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"

	"github.com/faultline-go/faultline/pkg/internal/testkit/freeport"
	"github.com/faultline-go/faultline/pkg/internal/testkit/hands"
	"github.com/faultline-go/faultline/pkg/lab/jupyter"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

const patience = 2 * time.Minute

// editor is a code-server with our extension, and a browser that shows it.
type editor struct {
	hands.Hands
	t       *testing.T
	home    setup.Home
	folder  string // the workspace, which is a student's own folder
	data    string // code-server's settings and extensions
	address string
	tab     context.Context
}

const settings = `{
  "workbench.startupEditor": "none", "workbench.colorTheme": "Default Light Modern", "workbench.tips.enabled": false,
  "workbench.secondarySideBar.defaultVisibility": "hidden", "chat.disableAIFeatures": true, "files.autoSave": "off",
  "extensions.ignoreRecommendations": true, "extensions.autoCheckUpdates": false, "extensions.autoUpdate": false,
  "telemetry.telemetryLevel": "off", "remote.autoForwardPorts": false, "security.workspace.trust.startupPrompt": "never"
}`

// startEditor installs the extension that `faultline kernel install` provides. Unless it is
// trusted, the workspace is in Restricted Mode.
func startEditor(t *testing.T, trusted, withStandIn bool) *editor {
	h, err := setup.FindHere()
	if err == nil {
		err = setup.Setup(t.Context(), h, os.Stderr)
	}
	if err != nil {
		t.Fatal(err)
	}
	e := &editor{t: t, home: h, folder: t.TempDir(), data: t.TempDir()}
	e.write(filepath.Join(e.folder, ".faultline", setup.CourseFile), "{}") // so that progress is kept there
	e.write(filepath.Join(e.data, "User", "settings.json"), settings)
	e.write(filepath.Join(e.data, "config.yaml"), "auth: none\n")
	if withStandIn {
		if err := os.CopyFS(filepath.Join(e.data, "extensions", "ms-toolsai.jupyter-0.0.1"), os.DirFS("testdata/jupyter")); err != nil {
			t.Fatal(err)
		}
	}
	said, err := exec.Command(h.Faultline(), "kernel", "install").CombinedOutput()
	_, vsix, found := strings.Cut(string(said), "code --install-extension '")
	if err != nil || !found {
		t.Fatalf("kernel install does not say how to install the extension (%v): %s", err, said)
	}
	vsix, _, _ = strings.Cut(vsix, "'")
	if said, err := e.codeServer("--install-extension", vsix).CombinedOutput(); err != nil {
		t.Fatalf("code-server does not install the extension (%v); .ci/full vscode provides code-server: %s", err, said)
	}
	e.serve(trusted)
	tab, stop, err := hands.Chromium()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(stop)
	if _, err := chromedp.Call(tab, emulation.SetDeviceMetricsOverride, emulation.SetDeviceMetricsOverrideParams{Width: 1500, Height: 1300, DeviceScaleFactor: 1}); err != nil {
		t.Fatal(err)
	}
	e.Hands, e.tab = hands.On(t, tab), tab
	if err := chromedp.Do(tab, chromedp.Navigate(e.address+"/?folder="+url.QueryEscape(e.folder))); err != nil {
		t.Fatal(err)
	}
	e.see(".explorer-folders-view .monaco-list-row", ".faultline")
	return e
}

func (e *editor) codeServer(args ...string) *exec.Cmd {
	cmd := exec.Command("code-server", append([]string{"--config", filepath.Join(e.data, "config.yaml"),
		"--user-data-dir", e.data, "--extensions-dir", filepath.Join(e.data, "extensions")}, args...)...)
	// An empty gallery keeps code-server from asking a marketplace.
	cmd.Env = append(os.Environ(), "FAULTLINE_PYTHON="+e.home.Python(), "EXTENSIONS_GALLERY={}", "XDG_DATA_HOME="+e.data)
	return cmd
}

func (e *editor) serve(trusted bool) {
	port, err := freeport.Find()
	if err != nil {
		e.t.Fatal(err)
	}
	host := fmt.Sprintf("127.0.0.1:%d", port)
	e.address = "http://" + host
	args := []string{"--bind-addr", host, "--disable-telemetry", "--disable-update-check", "--disable-proxy"}
	if trusted {
		args = append(args, "--disable-workspace-trust")
	}
	server := e.codeServer(args...)
	server.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	if err := server.Start(); err != nil {
		e.t.Fatal(err)
	}
	e.t.Cleanup(func() {
		_ = syscall.Kill(-server.Process.Pid, syscall.SIGKILL) // a kernel ends when its parent has
		_ = server.Wait()
	})
	if !hands.Poll(patience, func() bool {
		answer, err := http.Get(e.address + "/healthz")
		return err == nil && answer.Body.Close() == nil
	}) {
		e.t.Fatal("code-server does not answer")
	}
}

func (e *editor) write(path, content string) {
	e.t.Helper()
	err := os.MkdirAll(filepath.Dir(path), 0o755)
	if err == nil {
		err = os.WriteFile(path, []byte(content), 0o644)
	}
	if err != nil {
		e.t.Fatal(err)
	}
}

// shown is a function that returns the elements that match a selector and contain a text. It
// searches VS Code's web views too, and gives each element with its box in the window.
const shown = `((selector, text) => {
	const search = (page, left, top) => [
		...[...page.querySelectorAll(selector)]
			.filter(e => e.textContent.includes(text) && e.checkVisibility({ visibilityProperty: true }))
			.map(e => (r => ({ element: e, x: left + r.x, y: top + r.y, width: r.width, height: r.height }))(e.getBoundingClientRect())),
		...[...page.querySelectorAll("iframe")]
			.filter(f => f.contentDocument && f.checkVisibility({ visibilityProperty: true }))
			.flatMap(f => (r => search(f.contentDocument, left + r.x, top + r.y))(f.getBoundingClientRect())),
	];
	return search(document, 0, 0).filter(b => b.height > 0 && b.x + b.width > 0 && b.x < innerWidth && b.y + b.height > 0 && b.y < innerHeight);
})`

func find(selector, text string) string { return fmt.Sprintf("%s(%q, %q)", shown, selector, text) }

func (e *editor) see(selector, text string) {
	e.t.Helper()
	e.Until(patience, "see "+selector+" "+text, find(selector, text)+".length > 0")
}

func (e *editor) seeNo(selector, text string) {
	e.t.Helper()
	e.Until(20*time.Second, "see no "+selector+" "+text, find(selector, text)+".length === 0")
}

type box struct{ X, Y, Width, Height float64 }

// boxOf waits until an element is at rest. VS Code places an output only after it has measured it.
func (e *editor) boxOf(selector, text string) (now box) {
	e.t.Helper()
	e.see(selector, text)
	for before := (box{X: -1}); before != now || now.Height == 0; time.Sleep(300 * time.Millisecond) {
		var err error
		before = now
		if now, err = chromedp.Run(e.tab, chromedp.Evaluate[box]("({ ..."+find(selector, text)+"[0], element: 0 })")); err != nil {
			e.t.Fatal(err)
		}
		e.see(selector, text)
	}
	return now
}

func (e *editor) click(selector, text string) {
	e.t.Helper()
	b := e.boxOf(selector, text)
	e.MoveTo(b.X+b.Width/2, b.Y+b.Height/2)
	e.ClickAt(b.X+b.Width/2, b.Y+b.Height/2)
}

// command chooses a command in the palette.
func (e *editor) command(title string) {
	e.t.Helper()
	e.Press("F1")
	e.see(".quick-input-box input", "")
	e.Type(title)
	e.click(".quick-input-list .monaco-list-row", title)
}

// open saves a notebook in the workspace, and shows it in place of the one before.
func (e *editor) open(name string, n *notebook.Notebook) {
	e.t.Helper()
	if err := n.Write(filepath.Join(e.folder, name)); err != nil {
		e.t.Fatal(err)
	}
	e.click(".explorer-folders-view .monaco-list-row", name)
	e.see(".tab.active", name)
}

// course returns one of the course's notebooks, with only the cells that keep accepts.
func (e *editor) course(path string, keep func(*notebook.Cell) bool) *notebook.Notebook {
	e.t.Helper()
	n, err := notebook.Read(filepath.Join(e.home.Root, path))
	if err != nil {
		e.t.Fatal(err)
	}
	n.Cells = slices.DeleteFunc(n.Cells, func(c *notebook.Cell) bool { return !keep(c) })
	return n
}

// written returns a notebook of code cells that have not run.
func written(sources ...string) *notebook.Notebook {
	n := &notebook.Notebook{FormatMinor: 5, Metadata: map[string]any{
		"kernelspec": map[string]any{"display_name": "Go (gonb)", "language": "go", "name": setup.KernelName}, "language_info": jupyter.LanguageInfo(),
	}}
	for i, source := range sources {
		n.Cells = append(n.Cells, &notebook.Cell{Type: notebook.Code, ID: fmt.Sprint("cell", i), Source: source})
	}
	return n
}

// executed returns a notebook of code cells with their outputs.
func (e *editor) executed(sources ...string) *notebook.Notebook {
	e.t.Helper()
	path := filepath.Join(e.t.TempDir(), "cells.ipynb")
	n := written(sources...)
	err := n.Write(path)
	if err == nil {
		n, err = jupyter.Execute(e.t.Context(), e.home, path, jupyter.ExecOptions{})
	}
	if err != nil {
		e.t.Fatal(err)
	}
	return n
}
