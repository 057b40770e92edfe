//go:build newergo

package cli

import (
	"bytes"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/testkit/bench"
)

var newerGo = flag.String("newer-go", "", "the `toolchain` to compare with the one in PATH, such as go1.28.0")

// builtWith builds the program with a toolchain. It returns a function that runs the
// program with that toolchain, and reports the processor time of all its processes.
func builtWith(t *testing.T, toolchain string) (version string, faultline func(args ...string) time.Duration) {
	run := func(env []string, name string, args ...string) (string, time.Duration) {
		cmd := exec.Command(name, args...)
		cmd.Dir, cmd.Env, cmd.Stderr = clone, append(os.Environ(), env...), os.Stderr
		out, err := cmd.Output()
		if err != nil {
			t.Fatalf("%s %v: %v\n%s", name, args, err, out)
		}
		return strings.TrimSpace(string(out)), cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()
	}
	chosen, program := []string{"GOTOOLCHAIN=" + toolchain}, filepath.Join(t.TempDir(), "faultline")
	version, _ = run(chosen, "go", "env", "GOVERSION")
	root, _ := run(chosen, "go", "env", "GOROOT")
	run(chosen, "go", "build", "-o", program, ".")
	return version, func(args ...string) time.Duration {
		_, used := run([]string{"GOROOT=" + root, "PATH=" + filepath.Join(root, "bin") + ":" + os.Getenv("PATH")}, program, args...)
		return used
	}
}

// freshSolution writes a solution that has never been compiled before.
func freshSolution(t *testing.T, name string) string {
	data, err := os.ReadFile(filepath.Join(clone, "solutions", name+".ipynb"))
	if err != nil {
		t.Fatal(err)
	}
	changed := bytes.Replace(data, []byte(`"func (`), fmt.Appendf(nil, `"func init() { print(%d) }\nfunc (`, time.Now().UnixNano()), 1)
	if bytes.Equal(changed, data) {
		t.Fatalf("the solution of %s declares no method", name)
	}
	path := filepath.Join(t.TempDir(), name+".ipynb")
	if err := os.WriteFile(path, changed, 0o644); err != nil {
		t.Fatal(err)
	}
	return path
}

// TestGradingCostWithNewerGo grades new submissions with two toolchains in turn, and
// compares the lowest processor time of each. `.ci/full newer-go` runs it.
func TestGradingCostWithNewerGo(t *testing.T) {
	if *newerGo == "" {
		t.Fatal("name a toolchain with -newer-go")
	}
	oldVersion, older := builtWith(t, "local")
	newVersion, newer := builtWith(t, *newerGo)
	if oldVersion == newVersion {
		t.Fatalf("both toolchains are %s: put the oldest supported Go first in PATH", oldVersion)
	}
	for _, name := range []string{"04b-lamport-clock", "10a-raft-election"} {
		measure := func() float64 {
			var used [2][]time.Duration
			for range 3 {
				for i, faultline := range []func(...string) time.Duration{older, newer} {
					faultline("warm") // the other toolchain has replaced the stamp of this one
					used[i] = append(used[i], faultline("grade", freshSolution(t, name)))
				}
			}
			before, after := slices.Min(used[0]).Seconds(), slices.Min(used[1]).Seconds()
			t.Logf("%s: %.2f s with %s, %.2f s with %s: %.2f times", name, before, oldVersion, after, newVersion, after/before)
			return after / before
		}
		bench.AtMost(t, name+": the relative cost of grading with "+newVersion, measure(), 1.3, measure)
	}
}
