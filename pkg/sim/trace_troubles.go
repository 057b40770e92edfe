package sim

import (
	"math"
	"slices"
	"time"
)

// Trouble is a fault and how long it lasted. It is a crash, a pause, a
// partition, a one-way cut, an omission or a slow node.
type Trouble struct {
	Fault
	Until time.Duration // when it ended, or Forever if it lasts beyond the trace
}

// Forever is a time later than any in a run.
const Forever = time.Duration(math.MaxInt64)

// Troubles returns the faults that lasted for some time. Crashes and pauses come first,
// then all others, each group in order of time. When the strength of an omission or a
// slowdown changes, or a part of a cut heals, a new Trouble begins. If the beginning of the trace
// was not kept, Troubles uses its Faults to tell which processes were down.
func (t *Trace) Troubles() []Trouble {
	var all []Trouble
	happen := func(f Fault) {
		for i := range all {
			if all[i].Until == Forever && f.ends(all[i].Fault) {
				all[i].Until = f.At
				all = append(all, f.leaves(all[i].Fault)...)
			}
		}
		if f.lasts() {
			all = append(all, Trouble{f, Forever})
		}
	}
	for _, f := range t.Faults {
		if f.stops() && t.Dropped > 0 && (len(t.Events) == 0 || f.At < t.Events[0].At) {
			happen(f)
		}
	}
	kinds := map[EventKind]FaultKind{EventCrash: FaultCrash, EventStart: FaultRestart, EventPause: FaultPause, EventResume: FaultResume}
	for _, e := range t.Events {
		if kind, known := kinds[e.Kind]; known {
			happen(Fault{When: When{e.At, e.Step}, Kind: kind, Node: e.Node})
		}
	}
	for _, f := range t.Faults {
		if !f.stops() {
			happen(f)
		}
	}
	return all
}

// stops says whether a fault stops a process or lets it go on.
func (f Fault) stops() bool {
	return f.Kind == FaultCrash || f.Kind == FaultPause || f.Kind == FaultRestart || f.Kind == FaultResume
}

// lasts says whether the fault leaves something wrong until another ends it.
func (f Fault) lasts() bool {
	switch f.Kind {
	case FaultCrash, FaultPause, FaultPartition, FaultOneWay:
		return true
	case FaultOmitSend, FaultOmitReceive:
		return f.Chance > 0
	case FaultSlow:
		return f.Factor > 1 || f.By > 0
	}
	return false
}

// ends says whether f ends what an earlier fault began.
func (f Fault) ends(earlier Fault) bool {
	isCut := earlier.Kind == FaultPartition || earlier.Kind == FaultOneWay
	switch {
	case f.Kind == FaultHeal && len(f.A) == 0:
		return isCut || earlier.Kind == FaultOmitSend || earlier.Kind == FaultOmitReceive
	case f.Kind == FaultHeal:
		return isCut && slices.ContainsFunc(earlier.A, func(a ID) bool { return len(f.stillCut(a, earlier.B)) < len(earlier.B) })
	case isCut || f.Node != earlier.Node:
		return false
	}
	return f.Kind == earlier.Kind || f.stops() && earlier.stops()
}

// stillCut returns the peers to which a heal between two groups does not connect a process.
func (f Fault) stillCut(id ID, peers Group) Group {
	spans := func(a, b ID) bool { return slices.Contains(f.A, a) && slices.Contains(f.B, b) }
	return slices.DeleteFunc(slices.Clone(peers), func(peer ID) bool { return spans(id, peer) || spans(peer, id) })
}

// leaves returns what remains of a cut that f has ended, if f heals only some of its links.
func (f Fault) leaves(cut Fault) (rest []Trouble) {
	if len(f.A) == 0 {
		return nil
	}
	for _, id := range cut.A {
		peers := f.stillCut(id, cut.B)
		if i := slices.IndexFunc(rest, func(t Trouble) bool { return slices.Equal(t.B, peers) }); i >= 0 {
			rest[i].A = append(rest[i].A, id)
		} else if len(peers) > 0 {
			rest = append(rest, Trouble{Fault{When: f.When, Kind: cut.Kind, A: Group{id}, B: peers}, Forever})
		}
	}
	return rest
}
