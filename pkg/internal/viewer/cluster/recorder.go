package cluster

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/text/show"
	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster/move"
	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster/prints"
	"github.com/faultline-go/faultline/pkg/internal/viewer/lines"
	"github.com/faultline-go/faultline/pkg/sim"
)

// recorder runs a world and observes it after every step.
type recorder struct {
	*builder
	coder
	spec    *Spec
	config  sim.Config
	moves   []move.Move   // which the config already includes
	until   time.Duration // zero: see aheadEvents
	anchor  time.Duration // the reader's position
	limit   int           // of frames
	skipped int           // steps before the first frame
	typical time.Duration // delay of a message; zero: that of the recorded messages

	// The author's picture is drawn at most draws times, from the frame drawFrom on, or
	// from the time drawAt on if that is later.
	draws, drawFrom int
	drawAt          time.Duration
	onlyPictures    bool
	onlyGoal        bool
	isScene         bool
	answersMove     bool     // see Question.Moved
	interactive     bool     // the reader can make moves, so the goal and the clients are followed
	knownKinds      []string // see Question.Kinds

	director   director
	world      *sim.World
	watched    []watched
	verdicts   []Verdict
	goalFailed bool // Spec.Reached has panicked
	capture    *prints.Capture
	steps      int
	begun      uint64 // World.Steps after the previous step
	events     int    // that have been read
	previous   sim.Event
	moved      int            // moves that have their frame
	pictureKey map[string]int // indices of Pictures.SVGs
}

func (r *recorder) run() error {
	if err := checkSize(r.config.Nodes + r.config.Clients); err != nil {
		return err
	}
	if r.until < 0 || r.until > maxTime {
		return fmt.Errorf("the duration is %v: a cluster shows up to 100 days", r.until)
	}
	if r.spec.Prints {
		r.capture, _ = prints.Start() // without a pipe, prints go where they always go
	}
	stop, err := r.simulate()
	var printed prints.Printed
	if r.capture != nil {
		printed = r.capture.Stop()
	}
	if err != nil {
		return err
	}
	r.addPrints(printed)
	r.conclude(stop)
	r.markMessageMoves()
	r.holdUndelivered()
	r.finish(r.world.Trace().Faults, r.typical)
	r.markCalls()
	return nil
}

func (r *recorder) addPrints(printed prints.Printed) {
	for i := range r.Frames {
		if text := strings.TrimRight(printed[i], "\n"); text != "" {
			r.Frames[i].Effects = append(r.Frames[i].Effects, Effect{Kind: "print", Text: r.text(text)})
		}
	}
}

func (r *recorder) simulate() (sim.Stop, error) {
	c := r.config
	c.Record, c.Budget.Time = sim.Everything, cmp.Or(r.until, maxTime)
	if bound := r.config.Budget.Time; bound > 0 {
		c.Budget.Time = min(c.Budget.Time, bound)
	}
	w, err := sim.New(c, r.spec.NewNode)
	if err != nil {
		return sim.Stop{}, err
	}
	r.world, r.builder = w, newBuilder(r.spec, w.Trace().Names, c.Nodes)
	r.kinds = slices.Clone(r.knownKinds)
	r.Story, r.Details = slices.Clone(r.spec.Story), r.spec.Details
	r.watched = make([]watched, len(r.Processes))
	if r.skipped > 0 {
		r.skip(r.skipped)
	}
	if !r.onlyPictures && !r.isScene {
		r.startLog()
		r.track(r.skipped <= 1)
	}
	first := true // the condition is also asked before the first step
	stop := w.RunUntil(func(*sim.World) bool {
		if !first {
			r.step()
		}
		first = false
		return r.enough()
	})
	if stop.Why == sim.Failed {
		r.step()
	}
	return stop, nil
}

func (r *recorder) enough() bool {
	n, now := len(r.Frames), r.world.Now()
	switch {
	case n >= r.limit || len(r.Flights) >= 2*maxEvents && !r.skipping || r.events > int(sim.Everything)*3/4:
		return true
	case r.onlyPictures && r.draws == 0, r.director.stops, r.hasReachedFailure():
		return true
	}
	if r.until > 0 || now <= r.anchor {
		return false
	}
	ahead := n - r.frameAt(r.anchor)
	if ahead >= aheadEvents || ahead >= fewEvents && now >= r.anchor+aheadSpan {
		return true
	}
	r.Short = r.answersMove && ahead >= moveEvents && (now-r.anchor)/moveDelays >= r.typical
	return r.Short
}

// hasReachedFailure reports whether the last event of the Spec's Failure has been recorded.
func (r *recorder) hasReachedFailure() bool {
	f := r.spec.Failure
	return f != nil && f.Event > 0 && r.events >= f.Event
}

// step records what the world's latest step has done.
func (r *recorder) step() {
	events := r.world.EventsFrom(r.events)
	indices := make([]int, len(events))
	for i := range events {
		indices[i] = r.events + i
	}
	r.events += len(events)
	r.take(events, indices)
	r.track(r.steps+1 >= r.skipped)
}

// take records the events of a step, which have these indices in the trace.
func (r *recorder) take(events []sim.Event, indices []int) {
	w := r.world
	r.addMoves(w.Now(), w.Steps(), w.Steps() == r.begun)
	r.begun = w.Steps()
	for i, e := range events {
		ownFault := i == 0 && isFault(e) && r.last() >= 0 && r.frame().Move > 0 && r.frame().At == e.At
		if (r.last() < 0 || startsFrame(e, &r.previous) || r.tellsClockFault(e, indices[i]+1)) && !ownFault {
			r.open(e)
		}
		r.line = r.cause(indices[i])
		r.add(e)
		r.addCode(e, indices[i])
		r.followStory(e, indices[i]+1)
		r.followDisk(e)
		if r.interactive {
			r.followClient(e)
		}
		r.previous = e
	}
	r.steps++
	if r.last() < 0 {
		return
	}
	if r.skipping && r.steps < r.skipped {
		r.endPrints(-1)
		return
	}
	all := r.skipping
	if all {
		r.resume()
		r.endPrints(-1)
	}
	r.endPrints(r.last())
	if !r.onlyPictures {
		r.observe(events, all)
	}
	if r.isScene {
		r.direct(events)
	}
	r.draw()
}

