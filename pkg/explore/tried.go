package explore

import (
	"fmt"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/sim"
)

// The kinds of faults that a search counts, in the order in which it prints them.
const (
	crashFaults     = "crashes"
	pauseFaults     = "pauses"
	partitionFaults = "partitions"
	lossFaults      = "lost messages"
	duplicateFaults = "duplicated messages"
	reorderFaults   = "reordered messages"
)

var faultKinds = []string{crashFaults, pauseFaults, partitionFaults, lossFaults, duplicateFaults, reorderFaults}

// count adds the faults of a finished run. A kind that the run has asked for gets an entry,
// even if it has not happened.
func (r *Reached) count(s *System, c *sim.Config, w *sim.World, pauses int) {
	add := func(kind string, requested bool, n int) {
		if requested || n > 0 {
			r.Faults[kind] += n
		}
	}
	partitions := func(faults []sim.Fault) int { return countKinds(faults, sim.FaultPartition, sim.FaultOneWay) }
	stats, cuts := w.Stats(), 0
	if stats.Cut > 0 { // a partition that drops no message tests nothing
		cuts = partitions(w.Trace().Faults)
	}
	add(crashFaults, s.Crashes+countKinds(c.Faults, sim.FaultCrash) > 0, int(stats.Crashes))
	add(pauseFaults, s.Pauses+countKinds(c.Faults, sim.FaultPause) > 0, pauses)
	add(partitionFaults, s.Cuts+partitions(c.Faults) > 0, cuts)
	add(lossFaults, c.Link.Loss > 0, int(stats.Lost))
	add(duplicateFaults, c.Link.Duplicate > 0, int(stats.Duplicated))
	add(reorderFaults, c.Link.Reorder > 0, int(stats.Reordered))
}

func countKinds(faults []sim.Fault, kinds ...sim.FaultKind) (n int) {
	for _, f := range faults {
		if slices.Contains(kinds, f.Kind) {
			n++
		}
	}
	return n
}

// describeFaults returns a line with the faults that happened, and one with those that did not.
func (r Reached) describeFaults() (text string) {
	var counts, missing []string
	for _, kind := range faultKinds {
		if n, requested := r.Faults[kind]; n > 0 {
			counts = append(counts, fmt.Sprintf("%s %d", kind, n))
		} else if requested {
			missing = append(missing, kind)
		}
	}
	if counts != nil {
		text += "\nfaults: " + strings.Join(counts, ", ")
	}
	if missing != nil {
		text += "\nrequested, but in no run: " + strings.Join(missing, ", ")
	}
	return text
}

// unused returns a line for each setting of the System that has no effect with these Options.
func (s *System) unused(o Options) (text string) {
	add := func(applies bool, setting string) {
		if applies {
			text += "\nno effect: " + setting
		}
	}
	limits := s.Crashes + s.Pauses + s.Cuts
	add(len(s.Tactics) > 0 && !o.Aim, "System.Tactics, without Options.Aim")
	add(len(s.Tactics) > 0 && o.Aim && limits == 0, "System.Tactics, without Crashes, Pauses or Cuts")
	add(s.Tactic == nil && s.Most > 0 && s.Crashes == 0, "System.Most, without Crashes")
	return text
}
