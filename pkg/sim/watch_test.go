package sim

import (
	"slices"
	"testing"
)

// TestWatchSeesItsKinds: a watcher gets the trace's events of the kinds that it
// names, whether or not they are recorded.
func TestWatchSeesItsKinds(t *testing.T) {
	run := func(record Recording, kinds ...EventKind) (seen, recorded []EventKind) {
		c := Config{Nodes: 2, Record: record, Link: Link{Loss: 0.3, Duplicate: 0.3}, Faults: []Fault{Heal(ms)}}
		w, err := New(c, eachTick(func(env Env, n int) { env.Send(1-env.ID(), number{n}) }))
		if err != nil {
			t.Fatal(err)
		}
		w.Watch(func(e Event) []Fault { seen = append(seen, e.Kind); return nil }, kinds...)
		w.Run(200 * ms)
		for _, e := range w.Trace().Events {
			recorded = append(recorded, e.Kind)
		}
		return seen, recorded
	}
	seen, all := run(Everything)
	if !slices.Equal(seen, all) {
		t.Errorf("without kinds: seen %v, recorded %v", seen, all)
	}
	for _, kind := range []EventKind{EventStart, EventSend, EventDeliver, EventDuplicate, EventDrop, EventTimer, EventFault} {
		want := slices.DeleteFunc(slices.Clone(all), func(k EventKind) bool { return k != kind })
		alone, _ := run(0, kind)
		beside, recorded := run(Everything, kind)
		if len(want) == 0 || !slices.Equal(alone, want) || !slices.Equal(beside, want) || !slices.Equal(recorded, all) {
			t.Errorf("%v: seen %d and %d of %d, recorded %d of %d", kind, len(alone), len(beside), len(want), len(recorded), len(all))
		}
	}
}
