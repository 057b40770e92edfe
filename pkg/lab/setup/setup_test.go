package setup

import (
	"bytes"
	"context"
	"encoding/json"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

func TestSetupWithoutPython(t *testing.T) {
	onlyThese(t, nil)
	oneSentence(t, Setup(t.Context(), smallClone(t), &bytes.Buffer{}), "Python 3 is not installed", "install Python 3.15")
}

func TestSetupWithOldPython(t *testing.T) {
	onlyThese(t, map[string]string{"python3": fakePython})
	t.Setenv("FAKE_VERSION", "3.8.10")
	oneSentence(t, Setup(t.Context(), smallClone(t), &bytes.Buffer{}), "is Python 3.8.10", "pinned for 3.15")
}

func TestSetupTakesTheNewerPython(t *testing.T) {
	onlyThese(t, map[string]string{
		"python3":    "#!/bin/sh\necho 3.8.10\n",
		"python3.15": "#!/bin/sh\necho 3.15.1\n",
	})
	py, err := findPython(t.Context())
	if err != nil || py.version != "3.15.1" {
		t.Errorf("found %+v, %v; want 3.15.1", py, err)
	}
}

func TestSetupWithoutPipOrANetwork(t *testing.T) {
	const refusal = `"-m ensurepip"* | "-m pip"*) exit 1;;` + "\n"
	onlyThese(t, map[string]string{"python3": strings.Replace(fakePython, `"-m venv"*)`, refusal+`"-m venv"*)`, 1)})
	oneSentence(t, setUpPython(t, smallClone(t)), "check the network", "python3-venv")
}

// The machine's own Python and pip, and an index that refuses.
func TestSetupWithRefusedPythonDownload(t *testing.T) {
	sample.Slow(t)
	index := refusing(t) + "/simple"
	for _, name := range []string{"PIP_INDEX_URL", "PIP_EXTRA_INDEX_URL"} {
		t.Setenv(name, index)
	}
	t.Setenv("PIP_FIND_LINKS", "")
	bin := t.TempDir()
	write(t, filepath.Join(bin, "go"), strings.Replace(quickGo, "REAL", realGo(t), 1), 0o755)
	t.Setenv("PATH", bin+string(os.PathListSeparator)+os.Getenv("PATH"))
	h := smallClone(t)
	oneSentence(t, Setup(t.Context(), h, &bytes.Buffer{}), "Python packages could not be downloaded", "check the network")
}

func TestSetupWithRefusedModuleDownload(t *testing.T) {
	onlyThese(t, map[string]string{"python3": fakePython, "go": "#!/bin/sh\nexec " + realGo(t) + ` "$@"`})
	t.Setenv("GOPROXY", refusing(t))
	t.Setenv("GOFLAGS", "-modcacherw")
	t.Setenv("GOMODCACHE", t.TempDir())
	t.Setenv("GONOSUMDB", "*")
	h := smallClone(t)
	oneSentence(t, Setup(t.Context(), h, &bytes.Buffer{}), "Go modules that gonb needs could not be downloaded", "check the network")
}

// Set-up, and then again with nothing reachable: nothing is done twice.
func TestSecondSetupDoesNothing(t *testing.T) {
	log := onlyThese(t, map[string]string{"python3": fakePython})
	h := smallClone(t)
	var first, second bytes.Buffer
	if err := Setup(t.Context(), h, &first); err != nil {
		t.Fatalf("%v\n%s", err, &first)
	}
	t.Logf("%s", &first)
	if strings.Contains(first.String(), "warning") {
		t.Errorf("the first set-up warns:\n%s", &first)
	}
	nowhere := refusing(t)
	for _, name := range []string{"GOPROXY", "HTTP_PROXY", "HTTPS_PROXY", "PIP_INDEX_URL"} {
		t.Setenv(name, nowhere)
	}
	before := asked(t, log, "")
	start := time.Now()
	if err := Setup(t.Context(), h, &second); err != nil {
		t.Fatal(err)
	}
	if second.Len() > 0 || asked(t, log, "") != before {
		t.Errorf("the second set-up did something:\n%s", &second)
	}
	t.Logf("the second took %v", time.Since(start).Round(time.Millisecond))

	// What a step depends on changes: that step is done again, no other.
	write(t, filepath.Join(h.Root, "requirements.txt"), "jupyterlab==1\n", 0o644)
	var third bytes.Buffer
	if err := Setup(t.Context(), h, &third); err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(third.String(), "Python packages") || strings.Contains(third.String(), "gonb") {
		t.Errorf("after new pins set-up did:\n%s", &third)
	}
}

func TestSetupsTakeTurns(t *testing.T) {
	log := onlyThese(t, map[string]string{"python3": fakePython})
	h := smallClone(t)
	var running sync.WaitGroup
	errs := make([]error, 3)
	for i := range errs {
		running.Add(1)
		go func() {
			defer running.Done()
			errs[i] = Setup(t.Context(), h, &bytes.Buffer{})
		}()
	}
	running.Wait()
	for _, err := range errs {
		if err != nil {
			t.Error(err)
		}
	}
	if n := asked(t, log, "-m pip install -c"); n != 1 {
		t.Errorf("the packages were installed %d times", n)
	}
}

// A set-up that is killed in the middle is completed by the next one.
func TestKilledSetupIsCompleted(t *testing.T) {
	log := onlyThese(t, map[string]string{"python3": fakePython})
	h := smallClone(t)
	hung := filepath.Join(t.TempDir(), "hung")
	child := setupProcess(t, h, os.Args[0])
	child.Env = append(child.Env, "FAKE_HANG="+hung)
	if err := child.Start(); err != nil {
		t.Fatal(err)
	}
	if !within(30*time.Second, func() bool { return exists(hung) }) {
		t.Fatal("the child never came to pip")
	}
	if err := child.Process.Kill(); err != nil {
		t.Fatal(err)
	}
	_ = child.Wait()
	halfDone, _ := fs.Glob(os.DirFS(h.Venv()+".new"), "leftover-*")
	if len(halfDone) != 1 {
		t.Fatalf("the child left %q", halfDone)
	}
	var out bytes.Buffer
	if err := Setup(t.Context(), h, &out); err != nil {
		t.Fatalf("%v\n%s", err, &out)
	}
	if exists(filepath.Join(h.Venv(), halfDone[0])) {
		t.Error("the half-made environment was not made anew")
	}
	if n := asked(t, log, "-m pip install -c"); n != 1 {
		t.Errorf("the packages were installed %d times, want once", n)
	}
}

func TestInterruptedSetupSaysSo(t *testing.T) {
	onlyThese(t, map[string]string{"python3": fakePython})
	hung := filepath.Join(t.TempDir(), "hung")
	t.Setenv("FAKE_HANG", hung)
	ctx, cancel := context.WithCancel(t.Context())
	go func() {
		within(30*time.Second, func() bool { return exists(hung) })
		cancel()
	}()
	oneSentence(t, Setup(ctx, smallClone(t), &bytes.Buffer{}), "interrupted", "run the same command again to continue")
}

func TestSetupInReadOnlyFolder(t *testing.T) {
	onlyThese(t, map[string]string{"python3": fakePython})
	h := smallClone(t)
	if err := os.Chmod(h.Root, 0o555); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = os.Chmod(h.Root, 0o755) }) // Otherwise only root could remove the folder.
	if os.Geteuid() != 0 {
		oneSentence(t, Setup(t.Context(), h, &bytes.Buffer{}), "cannot be written", "permission denied", "make the folder writable")
		return
	}
	// Permissions do not bind root: somebody else tries.
	public, err := os.MkdirTemp("", "readonly")
	if err != nil {
		t.Fatal(err)
	}
	defer os.RemoveAll(public)
	program := filepath.Join(public, "test")
	self, err := os.ReadFile(os.Args[0])
	if err != nil {
		t.Fatal(err)
	}
	write(t, program, string(self), 0o755)
	for _, dir := range []string{public, filepath.Dir(h.Root), filepath.Dir(filepath.Dir(h.Root))} {
		if err := os.Chmod(dir, 0o755); err != nil {
			t.Fatal(err)
		}
	}
	child := setupProcess(t, h, program)
	child.SysProcAttr = &syscall.SysProcAttr{Credential: &syscall.Credential{Uid: 65534, Gid: 65534}}
	child.Dir = public
	out, err := child.CombinedOutput()
	if err == nil || !strings.Contains(string(out), "cannot be written (permission denied): make the folder writable") {
		t.Errorf("somebody else's set-up ends with %v:\n%s", err, out)
	}
}

