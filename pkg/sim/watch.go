package sim

import (
	"slices"
)

// Watch calls see for each trace event as it happens, regardless of Config.Record. Notes
// and Event.Local are omitted. If kinds are given, only events of those kinds are passed,
// which is faster.
//
// see must not change the world, but it may return faults. They are applied at their
// scheduled times, at the earliest one nanosecond later. Schedule records them, so a
// replay needs no watcher.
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
		w.planFault(f)
	}
}
