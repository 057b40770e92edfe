package setup

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/source/layout"
)

// fakePython stands in for python3 and, copied into the environment that it
// "makes", for the environment's own. FAKE_LOG collects what it was asked. Its pip
// prints FAKE_PIP_ERROR and fails if that is set, and installs into FAKE_ELSEWHERE if that is.
// It fails unless it is [isolated].
const fakePython = `#!/bin/sh
version=${FAKE_VERSION:-3.15.1}
bin=$(dirname "$0")
[ "$1" = -I ] || exit 1
shift 3
case "$2" in *"find_spec('jupyterlab')"*) [ -e "$bin/packages-$version" ]; exit;; esac
echo "$@" >> "$FAKE_LOG"
case "$*" in
"-c import ensurepip"*) exit 1;;
"-c "*) echo "$version";;
"-m venv"*)
	mkdir -p "$4/bin" "$4/lib/python3.15/site-packages" && cp "$0" "$4/bin/python" && echo started > "$4/leftover-$$"
	;;
"-m pip config"*) echo "${FAKE_SETTINGS-global.pre='1'}";;
"-m pip install"*)
	if [ -n "$FAKE_HANG" ]; then touch "$FAKE_HANG"; exec sleep 60; fi
	if [ -n "$FAKE_PIP_ERROR" ]; then echo "$FAKE_PIP_ERROR"; exit 1; fi
	bin=${FAKE_ELSEWHERE:-$bin}
	case $4 in
	--require-hashes) mkdir "${10}/bin" && cp "$bin/fake-uv" "${10}/bin/uv";;
	-c) touch "$bin/jupyter-lab" "$bin/packages-$version";;
	-r) touch "$bin/nbgrader" "$bin/jupyter-lite";;
	esac
	;;
esac
`

// smallClone is a clone with our go.mod, hardly any source, and a fake Python:
// set-up runs through in it within seconds.
func smallClone(t *testing.T) Home {
	t.Helper()
	real, err := FindHere()
	if err != nil {
		t.Fatal(err)
	}
	h := Home{Root: filepath.Join(t.TempDir(), `Zoë's "course" #1 $x 50%`)}
	for _, name := range []string{"go.mod", "go.sum"} {
		content, err := os.ReadFile(filepath.Join(real.Root, name))
		if err != nil {
			t.Fatal(err)
		}
		write(t, filepath.Join(h.Root, name), string(content), 0o644)
	}
	write(t, filepath.Join(h.Root, layout.FrontEnd, "lab.js"), "", 0o644)
	packExtension(t, h, "first")
	write(t, filepath.Join(h.Root, echartsExtrasPins), "{}", 0o644)
	write(t, filepath.Join(h.Root, "requirements.txt"), "jupyterlab==0\n", 0o644)
	write(t, filepath.Join(h.Root, echartsPins), "{}", 0o644)
	write(t, filepath.Join(h.Root, gonbMain, "main.go.txt"), "package main\n\nfunc main() {}\n", 0o644)
	write(t, filepath.Join(h.Root, "main.go"), "package main\n\nfunc main() {}\n", 0o644)
	write(t, filepath.Join(h.Root, "pkg", "sim", "sim.go"), "package sim\n\nconst Outside = -1\n", 0o644)
	return h
}

// packExtension gives a clone a current bundle of the extension, whose module has this content.
func packExtension(t *testing.T, h Home, content string) {
	t.Helper()
	packed, err := h.PackExtension([]byte("loader"), map[string][]byte{"extension.js": []byte(content)}, []string{"lab.js"})
	if err != nil {
		t.Fatal(err)
	}
	write(t, filepath.Join(h.Root, layout.LabExtension), string(packed), 0o644)
}

func write(t testing.TB, path, content string, mode os.FileMode) {
	t.Helper()
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(path, []byte(content), mode); err != nil {
		t.Fatal(err)
	}
}

