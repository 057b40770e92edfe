package capregister

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/exercise/internal/backtrack"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// This file traces a failure back to its cause. Nothing here decides whether a check passes.

func carries[T any](e sim.Event, kind sim.EventKind) bool {
	_, ok := e.Value.(T)
	return ok && e.Kind == kind
}

func lastWrite(s *play.Stage) (sim.ID, uint64) {
	e := backtrack.Last(s.Events(), func(e sim.Event) bool { return carries[Put](e, sim.EventDeliver) })
	return e.Node, e.Step
}

func replyStep(s *play.Stage, o sim.Operation) uint64 {
	return backtrack.Last(s.Events(), func(e sim.Event) bool { return carries[Reply](e, sim.EventOutput) && e.Value.(Reply).Op == o.Op }).Step
}

// lastUpdate returns the step in which an AP server should have replaced the value that a read
// returned: its last write or Store of another value.
func lastUpdate(s *play.Stage, read sim.Operation) uint64 {
	step := replyStep(s, read)
	for _, e := range s.Events() {
		store, isStore := e.Value.(Store)
		differs := isStore && store.Version.Value != read.Output || carries[Put](e, sim.EventDeliver)
		if differs && e.Kind == sim.EventDeliver && e.Node == read.Client && e.At <= read.Returned {
			step = e.Step
		}
	}
	return step
}

// diverged reports final reads that differ. The servers are silent, or two writes have versions
// that cannot be ordered, or a server ignores the others.
func diverged(s *play.Stage, reads []sim.Operation) *play.Problem {
	a := reads[0]
	b := reads[max(0, slices.IndexFunc(reads, func(o sim.Operation) bool { return o.Output != a.Output }))]
	p := play.Wrong(b.Returned, "differ", "Two seconds after the partition healed, %s still returns %v, but %s returns %v.",
		names[a.Client], a.Output, names[b.Client], b.Output)
	if backtrack.Last(s.Events(), func(e sim.Event) bool { return carries[Store](e, sim.EventSend) }).At < a.Invoked-time.Second {
		return p.Blame(a.Client, backtrack.Timer(s.Events(), a.Client))
	}
	x, v := origin(s, a)
	y, w := origin(s, b)
	if x.Value == nil || y.Value == nil || x.Step == y.Step || v.N != w.N {
		return p.Blame(a.Client, lastUpdate(s, a))
	}
	if v.Writer != w.Writer {
		p.Message += fmt.Sprintf(" Both versions have the number %d, but different Writers.", v.N)
		return p.Blame(a.Client, lastUpdate(s, a))
	}
	// The write at fault is the one with another server's ID, or the later of one server's two.
	if x.Node == v.Writer && y.Node != w.Writer || x.Node == y.Node && x.Step < y.Step {
		x, v = y, w
	}
	p.Message += fmt.Sprintf(" Neither is newer: %s gave its write of %d the same N and Writer as the other write.", names[x.Node], v.Value)
	return p.Blame(x.Node, x.Step)
}

// origin returns the Put whose value a read returned, and the version in which that value was
// first sent. The event is zero if either is missing.
func origin(s *play.Stage, read sim.Operation) (put sim.Event, v Version) {
	for _, e := range s.Events() {
		if carries[Put](e, sim.EventDeliver) && e.Value.(Put).Value == read.Output {
			put = e
		}
		if m, ok := e.Value.(Store); ok && m.Version.Value == read.Output {
			return put, m.Version
		}
	}
	return sim.Event{}, Version{}
}

// progress is what the messages show of one operation.
type progress struct {
	put       *Put // nil for a read
	copies    map[sim.ID]Version
	confirmed map[sim.ID]bool
	stored    *Version        // nil in the first phase
	turn      sim.Event       // the last event at which it was a server's turn to continue
	began     sim.Event       // the first Store
	told      map[sim.ID]bool // the servers that were sent a Store
}

// skipsResponders reports whether the second phase left out the servers that had answered in the
// first, although one of them lacked the version.
func (o *progress) skipsResponders() bool {
	lacked := false
	for id, v := range o.copies {
		if o.stored == nil || o.told[id] {
			return false
		}
		lacked = lacked || v != *o.stored
	}
	return lacked
}

// audit follows the messages of CP servers, and keeps the latest that broke a rule.
type audit struct {
	operations map[uint64]*progress
	highest    [Servers]uint64    // the highest number that each server had to store
	updated    [Servers]sim.Event // when it last had to store a version
	issued     map[Version]bool   // without their values
	cause      sim.Event
	flaw       string
	symptom    string // the flaw without its values
}

func auditUntil(s *play.Stage, end time.Duration) *audit {
	a := &audit{operations: map[uint64]*progress{}, issued: map[Version]bool{}}
	for _, e := range s.Events() {
		switch {
		case e.At > end || e.Node == sim.Outside:
		case e.Kind == sim.EventDeliver:
			a.received(e)
		case e.Kind == sim.EventSend || e.Kind == sim.EventOutput:
			a.said(e)
		}
	}
	return a
}

func (a *audit) of(op uint64) *progress {
	if a.operations[op] == nil {
		a.operations[op] = &progress{copies: map[sim.ID]Version{}, confirmed: map[sim.ID]bool{}, told: map[sim.ID]bool{}}
	}
	return a.operations[op]
}

func (a *audit) note(e sim.Event, format string, args ...any) {
	a.cause, a.flaw, a.symptom = e, fmt.Sprintf(format, args...), strings.ReplaceAll(format, "%d", "N")
}

