//go:build !windows

package cli

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/course"
	"github.com/faultline-go/faultline/pkg/internal/grading/collect"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

const lockExercise = "12a-tendermint-lock"

// withValueReceiver writes the solution of 12a without the * of one method's receiver, as a
// student's own notebook and as somebody else's.
func withValueReceiver(t *testing.T, method string) (h setup.Home, own, other string) {
	t.Helper()
	n, err := notebook.Read(filepath.Join(clone, "solutions", lockExercise+".ipynb"))
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range n.Cells {
		c.Source = strings.Replace(c.Source, "func (v *Validator) "+method, "func (v Validator) "+method, 1)
	}
	folder, err := filepath.EvalSymlinks(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	h = setup.Home{Root: clone, Folder: folder}
	own, other = notebookOf(h, lockExercise), filepath.Join(folder, "exercises", "somebody-else.ipynb")
	if err := errors.Join(os.Mkdir(filepath.Dir(own), 0o755), n.Write(own), n.Write(other)); err != nil {
		t.Fatal(err)
	}
	return h, own, other
}

func TestAFailingGradeHasTheWarningsOfACheckCell(t *testing.T) {
	sample.Slow(t)
	h, own, other := withValueReceiver(t, "consider")
	for _, c := range []struct {
		path         string
		passed, want bool
	}{{own, false, true}, {own, true, false}, {other, false, false}} {
		r := verdict.Verdict{Exercise: lockExercise, Submission: c.path, Checks: []verdict.Check{{Name: "prevote", Passed: c.passed}}}
		addWarnings(t.Context(), h, &r)
		if strings.Contains(r.Note, "`consider` gets a copy") != c.want {
			t.Errorf("%+v: the note is %q", c, r.Note)
		}
	}
}

// The symptoms of this value receiver are those of a known mistake, whose hint would mislead.
func TestAValueReceiverIsNamedInPlaceOfAGuess(t *testing.T) {
	sample.Slow(t)
	h, own, other := withValueReceiver(t, "decide")
	g, err := verdict.Open(t.Context(), clone, course.Exercises)
	if err != nil {
		t.Fatal(err)
	}
	reports, err := g.Grade(t.Context(), []collect.Submission{{Name: own, Path: own}, {Name: other, Path: other}})
	if err != nil {
		t.Fatal(err)
	}
	for _, r := range reports {
		addWarnings(t.Context(), h, &r)
		if r.Full() || r.Error != "" || r.Note != "" {
			t.Errorf("%s has %d points, the error %q and the note %q", r.Submission, r.Score, r.Error, r.Note)
		}
		for _, c := range r.Checks {
			named := strings.Contains(c.Hint, "`decide` gets a copy of the `Validator`, so its change to `v.Precommits`")
			if named == c.Passed || strings.Contains(c.Hint, live.Guess) {
				t.Errorf("%s: %s has the hint %q", r.Submission, c.Name, c.Hint)
			}
		}
	}
}
