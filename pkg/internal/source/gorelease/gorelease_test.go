package gorelease

import (
	"bytes"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// fakeGo is a go command of the version FAKE_GO. It switches to another version that is in its
// folder, or "downloads" it there unless FAKE_NETWORK has a complaint.
const fakeGo = `#!/bin/sh
if [ "$*" = "env GOENV" ]; then exit; fi
version=$FAKE_GO
case $GO111MODULE$FAKE_STUBBORN$GOTOOLCHAIN in ongo1*)
	version=$GOTOOLCHAIN
	if [ ! -e "${0%/*}/$version" ]; then
		if [ "$GOPROXY" = off ]; then echo "go: module lookup disabled by GOPROXY=off" >&2; exit 1; fi
		if [ -n "$FAKE_NETWORK" ]; then printf 'go: downloading\n%s\n' "$FAKE_NETWORK" >&2; exit 1; fi
		: >"${0%/*}/$version"
	fi
esac
printf '%s\n%s\n' "$version" "${0%/*}"
`

func write(t *testing.T, path, content string) string {
	t.Helper()
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(path, []byte(content), 0o755); err != nil {
		t.Fatal(err)
	}
	return path
}

func setenv(t *testing.T, settings ...string) {
	for _, setting := range settings {
		name, value, _ := strings.Cut(setting, "=")
		t.Setenv(name, value)
	}
}

func TestUse(t *testing.T) {
	newest := tested[len(tested)-1]
	for _, c := range []struct {
		name, installed string
		env             []string
		cached, offline bool
		want, problem   string
		downloads       bool
	}{
		{name: "the oldest", installed: "go1.27.0", want: "go1.27.0"},
		{name: "a later patch", installed: "go1.27.14", want: "go1.27.14"},
		{name: "a vendor's", installed: "go1.27.2 (Red Hat 1.27.2-1)", want: "go1.27.2"},
		{name: "an experiment", installed: "go1.27.2-X:jsonv2", want: "go1.27.2"},
		{name: "newer", installed: "go1.99.0", want: newest, downloads: true},
		{name: "a longer number", installed: "go1.270.0", want: newest, downloads: true},
		{name: "a candidate", installed: "go1.99rc1", want: newest, downloads: true},
		{name: "from source", installed: "go1.99-devel_abc Tue Dec 1", want: newest, downloads: true},
		{name: "modules off", installed: "go1.99.0", env: []string{"GO111MODULE=off"}, want: newest, downloads: true},
		{name: "downloaded before", installed: "go1.99.0", env: []string{"FAKE_NETWORK=down"}, cached: true, want: newest},
		{name: "downloaded by hand", installed: "go1.99.0", env: []string{"GOTOOLCHAIN=local"}, cached: true, offline: true, want: newest},
		{name: "accepted", installed: "go1.99.1", env: []string{TestedVariable + "=go1.99.0"}, want: "go1.99.1"},
		{name: "declared untested", installed: "go1.26.8", env: []string{TestedVariable + "=go1.27.1"}, want: "go1.27.1", downloads: true},
		{name: "no network", installed: "go1.99.0", env: []string{"FAKE_NETWORK=no such host"}, problem: "could not be downloaded (no such host)"},
		{name: "no proxy", installed: "go1.99.0", env: []string{"GOPROXY=off"}, problem: "disabled by GOPROXY=off"},
		{name: "local", installed: "go1.99.0", env: []string{"GOTOOLCHAIN=local"}, problem: "because of GOTOOLCHAIN=local"},
		{name: "path", installed: "go1.99.0", env: []string{"GOTOOLCHAIN=local+path"}, problem: "because of GOTOOLCHAIN=local+path"},
		{name: "only looking", installed: "go1.99.0", offline: true, problem: "`GOTOOLCHAIN=" + newest + " go version`"},
		{name: "never switches", installed: "go1.99.0", env: []string{"FAKE_STUBBORN=1"}, problem: "does not switch to"},
		{name: "half a version", installed: "go1.99.0", env: []string{TestedVariable + "=go1.27"}, problem: "not a whole version"},
		{name: "not Go", installed: "hello", problem: "install Go 1.27"},
	} {
		t.Run(c.name, func(t *testing.T) {
			dir := t.TempDir()
			goCmd := write(t, filepath.Join(dir, "go"), fakeGo)
			setenv(t, "FAKE_GO="+c.installed, "GOTOOLCHAIN=auto", "GOPROXY=", TestedVariable+"=")
			setenv(t, c.env...)
			if c.cached {
				write(t, filepath.Join(dir, newest), "")
			}
			var said bytes.Buffer
			var out io.Writer = &said
			if c.offline {
				out = nil
			}
			before := os.Getenv("GOTOOLCHAIN")
			g, err := Use(t.Context(), goCmd, dir, out)
			if c.problem != "" {
				if err == nil || !strings.Contains(err.Error(), c.problem) || strings.Contains(err.Error(), "\n") {
					t.Errorf("the error is %q, want one line with %q", err, c.problem)
				}
				if files, _ := os.ReadDir(dir); len(files) != 1 || os.Getenv("GOTOOLCHAIN") != before {
					t.Errorf("a failure left the files %v and GOTOOLCHAIN=%s", files, os.Getenv("GOTOOLCHAIN"))
				}
				return
			}
			if err != nil || g.Version != c.want || g.Root != dir {
				t.Fatalf("got %+v, %v; want %s", g, err, c.want)
			}
			if announced := strings.Contains(said.String(), "downloads "+c.want); announced != c.downloads {
				t.Errorf("it said %q; a download is expected: %v", said.String(), c.downloads)
			}
			if child, err := ask(t.Context(), goCmd, dir, offline); err != nil || child.Version != c.want {
				t.Errorf("the next go command runs %q (%v), want %s", child.Version, err, c.want)
			}
			if switched := c.downloads || c.cached; (g.InPlaceOf != "") != switched || (os.Getenv("GOTOOLCHAIN") != before) != switched {
				t.Errorf("in place of %q, with GOTOOLCHAIN=%s", g.InPlaceOf, os.Getenv("GOTOOLCHAIN"))
			}
		})
	}
}

// The real go command gets a go.env like Fedora's. It has no proxy, so an attempt to download fails.
func TestOnlyTheUserForbidsADownload(t *testing.T) {
	goCmd, err := FindInstalled()
	if err != nil {
		t.Fatal(err)
	}
	root := t.TempDir()
	write(t, filepath.Join(root, "go.env"), "GOTOOLCHAIN=local\n")
	setenv(t, "GOROOT="+root, "GOENV="+filepath.Join(root, "user"), "GOTOOLCHAIN=", "GOPROXY=off", "GOMODCACHE="+t.TempDir(), TestedVariable+"=go1.99.0")
	for users, want := range map[string]string{"": "could not be downloaded", "GOTOOLCHAIN=local\n": "because of GOTOOLCHAIN=local"} {
		write(t, os.Getenv("GOENV"), users)
		if setting, err := goEnv(t.Context(), goCmd, root, nil, "GOTOOLCHAIN"); setting != "local" {
			t.Fatalf("Go's setting is %q (%v)", setting, err)
		}
		if _, err := Use(t.Context(), goCmd, root, io.Discard); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("with the user's settings %q, the error is %v, want %q", users, err, want)
		}
	}
}

