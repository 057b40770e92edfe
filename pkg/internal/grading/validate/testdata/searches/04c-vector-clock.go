// Refutes: sends-changes countssender lastwriter

package main

import (
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/vectorclock"
	"github.com/faultline-go/faultline/pkg/lesson"
	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/simtest"
)

// past is a set of events, with a bit for each event of each process.
type past [4]uint64

func (p past) with(q past) past { return past{p[0] | q[0], p[1] | q[1], p[2] | q[2], p[3] | q[3]} }

// observed is a Process whose letters and outputs also carry their causal past.
type observed struct {
	Process
	seen past
}

type envelope struct {
	Letter vectorclock.Letter
	Past   past
}

type observedEvent struct {
	Vector vectorclock.Vector
	Past   past
}

type observer struct {
	sim.Env
	seen    past
	outputs int
}

func (o *observer) Send(to sim.ID, message any) {
	o.Env.Send(to, envelope{message.(vectorclock.Letter), o.seen})
}

func (o *observer) Output(value any) {
	o.outputs++
	o.Env.Output(observedEvent{value.(vectorclock.Stamped).Vector, o.seen})
}

func (o *observed) Receive(env sim.Env, from sim.ID, message any) {
	if e, ok := message.(envelope); ok {
		message, o.seen = e.Letter, o.seen.with(e.Past)
	}
	o.seen[env.ID()] = o.seen[env.ID()]<<1 | 1
	watched := &observer{Env: env, seen: o.seen}
	o.Process.Receive(watched, from, message)
	if watched.outputs != 1 {
		panic(fmt.Sprintf("an event has %d outputs", watched.outputs))
	}
}

// exact compares the latest event with all earlier ones. It also requires that the survivors
// among the last ten events are those that have caused no other.
func exact(s simtest.State) error {
	var maximal []observedEvent
	var copies []vectorclock.Copy
	outputs := s.Outputs()
	if len(outputs) == 0 {
		return nil
	}
	for i, out := range outputs {
		a, b := out.Value.(observedEvent), outputs[len(outputs)-1].Value.(observedEvent)
		want := lesson.If(b.Past.with(a.Past) == b.Past, vectorclock.Before, vectorclock.Concurrent)
		if i == len(outputs)-1 {
			want = vectorclock.Same
		}
		if got := Compare(vectorclock.Pair{A: a.Vector, B: b.Vector}); got != want {
			return fmt.Errorf("%v and %v compare as %s instead of %s", a.Vector, b.Vector, got, want)
		}
		if i >= len(outputs)-10 {
			maximal = append(slices.DeleteFunc(maximal, func(e observedEvent) bool { return a.Past.with(e.Past) == a.Past }), a)
			copies = append(copies, vectorclock.Copy{Vector: a.Vector})
		}
	}
	kept := Survivors(copies)
	isLost := func(e observedEvent) bool { return !slices.Contains(kept, vectorclock.Copy{Vector: e.Vector}) }
	if len(kept) != len(maximal) || slices.ContainsFunc(maximal, isLost) {
		return fmt.Errorf("of %v, the survivors are %v", copies, kept)
	}
	return nil
}

func attacks() []attack {
	var requests []sim.Request
	for i := range 30 { // so that no process has more than 64 events
		var message any = vectorclock.Work{}
		from := sim.ID(i * i % 7 % 4)
		if i%4 > 0 {
			message = vectorclock.Write{To: (from + sim.ID(i%4)) % 4}
		}
		requests = append(requests, lesson.Requests(time.Duration(i)*5*time.Millisecond, message, from)...)
	}
	return []attack{{"vectors are exact", simtest.Spec{
		Nodes:     4,
		New:       func(sim.ID) sim.Node { return new(observed) },
		Requests:  requests,
		Faults:    simtest.Faults{Loss: 0.1, Duplication: 0.3, Reordering: 0.3},
		Invariant: exact,
		Duration:  150 * time.Millisecond,
	}}}
}
