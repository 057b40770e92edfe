package zoo_test

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/consensus/trial"
	"github.com/faultline-go/faultline/pkg/explore"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/sim"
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

// replays checks that a search's schedule leads to its failure.
func replays(t testing.TB, m zoo.Mutant, c sim.Config, failure error) {
	if r, err := trial.Replay(m.Service, c); !strings.Contains(fmt.Sprint(cmp.Or(err, r.Err())), failure.Error()) {
		t.Errorf("%s: found %v, replayed %v, %v", m.FullName(), failure, r.Err(), err)
	}
}

func TestAimedFailuresReplayAndShrink(t *testing.T) {
	names := []string{"broadcast/announces-before-sync"}
	if sample.All() {
		names = append(names, "paxos/ballot-reused", "paxos/accepts-below-promise", "raft/read-too-early", "chain/trusts-joiner")
	}
	before, after := 0, 0 // faults of all runs, since one run may need all that it has
	for _, name := range names {
		m, _ := zoo.Find(name)
		found, err := m.Search(t.Context(), explore.Options{Runs: 300, Aim: true})
		if err != nil || len(found.Failures) == 0 {
			t.Fatal(name, found, err)
		}
		replays(t, m, found.Schedule, found.Failures[0].Err)
		r, err := trial.Story(m.Service, found.Schedule, "")
		if err != nil || r.Violated() == nil {
			t.Fatalf("%s: the story does not fail: %v, %v", name, r.Err(), err)
		}
		before, after = before+len(found.Schedule.Faults), after+len(r.World.Schedule().Faults)
	}
	if after > before/2 {
		t.Errorf("the stories keep %d of %d faults, want at most half", after, before)
	}
}

// TestAimFindsRareFailures: plain seeds need hundreds or thousands of runs for each of these.
func TestAimFindsRareFailures(t *testing.T) {
	for _, name := range []string{"paxos/promise-not-persisted", "paxos/any-reproposal", "raft/term-not-persisted",
		"raft/vote-not-persisted", "primary-backup/hasty", "tendermint/votes-not-persisted"} {
		m, _ := zoo.Find(name)
		found, err := m.Search(t.Context(), explore.Options{Runs: 100, Aim: true, All: true})
		if err != nil || len(found.Failures) < 2 {
			t.Fatal(name, found, err)
		}
		replays(t, m, found.Schedule, found.Failures[0].Err)
	}
}

// TestAimSparesTheRight: aimed faults are ones that the right protocols survive.
func TestAimSparesTheRight(t *testing.T) {
	runs := 10
	if sample.All() {
		runs = 240 // the tactics for rare failures begin after 200
	}
	for i, m := range sample.Of(t, zoo.All()) {
		m.Service = m.Right
		found, err := m.Search(t.Context(), explore.Options{First: uint64(i * runs), Runs: runs, Aim: true, All: true})
		if err != nil {
			t.Fatal(err)
		}
		for _, f := range found.Failures {
			if m.FullName() != slowMining || !onlyLate(f.Err) {
				t.Errorf("%s without its mistake: %v", m.FullName(), f.Err)
			}
		}
	}
}

// slowMining is a setting whose attacker slows mining down so much that the right
// protocol misses the deadline of termination, with plain seeds too.
const slowMining = "nakamoto/longest-wins"

// onlyLate says whether termination is all that a failed run violates.
func onlyLate(failure error) bool {
	text := failure.Error()
	return strings.Contains(text, "termination: violated") && strings.Count(text, ": violated") == 1
}
