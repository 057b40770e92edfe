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
	// Cuts may overlap, so healing one can restore some links of another.
	links   [][2]sim.ID   // those that are still cut
	thinned time.Duration // when the first link was restored, if that was before the end
}

// outages returns those among the faults of a trace.
func outages(faults []sim.Fault) (list []outage) {
	for _, f := range faults {
		repeated := false
		for i, o := range list {
			if o.until == 0 && list[i].undo(f) {
				list[i].until = max(f.At, 1)
			}
			repeated = repeated || o.until == 0 && !cuts(f) && o.Kind == f.Kind && o.Node == f.Node
		}
		if !repeated && (f.Kind == sim.FaultCrash || f.Kind == sim.FaultPause || cuts(f)) {
			list = append(list, outage{Fault: f, links: linksOf(f)})
		}
	}
	return list
}

func cuts(f sim.Fault) bool { return f.Kind == sim.FaultPartition || f.Kind == sim.FaultOneWay }

// undo applies a later fault, and reports whether that ends the outage.
func (o *outage) undo(f sim.Fault) bool {
	switch {
	case f.Kind == sim.FaultRestart:
		return o.Kind == sim.FaultCrash && o.Node == f.Node
	case f.Kind == sim.FaultResume, f.Kind == sim.FaultCrash:
		return o.Kind == sim.FaultPause && o.Node == f.Node && f.Effects == 0
	case f.Kind != sim.FaultHeal || !cuts(o.Fault):
		return false
	}
	before := len(o.links)
	spans := func(a, b sim.ID) bool { return slices.Contains(f.A, a) && slices.Contains(f.B, b) }
	o.links = slices.DeleteFunc(o.links, func(l [2]sim.ID) bool { return len(f.A) == 0 || spans(l[0], l[1]) || spans(l[1], l[0]) })
	if len(o.links) > 0 && len(o.links) < before && o.thinned == 0 {
		o.thinned = max(f.At, 1)
	}
	return len(o.links) == 0
}

// linksOf returns the links between a fault's groups.
func linksOf(f sim.Fault) (links [][2]sim.ID) {
	for _, a := range f.A {
		for _, b := range f.B {
			links = append(links, [2]sim.ID{a, b})
		}
	}
	return links
}

func countFaults(faults []sim.Fault, kinds ...sim.FaultKind) (n int) {
	for _, f := range faults {
		if slices.Contains(kinds, f.Kind) {
			n++
		}
	}
	return n
}
