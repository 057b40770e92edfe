package zoo_test

import (
	"flag"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/consensus/trial"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/zoo"
)

var (
	update = flag.Bool("update", false, "regenerate the schedules of the tested mutants in "+schedulesFile)
	hunt   = flag.Int("hunt", 0, "look for the lowest seed that shows each mutant, among so many")
	only   = flag.String("only", "", "hunt for this mutant only")
)

// TestMutantsAreCaught expects of every mutant that its seed shows it, and that
// the right protocol passes with that seed; that the run's schedule, kept as
// data, still gives the same run.
func TestMutantsAreCaught(t *testing.T) {
	saved := readSchedules(t)
	for _, m := range zoo.All() {
		t.Run(m.Protocol+"/"+m.Name, func(t *testing.T) {
			report, verdict, err := m.Caught()
			if err != nil {
				t.Fatal(err)
			}
			t.Logf("seed %d: %v", m.Seed, verdict)
			if right, err := trial.Run(m.Right, m.Seed); err != nil || right.Err() != nil {
				t.Errorf("the right protocol, with the same seed: %v %v", err, right.Err())
			}
			replayed(t, m, report, saved)
		})
	}
	if *update {
		saved.write(t)
	}
}

func replayed(t *testing.T, m zoo.Mutant, report trial.Report, saved schedules) {
	name := scheduleName(m)
	if *update {
		data, err := sim.EncodeSchedule(report.World.Schedule())
		if err != nil {
			t.Fatal(err)
		}
		saved[name] = data
	}
	data, ok := saved[name]
	if !ok {
		t.Fatalf("%s has no %s: for a new mutant, run this test with -update", schedulesFile, name)
	}
	schedule, err := sim.DecodeSchedule(data)
	if err != nil {
		t.Fatal(err)
	}
	again, err := trial.Replay(m.Service, schedule)
	if err != nil || again.World.Checksum() != report.World.Checksum() {
		t.Errorf("the schedule in %s gives another run than seed %d: %v. If that is meant, regenerate it with -update", schedulesFile, m.Seed, err)
	}
}

// TestSeedsAreTheLowest: a mutant's seed is how many runs it takes to find the
// mistake. Those with high seeds are left to .ci/full.
func TestSeedsAreTheLowest(t *testing.T) {
	for _, m := range zoo.All() {
		if !strings.Contains(m.FullName(), *only) || m.Seed > 5 && *hunt == 0 && !sample.All() {
			continue
		}
		if seed, err := m.Hunt(t.Context(), max(int(m.Seed), *hunt)); err != nil || seed != m.Seed {
			t.Errorf("%s has seed %d; the lowest is %d (%v)", m.FullName(), m.Seed, seed, err)
		}
	}
}

// TestNamesAndStories: a mutant can be told from the others, and says why it
// is one.
func TestNamesAndStories(t *testing.T) {
	seen := map[string]bool{}
	for _, m := range zoo.All() {
		if name := m.Protocol + "/" + m.Name; seen[name] || m.Story == "" {
			t.Errorf("%s is there twice, or has no story", name)
		} else {
			seen[name] = true
		}
	}
}
