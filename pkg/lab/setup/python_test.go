package setup

import (
	"archive/zip"
	"bytes"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

// setUpPython does only the first step of set-up.
func setUpPython(t *testing.T, h Home) error {
	t.Helper()
	if err := os.MkdirAll(h.stamps(), 0o755); err != nil {
		t.Fatal(err)
	}
	_, err := h.labSteps(machine{}, forStudents)[0].perform(t.Context(), h, h.newReporter(io.Discard))
	return err
}

// realHome returns this clone, with its Python packages installed.
func realHome(t *testing.T) Home {
	t.Helper()
	h, err := FindHere()
	if err == nil && h.checkVenv(t.Context()) != nil {
		err = SetupKernel(t.Context(), h, os.Stderr)
	}
	if err != nil {
		t.Fatal(err)
	}
	return h
}

// A real pip installs a package named jupyterlab, although its settings name other
// places. The check then finds that package, until Python looks in another folder.
func TestPipCannotBeRedirected(t *testing.T) {
	sample.Slow(t)
	py, err := findPython(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	pip, err := exec.Command(realHome(t).Python(), "-c", "import pip; print(pip.__path__[0], end='')").Output()
	if err != nil {
		t.Fatal(err)
	}
	h, wheels, elsewhere := smallClone(t), t.TempDir(), t.TempDir()
	if _, err := h.run(t.Context(), command{argv: []string{py.path, "-m", "venv", "--without-pip", h.Venv()}}); err != nil {
		t.Fatal(err)
	}
	lib := filepath.Join(h.Venv(), "lib", fmt.Sprintf("python3.%d", py.minor))
	if err := os.Symlink(string(pip), filepath.Join(lib, "site-packages", "pip")); err != nil {
		t.Fatal(err)
	}
	writeWheel(t, wheels, "jupyterlab")
	write(t, filepath.Join(h.Venv(), "pip.conf"), fmt.Sprintf("[global]\ntarget = %[1]s\nuser = yes\nquiet = 1\n[install]\nprefix = %[1]s\nroot = %[1]s\n", elsewhere), 0o644)
	if config := h.findPip(t.Context(), python{}).config; config["prefix"] != elsewhere {
		t.Errorf("pip hides settings that uv must get: its prefix is %q", config["prefix"])
	}
	if err := h.pipInstall(t.Context(), h.venvPip(), "", "--no-index", "--find-links", wheels, "jupyterlab"); err != nil {
		t.Fatal(err, outputOf(err))
	}
	if stray, _ := os.ReadDir(elsewhere); len(stray) > 0 {
		t.Errorf("pip has written %v outside of the environment", stray)
	}
	if err := h.checkVenv(t.Context()); err != nil {
		t.Error(err)
	}
	if err := os.Rename(lib, lib+"-before-the-upgrade"); err != nil {
		t.Fatal(err)
	}
	oneSentence(t, h.checkVenv(t.Context()), "does not find JupyterLab")
}

// writeWheel writes version 0 of an empty package.
func writeWheel(t *testing.T, dir, name string) {
	t.Helper()
	write(t, filepath.Join(dir, name+"-0-py3-none-any.whl"), zipped(t, map[string]string{
		name + ".py":                   "",
		name + "-0.dist-info/METADATA": "Metadata-Version: 2.1\nName: " + name + "\nVersion: 0\n",
		name + "-0.dist-info/WHEEL":    "Wheel-Version: 1.0\nRoot-Is-Purelib: true\nTag: py3-none-any\n",
		name + "-0.dist-info/RECORD":   "",
	}), 0o644)
}

func zipped(t *testing.T, files map[string]string) string {
	t.Helper()
	var wheel bytes.Buffer
	archive := zip.NewWriter(&wheel)
	for name, content := range files {
		file, err := archive.Create(name)
		if err != nil {
			t.Fatal(err)
		}
		fmt.Fprint(file, content)
	}
	if err := archive.Close(); err != nil {
		t.Fatal(err)
	}
	return wheel.String()
}

// Each fault gets its cause and remedy, and the next start succeeds once it is gone.
func TestSetupResumesAfterAFault(t *testing.T) {
	onlyThese(t, map[string]string{"python3": fakePython})
	h := smallClone(t)
	for _, c := range []struct{ variable, value, message string }{
		{"FAKE_PIP_ERROR", "OSError: [Errno 28] No space left on device", "the disk is full"},
		{"FAKE_PIP_ERROR", "Failed to establish a new connection", "could not be downloaded: check the network"},
		{"FAKE_ELSEWHERE", t.TempDir(), "does not find JupyterLab"},
	} {
		t.Setenv(c.variable, c.value)
		oneSentence(t, setUpPython(t, h), c.message, "run this again")
		if exists(h.stamp("python")) {
			t.Errorf("with %s, the step counts as done", c.value)
		}
		t.Setenv(c.variable, "")
		if err := setUpPython(t, h); err != nil {
			t.Errorf("after %s: %v", c.value, err)
		}
		if err := os.RemoveAll(h.Dir()); err != nil {
			t.Error(err)
		}
	}
}

func TestUpgradedPythonGetsANewEnvironment(t *testing.T) {
	log := onlyThese(t, map[string]string{"python3": fakePython})
	h := smallClone(t)
	for _, version := range []string{"3.15.1", "3.15.1", "3.16.0", "3.16.0"} {
		t.Setenv("FAKE_VERSION", version)
		if err := setUpPython(t, h); err != nil {
			t.Fatal(err)
		}
	}
	if n := asked(t, log, "-m venv"); n != 2 {
		t.Errorf("the environment was made %d times for two versions of Python", n)
	}
}