// quickGo is the go command, except that it builds nothing, which would take seconds.
// Set-up itself builds everything before these tests run. If FAKE_GATE is set, building
// the packages for cells waits for that file, and fails if it is not empty. Building our
// program also waits for it, and building the kernel waits for FAKE_KERNEL_GATE.
const quickGo = `#!/bin/sh
case "$*" in
*.new*)
	while [ "$1" != -o ]; do shift; done
	case $2 in *gonb.new) gate=$FAKE_KERNEL_GATE;; *) gate=$FAKE_GATE;; esac
	while [ -n "$gate" ] && [ ! -e "$gate" ]; do sleep 0.05; done
	cp "$0" "$2";;
guard*) echo "$@";;
warm | index | "list -deps"*) ;;
"build -tags"* | "list -e -export"*)
	while [ -n "$FAKE_GATE" ] && [ ! -e "$FAKE_GATE" ]; do sleep 0.05; done
	if [ -s "$FAKE_GATE" ]; then echo "dial tcp: connection refused"; exit 1; fi;;
*) exec REAL "$@";;
esac
`

// onlyThese makes PATH hold a quick go command, the shell's programs and
// the scripts given; no real Python. It returns the log of the fake ones.
func onlyThese(t *testing.T, scripts map[string]string) (log string) {
	t.Helper()
	dir := t.TempDir()
	write(t, filepath.Join(dir, "go"), strings.Replace(quickGo, "REAL", realGo(t), 1), 0o755)
	for name, script := range scripts {
		write(t, filepath.Join(dir, name), script, 0o755)
	}
	for _, name := range []string{"sh", "mkdir", "cp", "touch", "dirname", "sleep", "git", "tar", "gzip"} {
		path, err := exec.LookPath(name)
		if err != nil {
			t.Fatal(err)
		}
		if err := os.Symlink(path, filepath.Join(dir, name)); err != nil {
			t.Fatal(err)
		}
	}
	log = filepath.Join(t.TempDir(), "log")
	t.Setenv("PATH", dir)
	t.Setenv("FAKE_LOG", log)
	return log
}

func realGo(t *testing.T) string {
	t.Helper()
	path, err := exec.LookPath("go")
	if err != nil {
		t.Fatal(err)
	}
	return path
}

// refusing is the address of a server that refuses: its port is taken by this
// test, which does not listen.
func refusing(t *testing.T) string {
	t.Helper()
	socket, err := syscall.Socket(syscall.AF_INET, syscall.SOCK_STREAM, 0)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { syscall.Close(socket) })
	if err := syscall.Bind(socket, &syscall.SockaddrInet4{Addr: [4]byte{127, 0, 0, 1}}); err != nil {
		t.Fatal(err)
	}
	at, err := syscall.Getsockname(socket)
	if err != nil {
		t.Fatal(err)
	}
	return fmt.Sprintf("http://127.0.0.1:%d", at.(*syscall.SockaddrInet4).Port)
}

// asked counts the lines of the fake Python's log that begin so.
func asked(t *testing.T, log, begin string) int {
	t.Helper()
	text, err := os.ReadFile(log)
	if err != nil {
		t.Fatal(err)
	}
	return strings.Count("\n"+string(text), "\n"+begin)
}

// oneSentence checks that an error is what a user can read and act on.
func oneSentence(t *testing.T, err error, parts ...string) {
	t.Helper()
	if err == nil {
		t.Fatal("no error")
	}
	t.Log(err)
	if strings.Contains(err.Error(), "\n") {
		t.Errorf("the error has several lines: %q", err)
	}
	for _, part := range parts {
		if !strings.Contains(err.Error(), part) {
			t.Errorf("the error %q does not say %q", err, part)
		}
	}
}

// setupProcess is a process of its own that sets a clone up.
func setupProcess(t *testing.T, h Home, program string) *exec.Cmd {
	t.Helper()
	cmd := exec.Command(program, "-test.run=^TestSetupChild$", "-test.v")
	cmd.Env = append(os.Environ(), "FAULTLINE_TEST_SETUP="+h.Root)
	return cmd
}

// TestSetupChild is the body of [setupProcess]; by itself it does nothing.
func TestSetupChild(t *testing.T) {
	root := os.Getenv("FAULTLINE_TEST_SETUP")
	if root == "" {
		return
	}
	if err := Setup(t.Context(), Home{Root: root}, os.Stderr); err != nil {
		t.Fatal(err)
	}
}
