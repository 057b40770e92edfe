package sim

import (
	"slices"
	"sort"
)

// Watch calls see with each trace event as it happens, whatever Config.Record
// says; notes and Event.Local are left out. It must not change the world. The
// faults that it returns happen at their times, a nanosecond from now at the
// earliest, and Schedule holds them: that run needs no watcher.
func (w *World) Watch(see func(Event) []Fault) { w.recorder.watch = see }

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