func TestReplaced(t *testing.T) {
	setenv(t, "FAKE_GO=go1.27.1", "GOTOOLCHAIN=auto", TestedVariable+"=")
	dir := t.TempDir()
	goCmd := write(t, filepath.Join(dir, "go"), fakeGo)
	for i, change := range []func(){
		func() { write(t, goCmd, fakeGo+"# another\n") },
		func() { write(t, filepath.Join(dir, "VERSION"), "go1.27.2") },
		func() { t.Setenv("GOTOOLCHAIN", "local") },
		func() { os.Remove(goCmd) },
	} {
		g, err := Use(t.Context(), goCmd, dir, nil)
		if err != nil || g.Replaced() {
			t.Fatalf("before change %d: %v, replaced: %v", i, err, g.Replaced())
		}
		if change(); !g.Replaced() {
			t.Errorf("change %d was not noticed", i)
		}
	}
}

func TestFind(t *testing.T) {
	dir := t.TempDir()
	wrapper := filepath.Dir(write(t, filepath.Join(dir, ".faultline", "shim", "go"), fakeGo))
	listed, recorded := write(t, filepath.Join(dir, "listed", "go"), fakeGo), write(t, filepath.Join(dir, "recorded", "go"), fakeGo)
	for _, c := range []struct{ name, path, recorded, want string }{
		{"PATH comes first", filepath.Dir(listed), recorded, listed},
		{"a bare PATH", dir, recorded, recorded},
		{"in a kernel", wrapper + ":" + filepath.Dir(listed), recorded, recorded},
		{"an upgrade removed the recorded one", wrapper + ":" + filepath.Dir(listed), recorded + "ne", listed},
	} {
		setenv(t, "PATH="+c.path, "FAULTLINE_GO="+c.recorded)
		if got, err := Find(); got != c.want {
			t.Errorf("%s: got %q, %v; want %q", c.name, got, err, c.want)
		}
	}
}
