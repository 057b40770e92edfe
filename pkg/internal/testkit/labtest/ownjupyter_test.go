//go:build browser

package labtest

import (
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/testkit/freeport"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/internal/testkit/stockgonb"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

// startOwnJupyter starts a JupyterLab that has nothing of ours, apart from what `kernel install
// --user` gives it. It borrows the lab's Python packages, but has a prefix of its own. If release
// is not empty, that release of JupyterLab takes the place of the lab's. With hasGoNB, the user
// has installed an unmodified GoNB before.
func startOwnJupyter(t *testing.T, release string, hasGoNB bool, files ...string) *Lab {
	h, err := setup.FindHere()
	if err == nil {
		err = setup.Setup(t.Context(), h, os.Stderr)
	}
	if err != nil {
		t.Fatal(err)
	}
	port, err := freeport.Find()
	if err != nil {
		t.Fatal(err)
	}
	user, address := t.TempDir(), fmt.Sprintf("http://127.0.0.1:%d/", port)
	lab := &Lab{t: t, Dir: t.TempDir(), address: address + "?token=sesame"}
	for _, name := range files {
		copyFile(t, filepath.Join(h.Root, name), filepath.Join(lab.Dir, name))
	}
	packages, _ := filepath.Glob(filepath.Join(h.Venv(), "lib", "python3*", "site-packages"))
	data := h.Data()
	if release != "" {
		dir := installJupyterLab(t, h, release)
		packages, data = append([]string{dir}, packages...), filepath.Join(dir, "share", "jupyter")
	}
	command := func(argv ...string) *exec.Cmd {
		cmd := exec.Command(argv[0], argv[1:]...)
		cmd.Env = append(os.Environ(), "JUPYTER_DATA_DIR="+filepath.Join(user, "data"), "JUPYTER_CONFIG_DIR="+filepath.Join(user, "config"),
			"JUPYTERLAB_DIR="+filepath.Join(data, "lab"), "PYTHONPATH="+strings.Join(packages, ":"), "JUPYTER_TOKEN=sesame")
		return cmd
	}
	if hasGoNB {
		stockgonb.Install(t, filepath.Join(user, "data"), "gonb")
	}
	for _, argv := range [][]string{
		{h.Python(), "-m", "venv", "--without-pip", filepath.Join(user, "venv")},
		{h.Faultline(), "kernel", "install", "--user"},
	} {
		if said, err := command(argv...).CombinedOutput(); err != nil {
			t.Fatalf("%v: %s", err, said)
		}
	}
	server := command(filepath.Join(user, "venv", "bin", "python"), "-m", "jupyterlab", "--no-browser", "--allow-root", "--expose-app-in-browser",
		"--ip=127.0.0.1", "--port="+strconv.Itoa(port), "--log-level=ERROR", "--LabApp.news_url=None", "--LabApp.extension_manager=readonly",
		"--LabApp.check_for_updates_class=jupyterlab.NeverCheckForUpdate", "--ServerApp.port_retries=0")
	server.Dir, server.Stderr = lab.Dir, os.Stderr
	if err := server.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = server.Process.Signal(syscall.SIGTERM)
		_ = server.Wait()
	})
	for deadline := time.Now().Add(2 * time.Minute); ; time.Sleep(100 * time.Millisecond) {
		if answer, err := http.Get(address + "api/status?token=sesame"); err == nil {
			answer.Body.Close()
			if answer.StatusCode != http.StatusOK {
				t.Fatalf("the server on port %d is not this test's JupyterLab: it answers %s", port, answer.Status)
			}
			break
		} else if time.Now().After(deadline) {
			t.Fatal(err)
		}
	}
	lab.startBrowser()
	return lab
}

// installJupyterLab returns a folder with a release of JupyterLab. Of its dependencies,
// the folder has only httpx, which the lab's own release no longer needs.
func installJupyterLab(t *testing.T, h setup.Home, release string) string {
	dir := t.TempDir()
	pip := exec.Command(h.Python(), "-m", "pip", "install", "--no-deps", "--no-compile", "--target", dir,
		"jupyterlab=="+release, "httpx", "httpcore")
	if said, err := pip.CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, said)
	}
	return dir
}

// oldestJupyterLab is the minimum that docs/learn/install.md states.
const oldestJupyterLab = "4.1.0"

