//go:build newergo

package jupyter

import (
	"flag"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/source/gorelease"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

var newerGo = flag.String("newer-go", "", "a `toolchain` of a later release than the one in PATH, such as go1.28.0")

// TestKernelWithNewerGo rebuilds this clone's kernel, so no other test may run beside it.
// `.ci/full newer-go` runs it.
func TestKernelWithNewerGo(t *testing.T) {
	if *newerGo == "" {
		t.Fatal("name a toolchain with -newer-go")
	}
	h, own := readyHome(t), gorelease.Own()
	ask := exec.Command("go", "env", "GOROOT")
	ask.Env = append(os.Environ(), "GOTOOLCHAIN="+*newerGo)
	root, err := ask.Output()
	if err != nil || gorelease.SameRelease(own, *newerGo) {
		t.Fatalf("%s is not a second release beside %s (%v)", *newerGo, own, err)
	}
	installed, err := gorelease.Find()
	if err != nil {
		t.Fatal(err)
	}
	goCmd := filepath.Join(t.TempDir(), "go")
	link(t, goCmd, installed)
	const cell = "%%\nfmt.Println(\"built by\", runtime.Version(), rand.IntN(1), sim.Outside)"
	run := func(s *session, parts ...string) {
		t.Helper()
		a := s.request(map[string]any{"do": "execute", "code": cell, "patience": 1800})
		t.Log(a.Text)
		wantAnswer(t, a, "ok", parts...)
	}

	running := startSession(t, h, setup.KernelName, h.Notebooks(), "PATH="+filepath.Dir(goCmd)+":"+os.Getenv("PATH"), "GOTOOLCHAIN=local")
	run(running, "built by "+own, "not: Go has changed")
	link(t, goCmd, filepath.Join(strings.TrimSpace(string(root)), "bin", "go"))
	run(running, "from "+own+" to "+*newerGo, "has restarted", "built by "+*newerGo)

	// This machine's Go counts as untested, so the kernel keeps to the newer one.
	run(startSession(t, h, setup.KernelName, h.Notebooks(), gorelease.TestedVariable+"="+*newerGo), "built by "+*newerGo, "not: Go has changed")

	run(startSession(t, h, setup.KernelName, h.Notebooks()), "from "+*newerGo+" to "+own, "built by "+own, "not: has restarted")
}
