package setup

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

func TestInstallKernel(t *testing.T) {
	h := Home{Root: t.TempDir()}
	data := t.TempDir()
	path, err := h.InstallKernel(data)
	if err != nil {
		t.Fatal(err)
	}
	if want := filepath.Join(data, "kernels", "gonb", "kernel.json"); path != want {
		t.Errorf("written to %s, want %s", path, want)
	}
	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	var spec kernelspec
	if err := json.Unmarshal(text, &spec); err != nil {
		t.Fatal(err)
	}
	if spec.Language != "go" || spec.InterruptMode != "message" || len(spec.Argv) != 4 ||
		spec.Argv[0] != h.Faultline() || spec.Argv[3] != "{connection_file}" {
		t.Errorf("the kernelspec is %s", text)
	}
}

func TestUserData(t *testing.T) {
	t.Setenv("JUPYTER_DATA_DIR", "/somewhere")
	if dir, err := UserData(); err != nil || dir != "/somewhere" {
		t.Errorf("JUPYTER_DATA_DIR is not heeded: %s, %v", dir, err)
	}
}

// The go that cells see does nothing where GoNB would make a module of the
// kernel's folder. It changes the notebook's go.mod in place of ours, and is the
// real one otherwise.
func TestGoShim(t *testing.T) {
	h := smallClone(t)
	if err := h.writeShim(); err != nil {
		t.Fatal(err)
	}
	fake, mod := filepath.Join(t.TempDir(), "go"), filepath.Join(t.TempDir(), "notebook.mod")
	write(t, fake, "#!/bin/sh\nif [ \"$*\" = 'env GOMOD' ]; then echo \"$IN\"; else echo \"real $* $GOFLAGS\"; fi\n", 0o755)
	write(t, mod, "module x\n", 0o644)
	for name, value := range map[string]string{"FAULTLINE_GO": fake, "FAULTLINE_ROOT": "/clone", "FAULTLINE_MODFILE": mod, "GOFLAGS": "-v", "IN": "/elsewhere/go.mod"} {
		t.Setenv(name, value)
	}
	for args, want := range map[[3]string]string{
		{"mod", "init", "gonb_1"}: "",
		{"get", "example.com/x"}:  "real get example.com/x -v\n",
		{"mod", "tidy"}:           "real mod tidy -v\n",
		{"build", "-o", "x"}:      "real build -o x -v\n",
	} {
		var argv []string
		for _, arg := range args {
			if arg != "" {
				argv = append(argv, arg)
			}
		}
		got, err := h.run(t.Context(), command{argv: append([]string{filepath.Join(h.shim(), "go")}, argv...)})
		if err != nil || got != want {
			t.Errorf("go %v says %q, %v; want %q", argv, got, err, want)
		}
	}
	t.Setenv("IN", "/clone/go.mod")
	for want, argv := range map[string][]string{
		"real mod edit -require=x@v1 " + mod + " -v\n":       {"mod", "edit", "-require=x@v1"},
		"real get example.com/x -v '-modfile=" + mod + "'\n": {"get", "example.com/x"},
	} {
		got, err := h.run(t.Context(), command{argv: append([]string{filepath.Join(h.shim(), "go")}, argv...)})
		if err != nil || got != want {
			t.Errorf("in the clone, go %v says %q, %v; want %q", argv, got, err, want)
		}
	}
}

