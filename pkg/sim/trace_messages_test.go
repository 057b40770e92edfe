package sim

import (
	"slices"
	"testing"
	"time"
)

// crowdedConfig is richConfig with what it has not: flipped bits, omissions
// and a slow node.
func crowdedConfig(seed uint64) Config {
	c := richConfig(seed)
	c.Link.Corrupt = 0.1
	c.Faults = append(c.Faults, OmitSend(20*ms, 3, 0.5), OmitReceive(25*ms, 2, 0.3), SlowDown(50*ms, 0, 3, ms), SlowDown(90*ms, 0, 1, 0))
	return c
}

// TestMessagesAgainstStats: the copies in the trace, and what became of them,
// are as many as the world counted.
func TestMessagesAgainstStats(t *testing.T) {
	for seed := range uint64(20) {
		w := newWorld(t, crowdedConfig(seed), richNode)
		w.Run(time.Second)
		trace, stats := w.Trace(), w.Stats()
		var got Stats
		for _, m := range trace.Messages() {
			if m.Send < 0 || trace.Events[m.Send].Kind != EventSend || trace.Events[m.Send].Message != m.MessageName {
				t.Fatalf("seed %d: %+v has no sending", seed, m)
			}
			switch {
			case m.Copy > 1:
				got.Duplicated++
			case m.From != Outside:
				got.Sent++
				if m.Corrupt >= 0 {
					got.Corrupted++
				}
			}
			if m.End < 0 {
				continue
			}
			switch e := trace.Events[m.End]; {
			case e.Message != m.MessageName || e.Copy != m.Copy:
				t.Fatalf("seed %d: %+v ends with %s", seed, m, trace.Line(e))
			case e.Kind == EventDeliver:
				got.Delivered++
			case e.Text == DropLost:
				got.Lost++
			case e.Text == DropCut:
				got.Cut++
			case e.Text == DropDown || e.Text == DropHeld:
				got.Down++
			case e.Text == DropDamaged:
				got.Damaged++
			case e.Text == DropUnsent || e.Text == DropUnheard:
				got.Omitted++
			}
		}
		got.Events, got.Reordered, got.Crashes, got.LostSyncs = stats.Events, stats.Reordered, stats.Crashes, stats.LostSyncs
		if got != stats || got.Duplicated*got.Lost*got.Cut*got.Down*got.Corrupted*got.Omitted == 0 {
			t.Errorf("seed %d: the trace tells %+v, the world %+v", seed, got, stats)
		}
	}
}

// TestTroublesExplainLosses: a message is lost at a cut, a crashed process or
// an omission just while there is one, and no process that is down or paused
// receives anything.
func TestTroublesExplainLosses(t *testing.T) {
	explains := map[string][]FaultKind{
		DropCut: {FaultPartition, FaultOneWay}, DropDown: {FaultCrash}, DropUnsent: {FaultOmitSend}, DropUnheard: {FaultOmitReceive},
	}
	explained := map[string]int{}
	for seed := range uint64(20) {
		w := newWorld(t, crowdedConfig(seed), richNode)
		w.Run(time.Second)
		trace := w.Trace()
		troubles := trace.Troubles()
		for _, e := range trace.Events {
			in := func(kinds []FaultKind, id ID) bool {
				return slices.ContainsFunc(troubles, func(f Trouble) bool {
					return slices.Contains(kinds, f.Kind) && f.At <= e.At && e.At <= f.Until && (f.Node == id || len(f.A) > 0)
				})
			}
			suspect := e.Peer
			if e.Text == DropUnsent {
				suspect = e.Node
			}
			if kinds := explains[e.Text]; e.Kind == EventDrop && kinds != nil {
				explained[e.Text]++
				if !in(kinds, suspect) {
					t.Fatalf("seed %d: nothing explains %s\nin %v", seed, trace.Line(e), troubles)
				}
			}
			for _, f := range troubles {
				if e.Kind == EventDeliver && f.stops() && f.Node == e.Node && f.At < e.At && e.At < f.Until {
					t.Fatalf("seed %d: during %v until %v: %s", seed, f, f.Until, trace.Line(e))
				}
			}
		}
	}
	if len(explained) != len(explains) {
		t.Errorf("only %v occurred", explained)
	}
}