func (r *recorder) endPrints(frame int) {
	if r.capture != nil {
		r.capture.End(frame)
	}
}

// addMoves gives a frame to each move that comes before the step that has just
// happened. A step that is a fault does not count as one of the world's events.
func (r *recorder) addMoves(now time.Duration, steps uint64, fault bool) {
	if fault {
		steps++
	}
	for ; r.moved < len(r.moves); r.moved++ {
		m := r.moves[r.moved]
		if m.At > now || m.At == now && m.Step > steps {
			return
		}
		f := Frame{At: m.At, Step: steps - 1, Process: sim.Outside, Kind: "move", Text: r.text(r.describeMove(m)), Move: r.moved + 1}
		if slices.Contains([]move.Kind{move.Crash, move.Restart, move.Pause, move.Resume, move.Fire, move.Request}, m.Kind) {
			f.Process = m.Process
		}
		r.Frames = append(r.Frames, f)
	}
}

// conclude notes why the recording ends.
func (r *recorder) conclude(stop sim.Stop) {
	w := r.world
	r.End = w.Now()
	switch {
	case stop.Why == sim.Failed:
		r.fail(stop.Err)
		return
	case r.hasReachedFailure() && r.last() >= 0:
		r.Failure = new(*r.spec.Failure)
		r.Failure.Frame = r.last()
		return
	case r.director.stops:
		r.More = true
	case stop.Why == sim.Met && (r.until > 0 || len(r.Frames) >= r.limit):
		r.Notes = append(r.Notes, fmt.Sprintf("The run is shown only up to %v, because a recording holds at most %d events.", r.End.Round(time.Microsecond), r.limit))
		return
	case stop.Why == sim.Met:
		r.More = true
	case stop.Why == sim.BudgetSpent && r.until > 0 && r.pending():
		bound := r.config.Budget
		if bound.Events == 0 || w.Steps() < bound.Events {
			r.End = min(r.until, cmp.Or(bound.Time, maxTime))
			r.More = r.End < cmp.Or(bound.Time, maxTime)
		}
	}
	r.addMoves(cmp.Or(r.until, maxTime), w.Steps(), true) // those after which nothing happens
	if r.last() >= 0 {
		r.End = max(r.End, r.frame().At)
	}
}

// pending reports whether anything will happen without the reader.
func (r *recorder) pending() bool {
	c := &r.config
	return slices.ContainsFunc(r.Timers, func(t Timer) bool { return t.Last < 0 && t.Due > r.until }) ||
		slices.ContainsFunc(r.Flights, func(f Flight) bool { return f.Last < 0 && f.Due > r.until }) ||
		slices.ContainsFunc(c.Faults, func(f sim.Fault) bool { return f.At > r.until }) ||
		slices.ContainsFunc(c.Requests, func(q sim.Request) bool { return q.At > r.until })
}

// fail marks the last frame as the one in which a node has panicked or misused its Env.
func (r *recorder) fail(err error) {
	if r.last() < 0 {
		r.open(sim.Event{Kind: sim.EventFault, Node: sim.Outside, Text: "The run fails"})
	}
	text, stack, _ := strings.Cut(show.WithoutRun(err), "\n")
	if calls := lines.Calls(stack); len(calls) > 0 {
		text = lines.Parse(lines.Source).Quote(text + lines.Chain(calls) + ".")
	} else if where := failingLine(stack); where != "" {
		text = "In " + where + ": " + text
	}
	f := r.frame()
	f.Effects = append(f.Effects, Effect{Kind: "panic", Text: r.text(text)})
	r.Failure = &Failure{At: f.At, Process: f.Process, Text: text, Frame: r.last()}
}

// failingLine returns the innermost line of a panic's stack that is outside the simulator.
func failingLine(stack string) string {
	for call := range strings.SplitSeq(stack, "\tin ") {
		function, position, _ := strings.Cut(strings.TrimSpace(call), "\n")
		if p, ok := lines.InStack(position); ok {
			return p.String()
		}
		colon := strings.LastIndexByte(position, ':')
		if colon >= 0 && !strings.Contains(function, "/pkg/sim.") {
			return strings.TrimSpace(position[strings.LastIndexAny(position, `/\`)+1:colon]) + ", line " + position[colon+1:]
		}
	}
	return ""
}

// markMessageMoves lets dropped messages end, and duplicates start, at the reader's
// move. The simulator decides both when the message is sent.
func (r *recorder) markMessageMoves() {
	for at, frame := range r.Frames {
		if frame.Move == 0 {
			continue
		}
		m := r.moves[frame.Move-1]
		for _, message := range m.Messages {
			copy := message.Copy
			if m.Kind == move.Duplicate {
				copy = len(message.Delays) + 1
			}
			i := r.find(message.Name, copy)
			if i < 0 {
				continue
			}
			switch f := &r.Flights[i]; {
			case m.Kind == move.Duplicate:
				f.First = at
			case m.Kind == move.Drop && (f.Fate == sim.DropLost || f.Due < 0):
				f.Last, f.Fate, f.Due = at, "dropped", -1
				if delay := message.Delays[copy-1]; delay >= 0 {
					f.Due = f.Sent + delay
				}
			}
		}
	}
}