// Whatever the clone is called, a cell finds our go in PATH, and that go edits the notebook's go.mod.
func TestAnyFolderName(t *testing.T) {
	cache, err := exec.Command(realGo(t), "env", "GOCACHE").Output()
	if err != nil {
		t.Fatal(err)
	}
	t.Setenv("GOCACHE", strings.TrimSpace(string(cache)))
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	for _, name := range []string{"Zoë's course #1", `the "best" course`, `Zoë's "course" [2026] $x \ *`, "2026:27"} {
		h := Home{Root: filepath.Join(t.TempDir(), name)}
		mod := filepath.Join(h.Cells(), "gonb_1", "notebook.mod")
		write(t, filepath.Join(h.Root, "go.mod"), "module clone\n", 0o644)
		write(t, mod, "module notebook\n", 0o644)
		if err := h.writeShim(); err != nil {
			t.Fatal(err)
		}
		env, err := h.KernelEnv()
		if err != nil {
			t.Fatal(err)
		}
		packages := filepath.Join(h.Venv(), "lib", "python3.15", "site-packages")
		write(t, filepath.Join(packages, "a.py"), "", 0o644)
		if err := h.writeSettings(); err != nil || !exists(filepath.Join(packages, "faultline.pth")) {
			t.Errorf("in %s, the settings are incomplete (%v)", name, err)
		}
		if python := h.labCommand(t.Context(), LabOptions{}, 0).Path; strings.ContainsAny(python, ":[") {
			t.Errorf("JupyterLab would find no extensions beside %s", python)
		}
		for _, dir := range []string{h.Root, filepath.Dir(mod)} {
			got, err := h.run(t.Context(), command{dir: dir, only: env, env: []string{"FAULTLINE_MODFILE=" + mod}, argv: []string{"sh", "-c", "go list -m"}})
			if got != "notebook\n" {
				t.Errorf("in %s, the module is %q (%v)", dir, got, err)
			}
		}
	}
}

// A kernel that starts removes what dead kernels left, and nothing of a living
// one.
func TestSweepCells(t *testing.T) {
	h := Home{Root: t.TempDir()}
	now, old := time.Now(), time.Now().Add(-48*time.Hour)
	for _, c := range []struct {
		name string
		at   time.Time
		kept bool
	}{
		{"gonb_7fffffff", now, false},
		{"gonb_ffffffff", now, false},
		{"gonb_" + hex8(os.Getpid()), old, true},
		{"faultline-7fffffff-123", now, false},
		{"faultline-" + hex8(os.Getpid()) + "-123", old, true},
		{"warm", old, true},
		{"go-build77", now, true},
	} {
		path := filepath.Join(h.Cells(), c.name)
		write(t, filepath.Join(path, "main.go"), "package main\n", 0o644)
		if err := os.Chtimes(path, c.at, c.at); err != nil {
			t.Fatal(err)
		}
		h.sweepCells()
		if exists(path) != c.kept {
			t.Errorf("%s is kept: %v, want %v", c.name, exists(path), c.kept)
		}
	}
}

// An unmodified GoNB names its temporary folder like ours, but not by its process id.
func TestSweepLeavesAnotherGoNBAlone(t *testing.T) {
	temp := t.TempDir()
	t.Setenv("GOTMPDIR", temp)
	theirs, ours := filepath.Join(temp, "gonb_7fffffff", "main.go"), filepath.Join(temp, "faultline-7fffffff-1", "pipe")
	write(t, theirs, "", 0o644)
	write(t, ours, "", 0o644)
	Home{Root: t.TempDir()}.sweepCells()
	if !exists(theirs) || exists(ours) {
		t.Errorf("GoNB's folder is kept: %v; our stale one is kept: %v", exists(theirs), exists(ours))
	}
}

// Somebody's own GoNB stays what it is.
func TestInstallKernelBesideAnother(t *testing.T) {
	h, data := smallClone(t), t.TempDir()
	theirs := filepath.Join(data, "kernels", KernelName, "kernel.json")
	const entry = `{"argv": ["/home/ann/go/bin/gonb", "--kernel", "{connection_file}"], "display_name": "Go (gonb)"}`
	write(t, theirs, entry, 0o644)
	path, err := h.InstallKernel(data)
	if err != nil {
		t.Fatal(err)
	}
	if after, _ := os.ReadFile(theirs); string(after) != entry || path == theirs {
		t.Errorf("their entry is now %s; ours is in %s", after, path)
	}
	// Installed again, ours replaces ours.
	if again, err := h.InstallKernel(data); err != nil || again != path {
		t.Errorf("the second time it is in %s, %v; want %s", again, err, path)
	}
}
