//go:build full

package setup

import (
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
)

// copyWithoutPip copies the running Python to a new prefix, without ensurepip and pip, as Ubuntu ships it.
const copyWithoutPip = `import os, pathlib, shutil, sys
prefix, library = pathlib.Path(sys.argv[1]), pathlib.Path(os.__file__).parent
copy = prefix / library.relative_to(sys.base_prefix)
copy.mkdir(parents=True)
(prefix / "bin").mkdir()
shutil.copy(sys.executable, prefix / "bin/python3")
for entry in library.iterdir():
    if entry.name not in ("ensurepip", "site-packages"):
        (copy / entry.name).symlink_to(entry)`

// The machine has no curl or wget either, and its clone has files that would replace the library's.
func TestAPythonWithoutPipNeedsOnlyTheIndex(t *testing.T) {
	prefix, wheels := t.TempDir(), t.TempDir()
	if said, err := pythonCommand(t.Context(), realHome(t).Python(), "-c", copyWithoutPip, prefix).CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, said)
	}
	onlyThese(t, nil)
	t.Setenv("PATH", os.Getenv("PATH")+":"+prefix+"/bin")
	if exec.Command("python3", "-Ic", "import ensurepip").Run() == nil || exec.Command("python3", "-Ic", "import pip").Run() == nil {
		t.Skip("this Python cannot be copied without its pip")
	}
	for _, name := range []string{"jupyterlab", "nbclient", "notebook"} {
		writeWheel(t, wheels, name)
	}
	t.Setenv("PIP_FIND_LINKS", wheels)
	for installer, unknownToUV := range map[string]string{"uv": "", "pip": "1"} {
		t.Setenv("PIP_PREFER_BINARY", unknownToUV)
		h := smallClone(t)
		write(t, filepath.Join(h.Root, requirements), "jupyterlab==0\nnbclient==0\nnotebook==0\n", 0o644)
		for _, name := range []string{"random.py", "venv.py", "json.py"} {
			write(t, filepath.Join(h.Root, name), "raise SystemExit(1)\n", 0o644)
		}
		if err := h.makeVenv(t.Context()); err != nil {
			t.Fatal(err)
		}
		const ask = "import importlib.metadata as m, pip, sys; print(sys.base_prefix, m.distribution('jupyterlab').read_text('INSTALLER'))"
		if said, err := pythonCommand(t.Context(), h.Python(), "-c", ask).CombinedOutput(); !strings.Contains(string(said), prefix+" "+installer) {
			t.Errorf("the Python and the installer are %s (%v), want %s and %s", said, err, prefix, installer)
		}
	}
}

func TestEachPinnedWheelHasUV(t *testing.T) {
	magic := map[string]string{"linux": "\x7fELF", "darwin": "\xcf\xfa\xed\xfe"}
	for target, wheel := range uvWheels {
		program, err := wheel.download(t.Context(), python{path: "python3"}, readPipConfig(""))
		if err != nil || !strings.HasPrefix(string(program), magic[filepath.Dir(target)]) {
			t.Errorf("%s gets no program (%v)", target, err)
		}
	}
}

func TestTheRealUVAsksPipsProxyForPython(t *testing.T) {
	h := smallClone(t)
	if err := h.uv(t.Context(), python{path: "python3"}, readPipConfig(""), "--version"); err != nil {
		t.Fatal(err)
	}
	var asked atomic.Bool
	proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		asked.Store(strings.Contains(r.URL.Path, "cpython-"+providedVersion))
		http.NotFound(w, r)
	}))
	defer proxy.Close()
	withoutSettings(t)
	t.Setenv("PIP_PROXY", proxy.URL)
	t.Setenv("UV_NATIVE_TLS", "1")
	t.Setenv("UV_PYTHON_INSTALL_MIRROR", refusing(t))
	if err := h.downloadPython(t.Context(), python{}); !asked.Load() {
		t.Errorf("the proxy was not asked (%v)", err)
	}
}
