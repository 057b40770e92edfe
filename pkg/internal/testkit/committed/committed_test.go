package committed

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"
)

func TestLessonsAreThoseOfTheLastCommit(t *testing.T) {
	root := t.TempDir()
	run := func(script string) {
		t.Helper()
		const git = `git() { command git -c user.name=Ann -c user.email=ann@example.com -c commit.gpgsign=false "$@"; }; `
		shell := exec.Command("sh", "-ec", git+script)
		shell.Dir = root
		if said, err := shell.CombinedOutput(); err != nil {
			t.Fatalf("%s: %v\n%s", script, err, said)
		}
	}
	for _, step := range []struct{ script, want string }{
		{"mkdir notebooks; printf first >notebooks/a", "first"},
		{"git init -q; git add notebooks; git commit -qm first", "first"},
		{"touch notebooks/Untitled", "first"},
		{"printf edited >notebooks/a", "first"},
		{"git commit -qam second", "edited"},
	} {
		run(step.script)
		dir, err := lessonsOf(root)
		if err != nil {
			t.Fatal(err)
		}
		files, _ := os.ReadDir(filepath.Join(dir, "notebooks"))
		if got, err := os.ReadFile(filepath.Join(dir, "notebooks", "a")); string(got) != step.want || len(files) != 1 {
			t.Errorf("after %q, the lesson is %q (%v) among %d files", step.script, got, err, len(files))
		}
	}
}
