package simtest_test

import (
	"flag"
	"slices"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/sample"
	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/simtest"
	"github.com/faultline-go/faultline/pkg/simtest/testdata/reported"
)

var firstSeed = flag.Uint64("first-seed", 0, "the first Spec.Seed of TestReportedBugsAreFound")

// With -tags full and -v, this test prints the rates that docs/library/search.md gives.
func TestReportedBugsAreFound(t *testing.T) {
	sample.Slow(t)
	seeds, total := sample.Size(10), 0
	for _, bug := range reported.Bugs {
		found := 0
		for i := range uint64(seeds) {
			bug.Spec.Seed = *firstSeed + i
			fails, err := simtest.FindsFailure(t.Context(), bug.Spec)
			if err != nil {
				t.Fatalf("%s, seed %d: %v", bug.Name, bug.Spec.Seed, err)
			}
			if fails {
				found++
			}
		}
		t.Logf("%s is found in %d of %d calls", bug.Name, found, seeds)
		total += found
	}
	calls := seeds * len(reported.Bugs)
	if want := calls * 75 / 80; total < want {
		t.Errorf("%d of %d calls find their bug, want at least %d", total, calls, want)
	}
}

func TestTheReportedProtocolsPassWithoutTheirBugs(t *testing.T) {
	sample.Slow(t)
	for _, c := range reported.Correct {
		t.Run(c.Name, func(t *testing.T) {
			for i := range uint64(sample.Size(10)) {
				c.Spec.Seed = sample.Seed(t) + i
				expect(t, c.Spec, "")
			}
		})
	}
}

// The register's bug needs at most one crash, or a few other faults. Its crashes often interrupt an event.
func TestAFailureOfEventuallyIsShrunk(t *testing.T) {
	i := slices.IndexFunc(reported.Bugs, func(c reported.Case) bool { return c.Name == "register/tie" })
	spec := reported.Bugs[i].Spec
	for seed := range uint64(10) {
		spec.Seed = seed
		c := expect(t, spec, "the replicas differ").Schedule
		outages := 0
		for _, f := range c.Faults {
			if slices.Contains([]sim.FaultKind{sim.FaultRestart, sim.FaultPause, sim.FaultPartition, sim.FaultOneWay}, f.Kind) {
				outages++
			}
		}
		if random := c.Link.Loss + c.Link.Duplicate + c.Link.Reorder; random > 0 || outages > 3 {
			t.Errorf("seed %d: the run still has the link %+v and the faults %v", seed, c.Link, c.Faults)
		}
	}
}
