package verdict

import (
	"reflect"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/exercise/exactlyonce"
	"github.com/faultline-go/faultline/pkg/internal/grading/collect"
	"github.com/faultline-go/faultline/pkg/internal/grading/sandbox"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

// TestRememberedVerdict grades a submission again with no time to judge it.
func TestRememberedVerdict(t *testing.T) {
	sample.Slow(t)
	s := submit(t, solutionCell(changed(t, "nosync")))
	g := grader(t)
	g.Remember = true
	first, err := g.Grade(t.Context(), []collect.Submission{s})
	if err != nil {
		t.Fatal(err)
	}
	g.TotalTime = time.Nanosecond
	again, err := g.Grade(t.Context(), []collect.Submission{s})
	if err != nil {
		t.Fatal(err)
	}
	if again[0].Took, first[0].Reused = first[0].Took, true; !reflect.DeepEqual(first, again) {
		t.Errorf("%+v\n%+v", first, again)
	}
	if !reflect.DeepEqual(first[0].Checks, graded(t, s).Checks) {
		t.Error("judged anew, it has another verdict")
	}
}

// TestMemory: a verdict is for one exercise, judge and submission, and one
// that a limit gave is not kept. Its points are those that the exercise has now.
func TestMemory(t *testing.T) {
	e, m := exactlyonce.Exercise, memory{dir: t.TempDir(), judge: "this"}
	code := func(text string) sandbox.Source { return sandbox.Source{Code: []byte(text)} }
	verdicts := make([]sandbox.Verdict, len(e.Checks))
	for i, c := range e.Checks {
		verdicts[i] = sandbox.Verdict{Result: check.Result{Name: c.Name, Seed: 7}, Lines: []string{"a", "b"}}
	}
	if r := verdictOf(e, verdicts); r.Checks[0].Points != e.Checks[0].Points {
		t.Errorf("a check is worth %d points, whatever the exercise says", r.Checks[0].Points)
	}
	m.keep(e, code("one"), verdicts)
	if got := m.recall(e, code("one")); !reflect.DeepEqual(got, verdicts) {
		t.Errorf("%+v", got)
	}
	verdicts[3].Stopped = true
	m.keep(e, code("two"), verdicts)
	other := *e
	other.Name = "another"
	for what, got := range map[string][]sandbox.Verdict{
		"another submission": m.recall(e, code("three")),
		"a stopped one":      m.recall(e, code("two")),
		"another exercise":   m.recall(&other, code("one")),
		"another judge":      memory{dir: m.dir, judge: "that"}.recall(e, code("one")),
		"no folder":          memory{}.recall(e, code("one")),
	} {
		if got != nil {
			t.Errorf("%s: %+v", what, got)
		}
	}
}
