package release

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/course"
	"github.com/faultline-go/faultline/pkg/internal/course/quiz"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// TestOtherPoints: in every exercise, each check cell's card counts what its metadata
// tells nbgrader, and the change can be undone.
func TestOtherPoints(t *testing.T) {
	for _, e := range course.Exercises {
		if quiz.Is(e) {
			continue // it has no code
		}
		original, err := Original(root, e)
		if err != nil {
			t.Fatal(err)
		}
		data, err := Points{e.Name: 37}.Apply(e, original)
		if err != nil {
			t.Fatal(err)
		}
		n, err := notebook.Parse(data)
		if err != nil {
			t.Fatal(err)
		}
		sum := 0.0
		for _, c := range n.Cells {
			if g, _ := c.Grading(); g != nil && g.Grade {
				var r check.Report
				for _, name := range quoted.FindAllStringSubmatch(c.Source, -1) {
					r.Results = append(r.Results, check.Result{Name: name[1]})
				}
				if shown := e.OutOf(37, r).Max(); float64(shown) != g.Points || !strings.Contains(c.Source, ".Exercise.OutOf(37, ") {
					t.Errorf("%s shows %d points, and nbgrader counts %v", c.Source, shown, g.Points)
				}
				sum += g.Points
			}
		}
		if sum != 37 {
			t.Errorf("the cells of %s have %v points", e.Name, sum)
		}
		original, _ = Points{e.Name: e.Max()}.Apply(e, original) // which writes 25.0 as 25
		if back, err := (Points{e.Name: e.Max()}).Apply(e, data); err != nil || !bytes.Equal(back, original) {
			t.Errorf("with its own points again, %s is not as it was (%v)", e.Name, err)
		}
	}
}

func TestDamagedPoints(t *testing.T) {
	dir := t.TempDir()
	for _, text := range []string{"", "[20]", `{"03a-exactly-once": -1}`} {
		if err := os.WriteFile(filepath.Join(dir, pointsFile), []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
		if _, err := ReadPoints(dir); err == nil || !strings.Contains(err.Error(), "restore it") {
			t.Errorf("%q: %v", text, err)
		}
	}
}
