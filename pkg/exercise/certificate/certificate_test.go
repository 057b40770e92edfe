package certificate

import (
	"testing"

	"github.com/faultline-go/faultline/pkg/sim"
)

type nothing struct{ Idle }

// TestNothingEarnsNothing: a replica that never agrees never agrees to two values, but
// earns no points for that.
func TestNothingEarnsNothing(t *testing.T) {
	no := Functions{func(Group) int { return 0 }, func(Certificate) bool { return false }, func(Asked) Choice { return Choice{} }}
	report := Check(new(nothing), no)
	if report.Score() != 0 {
		t.Errorf("%d points for doing nothing", report.Score())
	}
	for _, r := range report.Results {
		if r.Hint == "" {
			t.Errorf("%s: no hint for %q", r.Name, r.Symptom)
		}
	}
}

// hasty decides on the same value whatever the others say.
type hasty struct{ Idle }

func (hasty) Start(env sim.Env) { env.Output(Decided{"red"}) }

func TestOneValueIsNoAgreement(t *testing.T) {
	if r := Check(new(hasty), Functions{}, "together").Results[0]; r.Passed {
		t.Error("deciding without a vote is taken for agreement")
	}
}
