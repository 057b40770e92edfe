package cluster

import (
	"cmp"
	"encoding/json"
	"fmt"
	"math"
	"reflect"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster/prints"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Follower records a world that somebody else runs, such as the check of an exercise.
type Follower struct {
	recorder
	first, end int  // the events that are kept
	later      int  // frames after them
	endsEarly  bool // they end before the failure
	printed    prints.Printed
}

// Follow starts to record a world that has not begun. The world must repeat the run
// in the trace, which decides what is kept: the Spec's MaxEvents events, most of them
// before its Failure. If halts is set, nothing after the failure is kept.
func Follow(w *sim.World, t *sim.Trace, spec Spec, halts bool) (*Follower, error) {
	if err := checkSize(len(t.Names)); err != nil {
		return nil, err
	}
	f := &Follower{recorder: recorder{spec: &spec, world: w, builder: newBuilder(&spec, t.Names, t.Servers), watched: make([]watched, len(t.Names))}}
	var starts []int      // of the frames, in t.Events
	wanted, cause := 0, 0 // frames up to the failure, and up to its cause
	for i, e := range t.Events {
		if i == 0 || startsFrame(e, &t.Events[i-1]) {
			if starts = append(starts, i); e.At <= spec.Failure.At {
				wanted = len(starts)
				if spec.Cause.mayBe(e) {
					cause = wanted
				}
			}
		}
	}
	limit := cmp.Or(spec.MaxEvents, defaultKept)
	end := min(wanted+limit/10, len(starts))
	if cause > 0 && cause <= end-limit { // there is no room for both, so only the cause is kept
		end, f.endsEarly = cause+limit/2, true
		f.Notes = append(f.Notes, fmt.Sprintf("The check fails much later, at %v.", spec.Failure.At.Round(time.Millisecond)))
		spec.Failure = new(*spec.Failure)
		spec.Failure.At = t.Events[starts[cause-1]].At
	}
	if f.later = len(starts) - end; halts {
		end, f.later = wanted, 0
	}
	starts = append(starts, len(t.Events))
	skipped := max(end-limit, 0)
	if f.first, f.end = starts[skipped], starts[end]; skipped > 0 {
		f.skip(skipped)
		f.skipped = math.MaxInt
	}
	f.startLog()
	f.track(f.first == 0)
	if spec.Prints {
		f.capture, _ = prints.Start() // without a pipe, prints go where they always go
	}
	return f, nil
}

// Step records what has happened since the previous call. Call it after each event.
func (f *Follower) Step() {
	if f.events >= f.end {
		return
	}
	var events []sim.Event
	var indices []int
	for _, e := range f.world.EventsFrom(f.events) {
		if f.events++; !isCue(e) {
			events, indices = append(events, e), append(indices, f.events-1)
		}
	}
	if f.events >= f.first {
		f.skipped = 0
	}
	if len(events) > 0 {
		f.take(events, indices)
	}
	f.track(f.events >= f.first && f.events < f.end)
}

// Stop ends the recording and the capture of prints. It may be called more than once.
func (f *Follower) Stop() {
	f.track(false)
	if f.end = 0; f.capture != nil {
		f.printed, f.capture = f.capture.Stop(), nil
	}
}

// Finish returns the recording. The processes for which scripted holds only say
// what a check has written for them, and their events are worded accordingly.
func (f *Follower) Finish(scripted func(sim.ID) bool) *Recording {
	f.Stop()
	f.addPrints(f.printed)
	f.Timers = slices.DeleteFunc(f.Timers, func(t Timer) bool { return scripted(t.Process) })
	for i := len(f.Flights) - 1; i >= 0; i-- {
		m := f.Flights[i]
		if frame := &f.Frames[m.First]; frame.Process == m.From && scripted(m.From) && (frame.Kind == "timer" || frame.Kind == "send") {
			frame.Text = f.text(fmt.Sprintf("%s follows the check's script and sends %s to %s", f.name(m.From), f.kinds[m.Kind], f.name(m.To)))
		}
	}
	for id := range f.Processes {
		if f.Processes[id].Scripted = scripted(sim.ID(id)); f.Processes[id].Scripted && f.last() >= 0 {
			f.Frames[0].States = append(f.Frames[0].States, State{Process: sim.ID(id), Status: new(f.text("scripted"))})
		}
	}
	if f.End = f.spec.Failure.At; f.last() >= 0 {
		f.End = max(f.End, f.frame().At)
	}
	if f.later > 0 {
		f.Notes = append(f.Notes, fmt.Sprintf("%d later events are left out.", f.later))
	}
	faults := f.world.Trace().Faults
	f.finish(faults[:seenFaults(faults, len(f.network))], 0)
	f.markCalls()
	if f.spec.Cause != nil {
		f.openAtCause(f.spec.Cause)
	}
	return f.Recording
}

// seenFaults returns the length of the prefix that holds n faults of the network.
func seenFaults(faults []sim.Fault, n int) int {
	for i, f := range faults {
		if ofNetwork(f) {
			if n--; n < 0 {
				return i
			}
		}
	}
	return len(faults)
}

// WithoutCues returns the events without the requests by which a check tells a
// scripted process what to send. Readers only need to see what it sends.
func WithoutCues(events []sim.Event) []sim.Event {
	return slices.DeleteFunc(slices.Clone(events), isCue)
}

func isCue(e sim.Event) bool {
	return e.Value != nil && reflect.TypeOf(e.Value).String() == "play.Cue"
}

// Data returns the recording as the content of an output of the type live.ClusterMIME.
func (r *Recording) Data() string {
	encoded, _ := json.Marshal(map[string]any{"recording": r}) // plain data, which always encodes
	return string(encoded)
}
