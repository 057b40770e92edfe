package setup

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/source/layout"
)

// setUpLab does the steps that make JupyterLab, and returns what they say.
func setUpLab(t *testing.T, h Home, scope extent) string {
	t.Helper()
	if err := os.MkdirAll(h.stamps(), 0o755); err != nil {
		t.Fatal(err)
	}
	var said strings.Builder
	if _, err := h.perform(t.Context(), h.newReporter(&said), nil, h.labSteps(machine{goCmd: "go"}, scope)); err != nil {
		t.Fatalf("%v\n%s", err, &said)
	}
	return said.String()
}

func TestARenamedCloneNeedsNoNetwork(t *testing.T) {
	onlyThese(t, map[string]string{"python3": fakePython})
	h := smallClone(t)
	setUpLab(t, h, everything)
	moved := Home{Root: h.Root + " renamed"}
	if err := os.Rename(h.Root, moved.Root); err != nil {
		t.Fatal(err)
	}
	t.Setenv("FAKE_PIP_ERROR", "Failed to establish a new connection")
	if said := setUpLab(t, moved, everything); strings.Contains(said, "Python packages") || strings.Contains(said, "warning") {
		t.Errorf("set-up says:\n%s", said)
	}
	spec, _ := os.ReadFile(filepath.Join(moved.Data(), "kernels", KernelName, "kernel.json"))
	if !strings.Contains(string(spec), " renamed/.faultline/bin/faultline") {
		t.Errorf("the kernelspec is %s", spec)
	}
}

// Scripts as pip and uv write them run a real Python after the clone has moved, also through a link.
func TestScriptsRunInAMovedEnvironment(t *testing.T) {
	py, err := findPython(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	h := Home{Root: filepath.Join(t.TempDir(), "before")}
	if _, err := h.run(t.Context(), command{argv: []string{py.path, "-m", "venv", "--without-pip", h.Venv()}}); err != nil {
		t.Fatal(err)
	}
	const body = "import os, sys\nprint(os.path.realpath(sys.prefix), sys.argv[1])\n"
	write(t, h.script("plain"), "#!"+h.Python()+"\n"+body, 0o755)
	write(t, h.script("quoted"), "#!/bin/sh\n'''exec' '"+h.Python()+"' \"$0\" \"$@\"\n' '''\n"+body, 0o755)
	dir, err := filepath.EvalSymlinks(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	moved, link := Home{Root: filepath.Join(dir, `Zoë's "course" $1 \x`)}, filepath.Join(dir, "link")
	if err := errors.Join(os.Rename(h.Root, moved.Root), moved.relocateScripts(), os.Symlink(moved.script("plain"), link)); err != nil {
		t.Fatal(err)
	}
	for _, argv := range [][]string{
		{moved.script("plain"), "a b"}, {moved.script("quoted"), "a b"}, {link, "a b"},
		{"sh", "-c", `. "$0" && plain "a b"`, moved.script("activate")},
	} {
		if said, err := exec.Command(argv[0], argv[1:]...).CombinedOutput(); string(said) != moved.Venv()+" a b\n" {
			t.Errorf("%q says %q (%v)", argv, said, err)
		}
	}
}

func TestAFailedRebuildLeavesTheOldEnvironment(t *testing.T) {
	log := onlyThese(t, map[string]string{"python3": fakePython})
	h := smallClone(t)
	pins := filepath.Join(h.Root, requirements)
	setUpLab(t, h, forInstructors)

	write(t, pins, "jupyterlab==1\n", 0o644)
	t.Setenv("FAKE_PIP_ERROR", "Failed to establish a new connection")
	said := setUpLab(t, h, forStudents)
	if !strings.Contains(said, "the previous version stays in use") || !strings.Contains(said, "check the network") {
		t.Errorf("set-up says:\n%s", said)
	}
	if err := h.checkVenv(t.Context()); err != nil || exists(h.Venv()+".new") {
		t.Errorf("the old environment has the error %v; the unfinished one is left: %v", err, exists(h.Venv()+".new"))
	}
	write(t, pins, "jupyterlab==0\n", 0o644)
	if said := setUpLab(t, h, forInstructors); said != "" {
		t.Errorf("with the earlier pins, set-up says:\n%s", said)
	}

	write(t, pins, "jupyterlab==1\n", 0o644)
	t.Setenv("FAKE_PIP_ERROR", "")
	setUpLab(t, h, forStudents)
	if asked(t, log, "-m venv") != 3 || !exists(h.script("nbgrader")) || !exists(h.extensionDir()) {
		t.Error("the rebuild was not tried again, or has lost the instructors' tools or the extension")
	}
}

// installedModule returns the content of the extension's module below a Jupyter data folder.
func installedModule(t *testing.T, data string) string {
	t.Helper()
	extension := os.DirFS(filepath.Join(data, "labextensions", extensionName))
	names, _ := fs.Glob(extension, "static/*/extension.js")
	if len(names) != 1 {
		t.Fatalf("%s has the modules %q", data, names)
	}
	content, _ := fs.ReadFile(extension, names[0])
	return string(content)
}

func TestADamagedBundleLeavesTheOldExtension(t *testing.T) {
	onlyThese(t, map[string]string{"python3": fakePython})
	h := smallClone(t)
	setUpLab(t, h, forStudents)
	write(t, filepath.Join(h.Root, layout.LabExtension), "<<<<<<< HEAD", 0o644)
	if said := setUpLab(t, h, forStudents); !strings.Contains(said, "restore the file with git") || installedModule(t, h.Data()) != "first" {
		t.Errorf("set-up says:\n%s", said)
	}
}

func TestTheUsersJupyterLabGetsTheExtension(t *testing.T) {
	h, data := smallClone(t), t.TempDir()
	if err := os.MkdirAll(filepath.Join(data, "labextensions"), 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.Symlink("/a/clone/that/has/moved", filepath.Join(data, "labextensions", extensionName)); err != nil {
		t.Fatal(err)
	}
	if err := h.installExtension(); err != nil {
		t.Fatal(err)
	}
	for _, folder := range []string{data, data, h.Data()} {
		if _, err := h.LinkExtension(folder); err != nil || installedModule(t, folder) != "first" {
			t.Fatalf("in %s: %v", folder, err)
		}
	}
	packExtension(t, h, "second")
	if err := h.installExtension(); err != nil || installedModule(t, data) != "second" {
		t.Errorf("an update does not reach the user's JupyterLab (%v)", err)
	}
}

func TestAnEditOfTheFrontEndAsksForANewBundle(t *testing.T) {
	onlyThese(t, map[string]string{"python3": fakePython})
	h := smallClone(t)
	write(t, filepath.Join(h.Root, layout.FrontEnd, "lab.js"), "edited", 0o644)
	report := h.newReporter(io.Discard)
	if err := h.setUp(t.Context(), report, forStudents, nil); err != nil || !strings.Contains(report.warned(), "frontend -update") {
		t.Errorf("set-up warns %q (%v)", report.warned(), err)
	}
	if packExtension(t, h, "second"); h.extensionIsStale() {
		t.Error("a new bundle counts as stale")
	}
	write(t, filepath.Join(h.Root, layout.FrontEnd, "vscode.js"), "edited", 0o644)
	if h.extensionIsStale() {
		t.Error("a script that is not in the bundle makes it stale")
	}
	if err := os.Remove(filepath.Join(h.Root, layout.FrontEnd, "lab.js")); err != nil || !h.extensionIsStale() {
		t.Errorf("the bundle counts as current although its source is gone (%v)", err)
	}
}
