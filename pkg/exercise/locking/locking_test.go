package locking

import (
	"testing"

	"github.com/faultline-go/faultline/pkg/sim"
)

type nothing struct{ Idle }

// TestNothingEarnsNothing: a validator that never votes never breaks a lock, but earns
// no points for that.
func TestNothingEarnsNothing(t *testing.T) {
	for _, answer := range []bool{false, true} {
		report := Check(new(nothing), func(Case) bool { return answer })
		if report.Score() != 0 {
			t.Errorf("%d points for doing nothing", report.Score())
		}
		for _, r := range report.Results {
			if r.Hint == "" {
				t.Errorf("%s: no hint", r.Name)
			}
		}
	}
}

// hasty decides on the same value whatever the others say.
type hasty struct{ Idle }

func (hasty) Start(env sim.Env) { env.Output(Decided{"red"}) }

func TestOneValueIsNoAgreement(t *testing.T) {
	if report := Check(new(hasty), func(Case) bool { return false }); report.Score() != 0 {
		t.Errorf("%d points for deciding without a vote: %+v", report.Score(), report.Results)
	}
}
