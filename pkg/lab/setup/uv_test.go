package setup

import (
	"crypto/sha256"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// fakeUV logs its settings, and installs JupyterLab, or the Python that FAKE_PROVIDED names.
const fakeUV = `#!/bin/sh
echo "uv $1 index=$UV_DEFAULT_INDEX$UV_INDEX_URL proxy=$HTTPS_PROXY certificates=$UV_SYSTEM_CERTS,$UV_NATIVE_TLS,$SSL_CERT_FILE" >> "$FAKE_LOG"
[ -z "$FAKE_UV_FAILS" ] || exit 1
[ "$1" = pip ] && exec touch "$VIRTUAL_ENV/bin/jupyter-lab" "$VIRTUAL_ENV/bin/packages-3.15.1"
while [ "$1" != --install-dir ]; do shift; done
mkdir -p "$2/cpython-$3/bin" && cp "$FAKE_PROVIDED" "$2/cpython-$3/bin/python3"
`

// withoutSettings gives the test an empty home, and no settings for pip or the network.
func withoutSettings(t *testing.T) (home string) {
	for _, entry := range os.Environ() {
		name, _, _ := strings.Cut(entry, "=")
		if strings.HasPrefix(name, "PIP_") || strings.HasPrefix(name, "XDG_") || strings.HasPrefix(name, "UV_") ||
			strings.HasSuffix(strings.ToUpper(name), "_PROXY") || name == "SSL_CERT_FILE" {
			t.Setenv(name, "")
			os.Unsetenv(name)
		}
	}
	home = t.TempDir()
	t.Setenv("HOME", home)
	t.Setenv("PIP_CONFIG_FILE", os.DevNull)
	return home
}

// serveUV pins a release archive with this program, and returns the address of the server that replaces GitHub.
func serveUV(t *testing.T, program string) string {
	build, releases := uvBuilds[platform], uvReleases
	t.Cleanup(func() { uvBuilds[platform], uvReleases = build, releases })
	dir, name := t.TempDir(), "uv-"+build.target
	write(t, filepath.Join(dir, name, "uv"), program, 0o755)
	archive, err := exec.Command("tar", "-czf", "-", "-C", dir, name).Output()
	if err != nil {
		t.Fatal(err)
	}
	write(t, filepath.Join(dir, uvVersion, name+".tar.gz"), string(archive), 0o644)
	server := httptest.NewServer(http.FileServer(http.Dir(dir)))
	t.Cleanup(server.Close)
	served := build
	served.archive = fmt.Sprintf("%x", sha256.Sum256(archive))
	uvBuilds[platform], uvReleases = served, server.URL
	return server.URL
}

// realProgram returns a script that runs one of the machine's programs. It skips the test if there is none.
func realProgram(t *testing.T, name string) string {
	path, err := exec.LookPath(name)
	if err != nil {
		t.Skip(err)
	}
	return fmt.Sprintf("#!/bin/sh\nPATH=%q HOME=%q exec %q \"$@\"\n", os.Getenv("PATH"), os.Getenv("HOME"), path)
}

// Each tool reaches the archive only through PIP_PROXY.
func TestUVRunsOnlyWithItsPinnedHash(t *testing.T) {
	for _, tool := range []string{"curl", "wget"} {
		t.Run(tool, func(t *testing.T) {
			log := onlyThese(t, map[string]string{tool: realProgram(t, tool)})
			withoutSettings(t)
			pinned := uvBuilds[platform]
			t.Setenv("PIP_PROXY", serveUV(t, fakeUV))
			uvReleases = refusing(t)
			run := func() error {
				h := Home{Root: t.TempDir()}
				write(t, h.Python(), "", 0o644)
				return h.uv(t.Context(), h.findPip(t.Context(), python{}), "pip")
			}
			if err := run(); err != nil {
				t.Fatal(err)
			}
			uvBuilds[platform] = pinned
			oneSentence(t, run(), "does not have the pinned hash")
			if n := asked(t, log, "uv "); n != 1 {
				t.Errorf("uv has run %d times, want once", n)
			}
		})
	}
}

// uv gets pip's index and not its own. pip takes over if uv fails, cannot start, or would ignore a setting.
func TestInstallWithUV(t *testing.T) {
	const index = "https://ann:secret@example.org/simple"
	for name, c := range map[string]struct {
		program, setting string
		uv, pip          int
	}{
		"works":   {fakeUV, "", 1, 0},
		"fails":   {strings.Replace(fakeUV, "$FAKE_UV_FAILS", "yes", 1), "", 1, 1},
		"broken":  {"", "", 0, 1},
		"setting": {fakeUV, "install.no-index='1'", 0, 1},
	} {
		t.Run(name, func(t *testing.T) {
			log := onlyThese(t, map[string]string{"python3": fakePython, "fake-uv": c.program})
			t.Setenv("FAKE_SETTINGS", "global.index-url='"+index+"'\n"+c.setting)
			t.Setenv("UV_INDEX_URL", "other")
			h := smallClone(t)
			if err := setUpPython(t, h); err != nil {
				t.Fatal(err)
			}
			if uv, pip := asked(t, log, "uv pip index="+index+" "), asked(t, log, "-m pip install -c"); uv != c.uv || pip != c.pip {
				t.Errorf("uv has run %d times and pip %d times, want %d and %d", uv, pip, c.uv, c.pip)
			}
			if logged, _ := os.ReadFile(h.log()); strings.Contains(string(logged), "secret") {
				t.Errorf("the log has the index's password:\n%s", logged)
			}
		})
	}
}