// What the caller's Python is told to do elsewhere does not lead pip astray.
func TestSetupHeedsNoSettingsOfTheCallersPython(t *testing.T) {
	log := onlyThese(t, map[string]string{"python3": strings.Replace(fakePython, `echo "$@"`, `echo "$PYTHONPATH $VIRTUAL_ENV $PIP_INDEX_URL $@"`, 1)})
	h := smallClone(t)
	for name, value := range map[string]string{"PYTHONPATH": "/cluster", "VIRTUAL_ENV": "/other", "PIP_INDEX_URL": "http://index"} {
		t.Setenv(name, value)
	}
	if err := setUpPython(t, h); err != nil {
		t.Fatal(err)
	}
	if want := " " + h.Venv() + ".new http://index -m pip install -c"; asked(t, log, want) != 1 {
		said, _ := os.ReadFile(log)
		t.Errorf("no call is %q:\n%s", want, said)
	}
}

// On a first start, the lab opens before the kernel and our program are built. Until then, the state
// lists the lessons, and each command waits for its program. The stand-in never counts as a build.
func TestLabOpensBeforeTheProgramIsBuilt(t *testing.T) {
	sample.Slow(t)
	path := os.Getenv("PATH")
	onlyThese(t, map[string]string{"python3": fakePython})
	h, gate := smallClone(t), filepath.Join(t.TempDir(), "gate")
	t.Setenv("FAKE_GATE", gate)
	t.Setenv("FAKE_KERNEL_GATE", gate+"-kernel")
	write(t, filepath.Join(h.Notebooks(), "01-a.ipynb"), `{"nbformat": 4, "nbformat_minor": 5, "metadata": {}, "cells": [{"id": "a", "cell_type": "markdown", "metadata": {}, "source": "# First"}]}`, 0o644)
	write(t, filepath.Join(h.Notebooks(), "02-broken.ipynb"), `{`, 0o644)
	write(t, filepath.Join(h.Course(), warmUp), `{}`, 0o644)
	start := func() (stop func()) {
		stop, err := h.startSetup(t.Context(), h.newReporter(io.Discard), false)
		if err != nil {
			t.Fatal(err)
		}
		return stop
	}
	run := func(args ...string) string {
		cmd := exec.CommandContext(t.Context(), h.Faultline(), args...)
		cmd.Env = append(os.Environ(), "PATH="+path, setupVariable+"="+h.setupFile())
		said, _ := cmd.CombinedOutput()
		return string(said)
	}

	stop := start()
	if state, _ := os.ReadFile(h.setupFile()); !strings.Contains(string(state), `"lessons":[{"path":"notebooks/01-a.ipynb","title":"First"}],"warmUp":"`+warmUp) {
		t.Errorf("the state is %s", state)
	}
	kernel := make(chan string, 1)
	go func() { kernel <- run("kernel", "run", "a b.json") }()
	select {
	case said := <-kernel:
		t.Fatalf("the kernel has not waited for its program, and says %q", said)
	case <-time.After(200 * time.Millisecond):
	}
	write(t, gate+"-kernel", "", 0o644)
	if said := <-kernel; said != "guard a b.json\n" {
		t.Errorf("the kernel's start says %q", said)
	}
	stop()
	if said := run("version"); h.isBuilt() || !strings.Contains(said, "continues the set-up") {
		t.Errorf("after an interrupted set-up, a command says %q", said)
	}

	defer start()()
	answer := make(chan string, 1)
	go func() { answer <- run("version") }() // the fake build is a go command
	select {
	case said := <-answer:
		t.Fatalf("the command has not waited, and says %q", said)
	case <-time.After(200 * time.Millisecond):
	}
	write(t, gate, "", 0o644)
	if said := <-answer; !strings.HasPrefix(said, "go version") || !h.isBuilt() {
		t.Errorf("after the build, the command says %q", said)
	}
}