func TestTroublesBeginAndEnd(t *testing.T) {
	a, b, c := Group{0}, Group{1}, Group{0, 1, 2}
	trace := Trace{Faults: []Fault{
		Partition(1*ms, a, b), OneWay(2*ms, b, Group{2}), OmitSend(3*ms, 0, 0.5), HealBetween(4*ms, b, a), OmitSend(5*ms, 0, 0.2),
		SlowDown(6*ms, 1, 2, 0), Heal(7 * ms), Partition(8*ms, c, Group{3}), HealBetween(9*ms, a, Group{3}), Crash(10*ms, 1),
	}, Events: []Event{{At: 10 * ms, Kind: EventPause, Node: 1}, {At: 11 * ms, Kind: EventCrash, Node: 1}, {At: 12 * ms, Kind: EventStart, Node: 1}}}
	type span struct {
		kind     FaultKind
		from, to time.Duration
	}
	want := []span{
		{FaultPause, 10 * ms, 11 * ms}, {FaultCrash, 11 * ms, 12 * ms}, {FaultPartition, 1 * ms, 4 * ms}, {FaultOneWay, 2 * ms, 7 * ms},
		{FaultOmitSend, 3 * ms, 5 * ms}, {FaultOmitSend, 5 * ms, 7 * ms}, {FaultSlow, 6 * ms, Forever}, {FaultPartition, 8 * ms, 9 * ms},
		{FaultPartition, 9 * ms, Forever},
	}
	var got []span
	for _, f := range trace.Troubles() {
		got = append(got, span{f.Kind, f.At, f.Until})
	}
	if !slices.Equal(got, want) {
		t.Errorf("got  %v\nwant %v", got, want)
	}
}

func TestTroublesHaveTheLinksThatAreCut(t *testing.T) {
	for seed := range uint64(200) {
		r := NewRand(seed)
		var trace Trace
		var want, got [5][5]bool
		for at := range time.Duration(6) {
			var sides [3]Group
			for id := range ID(5) {
				side := r.IntN(3)
				sides[side] = append(sides[side], id)
			}
			if len(sides[0]) == 0 {
				continue
			}
			f := []Fault{Partition(at, sides[0], sides[1]), HealBetween(at, sides[0], sides[1])}[r.IntN(2)]
			trace.Faults = append(trace.Faults, f)
			setLinks(&want, f)
		}
		for _, f := range trace.Troubles() {
			if f.Until == Forever {
				setLinks(&got, f.Fault)
			}
		}
		if got != want {
			t.Fatalf("after %v, the troubles are %v", trace.Faults, trace.Troubles())
		}
	}
}

func setLinks(cut *[5][5]bool, f Fault) {
	for _, a := range f.A {
		for _, b := range f.B {
			cut[min(a, b)][max(a, b)] = f.Kind == FaultPartition
		}
	}
}

// TestTroublesBeforeTheTrace: a process that crashed before the first event
// that was kept is down until it restarts.
func TestTroublesBeforeTheTrace(t *testing.T) {
	w := newWorld(t, Config{Nodes: 2, Record: 5, Faults: []Fault{Crash(5*ms, 1), Restart(50*ms, 1)}}, ticking)
	w.Run(50 * ms)
	trace := w.Trace()
	if first := trace.Events[0].At; first <= 5*ms {
		t.Fatalf("the trace begins at %v, with the crash", first)
	}
	if got := trace.Troubles(); len(got) != 1 || got[0].Kind != FaultCrash || got[0].Node != 1 || got[0].At != 5*ms || got[0].Until != 50*ms {
		t.Errorf("troubles %v", got)
	}
}
