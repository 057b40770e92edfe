package exercise

import (
	"fmt"
	"reflect"
	"slices"

	"github.com/faultline-go/faultline/pkg/sim"
)

// This file has what the cluster at the end of an exercise's notebook needs.

// Live prepares a student's node for nb.Cluster. As in the checks, messages are
// copied, and an event ends when it reaches a stub; a note in the trace names the stub.
func Live(node sim.Node) sim.Node { return live{node} }

type live struct{ sim.Node }

func (l live) strict() sim.Node {
	return native{l.Node, reflect.Indirect(reflect.ValueOf(l.Node)).Type().Name()}
}

func (l live) Start(env sim.Env) {
	defer noteStub(env)
	l.strict().Start(env)
}

func (l live) Receive(env sim.Env, from sim.ID, message any) {
	defer noteStub(env)
	l.strict().Receive(env, from, message)
}

func (l live) Timer(env sim.Env, name string) {
	defer noteStub(env)
	l.strict().Timer(env, name)
}

func noteStub(env sim.Env) {
	if r := recover(); r == NotImplemented {
		env.Note("%s is not implemented yet", panicking())
	} else if r != nil {
		panic(r)
	}
}

// Inside returns the node of a process as it was given to [Live], or nil if the
// process is crashed.
func Inside(w *sim.World, id sim.ID) sim.Node {
	if l, ok := w.Node(id).(live); ok {
		return l.Node
	}
	return w.Node(id)
}

// NodeFunc is a node that calls the function for each message and does nothing else.
type NodeFunc func(env sim.Env, from sim.ID, message any)

// Start does nothing.
func (NodeFunc) Start(sim.Env) {}

// Receive calls f.
func (f NodeFunc) Receive(env sim.Env, from sim.ID, message any) { f(env, from, message) }

// Timer does nothing.
func (NodeFunc) Timer(sim.Env, string) {}

// Outputs returns a process's outputs of type T, the oldest first.
func Outputs[T any](w *sim.World, id sim.ID) (values []T) {
	for _, out := range w.Outputs() {
		if value, ok := out.Value.(T); ok && out.Node == id {
			values = append(values, value)
		}
	}
	return values
}

// Latest returns a process's latest output of type T, or the zero value if it has none.
func Latest[T any](w *sim.World, id sim.ID) (latest T) {
	if values := Outputs[T](w, id); len(values) > 0 {
		latest = values[len(values)-1]
	}
	return latest
}

// HasOutput returns a goal that is reached once any process has output the value.
func HasOutput[T comparable](value T) func(*sim.World) bool {
	return func(w *sim.World) bool {
		return slices.ContainsFunc(w.Outputs(), func(out sim.Out) bool { return out.Value == any(value) })
	}
}

// Field returns an exported field of the student's node at a process. It returns the zero
// value if the process is crashed, or if the student has renamed the field or changed its type.
func Field[T any](w *sim.World, id sim.ID, name string) (value T) {
	node := reflect.Indirect(reflect.ValueOf(Inside(w, id)))
	if node.Kind() != reflect.Struct {
		return value
	}
	description, found := node.Type().FieldByName(name)
	if !found {
		return value
	}
	if field, err := node.FieldByIndexErr(description.Index); err == nil && field.CanInterface() {
		value, _ = field.Interface().(T)
	}
	return value
}

// AllBut returns the processes from 0 to n−1, except for one.
func AllBut(id sim.ID, n int) (others sim.Group) {
	for other := range sim.ID(n) {
		if other != id {
			others = append(others, other)
		}
	}
	return others
}

// Agreement returns a property that holds while no two outputs of type T contradict
// each other. The function claim says what an output is about, such as "the leader of
// term 3", and what it says about that. Outputs with an empty subject do not count.
func Agreement[T any](claim func(by sim.ID, output T) (subject string, value any)) func(*sim.World) error {
	type said struct {
		by    sim.ID
		value any
	}
	return func(w *sim.World) error {
		first := map[string]said{}
		for _, out := range w.Outputs() {
			output, ok := out.Value.(T)
			if !ok {
				continue
			}
			subject, value := claim(out.Node, output)
			if earlier, known := first[subject]; !known {
				first[subject] = said{out.Node, value}
			} else if subject != "" && !reflect.DeepEqual(earlier.value, value) {
				return fmt.Errorf("%s says that %s is %v, but %s says %v", NameOf(w, earlier.by), subject, earlier.value, NameOf(w, out.Node), value)
			}
		}
		return nil
	}
}

// NameOf returns the name that a process has in the world, or else n0, n1 and so on.
func NameOf(w *sim.World, id sim.ID) string {
	if names := w.Schedule().Names; int(id) < len(names) {
		return names[id]
	}
	return fmt.Sprint("n", id)
}

// HappenedBefore returns Lamport's relation between the events that produced two
// outputs. The world must record everything.
func HappenedBefore(w *sim.World) func(a, b sim.Out) bool {
	c := w.Schedule()
	// A past holds, for each process, the latest of its steps that an event knows of.
	ofStep, ofNode, ofMessage := map[uint64][]uint64{}, map[sim.ID][]uint64{}, map[sim.MessageName][]uint64{}
	for _, e := range w.EventsFrom(0) {
		if e.Node == sim.Outside || e.Kind != sim.EventDeliver && e.Kind != sim.EventSend && e.Kind != sim.EventOutput {
			continue
		}
		past := make([]uint64, c.Nodes+c.Clients)
		copy(past, ofNode[e.Node])
		past[e.Node] = e.Step + 1
		switch e.Kind {
		case sim.EventDeliver:
			for id, step := range ofMessage[e.Message] {
				past[id] = max(past[id], step)
			}
		case sim.EventSend:
			ofMessage[e.Message] = past
		}
		ofStep[e.Step], ofNode[e.Node] = past, past
	}
	return func(a, b sim.Out) bool { return a.Step != b.Step && ofStep[b.Step][a.Node] > a.Step }
}
