package simtest

import (
	"testing"

	"github.com/faultline-go/faultline/pkg/sim"
)

func TestHealingOneCutRestoresLinksOfAnother(t *testing.T) {
	heal := func(f sim.Fault) sim.Fault {
		f.Kind = sim.FaultHeal
		return f
	}
	faults := []sim.Fault{
		sim.Partition(1, sim.Group{0, 1}, sim.Group{2, 3}),
		heal(sim.Partition(2, sim.Group{0}, sim.Group{1})),
		heal(sim.Partition(3, sim.Group{0, 3}, sim.Group{1, 2})),
		heal(sim.Partition(4, sim.Group{0, 2}, sim.Group{1, 3})),
	}
	for i, want := range []outage{{}, {}, {thinned: 3}, {thinned: 3, until: 4}} {
		if got := outages(faults[:i+1])[0]; got.thinned != want.thinned || got.until != want.until {
			t.Errorf("after %d faults, links are restored from %v, and all by %v", i+1, got.thinned, got.until)
		}
	}
}
