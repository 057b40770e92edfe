package exercise

import (
	"testing"

	"github.com/faultline-go/faultline/pkg/check"
)

func TestOnlyWhatPassesWithTheStandInGetsItsHint(t *testing.T) {
	standsIn := false
	RetryWith(&standsIn, "Look at the ledger.")
	t.Cleanup(func() { RetryWith(nil, "") })
	holds := func(name string, passes func() bool) Check {
		return Check{Name: name, Points: 1, Runs: 1, Run: func(Submission, uint64, bool) Outcome {
			return Outcome{Passed: passes(), Message: "It is wrong."}
		}}
	}
	e := &Exercise{Checks: []Check{
		holds("right", func() bool { return true }),
		holds("ledger", func() bool { return standsIn }),
		holds("own", func() bool { return false }),
	}}
	results := e.Try(Submission{}, Options{}).Results
	for i, want := range []check.Result{{Passed: true}, {Hint: "Look at the ledger."}, {}} {
		if r := results[i]; r.Passed != want.Passed || r.Hint != want.Hint {
			t.Errorf("%s: passed is %v, and the hint is %q", r.Name, r.Passed, r.Hint)
		}
	}
	if standsIn {
		t.Error("the stand-in stays switched on")
	}
}
