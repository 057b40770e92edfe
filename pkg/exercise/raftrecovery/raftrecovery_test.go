package raftrecovery

import (
	"fmt"
	"strings"
	"testing"
)

type nothing struct{ Idle }

// TestNothingEarnsNothing: a server that sends nothing has nothing to remember, but
// earns no points for that.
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
		if r := recover(); r == nil || !strings.Contains(fmt.Sprint(r), `no check "promises"`) {
			t.Errorf("want a panic that names the check, got %v", r)
		}
	}()
	Run("promises", 1, new(nothing))
}
