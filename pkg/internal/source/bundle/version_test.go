package bundle

import (
	"os"
	"os/exec"
	"path/filepath"
	"runtime/debug"
	"strings"
	"testing"
	"testing/fstest"
)

func write(t *testing.T, path, content string) {
	t.Helper()
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(path, []byte(content), 0o644); err != nil {
		t.Fatal(err)
	}
}

func TestVersionOfABuild(t *testing.T) {
	cache := t.TempDir()
	t.Setenv("GOMODCACHE", cache)
	write(t, filepath.Join(cache, "cache/download", module, "@v/v1.2.0.info"), `{"Origin":{"Hash":"fedcba9876543210"}}`)
	revision := []debug.BuildSetting{{Key: "vcs.revision", Value: "0123456789abcdef"}}
	for _, c := range []struct {
		version  string
		settings []debug.BuildSetting
		commit   string
	}{
		{"v0.0.0-20260102030405-0123456789ab+dirty", revision, "0123456789abcdef"},
		{"v0.0.0-20260102030405-0123456789ab", nil, "0123456789ab"},
		{"v1.2.0", nil, "fedcba9876543210"},
		{"v1.3.0", nil, ""},
	} {
		got := ofBuild(&debug.BuildInfo{Main: debug.Module{Path: module, Version: c.version}, Settings: c.settings})
		if want := (Version{c.version, c.commit}); got != want {
			t.Errorf("got %#v, want %#v", got, want)
		}
	}
	for _, main := range []debug.Module{{Path: module, Version: "(devel)"}, {Path: "example.com/other", Version: "v1.0.0"}} {
		if got := ofBuild(&debug.BuildInfo{Main: main}); got != (Version{}) {
			t.Errorf("%v has the version %v", main, got)
		}
	}
}

func TestVersionOfAClone(t *testing.T) {
	root := t.TempDir()
	t.Setenv("GIT_CONFIG_GLOBAL", os.DevNull)
	t.Setenv("GIT_COMMITTER_DATE", "2026-01-02T03:04:05Z")
	git := func(args ...string) string {
		t.Helper()
		out, err := exec.Command("git", append([]string{"-C", root, "-c", "user.name=Test", "-c", "user.email=test@example.com"}, args...)...).CombinedOutput()
		if err != nil {
			t.Fatalf("git %v: %v\n%s", args, err, out)
		}
		return strings.TrimSpace(string(out))
	}
	expect := func(when string, want Version) {
		t.Helper()
		if got := Running(root); got != want {
			t.Errorf("%s: got %v, want %v", when, got, want)
		}
	}
	Sources = fstest.MapFS{"pkg/a/a.go": {Data: []byte("package a")}}
	defer func() { Sources = nil }()
	unknown := Version{Name: "devel-" + Fingerprint()}
	write(t, filepath.Join(root, "pkg/a/a.go"), "package a")
	expect("without git", unknown)

	git("init")
	git("add", ".")
	git("commit", "-m", "first")
	commit := git("rev-parse", "HEAD")
	write(t, filepath.Join(root, "notebooks/mine.ipynb"), "{}")
	expect("with a new notebook", Version{"v0.0.0-20260102030405-" + commit[:12], commit})
	git("tag", "v1.0.0")
	expect("with a tag", Version{"v1.0.0", commit})
	write(t, filepath.Join(root, "pkg/a/b.go"), "package a")
	expect("with a new source file", Version{"v1.0.0+dirty", commit})

	handedOut := Version{"v0.9.0", "abc"}
	if err := handedOut.Stamp(root); err != nil {
		t.Fatal(err)
	}
	expect("in a class's own repository", handedOut)
	write(t, filepath.Join(root, "pkg/a/a.go"), "package a // changed")
	expect("after the tree has changed", unknown)
}