func TestTheFirstPackagesDoNotWaitForTheKernel(t *testing.T) {
	onlyThese(t, map[string]string{"python3": fakePython})
	h := smallClone(t)
	t.Setenv("FAKE_KERNEL_GATE", filepath.Join(t.TempDir(), "gate"))
	stop, err := h.startSetup(t.Context(), h.newReporter(io.Discard), false)
	if err != nil {
		t.Fatal(err)
	}
	defer stop()
	within(time.Minute, func() bool { return exists(h.stamp("basics")) })
	if !exists(h.stamp("basics")) || h.ready() {
		t.Errorf("the simulator is compiled: %v; the kernel is built: %v", exists(h.stamp("basics")), h.ready())
	}
}

func TestStoppingTheLabDuringSetupSaysThatItWillContinue(t *testing.T) {
	onlyThese(t, map[string]string{"python3": fakePython})
	h := smallClone(t)
	t.Setenv("FAKE_GATE", filepath.Join(t.TempDir(), "gate"))
	var out strings.Builder
	stop, err := h.startSetup(t.Context(), h.newReporter(&out), false)
	if err != nil {
		t.Fatal(err)
	}
	if stop(); !strings.Contains(out.String(), "The next start continues it.") || exists(h.stamp("cells")) {
		t.Errorf("the interrupted step counts as done: %v; set-up says:\n%s", exists(h.stamp("cells")), &out)
	}
}

