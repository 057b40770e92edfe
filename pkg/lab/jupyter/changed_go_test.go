package jupyter

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/source/gorelease"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

// pretendingGo is the real go command under another version. It downloads no toolchain,
// "builds" the kernel by copying it, and lists few packages.
const pretendingGo = `#!/bin/sh
case $GOTOOLCHAIN in go1*) echo "go: toolchain not available" >&2; exit 1;; esac
case "$*" in
"env GOVERSION"*) echo @VERSION; shift 2; [ $# = 0 ] || exec "$REAL_GO" env "$@";;
*.new*)
	if [ -e "$0.broken" ]; then rm "$0.broken"; echo "go: the first attempt fails"; exit 1; fi
	while [ "$1" != -o ]; do shift; done; cp "${2%.new}" "$2";;
"build -tags=minimal github"*) ;;
*-export*bufio*) exec "$REAL_GO" list -export -deps -f '{{.ImportPath}}	{{.Export}}' fmt runtime/debug;;
*) exec "$REAL_GO" "$@";;
esac
`

// put writes a file that can be executed.
func put(t *testing.T, path, content string) {
	t.Helper()
	syscall.ForkLock.RLock() // A child of a parallel test could otherwise keep the file open, and busy.
	defer syscall.ForkLock.RUnlock()
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(path, []byte(content), 0o755); err != nil {
		t.Fatal(err)
	}
}

func link(t *testing.T, path, target string) {
	t.Helper()
	_ = os.Remove(path) // At first there is none.
	if err := os.Symlink(target, path); err != nil {
		t.Fatal(err)
	}
}

func wantAnswer(t *testing.T, a sessionAnswer, status string, parts ...string) {
	t.Helper()
	said := strings.Join(a.Outputs, "") + a.Text
	for _, part := range parts {
		if text, absent := strings.CutPrefix(part, "not: "); strings.Contains(said, text) == absent {
			t.Errorf("want %q in %q", part, said)
		}
	}
	if a.Status != status {
		t.Fatalf("the status is %s, want %s: %q", a.Status, status, said)
	}
}

// The kernel is started as a stock Jupyter starts it, in a small clone whose Go has been upgraded.
func TestKernelFollowsAChangedGo(t *testing.T) {
	sample.Slow(t)
	t.Parallel()
	h, small := readyHome(t), setup.Home{Root: t.TempDir()}
	for _, name := range []string{"go.mod", "go.sum"} {
		content, err := os.ReadFile(filepath.Join(h.Root, name))
		if err != nil {
			t.Fatal(err)
		}
		put(t, filepath.Join(small.Root, name), string(content))
	}
	for _, name := range []string{"main.go", "pkg/lab/jupyter/gonb/main.go.txt", "pkg/tool/main.go"} {
		put(t, filepath.Join(small.Root, name), "package main\n")
	}
	kernel := filepath.Join(h.Bin(), "gonb")
	put(t, filepath.Join(small.Bin(), "gonb"), "#!/bin/sh\nexec \"$REAL_KERNEL\" \"$@\"\n")
	realGo, err := gorelease.Find()
	if err != nil {
		t.Fatal(err)
	}
	fake := filepath.Join(t.TempDir(), "go")
	install := func(version string) { put(t, fake, strings.Replace(pretendingGo, "@VERSION", version, 1)) }
	release := gorelease.Own()[:strings.LastIndexByte(gorelease.Own(), '.')]
	install(release + ".99")
	put(t, fake+".broken", "")
	s := startSession(t, h, setup.KernelName, small.Root, "PATH="+filepath.Dir(fake)+":"+os.Getenv("PATH"),
		"REAL_GO="+realGo, "REAL_KERNEL="+kernel, "GOTOOLCHAIN=local", gorelease.TestedVariable+"=")

	const cells = "const answer = 42\n---\n%%\nfmt.Println(answer)"
	wantAnswer(t, s.ask("execute_all", cells), "aborted", "the first attempt fails")
	wantAnswer(t, s.ask("execute_all", cells), "ok", "to "+release+".99, so the kernel is rebuilt", "stdout: 42\n")

	// Each channel reaches the new kernel.
	typed := map[string]string{"do": "execute", "code": "%with_inputs\n!read word; echo \"got $word\"", "typed": "yes"}
	wantAnswer(t, s.request(typed), "ok", "got yes", "not: Go has changed")
	wantAnswer(t, s.ask("interrupt", "!echo go; sleep 600"), "error")
	wantAnswer(t, s.ask("exchange", `shell history_request {"hist_access_type": "tail", "n": 1}`), "ok", "sleep 600")
	if a := s.ask("complete", "%%\nfmt.Sprin"); !slices.Contains(a.Matches, "Sprintf") {
		t.Errorf("the completions are %q", a.Matches)
	}

	// A patch release costs a running kernel nothing that it knows.
	install(release + ".100")
	wantAnswer(t, s.ask("execute", "%%\nfmt.Println(answer + 1)"), "ok", ".99 to "+release+".100", "43\n", "not: rebuilt")

	install("go1.99.0")
	wantAnswer(t, s.ask("execute", "%%\nfmt.Println(answer)"), "error", "go1.99.0 has not been tested", "GOTOOLCHAIN="+gorelease.Tested())
	wantAnswer(t, s.ask("execute", "!echo $((6 * 9))"), "ok", "54\n")
	install(release + ".100")
	wantAnswer(t, s.ask("execute", "%%\nfmt.Println(answer + 2)"), "ok", "44\n", "not: Go has changed")
}
