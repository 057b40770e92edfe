//go:build browser

package labtest

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

// handedOut returns an exercise as the command class writes it for a course file. The lab must have been set up.
func handedOut(t *testing.T, courseFile, path string) *notebook.Notebook {
	t.Helper()
	h, err := setup.FindHere()
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "course.yaml"), []byte(courseFile), 0o644); err != nil {
		t.Fatal(err)
	}
	if said, err := exec.CommandContext(t.Context(), h.Faultline(), "class", dir).CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, said)
	}
	n, err := notebook.Read(filepath.Join(dir, "out", "handout", path))
	if err != nil {
		t.Fatal(err)
	}
	return n
}

// A student has cleaned and renamed an exercise that is worth 20 points in the class.
func TestACleanedExerciseWithOtherPointsKeepsItsButtons(t *testing.T) {
	sample.Slow(t)
	const original, mine = "exercises/03a-exactly-once.ipynb", "exercises/mine.ipynb"
	lab := Start(t, "go.mod", original)
	lab.Open(original)
	n := handedOut(t, "timezone: UTC\nexercises: {03a: {points: 20}}\n", original)
	delete(n.Metadata, "faultline")
	for _, c := range n.Cells {
		c.Metadata = map[string]any{}
	}
	data, err := n.Bytes()
	if err != nil {
		t.Fatal(err)
	}
	lab.putNotebook(mine, data)
	page := lab.Open(mine)
	page.expect("a check with the class's points", page.find("OutOf(20, "), "03a-exactly-once: 0 of ")
	page.Press("Hint")
	page.Says(time.Minute, "03a")
	page.Press("Verdict")
	page.Says(5*time.Minute, "Nothing is solved")
}
