package gossiping

import (
	"fmt"
	"strings"
	"testing"
)

type idle struct{ Idle }

func TestMisuseIsNamed(t *testing.T) {
	defer func() {
		if r := recover(); r == nil || !strings.Contains(fmt.Sprint(r), `no check "los"`) {
			t.Errorf("want a panic that names the check, got %v", r)
		}
	}()
	Run("los", 1, new(idle))
}

// TestNothingEarnsNothing: sending nothing is within every budget, but earns no points.
func TestNothingEarnsNothing(t *testing.T) {
	if report := Check(new(idle)); report.Score() != 0 {
		t.Errorf("%d points for doing nothing", report.Score())
	}
}