func (a *audit) received(e sim.Event) {
	switch m := e.Value.(type) {
	case Get:
		a.of(m.Op).turn = e
	case Put:
		a.of(m.Op).turn, a.of(m.Op).put = e, &m
	case Store:
		a.highest[e.Node], a.updated[e.Node] = max(a.highest[e.Node], m.Version.N), e
	case Copy:
		if o := a.of(m.Op); e.Peer != e.Node && o.stored == nil {
			o.copies[e.Peer] = m.Version
			if len(o.copies) == Majority-1 {
				o.turn = e
			}
		}
	case Stored:
		if o := a.of(m.Op); e.Peer != e.Node {
			o.confirmed[e.Peer] = true
			if len(o.confirmed) == Majority-1 {
				o.turn = e
			}
		}
	}
}

func (a *audit) said(e sim.Event) {
	switch m := e.Value.(type) {
	case Copy:
		if m.Version.N < a.highest[e.Node] {
			a.note(a.updated[e.Node], "kept version number %d instead of %d", m.Version.N, a.highest[e.Node])
		}
	case Store:
		a.of(m.Op).told[e.Peer] = true
		if a.of(m.Op).stored == nil {
			a.beganStoring(e, m)
		}
	case Reply:
		o := a.of(m.Op)
		holders := 1 + len(o.confirmed)
		for id, v := range o.copies {
			if !o.confirmed[id] && o.put == nil && v.Value == m.Value {
				holders++
			}
		}
		if o.put == nil && o.stored != nil && m.Value != o.stored.Value {
			a.note(e, "did not reply with the value %d that operation %d had found", o.stored.Value, m.Op)
		} else if holders < Majority && o.skipsResponders() {
			a.note(o.began, "answered operation %d without sending Store to the servers that it had heard in phase 1", m.Op)
		} else if holders < Majority {
			a.note(e, "answered operation %d before a majority had confirmed its version", m.Op)
		}
	}
}

func (a *audit) beganStoring(e sim.Event, m Store) {
	o, v, found := a.of(m.Op), m.Version, uint64(0)
	for _, c := range o.copies {
		found = max(found, c.N)
	}
	label := Version{N: v.N, Writer: v.Writer}
	switch {
	case len(o.copies)+1 < Majority:
		a.note(e, "sent Store in operation %d before a majority had sent their copies", m.Op)
	case v.N < found || o.put != nil && v.N == found:
		a.note(e, "chose version number %d in operation %d, although it had found %d", v.N, m.Op, found)
	case o.put != nil && v.Value != o.put.Value:
		a.note(e, "stored %d for a write of %d", v.Value, o.put.Value)
	case o.put != nil && a.issued[label]:
		a.note(e, "gave a write the same N and Writer as an earlier one")
	}
	o.stored, o.began, a.issued[label] = &v, e, true
	a.highest[e.Node], a.updated[e.Node] = max(a.highest[e.Node], v.N), e
}

func staleRead(s *play.Stage, o sim.Operation) *play.Problem {
	p := play.Wrong(o.Returned, "stale", "%s answered a read with the stale value %v.", names[o.Client], o.Output)
	a := auditUntil(s, o.Returned)
	if a.flaw == "" || slices.ContainsFunc(s.Events(), foreign) {
		return p.Blame(o.Client, choiceStep(s, o))
	}
	p.Kind = a.symptom
	p.Message = fmt.Sprintf("%s %s, and a read at %s returned the stale value %v.", names[a.cause.Node], a.flaw, names[o.Client], o.Output)
	return p.Blame(a.cause.Node, a.cause.Step)
}

// unanswered reports a request without a reply. It blames a server that ignored a message of
// that operation, or else the one that did not continue it.
func unanswered(s *play.Stage, o sim.Operation, bound time.Duration, symptom string) *play.Problem {
	kind, end := "read", o.Invoked+bound
	if _, writes := o.Input.(check.Write); writes {
		kind = "write"
	}
	p := play.Wrong(end, symptom, "%s did not answer a %s (operation %d) within %v.", names[o.Client], kind, o.Op, bound)
	state := auditUntil(s, end).of(o.Op)
	responded := map[uint64]bool{} // by step
	ignored := backtrack.Last(s.Events(), func(e sim.Event) bool {
		if e.Kind == sim.EventSend && (e.Value == Stored{o.Op} || carries[Copy](e, e.Kind) && e.Value.(Copy).Op == o.Op) {
			responded[e.Step] = true
		}
		store, _ := e.Value.(Store)
		asks := e.Value == Ask{o.Op} || store.Op == o.Op && len(state.copies) > 0
		return asks && e.Kind == sim.EventDeliver && e.At <= end && !responded[e.Step]
	})
	if ignored.Value != nil {
		return p.Blame(ignored.Node, ignored.Step)
	}
	timer := backtrack.Last(s.Events(), func(e sim.Event) bool { return e.Kind == sim.EventTimer && e.Node == o.Client && e.At <= end })
	waits := len(state.confirmed)+1 < Majority && (state.stored != nil || len(state.copies)+1 < Majority)
	if waits && state.skipsResponders() {
		p.Message += " It sent no Store to the servers that it had heard in phase 1."
		return p.Blame(state.began.Node, state.began.Step)
	}
	if waits && symptom != "silent" && timer.Step != backtrack.None { // it should have retransmitted
		return p.Blame(o.Client, max(state.turn.Step, timer.Step))
	}
	return p.Blame(o.Client, state.turn.Step)
}

// choiceStep returns the step in which a read chose its version.
func choiceStep(s *play.Stage, o sim.Operation) uint64 {
	for _, e := range s.Events() {
		if m, ok := e.Value.(Store); ok && m.Op == o.Op {
			return e.Step
		}
	}
	return replyStep(s, o)
}
