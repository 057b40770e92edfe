package explore

import (
	"cmp"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

// Strikes come soon after their triggers, so on their own they would use up a run's faults
// at its beginning. Bugs in compaction or snapshots need a fault much later.

// plainEvery is how often a run of an aimed search has faults at random times instead.
const plainEvery = 3

// moment draws a time before the calm. Half of the times are uniform. The others are uniform
// in a shorter beginning of the run, because many protocols are finished long before the calm.
func (k *striker) moment() time.Duration {
	if k.rand.Bool(0.5) {
		return k.upTo(k.calm * 9 / 10)
	}
	return k.upTo(k.calm >> (1 + k.rand.IntN(9)))
}

// scatter returns faults at random times, with at least one of each kind that the limits allow.
func (k *striker) scatter() (faults []sim.Fault) {
	type planned struct {
		Strike
		at time.Duration
	}
	var plan []planned
	add := func(limit int, kinds ...Strike) {
		if limit == 0 {
			return
		}
		for range 1 + k.rand.IntN(limit) {
			plan = append(plan, planned{kinds[k.rand.IntN(len(kinds))], 1 + k.moment()})
		}
	}
	add(k.crashes, Crash, Reboot, Crash|MidEvent)
	add(k.pauses, Pause)
	if len(k.targets) > 1 {
		add(k.cuts, Isolate, Sever)
	}
	slices.SortStableFunc(plan, func(a, b planned) int { return cmp.Compare(a.at, b.at) })
	for _, p := range plan {
		victims := k.rand.Perm(len(k.targets))
		i := slices.IndexFunc(victims, func(id int) bool { return p.Strike&crashing == 0 || !k.rules.Spares(sim.ID(id)) })
		if i >= 0 && p.at+2 < k.calm {
			faults = append(faults, k.strike(p.Strike, sim.ID(victims[i]), p.at, k.upTo(k.calm/3))...)
		}
	}
	return faults
}
