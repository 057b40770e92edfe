package stage_test

import (
	"testing"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/consensus/raft"
	"github.com/faultline-go/faultline/pkg/lesson/stage"
	"github.com/faultline-go/faultline/pkg/sim"
)

// TestVacancies: elections take longer than the shortest timeout, and seldom
// three of the longest.
func TestVacancies(t *testing.T) {
	long := 0
	for _, ms := range stage.Vacancies(200, func(_ sim.ID, app consensus.ReadApplication) consensus.Log { return raft.New(raft.Config{}, app) }) {
		if ms < 150 {
			t.Errorf("elected after %v ms", ms)
		}
		if ms > 900 {
			long++
		}
	}
	if long > 10 {
		t.Errorf("%d of 200 took more than 900 ms", long)
	}
}
