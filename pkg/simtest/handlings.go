package simtest

import (
	"fmt"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

// instant is the time within which the effects of an event count as simultaneous.
const instant = time.Microsecond

// handling is one call of a node's handler, with what the trace shows of its effects. Those that
// come later, because the node was busy, form a handling of their own.
type handling struct {
	index                    int // of its first event in the trace
	notes, outputs, statuses []string
	values                   []any  // of the outputs
	broken                   string // the rule that it breaks, if any
	sent                     any    // the first message, or nil
	sentName                 sim.MessageName
	origin                   origin        // of the message that it handles, if another process has sent that
	isStale                  bool          // the message was sent before the node's latest crash
	calledAt                 time.Duration // when the handler was called
	isCut                    bool          // a crash interrupts it
}

// origin has the indexes of the event that sends a message, and of that event's handling. They are 0 if there is none.
type origin struct{ send, handling int }

// handlingReader groups the events of a trace into handlings.
type handlingReader struct {
	all     []*handling
	nodes   map[sim.ID]*progress
	origins map[sim.MessageName]origin
}

// progress is what a handlingReader knows of one node.
type progress struct {
	latest    *handling     // nil until the node has started, and after a crash
	first     sim.Event     // of that handling
	calledAt  time.Duration // when its handler was last called
	status    string
	operation string // that the node has asked for most recently
	crashedAt int    // the index of its latest crash, or 0
}

// handlings returns those of the honest nodes, up to the end of the story. Of the events after that, it
// takes only the notes that belong to a handling which has begun.
func (n *narrator) handlings() []*handling {
	r := handlingReader{nodes: map[sim.ID]*progress{}, origins: map[sim.MessageName]origin{}}
	for id := range sim.ID(len(n.recorded.Names)) {
		if Honest(n.world, id) {
			r.nodes[id] = new(progress)
		}
	}
	for i, e := range n.heard.events {
		if e.Kind == sim.EventSend {
			r.origins[e.Message] = origin{send: i}
		}
		switch p := r.nodes[e.Node]; {
		case p == nil:
		case i > n.last && (e.Kind == sim.EventCrash || p.beginsHandling(e)):
			p.latest = nil
		case i > n.last && e.Kind != sim.EventNote:
		case e.Kind == sim.EventCrash:
			if p.latest != nil {
				p.latest.isCut = n.interrupts(i)
			}
			*p = progress{operation: p.operation, crashedAt: i}
		default:
			r.read(p, i, e)
		}
	}
	return r.all
}

func (p *progress) beginsHandling(e sim.Event) bool {
	if isEffect(e) {
		return p.latest != nil && e.At-p.first.At >= instant
	}
	return e.Kind == sim.EventStart || e.Kind == sim.EventDeliver || e.Kind == sim.EventTimer
}

func isEffect(e sim.Event) bool {
	return e.Kind == sim.EventSend || e.Kind == sim.EventNote || e.Kind == sim.EventOutput || e.Kind == sim.EventStatus
}

// read adds an event of a node to its handling.
func (r *handlingReader) read(p *progress, index int, e sim.Event) {
	if p.beginsHandling(e) {
		if !isEffect(e) {
			p.calledAt = e.At
		}
		p.latest, p.first = &handling{index: index, calledAt: p.calledAt}, e
		r.all = append(r.all, p.latest)
	}
	switch h := p.latest; {
	case h == nil:
	case e.Kind == sim.EventDeliver && e.Peer != sim.Outside && e.Peer != e.Node:
		h.origin = r.origins[e.Message]
		h.isStale = h.origin.send < p.crashedAt
	case e.Kind == sim.EventSend:
		r.origins[e.Message] = origin{index, h.index}
		if h.sent == nil {
			h.sent, h.sentName = e.Value, e.Message
		}
	case e.Kind == sim.EventNote:
		if rule, isBreach := strings.CutPrefix(e.Text, breachMark); isBreach {
			h.broken = rule
		} else {
			h.notes = append(h.notes, printable(e.Text))
		}
	case e.Kind == sim.EventOutput:
		if invoke, ok := e.Value.(sim.Invoke); ok {
			p.operation = operationOf(invoke)
		}
		h.values = append(h.values, e.Value)
		h.outputs = append(h.outputs, outputting(e.Value, p.operation))
	case e.Kind == sim.EventStatus:
		isInitial := p.status == "" && p.crashedAt == 0 && p.first.Kind == sim.EventStart
		if e.Text != p.status && !isInitial {
			h.statuses = append(h.statuses, takingStatus(e.Text))
		}
		p.status = e.Text
	}
}

func takingStatus(status string) string { return fmt.Sprintf("takes the status %q", status) }
