package validate

import (
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/version"
	"github.com/faultline-go/faultline/pkg/internal/grading/sandbox"
)

// windowsOf returns the trials of a submission that passes its one check in the windows that passes chooses.
func windowsOf(n int, passes func(window int) bool) (judged trials) {
	for window := range n {
		result := check.Result{Name: "loss", Passed: passes(window), Seed: firstSeed(window), Expected: "All is well."}
		judged.rounds = append(judged.rounds, round{firstSeed(window), []sandbox.Verdict{{Result: result}}})
	}
	return judged
}

func TestAWrongVersionMustFailInNearlyAllWindows(t *testing.T) {
	e := &exercise.Exercise{}
	wrong := &entry{job: job{version: version.Version{Hint: "Retry."}}}
	for _, c := range []struct {
		windows int
		passes  []int
		want    string
	}{
		{20, nil, ""},
		{20, []int{7}, ""},
		{20, []int{7, 12}, "only 18 of 20 windows"},
		{20, []int{0}, "with the public seeds"},
		{3, []int{2}, "only 2 of 3 windows"},
	} {
		judged := windowsOf(c.windows, func(w int) bool { return slices.Contains(c.passes, w) })
		got := strings.Join((&trial{exercise: e}).finding(wrong, judged, e).Problems, " ")
		if !strings.Contains(got, c.want) || c.want == "" && got != "" {
			t.Errorf("passing in %v of %d windows gives %q, want %q", c.passes, c.windows, got, c.want)
		}
	}
}

func TestARightVersionMustPassInAllWindows(t *testing.T) {
	e := &exercise.Exercise{}
	judged := windowsOf(20, func(w int) bool { return w != 19 })
	if got := (&trial{exercise: e}).finding(&entry{}, judged, e).Problems; len(got) != 1 || !strings.Contains(got[0], "must pass") {
		t.Errorf("one failure in the last window gives %q", got)
	}
}
