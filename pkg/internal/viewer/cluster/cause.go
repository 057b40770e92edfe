package cluster

import (
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/sim"
)

// Cause is what a check knows about its failure, beyond the message and the time.
type Cause struct {
	// Process is the process whose state is wrong.
	Process sim.ID
	// Step, if not nil, names the event as in exercise.Cause. A Question takes precedence.
	Step *uint64
	// Question, if not nil, is the message by which the check reads that state. Answering it
	// changes nothing, so the viewer opens on an earlier event. It must be comparable.
	Question any
	// Field is the name of the node's field that holds the wrong value, if that is known.
	Field string
	// Blocks and Tips, if there are any, are drawn as a fork tree.
	Blocks []Block
	Tips   []Tip
}

// ReplayRole is the entry of a submission's nodes through which a check finds the replay
// that is recording it. No real role can have this name.
const ReplayRole = "(replay)"

// Explain tells the replay of a check, if there is one, why the check has failed. Only the
// first call of a run counts. Outside a replay, it does not call cause.
func Explain(nodes map[string]func() sim.Node, cause func() Cause) {
	if find := nodes[ReplayRole]; find != nil {
		find().(interface{ Explain(func() Cause) }).Explain(cause)
	}
}

// openAtCause makes a finished recording open on the event that has left the wrong state.
func (f *Follower) openAtCause(c *Cause) {
	f.Failure.Forks = forkTree(c.Blocks, c.Tips)
	if c.Question == nil {
		if c.Step != nil {
			f.openAtStep(c.Process, *c.Step)
		}
		return
	}
	questions := map[uint64]bool{}
	for _, e := range f.world.Trace().Events {
		if e.Kind == sim.EventDeliver && e.Node == c.Process && e.Value == c.Question {
			questions[e.Step] = true
		}
	}
	suspects := f.suspects(c.Process, questions)
	if len(suspects) == 0 {
		return
	}
	// If no event has changed the field, the latest message should have done so.
	i := slices.IndexFunc(suspects, func(i int) bool { return f.changesField(f.Frames[i], c.Field) })
	if i < 0 {
		i = max(slices.IndexFunc(suspects, func(i int) bool { return f.Frames[i].Kind != "timer" }), 0)
	}
	f.Open, f.OpenAt = suspects[i], f.Frames[suspects[i]].At
	f.Failure.Cause, f.Failure.Field = &suspects[i], c.Field
}

// openAtStep opens on the last event that a process has handled up to a step.
func (f *Follower) openAtStep(process sim.ID, step uint64) {
	for i, frame := range slices.Backward(f.Frames[:f.frameAt(f.Failure.At)+1]) {
		if !frame.runs(process) || frame.Step > step {
			continue
		}
		f.Open, f.OpenAt = i, frame.At
		if frame.At == f.Failure.At {
			f.Failure.Frame = i
		}
		if frame.At != f.Failure.At || f.endsEarly {
			f.Failure.Cause = &i
		}
		return
	}
}

// runs reports whether a process runs its code in the frame. That of a request begins with a send.
func (f Frame) runs(process sim.ID) bool {
	return f.Process == process && slices.Contains([]string{"start", "deliver", "timer", "send"}, f.Kind)
}

// mayBe reports whether an event may begin the frame that the Cause names. The last such event does.
func (c *Cause) mayBe(e sim.Event) bool {
	if c == nil || c.Question != nil || c.Step == nil || e.Step > *c.Step {
		return false
	}
	return Frame{Process: processOf(e), Kind: e.Kind.String()}.runs(c.Process)
}

// suspects returns the frames in which the process has handled something between the question
// that exposed the failure and the question before it, the latest first.
func (f *Follower) suspects(process sim.ID, questions map[uint64]bool) (frames []int) {
	for i, frame := range slices.Backward(f.Frames[:f.Failure.Frame+1]) {
		if !frame.runs(process) {
			continue
		}
		if !questions[frame.Step] {
			frames = append(frames, i)
		} else if len(frames) > 0 {
			break
		}
	}
	return frames
}

// changesField reports whether a frame changes the field of that name, or a part of it.
func (r *Recording) changesField(frame Frame, name string) bool {
	for _, state := range frame.States {
		for _, change := range state.Fields {
			row := r.Rows[change[0]]
			for row.Parent >= 0 {
				row = r.Rows[row.Parent]
			}
			if state.Process == frame.Process && strings.EqualFold(row.Name, name) {
				return true
			}
		}
	}
	return false
}
