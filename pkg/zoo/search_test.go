package zoo_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/consensus/trial"
	"github.com/faultline-go/faultline/pkg/explore"
	"github.com/faultline-go/faultline/pkg/internal/sample"
	"github.com/faultline-go/faultline/pkg/zoo"
)

// story is a mutant's short run, checked for all that a story promises.
func story(t testing.TB, m zoo.Mutant) trial.Report {
	r, v, err := m.Short()
	if err != nil || v.Property != m.Property {
		t.Fatalf("%s: %v, %v", m.FullName(), v, err)
	}
	c := r.World.Schedule()
	if c.Link.Loss+c.Link.Duplicate+c.Link.Reorder > 0 {
		t.Errorf("%s: the link still has rates: %+v", m.FullName(), c.Link)
	}
	for _, name := range regexp.MustCompile(`(server|client|process) \d+`).FindAllString(strings.ToLower(v.Reason), -1) {
		if !slices.Contains(r.World.Trace().Names, name) {
			t.Errorf("%s: the verdict's %q is not in the trace", m.FullName(), name)
		}
	}
	if again, err := trial.Replay(m.Service, c); err != nil || again.World.Checksum() != r.World.Checksum() {
		t.Errorf("%s: the schedule gives another run: %v", m.FullName(), err)
	}
	for i := range c.Faults {
		c.Faults[i].Step = 0 // the right protocol takes other steps
	}
	for i := range c.Requests {
		c.Requests[i].Step = 0
	}
	if right, err := trial.Replay(m.Right, c); err != nil || right.Err() != nil {
		t.Errorf("%s: the story breaks the right protocol too: %v %v", m.FullName(), err, right.Err())
	}
	if c.Budget.Time--; !trial.Awaited(m.Property) {
		earlier, _ := trial.Replay(m.Service, c)
		if err := earlier.Err(); err != nil && strings.Contains(err.Error(), v.String()) {
			t.Errorf("%s: the story goes on after its failure", m.FullName())
		}
	}
	return r
}

func TestStories(t *testing.T) {
	for name, most := range map[string]uint64{"paxos/gap-delivered": 30, "broadcast/overtakes": 30, "raft/removed-keeps-still": 1000} {
		m, err := zoo.Find(name)
		if err != nil {
			t.Fatal(err)
		}
		if events := story(t, m).World.Stats().Events; events > most {
			t.Errorf("%s: %d events, want at most %d", name, events, most)
		}
	}
}

// TestAimSparesTheRight: aimed faults are ones that the right protocols survive.
func TestAimSparesTheRight(t *testing.T) {
	runs := 10
	if sample.All() {
		runs = 150
	}
	for i, m := range sample.Of(zoo.All()) {
		m.Service = m.Right
		found, err := m.Search(t.Context(), explore.Options{First: uint64(i * runs), Runs: runs, Aim: true, All: true})
		if err != nil {
			t.Fatal(err)
		}
		for _, f := range found.Failures {
			text := f.Err.Error()
			if !restless[m.FullName()] || !strings.HasPrefix(text, "termination") || strings.Count(text, ": violated") > 1 {
				t.Errorf("%s without its mistake: %s", m.FullName(), text)
			}
		}
	}
}

// restless are the settings in which the right protocol misses the deadline of
// termination with plain seeds too: with seed 38, and with seed 2.
var restless = map[string]bool{"raft/lease-from-answer": true, "nakamoto/longest-wins": true}
