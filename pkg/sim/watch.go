package sim

import (
	"slices"
	"sort"
)

// Watch calls see with each trace event as it happens, whatever Config.Record
// says; notes and Event.Local are left out. It must not change the world. The
// faults that it returns happen at their times, a nanosecond from now at the
// earliest, and Schedule holds them: that run needs no watcher.
// If kinds are given, it sees only those, which is faster.
func (w *World) Watch(see func(Event) []Fault, kinds ...EventKind) {
	r := &w.recorder
	r.watch, r.watched = see, 0
	for kind := range EventKind(len(eventNames)) {
		if see != nil && kind != EventNote && (len(kinds) == 0 || slices.Contains(kinds, kind)) {
			r.watched |= 1 << kind
		}
	}
}

func (r *recorder) watches(kind EventKind) bool { return r.watched>>kind&1 != 0 }

// show hands an event to the watcher, and plans the faults that it asks for.
func (w *World) show(e Event) {
	e.Step, e.At = w.steps, w.Now()
	for _, f := range w.recorder.watch(e) {
		f.When = When{At: max(f.At, e.At+1)}
		if err := first(w.config.validateFault(f), w.config.Timing.allows(f, f.At)); err != nil {
			w.fail("a fault from Watch: %w", err)
			return
		}
		timed := w.faults.timed
		w.faults.timed = slices.Insert(timed, sort.Search(len(timed), func(i int) bool { return timed[i].At > f.At }), f)
		w.replan()
	}
}
