package simtest

import (
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

// outage is a crash, a pause or a partition, with its end.
type outage struct {
	sim.Fault
	until time.Duration // zero if it lasts to the end of the run
}

// outages returns those among the faults of a trace.
func outages(faults []sim.Fault) (list []outage) {
	for _, f := range faults {
		repeated := false
		for i, o := range list {
			if o.until == 0 && ends(f, o.Fault) {
				list[i].until = max(f.At, 1)
			}
			repeated = repeated || o.until == 0 && !cuts(f) && o.Kind == f.Kind && o.Node == f.Node
		}
		if !repeated && (f.Kind == sim.FaultCrash || f.Kind == sim.FaultPause || cuts(f)) {
			list = append(list, outage{Fault: f})
		}
	}
	return list
}

func cuts(f sim.Fault) bool { return f.Kind == sim.FaultPartition || f.Kind == sim.FaultOneWay }

// ends reports whether a fault undoes an earlier one.
func ends(f, earlier sim.Fault) bool {
	switch f.Kind {
	case sim.FaultRestart:
		return earlier.Kind == sim.FaultCrash && earlier.Node == f.Node
	case sim.FaultResume, sim.FaultCrash:
		return earlier.Kind == sim.FaultPause && earlier.Node == f.Node && f.Effects == 0
	case sim.FaultHeal:
		covers := within(earlier.A, f.A) && within(earlier.B, f.B) || within(earlier.A, f.B) && within(earlier.B, f.A)
		return cuts(earlier) && (len(f.A) == 0 || covers)
	}
	return false
}

func within(part, whole sim.Group) bool {
	return !slices.ContainsFunc(part, func(id sim.ID) bool { return !slices.Contains(whole, id) })
}

func countFaults(faults []sim.Fault, kinds ...sim.FaultKind) (n int) {
	for _, f := range faults {
		if slices.Contains(kinds, f.Kind) {
			n++
		}
	}
	return n
}
