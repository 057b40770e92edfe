package cluster

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster/prints"
	"github.com/faultline-go/faultline/pkg/sim"
)

const (
	defaultKept = 1500 // events of a recording that is stored
	// Without a duration, a run is recorded for aheadEvents events or aheadSpan beyond
	// the reader's position, whichever ends first, but for at least fewEvents events.
	aheadEvents = 400
	aheadSpan   = 10 * time.Second
	fewEvents   = 60
	// The reader waits for the answer to a move, so that ends sooner: after moveDelays typical
	// message delays, which play for about a minute, but not before moveEvents events.
	moveDelays = 100
	moveEvents = 150
	// maxSkipped bounds the events before the part that is kept, so that the trace fits its ring.
	maxSkipped = 200_000
	// maxTime keeps times within the integers that JavaScript represents exactly.
	maxTime = 100 * 24 * time.Hour
)

// Record runs the Spec's Config and records it for a viewer that offers no moves.
// It keeps the last MaxEvents events. The Config is run twice, first to count them.
// A node's panic or misuse of its Env is not an error: it becomes the Failure.
func Record(spec Spec) (*Recording, error) {
	until := spec.Duration
	if until == 0 && spec.Failure != nil {
		until = max(spec.Failure.At, 1)
	}
	r := &recorder{spec: &spec, config: spec.Config, until: until, anchor: spec.At, limit: min(cmp.Or(spec.MaxEvents, defaultKept), maxEvents), draws: 240}
	if until > 0 {
		if err := r.placeWindow(); err != nil {
			return nil, err
		}
	}
	if err := r.run(); err != nil {
		return nil, err
	}
	r.More, r.Paused = false, true
	r.endStory()
	if p := r.Pictures; p != nil && len(p.SVGs) == 0 && p.Error == "" {
		r.Pictures = nil // the panel would always be empty
	}
	return r.Recording, nil
}

// placeWindow decides how many events to skip, so that those before the failure, or
// before the end, are kept. It raises the limit if the story begins earlier.
func (r *recorder) placeWindow() error {
	if err := checkSize(r.config.Nodes + r.config.Clients); err != nil {
		return err
	}
	if r.spec.Prints {
		if capture, err := prints.Start(); err == nil {
			defer capture.Stop()
		}
	}
	c := r.config
	c.Record, c.Budget.Time = 0, r.until
	w, err := sim.New(c, r.spec.NewNode)
	if err != nil {
		return err
	}
	steps, wanted := 0, 0 // wanted counts the steps that must not be cut off at the end
	untold := 0           // steps before the story begins
	w.RunUntil(func(w *sim.World) bool {
		if !r.spec.storyHasBegun(w.Steps()) {
			untold = steps
		}
		if f := r.spec.Failure; f == nil || w.Now() <= f.At {
			wanted = steps
		}
		steps++
		return steps > maxSkipped
	})
	if wanted < maxSkipped {
		end := min(wanted+r.limit/10, steps) + 2
		r.limit = min(max(r.limit, end-untold), mostWidening*r.limit, maxEvents)
		r.skipped = max(end-r.limit, 0)
	}
	return nil
}

// FromTrace makes a recording of a trace. It has no fields, disks or timers. Of the
// Spec, it uses what does not depend on a world; the Config may give the Graph and the Timing.
func FromTrace(t *sim.Trace, spec Spec) (*Recording, error) { return fromTrace(t, spec, false) }

// fromTrace keeps the last events if toEnd is set, and otherwise those up to the Failure.
func fromTrace(t *sim.Trace, spec Spec, toEnd bool) (*Recording, error) {
	if t == nil || len(t.Events) == 0 {
		return nil, errors.New("the trace has no events: set Record: sim.Everything in the world's Config")
	}
	if err := checkSize(len(t.Names)); err != nil {
		return nil, err
	}
	var starts []int // of the frames, in t.Events
	wanted := 0
	for i, e := range t.Events {
		if i == 0 || startsFrame(e, &t.Events[i-1]) {
			if starts = append(starts, i); toEnd || spec.Failure == nil || e.At <= spec.Failure.At {
				wanted = len(starts)
			}
		}
	}
	limit := min(cmp.Or(spec.MaxEvents, defaultKept), maxEvents)
	end := min(max(wanted+limit/10, limit), len(starts))
	skipped := max(end-limit, 0)
	starts = append(starts, len(t.Events))

	b := newBuilder(&spec, t.Names, t.Servers)
	if skipped > 0 {
		b.skip(skipped)
	}
	for n := range end {
		if n == skipped {
			b.resume()
		}
		b.open(t.Events[starts[n]])
		for _, e := range t.Events[starts[n]:starts[n+1]] {
			b.add(e)
		}
	}
	b.Traced, b.Paused, b.End = true, true, b.frame().At
	if later := len(starts) - 1 - end; later > 0 {
		b.Notes = append(b.Notes, fmt.Sprintf("%d later events are left out.", later))
	}
	b.finish(slices.DeleteFunc(slices.Clone(t.Faults), func(f sim.Fault) bool { return f.At > b.End }), 0)
	return b.Recording, nil
}

// finish completes a recording whose frames and flights are all there.
func (b *builder) finish(faults []sim.Fault, typical time.Duration) {
	if b.last() < 0 {
		b.open(sim.Event{Kind: sim.EventFault, Node: sim.Outside, Text: "Nothing happens"})
	}
	if t := b.spec.Config.Timing; t.Model == sim.PartiallySynchronous {
		b.GST = t.GST
	}
	b.Rows = b.outline.Rows
	b.markCuts(faults)
	b.rewordProcessFaults(faults)
	b.styleKinds()
	b.layOutStage()
	b.layOutTime(typical)
	b.OpenAt = min(b.spec.At, b.End)
	if f := b.spec.Failure; f != nil && b.Failure == nil {
		b.Failure = &Failure{At: f.At, Process: f.Process, Text: f.Text, Stated: f.Stated, Frame: b.frameOf(f)}
	}
	b.Open = b.frameAt(b.OpenAt)
	if f := b.Failure; f != nil && (b.spec.Failure != nil || b.spec.At == 0) {
		b.Open, b.OpenAt, b.Paused = f.Frame, b.Frames[f.Frame].At, true
	}
}

// frameAt returns the last frame that is not later than a time, or else the first.
func (b *builder) frameAt(t time.Duration) int {
	after, _ := slices.BinarySearchFunc(b.Frames, t+1, func(f Frame, t time.Duration) int { return cmp.Compare(f.At, t) })
	return max(after-1, 0)
}

// frameOf returns the frame of a failure: among those at its time, the last of its process.
func (b *builder) frameOf(f *Failure) int {
	last := b.frameAt(f.At)
	for i := last; i >= 0 && b.Frames[i].At == f.At; i-- {
		if b.Frames[i].Process == f.Process {
			return i
		}
	}
	return last
}
