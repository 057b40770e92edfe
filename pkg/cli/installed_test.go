//go:build install

package cli

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// TestInstalled installs the committed program with go install, as a stranger
// does, and works with it in a folder of its own: from an empty home whose path
// is as long as people's are, and from this clone in place of the public
// repository.
func TestInstalled(t *testing.T) {
	clone, err := filepath.Abs("../..")
	if err != nil {
		t.Fatal(err)
	}
	home := filepath.Join(t.TempDir(), strings.Repeat("Übungen, Jörg/", 7))
	if err := os.MkdirAll(home, 0o755); err != nil {
		t.Fatal(err)
	}
	folder := filepath.Join(home, "Käthe's course")
	run := func(dir, name string, args ...string) string {
		t.Helper()
		cmd := exec.Command(name, args...)
		cmd.Dir = dir
		out, err := cmd.CombinedOutput()
		t.Logf("%s %s\n%s", filepath.Base(name), strings.Join(args, " "), out)
		if err != nil {
			t.Fatalf("%s %s: %v", name, strings.Join(args, " "), err)
		}
		return string(out)
	}
	goEnv := func(name string) string { return strings.TrimSpace(run(clone, "go", "env", name)) }
	commit := strings.TrimSpace(run(clone, "git", "rev-parse", "HEAD"))
	for name, value := range map[string]string{
		// Downloads and builds of other modules are kept, for time's sake.
		"GOMODCACHE": goEnv("GOMODCACHE"), "GOCACHE": goEnv("GOCACHE"), "GOPROXY": goEnv("GOPROXY"),
		"HOME": home, "XDG_CACHE_HOME": "", "GOPATH": "", "GOBIN": "", "GONOPROXY": module, "GONOSUMDB": module,
		"GIT_CONFIG_COUNT": "2", "GIT_CONFIG_KEY_0": "url.file://" + clone + ".insteadOf", "GIT_CONFIG_VALUE_0": "https://" + module,
		"GIT_CONFIG_KEY_1": "safe.directory", "GIT_CONFIG_VALUE_1": "*",
	} {
		t.Setenv(name, value)
	}
	if err := os.Mkdir(folder, 0o755); err != nil {
		t.Fatal(err)
	}
	run(home, "go", "install", module+"@"+commit)
	faultline := filepath.Join(home, "go", "bin", "faultline")
	run(folder, faultline, "lab", "--setup-only")
	if first := run(folder, "go", "run", "./first"); !strings.HasPrefix(first, "nothing left to happen at ") {
		t.Errorf("the first program prints %q", first)
	}
	run(folder, faultline, "exec", "notebooks/00-start-here.ipynb")
	if listed := run(folder, faultline, "list"); !strings.Contains(listed, "03a-exactly-once") {
		t.Error("list does not know the exercises")
	}
	solved, err := os.ReadFile(filepath.Join(clone, "solutions", "04b-lamport-clock.ipynb"))
	if err != nil {
		t.Fatal(err)
	}
	exercise := filepath.Join(folder, "exercises", "04b-lamport-clock.ipynb")
	if err := os.WriteFile(exercise, solved, 0o644); err != nil {
		t.Fatal(err)
	}
	if verdict := run(folder, faultline, "grade", "04b"); !strings.Contains(verdict, "100 of 100 points") {
		t.Error("a right solution does not get its points")
	}
	run(folder, faultline, "doctor")

	// A second folder has the course at once, and the first keeps what was solved.
	second := filepath.Join(home, "second")
	if err := os.Mkdir(second, 0o755); err != nil {
		t.Fatal(err)
	}
	if said := run(second, faultline, "lab", "--setup-only"); strings.Contains(said, "Setting up") {
		t.Error("the second folder is set up anew")
	}
	if said := run(folder, faultline, "lab", "--setup-only"); !strings.Contains(said, "because you have changed them: exercises/04b-lamport-clock.ipynb") {
		t.Error("nothing is said of the exercise that was solved")
	}
	if now, _ := os.ReadFile(exercise); string(now) != string(solved) {
		t.Error("the solved exercise was replaced")
	}
}
