package jupyter

import (
	"bytes"
	"context"
	"encoding/json"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/testkit/freeport"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

// JupyterLab starts, serves the clone to who has the token, knows the kernel,
// and ends when told to.
func TestLabStartsAndEnds(t *testing.T) {
	sample.Slow(t)
	lab := startLab(t, setup.LabOptions{Token: "sesame"})
	address := lab.address
	var specs struct{ Kernelspecs map[string]any }
	if code := get(t, address+"/api/kernelspecs?token=sesame", &specs); code != http.StatusOK || specs.Kernelspecs[setup.KernelName] == nil {
		t.Errorf("the kernels are %v (%d), want %s", specs, code, setup.KernelName)
	}
	var folder struct{ Content []struct{ Name string } }
	if code := get(t, address+"/api/contents/?token=sesame", &folder); code != http.StatusOK || len(folder.Content) == 0 {
		t.Errorf("the root folder is %v (%d)", folder, code)
	}
	if code := get(t, address+"/api/contents/", &folder); code != http.StatusForbidden {
		t.Errorf("without the token the answer is %d", code)
	}
	said := lab.end()
	if !strings.Contains(said, "JupyterLab is at http://127.0.0.1:") || !strings.Contains(said, "has stopped") {
		t.Errorf("it said:\n%s", said)
	}
}

// A terminal in JupyterLab finds go and faultline, although the files that a
// login shell reads reset PATH, as Debian's /etc/profile does.
func TestTerminalHasGoAndFaultline(t *testing.T) {
	sample.Slow(t)
	shell, err := exec.LookPath("bash")
	if err != nil {
		t.Skip("there is no bash")
	}
	home := t.TempDir()
	found := filepath.Join(home, "found")
	write(t, filepath.Join(home, ".bash_profile"), "PATH=/usr/bin:/bin\n. ~/.bashrc\n", 0o644)
	write(t, filepath.Join(home, ".bashrc"), "command -v go faultline > ~/found.new; mv ~/found.new ~/found\n", 0o644)
	t.Setenv("HOME", home)
	t.Setenv("SHELL", shell)
	lab := startLab(t, setup.LabOptions{Token: "sesame"})
	answer, err := http.Post(lab.address+"/api/terminals?token=sesame", "application/json", nil)
	if err != nil {
		t.Fatal(err)
	}
	answer.Body.Close()
	if answer.StatusCode != http.StatusOK || !within(20*time.Second, func() bool { return exists(found) }) {
		t.Fatalf("no terminal starts (%s)", answer.Status)
	}
	programs, err := os.ReadFile(found)
	if err != nil {
		t.Fatal(err)
	}
	if lines := strings.Fields(string(programs)); len(lines) != 2 || lines[1] != readyHome(t).Faultline() {
		t.Errorf("of go and faultline a terminal finds %q", lines)
	}
}

// Only who asks for the tools of instructors has them in the window.
func TestInstructorSeesNbgrader(t *testing.T) {
	sample.Slow(t)
	for _, instructor := range []bool{false, true} {
		lab := startLab(t, setup.LabOptions{Token: "sesame", Instructor: instructor})
		answer, err := http.Get(lab.address + "/lab?token=sesame")
		if err != nil {
			t.Fatal(err)
		}
		page, err := io.ReadAll(answer.Body)
		answer.Body.Close()
		if err != nil {
			t.Fatal(err)
		}
		_, config, _ := strings.Cut(string(page), `id="jupyter-config-data" type="application/json">`)
		var has struct{ DisabledExtensions []string }
		if err := json.NewDecoder(strings.NewReader(config)).Decode(&has); err != nil {
			t.Fatalf("%v in:\n%s", err, page)
		}
		if slices.Contains(has.DisabledExtensions, "@jupyter/nbgrader") == instructor {
			t.Errorf("for instructor %v these are disabled: %q", instructor, has.DisabledExtensions)
		}
		lab.end()
	}
}

// runningLab is a JupyterLab that a test has started.
type runningLab struct {
	address string
	end     func() string // ends it and returns what it said
}

// startLab starts JupyterLab on the clone; it ends with the test at the latest.
func startLab(t *testing.T, opt setup.LabOptions) *runningLab {
	t.Helper()
	h := readyHome(t)
	port, err := freeport.Find() // the usual port may be somebody's laboratory
	if err != nil {
		t.Fatal(err)
	}
	opt.Port = port
	ctx, cancel := context.WithCancel(context.Background())
	ready, ended := make(chan string, 1), make(chan error, 1)
	var out bytes.Buffer
	opt.NoBrowser, opt.Ready = true, func(url string) { ready <- url }
	go func() { ended <- setup.Lab(ctx, h, opt, &out) }()
	lab := &runningLab{end: sync.OnceValue(func() string {
		cancel()
		select {
		case err := <-ended:
			if err != nil {
				t.Errorf("ended with %v\n%s", err, &out)
			}
			return out.String()
		case <-time.After(20 * time.Second):
			t.Error("JupyterLab does not end")
			return ""
		}
	})}
	select {
	case url := <-ready:
		lab.address, _, _ = strings.Cut(url, "/?token=")
	case err := <-ended:
		cancel()
		t.Fatalf("%v\n%s", err, &out)
	}
	t.Cleanup(func() { lab.end() })
	return lab
}

func get(t *testing.T, url string, into any) int {
	t.Helper()
	answer, err := http.Get(url)
	if err != nil {
		t.Fatal(err)
	}
	defer answer.Body.Close()
	if answer.StatusCode == http.StatusOK {
		if err := json.NewDecoder(answer.Body).Decode(into); err != nil {
			t.Fatal(err)
		}
	}
	return answer.StatusCode
}