// The lab opens while the packages for cells are compiled, and without the instructors' packages.
// A step that fails afterwards is reported, and the next start does it again.
func TestLabDoesNotWaitForBackgroundSteps(t *testing.T) {
	onlyThese(t, map[string]string{"python3": fakePython})
	h, gate := smallClone(t), filepath.Join(t.TempDir(), "gate")
	t.Setenv("FAKE_GATE", gate)
	stop, err := h.startSetup(t.Context(), h.newReporter(io.Discard), false)
	if err != nil {
		t.Fatal(err)
	}
	defer stop()
	state := func() (s setupState) {
		content, _ := os.ReadFile(h.setupFile())
		_ = json.Unmarshal(content, &s)
		return s
	}
	if s := state(); s.Pending["cells"] == "" || s.Pending["sandbox"] == "" || s.Problem != "" {
		t.Errorf("when the lab opens, the state is %+v", s)
	}
	if exists(h.stamp(instructorStep)) {
		t.Error("the instructors' packages were installed")
	}
	write(t, gate+".new", "fail", 0o644)
	if err := os.Rename(gate+".new", gate); err != nil {
		t.Fatal(err)
	}
	within(time.Minute, func() bool { return len(state().Pending) == 0 })
	if s := state(); len(s.Pending) > 0 || !strings.Contains(s.Problem, "could not be downloaded: check the network") {
		t.Errorf("after a failed download, the state is %+v", s)
	}
	if stop(); exists(h.setupFile()) || exists(h.stamp("cells")) {
		t.Errorf("the state is left: %v; the failed step counts as done: %v", exists(h.setupFile()), exists(h.stamp("cells")))
	}
}
