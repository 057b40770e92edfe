package council

import (
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/sim"
)

// In the scene of notebook 11, R3 has its own commit and the Byzantine primary's.
// A quorum of commits gives the same run as the built-in rule, and fewer let R3
// execute a request that the others replace.
func TestTheExecuteRuleDrivesTheRun(t *testing.T) {
	s := witness()
	s.Faults[3] = sim.Partition(35*ms, sim.Group{3}, sim.Group{0, 1, 2})
	builtIn := s.Run(200 * ms)
	for need, third := range []string{"red", "red", "red", "nothing"} {
		s.MayExecute = func(commits int) bool { return commits >= need }
		w := s.Run(200 * ms)
		if got, want := strings.Join(s.Lists(w), "; "), "R1: blue, red; R2: blue, red; R3: "+third; got != want {
			t.Errorf("with %d commits: %s, want %s", need, got, want)
		}
		if same := w.Checksum() == builtIn.Checksum(); same != (need == 3) {
			t.Errorf("with %d commits: same run as with the built-in rule: %v", need, same)
		}
	}
}
