//go:build !windows

package cli

import (
	"bytes"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/nb"
)

// TestWhatIsGraded expects the names of exercises to stand for their notebooks,
// unless there is a file of that name, and no argument for the one saved last.
func TestWhatIsGraded(t *testing.T) {
	t.Chdir(changedClone(t, "change"))
	later := time.Now().Add(time.Hour)
	if err := os.Chtimes(firstExercise, later, later); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile("04b", nil, 0o644); err != nil {
		t.Fatal(err)
	}
	for _, x := range []struct{ args, want []string }{
		{nil, []string{firstExercise}},
		{[]string{"03a", "04c-vector-clock"}, []string{firstExercise, "exercises/04c-vector-clock.ipynb"}},
		{[]string{"04b", "99z", "exercises"}, []string{"04b", "99z", "exercises"}},
	} {
		if got, err := submissions(x.args); err != nil || !slices.Equal(got, x.want) {
			t.Errorf("grade %q grades %q (%v), want %q", x.args, got, err, x.want)
		}
	}
	t.Chdir("exercises")
	if got, err := submissions([]string{"03a"}); err != nil || got[0] != filepath.Base(firstExercise) {
		t.Errorf("from within the folder: %q, %v", got, err)
	}
}

// TestCopiesOfExercises gives hints for a copy under another name, and starts
// the copy over, not the exercise's own notebook.
func TestCopiesOfExercises(t *testing.T) {
	t.Chdir(changedClone(t, "change"))
	original := []byte(strings.Replace(readText(t, firstExercise), `"# 03a`, `"# My 03a`, 1))
	putFile(t, firstExercise, string(original))
	const copied = "my week 1 (copy).ipynb"
	if err := os.WriteFile(copied, original, 0o644); err != nil {
		t.Fatal(err)
	}
	if s := said(t, 0, "hint", copied); !strings.Contains(s, "03a-exactly-once, hint for the check perfect") {
		t.Error(s)
	}
	var given givenHints
	if err := json.Unmarshal([]byte(said(t, 0, "hint", copied, "--json")), &given); err != nil || len(given.Hints) != 2 || given.Total != 4 {
		t.Errorf("%+v, %v", given, err)
	}
	if s := said(t, 0, "reset", copied); !strings.Contains(s, "was reset; the previous version is saved as backups/my week 1 (copy)-") {
		t.Error(s)
	}
	fresh, _ := os.ReadFile(copied)
	still, _ := os.ReadFile(firstExercise)
	if bytes.Equal(fresh, original) || !bytes.Equal(still, original) {
		t.Error("not the copy starts over, or not only the copy")
	}
	if s := said(t, 2, "reset", "none.ipynb"); !strings.Contains(s, "none.ipynb: there is no such notebook") {
		t.Error(s)
	}
}

// TestVerdictForAPage grades as the button does: the card and the drawing are
// lines of JSON, and nothing else is on stdout.
func TestVerdictForAPage(t *testing.T) {
	sample.Slow(t)
	cmd := exec.Command(os.Args[0], "grade", "--", submission(t, "nosync", true))
	cmd.Env = append(os.Environ(), nb.PageEnv+"=1", asCommand+"=1")
	var stderr bytes.Buffer
	cmd.Stderr = &stderr
	out, _ := cmd.Output()
	if code := cmd.ProcessState.ExitCode(); code != 1 || stderr.Len() > 0 {
		t.Fatalf("exit %d: %s", code, &stderr)
	}
	var shown []nb.Output
	for line := range bytes.Lines(out) {
		var o nb.Output
		if err := json.Unmarshal(line, &o); err != nil {
			t.Fatalf("%v: %.200s", err, line)
		}
		shown = append(shown, o)
	}
	if len(shown) != 2 || !strings.Contains(shown[0]["text/html"], "50 of 100 points") || !strings.HasPrefix(shown[1]["image/svg+xml"], "<svg ") {
		t.Errorf("%d outputs: %.300q", len(shown), shown)
	}
}
