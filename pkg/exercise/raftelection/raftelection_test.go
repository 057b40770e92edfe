package raftelection

import (
	"fmt"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/sim"
)

type nothing struct{ Idle }

// TestNothingEarnsNothing: a server that never votes never votes twice, but earns no
// points for that.
func TestNothingEarnsNothing(t *testing.T) {
	report := Check(new(nothing))
	if report.Score() != 0 {
		t.Errorf("%d points for doing nothing", report.Score())
	}
	for _, r := range report.Results {
		if r.Hint == "" {
			t.Errorf("%s: no hint", r.Name)
		}
	}
}

func TestMisuseIsNamed(t *testing.T) {
	defer func() {
		if r := recover(); r == nil || !strings.Contains(fmt.Sprint(r), `no check "vote"`) {
			t.Errorf("want a panic that names the check, got %v", r)
		}
	}()
	Run("vote", 1, new(nothing))
}

type panics struct{ Idle }

func (panics) Receive(sim.Env, sim.ID, any) { panic("at the first message") }

// TestPanicEndsTheRun: time stands still when a server has panicked, and the judge
// does not wait for it.
func TestPanicEndsTheRun(t *testing.T) {
	if r := Check(new(panics), "stand").Results[0]; !strings.Contains(r.Message, "at the first message") {
		t.Error(r.Message)
	}
}
