package sim

import (
	"fmt"

	"github.com/faultline-go/faultline/pkg/internal/viewer/lines"
)

// panicked makes a node's panic the failure: who, where and when in the first
// line, then the node's stack.
func (w *World) panicked(p *process, where string, reason any) {
	if w.failure == nil {
		w.fail("%s panicked in %s: %v", w.name(p.id), where, reason)
		stack := lines.PanicStack("sim.(*World).handle", "sim.(*World).fire", "sim.(*World).fresh", "sim.(*World).receive")
		w.failure = fmt.Errorf("%w%s", w.failure, stack)
	}
}

// fresh makes a process's node; a panic in newNode is a failure like one in
// the node.
func (w *World) fresh(p *process) (node Node) {
	defer func() {
		if r := recover(); r != nil {
			w.panicked(p, fmt.Sprintf("newNode(%d)", p.id), r)
		}
	}()
	return w.newNode(p.id)
}

func (w *World) describe(p *process, s *slot) string {
	switch s.kind {
	case slotStart:
		return "Start"
	case slotTimer:
		return fmt.Sprintf("Timer(%q)", w.timer)
	}
	return fmt.Sprintf("Receive(%s from %s)", Show(s.message), p.w.name(s.from))
}
