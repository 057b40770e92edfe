package collect

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"
)

// TestCommitted: the last commit of a file counts, also when git has packed
// everything, and the clone's own settings do not.
func TestCommitted(t *testing.T) {
	clone := t.TempDir()
	git := func(day string, args ...string) {
		t.Helper()
		cmd := exec.Command("git", append([]string{"-C", clone, "-c", "user.name=a", "-c", "user.email=a@example.org", "-c", "gc.auto=0"}, args...)...)
		cmd.Env = append(os.Environ(), "GIT_COMMITTER_DATE=2026-11-"+day+"T12:00:00Z")
		if out, err := cmd.CombinedOutput(); err != nil {
			t.Fatalf("git %q: %v\n%s", args, err, out)
		}
	}
	write := func(name, text string) {
		t.Helper()
		if err := os.WriteFile(filepath.Join(clone, name), []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	git("03", "init", "--quiet")
	for _, x := range [][2]string{{"03", "a.ipynb"}, {"04", "b.ipynb"}} {
		write(x[1], "text")
		git(x[0], "add", x[1])
		git(x[0], "commit", "--quiet", "-m", "work")
	}
	check := func() {
		t.Helper()
		if got, want := committed(clone, filepath.Join(clone, "a.ipynb")), time.Date(2026, 11, 3, 12, 0, 0, 0, time.UTC); !got.Equal(want) {
			t.Errorf("%v, not %v", got, want)
		}
	}
	check()
	git("05", "pack-refs", "--all")
	git("05", "repack", "-a", "-d", "-q")
	write(".git/config", "[core\nthis is no setting")
	check()
	if got := committed(clone, filepath.Join(clone, "c.ipynb")); !got.IsZero() {
		t.Errorf("a file that was never committed: %v", got)
	}
	if got := committed(t.TempDir(), "c.ipynb"); !got.IsZero() {
		t.Errorf("no clone: %v", got)
	}
}

func committed(clone, path string) time.Time {
	if history := (Submission{Repository: clone, Path: path}).History(); len(history) > 0 {
		return history[0].Time
	}
	return time.Time{}
}