// The user's own server cannot run faultline, so the verdict comes through a kernel.
func TestTheUsersOwnJupyterLab(t *testing.T) {
	sample.Slow(t)
	t.Run("pinned", func(t *testing.T) { useOwnJupyter(t, "") })
	t.Run("oldest", func(t *testing.T) { useOwnJupyter(t, oldestJupyterLab) })
}

func useOwnJupyter(t *testing.T, release string) {
	lab := startOwnJupyter(t, release, false, "go.mod", exercise, tourPath)
	page := lab.Open(exercise)
	lab.until(time.Second, "see the release", fmt.Sprintf(`jupyterapp.version.startsWith(%q)`, release))
	lab.until(time.Second, "see that the server is not ours", `!document.getElementById("jupyter-config-data").text.includes("faultlineServer")`)
	page.Press("Verdict")
	page.Says(2*time.Minute, "0 of 100 points")
	page.Screenshot("own-jupyter-verdict")

	page = lab.Open(tourPath)
	// The oldest release restores the exercise's tab, although the address asks for a reset.
	lab.until(time.Minute, "see only the tour", script(fmt.Sprintf(
		`panel.context.path === %q ? panel.context.isReady && panel.sessionContext.isReady : (panel.dispose(), false)`, tourPath)))
	page.playAScene()
}

// openWith opens a notebook, and checks the name of the kernel that it gets.
func (l *Lab) openWith(path, kernel string) *Page {
	l.t.Helper()
	page := l.Open(path)
	if got := evaluate[string](page, `panel.sessionContext.session.kernel.name`); got != kernel {
		l.t.Fatalf("%s has the kernel %q, want %q", path, got, kernel)
	}
	return page
}

func TestTheCourseOpensBesideAnUnmodifiedGoNB(t *testing.T) {
	sample.Slow(t)
	const lesson, solution, mine = "notebooks/04-no-global-clock.ipynb", "solutions/00c-warm-up.ipynb", "exercises/00c-warm-up.ipynb"
	lab := startOwnJupyter(t, "", true, "go.mod", lesson)
	copyFile(t, filepath.Join(root, solution), filepath.Join(lab.Dir, mine))

	// This notebook has a variable with the name of one of our packages.
	page := lab.openWith(lab.Write("other.ipynb", "%%\nsim := time.Minute\nfmt.Println(sim.Seconds())"), "gonb")
	if shown := page.Run(0); shown != "60\n" {
		t.Errorf("GoNB shows %q, want 60", shown)
	}

	page = lab.openWith(lesson, "faultline")
	cell := page.find("nb.Slider")
	slider := inCell(cell, `input[type="range"]`)
	moveSlider := func(from, to float64) {
		lab.until(time.Minute, "see the slider", slider)
		evaluate[bool](page, `(`+slider+`.scrollIntoView({block: "center"}), true)`)
		lab.hands().Drag(slider, from, to, 2)
	}
	page.Choose(cell)
	page.Command("notebook:clear-cell-output") // Run waits for a higher execution count
	page.Run(cell)
	moveSlider(0.75, 0)
	page.cellSays(cell, "Ben's clock shows 30ms")
	page.Screenshot("beside-gonb-slider")

	awaited[bool](lab, "choose GoNB", script(`panel.sessionContext.changeKernel({name: "gonb"}).then(() => true)`))
	page.Choose(cell)
	page.Command("faultline:format")
	lab.until(time.Minute, "read the advice", `document.body.innerText.includes("Choose “Go (Faultline)”")`)
	moveSlider(0, 1)
	page.cellSays(cell, "Choose “Go (Faultline)”")
	page.Screenshot("beside-gonb-advice")

	lab.openWith(mine, "faultline").Save()
	saved := lab.Read(mine)
	if !strings.Contains(string(saved), `"name": "faultline"`) {
		t.Fatal("the saved notebook does not name the kernel faultline")
	}
	ours := Start(t, "go.mod", mine)
	if err := os.WriteFile(filepath.Join(ours.Dir, mine), saved, 0o644); err != nil {
		t.Fatal(err)
	}
	page = ours.openWith(mine, setup.KernelName)
	page.Press("Verdict")
	page.Says(5*time.Minute, "all 100 points")
}
