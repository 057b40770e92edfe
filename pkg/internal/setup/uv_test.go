package setup

import (
	"crypto/sha256"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"strings"
	"testing"
)

// fakeUV logs its settings, and installs JupyterLab, or the Python that FAKE_PROVIDED names.
const fakeUV = `#!/bin/sh
echo "uv $1 index=$UV_DEFAULT_INDEX$UV_INDEX_URL proxy=$HTTPS_PROXY certificates=$UV_SYSTEM_CERTS,$UV_NATIVE_TLS,$SSL_CERT_FILE" >> "$FAKE_LOG"
[ -z "$FAKE_UV_FAILS" ] || exit 1
[ "$1" = pip ] && exec touch "$VIRTUAL_ENV/bin/jupyter-lab" "$VIRTUAL_ENV/bin/packages-3.11.2"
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

// serveUV pins a wheel of [fakeUV], and returns the address of a server with an index that has it.
func serveUV(t *testing.T) string {
	wheel := zipped(t, map[string]string{"uv-" + uvVersion + ".data/scripts/uv": fakeUV, "uv-" + uvVersion + ".data/scripts/uvx": "other"})
	real, fake := uvWheels[platform], uvWheel{"any", fmt.Sprintf("%x", sha256.Sum256([]byte(wheel)))}
	uvWheels[platform] = fake
	t.Cleanup(func() { uvWheels[platform] = real })
	files := map[string]string{"/simple/uv/": `<a href="../../files/` + fake.name() + `#sha256=0">uv</a>`, "/files/" + fake.name(): wheel}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { fmt.Fprint(w, files[r.URL.Path]) }))
	t.Cleanup(server.Close)
	withoutSettings(t)
	t.Setenv("PIP_INDEX_URL", server.URL+"/simple")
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

// Each tool reaches the index only through pip's proxy.
func TestUVRunsOnlyWithItsPinnedHash(t *testing.T) {
	for _, tool := range []string{"curl", "wget", "python3"} {
		t.Run(tool, func(t *testing.T) {
			log := onlyThese(t, map[string]string{tool: realProgram(t, tool)})
			config := pipConfig{"proxy": serveUV(t), "index-url": refusing(t) + "/simple/"}
			run := func() error {
				h := Home{Root: t.TempDir()}
				write(t, h.Python(), "", 0o755)
				return h.uv(t.Context(), python{path: "python3"}, config, "pip")
			}
			if err := run(); err != nil {
				t.Fatal(err)
			}
			uvWheels[platform] = uvWheel{"any", strings.Repeat("0", 64)}
			oneSentence(t, run(), "does not have the pinned hash")
			if n := asked(t, log, "uv "); n != 1 {
				t.Errorf("uv has run %d times, want once", n)
			}
		})
	}
}

// uv gets pip's index and not its own. pip takes over if uv fails, is missing, or would ignore a setting.
func TestInstallWithUV(t *testing.T) {
	for name, c := range map[string]struct {
		value   string
		uv, pip int
	}{
		"UV_INDEX_URL":  {"other", 1, 0},
		"FAKE_UV_FAILS": {"yes", 1, 1},
		"PIP_NO_INDEX":  {"1", 0, 1},
		"PIP_PROXY":     {refusing(t), 0, 1},
	} {
		t.Run(name, func(t *testing.T) {
			log := onlyThese(t, map[string]string{"python3": fakePython, "curl": realProgram(t, "curl")})
			index := strings.Replace(serveUV(t), "//", "//ann:secret@", 1) + "/simple"
			t.Setenv("PIP_INDEX_URL", index)
			t.Setenv(name, c.value)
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

func TestLinksOfAnIndex(t *testing.T) {
	const index = "https://ann:secret@example.org"
	for link, want := range map[string]string{
		"": index + "/simple/uv/", "../../f/": index + "/f/", "/f/": index + "/f/", "https://example.org/f/": index + "/f/",
		"https://example.org.test/f/": "https://example.org.test/f/", "http://example.org/f/": "http://example.org/f/",
	} {
		if got, _ := linkTo("u.whl", `<a href="`+link+`u.whl#x">u.whl</a>`, index+"/simple/uv/"); got != want+"u.whl" {
			t.Errorf("the link %q leads to %s, want %su.whl", link, got, want)
		}
	}
}
