package verdict

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/exercise/vectorclock"
	"github.com/faultline-go/faultline/pkg/internal/course/release"
	"github.com/faultline-go/faultline/pkg/internal/grading/collect"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// Every answer panics, so each check fails in a public run.
func TestASecretKeepsAPublicFailureAndItsReplay(t *testing.T) {
	sample.Slow(t)
	e := vectorclock.Exercise
	if !e.Asks() {
		t.Fatalf("%s has no questions", e.Name)
	}
	n, err := notebook.Read(filepath.Join(repository, "exercises", e.Name+release.NotebookFile))
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range n.Cells {
		c.Source = strings.ReplaceAll(c.Source, `panic("not implemented")`, `panic("wrong")`)
	}
	s := collect.Submission{Path: filepath.Join(t.TempDir(), e.Name+release.NotebookFile)}
	if err := n.Write(s.Path); err != nil {
		t.Fatal(err)
	}
	g := grader(t)
	grade := func() Verdict {
		reports, err := g.Grade(t.Context(), []collect.Submission{s})
		if err != nil || reports[0].Error != "" {
			t.Fatalf("%v %s", err, reports[0].Error)
		}
		return reports[0]
	}
	public := grade()
	g.Secret = "four quite random words"
	hidden := grade()
	if !hidden.Secret {
		t.Error("the verdict is not marked as secret, so Gradescope would show it")
	}
	for i, want := range public.Checks {
		if got := hidden.Checks[i]; got.Passed || got.Seed != want.Seed || got.Message != want.Message {
			t.Errorf("with a secret: %+v\nwithout: %+v", got, want)
		}
	}
	g.Seed, g.solutions = public.Checks[0].Seed, solutions{dir: t.TempDir()} // a student has no solutions
	if got, want := grade().Checks[0], public.Checks[0]; got.Message != want.Message {
		t.Errorf("the replay says %q, not %q", got.Message, want.Message)
	}
}
