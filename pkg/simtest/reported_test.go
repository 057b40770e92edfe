package simtest_test

import (
	"flag"
	"slices"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/simtest"
	"github.com/faultline-go/faultline/pkg/simtest/testdata/field"
	"github.com/faultline-go/faultline/pkg/simtest/testdata/reported"
)

var firstSeed = flag.Uint64("first-seed", 0, "the first Spec.Seed of TestReportedBugsAreFound")

// With -tags full and -v, this test prints the rates that docs/library/search.md gives.
func TestReportedBugsAreFound(t *testing.T) {
	sample.Slow(t)
	t.Run("reported", func(t *testing.T) { expectRate(t, reported.Bugs, 75, 80) })
	t.Run("field", func(t *testing.T) { expectRate(t, field.Bugs, 65, 70) })
}

// expectRate searches for each bug with several seeds. At least want in every outOf calls must find it.
func expectRate(t *testing.T, bugs []reported.Case, want, outOf int) {
	seeds, total := sample.Size(10), 0
	for _, bug := range bugs {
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
	calls := seeds * len(bugs)
	if least := calls * want / outOf; total < least {
		t.Errorf("%d of %d calls find their bug, want at least %d", total, calls, least)
	}
}

// A staged run shows that this bug is real, whatever the search finds. The run has two partitions
// and two crashes, which the benchmark's Spec allows.
func TestAnUnsavedLockForksTheChain(t *testing.T) {
	for bug, wantFork := range map[string]bool{"": false, "lock-not-saved": true} {
		const outsider = 3
		w, err := sim.New(sim.Config{
			Nodes: 4, Seed: 1, Link: sim.Link{Latency: sim.Exponential(5 * time.Millisecond)},
			Faults: []sim.Fault{sim.Partition(0, sim.Group{outsider}, sim.Group{0, 1, 2})},
		}, func(sim.ID) sim.Node { return &field.Validator{Bug: bug} })
		if err != nil {
			t.Fatal(err)
		}
		w.RunUntil(func(w *sim.World) bool { return len(w.Outputs()) > 0 })
		first, now := w.Outputs()[0].Node, w.Now()
		rest := slices.DeleteFunc(sim.Group{0, 1, 2, outsider}, func(id sim.ID) bool { return id == first })
		w.Apply(sim.Heal(now))
		w.Apply(sim.Partition(now, sim.Group{first}, rest))
		for _, id := range rest[:2] {
			w.Apply(sim.Crash(now, id))
			w.Apply(sim.Restart(now, id))
		}
		w.Run(2 * time.Second)
		a, b := w.Node(first).(*field.Validator).Chain, w.Node(outsider).(*field.Validator).Chain
		if forked := len(b) > 0 && a[0] != b[0]; forked != wantFork {
			t.Errorf("with the bug %q, node %d has the chain %v and node %d has %v", bug, first, a, outsider, b)
		}
	}
}

func TestTheReportedProtocolsPassWithoutTheirBugs(t *testing.T) {
	sample.Slow(t)
	for _, c := range slices.Concat(reported.Correct, field.Correct) {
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
