package cluster

import (
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/sim"
)

// ScriptTimer begins the names of the timers with which a scripted process delays its messages.
const ScriptTimer = "the check's script"

// WithoutScript returns a check's trace without the requests and timers that tell a scripted
// process what to send, unless nothing else has happened. Readers only need to see what it sends.
func WithoutScript(t sim.Trace) *sim.Trace {
	events := slices.DeleteFunc(WithoutCues(t.Events), func(e sim.Event) bool {
		return e.Kind == sim.EventTimer && strings.HasPrefix(e.Text, ScriptTimer)
	})
	if len(events) > 0 {
		t.Events = events
	}
	return &t
}

// Scripted returns the processes that a check has told what to send.
func Scripted(t *sim.Trace) map[sim.ID]bool {
	scripted := map[sim.ID]bool{}
	for _, e := range t.Events {
		if e.Kind == sim.EventDeliver && isCue(e) {
			scripted[e.Node] = true
		}
	}
	return scripted
}

// WithNamedFaults returns a trace that describes the network's faults as the debugger does, with names in place of IDs.
func WithNamedFaults(t sim.Trace) *sim.Trace {
	b := newBuilder(&Spec{}, t.Names, t.Servers)
	faults := slices.Clone(t.Faults)
	t.Events = slices.Clone(t.Events)
	for i, e := range t.Events {
		if e.Kind != sim.EventFault || e.Node != sim.Outside {
			continue
		}
		if at := slices.IndexFunc(faults, func(f sim.Fault) bool { return f.At == e.At && ofNetwork(f) }); at >= 0 {
			t.Events[i].Text = b.describeFault(faults[at])
			faults = slices.Delete(faults, at, at+1)
		}
	}
	return &t
}
