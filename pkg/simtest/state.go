package simtest

import (
	"fmt"
	"maps"
	"runtime"
	"slices"
	"strconv"
	"sync/atomic"
	"time"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/internal/system/convert"
	"github.com/faultline-go/faultline/pkg/internal/viewer/lines"
	"github.com/faultline-go/faultline/pkg/sim"
)

// started shows a world as an exhaustive search would. There, a restart and the node's Start
// are one step, so a node counts as down until it has started.
type started struct{ *sim.World }

func (s started) Up(id sim.ID) bool { return s.Started(id) }

func (s started) Node(id sim.ID) sim.Node {
	if !s.Started(id) {
		return nil
	}
	return s.World.Node(id)
}

// Now returns the virtual time of a state, by which a property can tell whether a lease has expired.
// A node's clock shows the same time, unless it drifts or jumps. In an exhaustive search, it is 0.
func Now(s State) time.Duration {
	if timed, hasTime := s.(interface{ Now() time.Duration }); hasTime {
		return timed.Now()
	}
	return 0
}

// booting reports whether some node or client has yet to start for the first time. An
// exhaustive search has no such state.
func booting(w *sim.World) bool {
	if w.Now() > 0 {
		return false
	}
	c := w.Schedule()
	for id := range sim.ID(c.Nodes + c.Clients) {
		if w.Up(id) && !w.Started(id) {
			return true
		}
	}
	return false
}

// violation is the error of a property, or a node's panic.
type violation struct {
	property string
	err      error
}

// The properties of a violation, apart from those of package trial.
const (
	invariant  = "Invariant"
	eventually = "Eventually"
	nodeFails  = "a node fails"
)

func (v *violation) Unwrap() error { return v.err }

func (v *violation) Error() string {
	switch v.property {
	case invariant:
		return fmt.Sprintf("the invariant is violated: %v", v.err)
	case eventually:
		return fmt.Sprintf("Eventually never holds: %v", v.err)
	}
	return v.err.Error()
}

// propertyPanic is a panic in one of the Spec's properties, which says nothing about the nodes.
type propertyPanic string

func (p propertyPanic) Error() string { return string(p) }

// judge applies a property to a world. It returns nil, a *violation or a propertyPanic.
func (s *Spec) judge(name string, property func(State) error, w *sim.World) (err error) {
	if property == nil || booting(w) {
		return nil
	}
	defer func() {
		if r := recover(); r != nil {
			advice := "fix the property"
			if !s.allUp(started{w}) {
				advice = "State.Node is nil while a node is down, so call State.Up first"
			}
			if _, asserts := r.(*runtime.TypeAssertionError); asserts && !s.allHonest(w) {
				advice = "a Byzantine node is not of your type, so call State.Up and simtest.Honest first"
			}
			err = propertyPanic(fmt.Sprintf("Spec.%s panicked (%v)%s: %s", name, r, lines.PanicPlace(), advice))
		}
	}()
	if err := property(started{w}); err != nil {
		return &violation{name, err}
	}
	return nil
}

func (s *Spec) allUp(state State) bool {
	for id := range sim.ID(s.Nodes) {
		if !state.Up(id) {
			return false
		}
	}
	return true
}

// condition is one of Spec.Sometimes, and whether it has been true.
type condition struct {
	name  string
	holds func(State) bool
	met   atomic.Bool
}

type conditions []*condition

// conditions returns those of the Spec. A property of logs that it asks for by name adds the
// condition that there is a log.
func (s *Spec) conditions() conditions {
	list := convert.All(slices.Sorted(maps.Keys(s.Sometimes)), func(name string) *condition {
		return &condition{name: name, holds: s.Sometimes[name]}
	})
	ofLogs := func(name string) bool { return name != check.Termination && name != linearizability }
	if s.Clients != nil && slices.ContainsFunc(s.Clients.Properties, ofLogs) {
		list = append(list, &condition{name: "a server outputs a consensus.Delivered", holds: hasDelivered})
	}
	return list
}

func hasDelivered(state State) bool {
	return slices.ContainsFunc(state.Outputs(), func(out sim.Out) bool {
		_, is := out.Value.(consensus.Delivered)
		return is
	})
}

// look notes the conditions that are true in a state. Its error is always nil.
func (list conditions) look(state State) error {
	for _, c := range list {
		if !c.met.Load() {
			c.meets(state)
		}
	}
	return nil
}

func (c *condition) meets(state State) bool {
	holds := c.holds(state)
	if holds {
		c.met.Store(true)
	}
	return holds
}

func (list conditions) areMet() bool {
	return !slices.ContainsFunc(list, func(c *condition) bool { return !c.met.Load() })
}

// unmet returns a clause for each condition that has never been true.
func (list conditions) unmet() (clauses []string) {
	for _, c := range list {
		if !c.met.Load() {
			clauses = append(clauses, "no state satisfies "+strconv.Quote(c.name))
		}
	}
	return clauses
}
