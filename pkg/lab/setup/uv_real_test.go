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

// copyWithoutPip copies the running Python to a new prefix, without pip and the modules that further arguments name.
const copyWithoutPip = `import os, pathlib, shutil, sys
prefix, library = pathlib.Path(sys.argv[1]), pathlib.Path(os.__file__).parent
copy = prefix / library.relative_to(sys.base_prefix)
copy.mkdir(parents=True)
(prefix / "bin").mkdir()
shutil.copy(sys.executable, prefix / "bin/python3")
for entry in library.iterdir():
    if entry.name not in ("site-packages", *sys.argv[2:]):
        (copy / entry.name).symlink_to(entry)`

// onlyACopyOfPython leaves these scripts and a Python from [copyWithoutPip] in PATH.
func onlyACopyOfPython(t *testing.T, scripts map[string]string, without string) (prefix string) {
	prefix = t.TempDir()
	if said, err := pythonCommand(t.Context(), realHome(t).Python(), "-c", copyWithoutPip, prefix, without).CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, said)
	}
	onlyThese(t, scripts)
	t.Setenv("PATH", os.Getenv("PATH")+":"+prefix+"/bin")
	if exec.Command("python3", "-Ic", "import pip").Run() == nil {
		t.Skip("this Python cannot be copied without its pip")
	}
	return prefix
}

// withRealUV returns a clone for which a pip has fetched uv.
func withRealUV(t *testing.T) Home {
	h := smallClone(t)
	if err := h.fetchUVWheel(t.Context(), h.findPip(t.Context(), python{})); err != nil {
		t.Fatal(err)
	}
	return h
}

// The Python is like Ubuntu's. Only pip.conf says where the packages are, and the clone has files that would replace the library's.
func TestAPythonWithoutPipIsEnough(t *testing.T) {
	uv, err := os.ReadFile(withRealUV(t).pinnedUV())
	if err != nil {
		t.Fatal(err)
	}
	serveUV(t, string(uv))
	prefix, wheels := onlyACopyOfPython(t, map[string]string{"wget": realProgram(t, "wget")}, "ensurepip"), t.TempDir()
	for _, name := range []string{"jupyterlab", "nbclient", "notebook"} {
		writeWheel(t, wheels, name)
	}
	write(t, filepath.Join(prefix, "settings"), "[global]\nfind-links = "+wheels, 0o644)
	t.Setenv("PIP_CONFIG_FILE", filepath.Join(prefix, "settings"))
	t.Setenv("PIP_FIND_LINKS", "")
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

func TestTheBundledPipFetchesOnlyThePinnedUV(t *testing.T) {
	onlyACopyOfPython(t, nil, "")
	if said, err := exec.Command(withRealUV(t).pinnedUV(), "--version").Output(); !strings.HasPrefix(string(said), "uv "+uvVersion) {
		t.Errorf("uv says %q (%v)", said, err)
	}
	h, wheels := smallClone(t), t.TempDir()
	write(t, filepath.Join(wheels, "uv-"+uvVersion+"-py3-none-any.whl"), "another file", 0o644)
	t.Setenv("PIP_FIND_LINKS", wheels)
	t.Setenv("PIP_NO_INDEX", "1")
	if err := h.fetchUVWheel(t.Context(), h.findPip(t.Context(), python{})); err == nil || !strings.Contains(outputOf(err), "DO NOT MATCH THE HASHES") {
		t.Errorf("pip does not object to the hash: %v", err)
	}
}

func TestTheRealUVAsksPipsProxyForPython(t *testing.T) {
	h := withRealUV(t)
	var asked atomic.Bool
	proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		asked.Store(strings.Contains(r.URL.Path, "cpython-"+pythonRelease))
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
