package check

import (
	"cmp"
	"fmt"
	"reflect"

	"github.com/faultline-go/faultline/pkg/sim"
)

// Model is the sequential specification of an object: it says how a single copy behaves if
// operations run one at a time. Linearizable and Sequential compare a history with it.
// [Registers] is the usual model, but a model can also describe a lock, a queue, a set, or
// a database whose operations are transactions.
type Model struct {
	// Initial is the object's initial state.
	Initial any
	// Apply returns an operation's result and the state after it. It must not modify the state
	// that it is given. States and outputs are compared by their contents.
	Apply func(state, input any) (next, output any)
	// Key, if not nil, returns the object that an operation belongs to. The objects are
	// independent, and each starts in the Initial state. Checking them separately is faster
	// and gives the same result, because linearizability is local (Herlihy & Wing 1990,
	// Theorem 1).
	Key func(input any) string
	// Reads, if not nil, reports whether an operation is read-only. This speeds up the search,
	// and lets it ignore pending reads.
	Reads func(input any) bool
	// States is how many states a search visits before it gives up with the outcome Unknown.
	// Zero means a million, which takes a few seconds.
	States int
}

// Read and Write are the operations of a register, or of a store with one register per
// key. A Read returns the value, and a Write returns nil. An operation's Input is whatever
// its client sent, so if you use your own messages, replace each with the equivalent Read
// or Write before checking.
type (
	Read  struct{ Key string }
	Write struct {
		Key   string
		Value any
	}
)

// Registers returns the model of a store with one register per key, each of which starts
// with the initial value. Values are compared by their contents.
func Registers(initial any) Model {
	return Model{
		Initial: initial,
		Apply:   applyToRegister,
		Key: func(input any) string {
			if w, ok := input.(Write); ok {
				return w.Key
			}
			return input.(Read).Key
		},
		Reads: func(input any) bool { _, ok := input.(Read); return ok },
	}
}

func applyToRegister(state, input any) (next, output any) {
	if w, ok := input.(Write); ok {
		return w.Value, nil
	}
	return state, state
}

// registers says whether the model knows Read and Write alone.
func (m Model) registers() bool {
	return reflect.ValueOf(m.Apply).Pointer() == reflect.ValueOf(applyToRegister).Pointer()
}

// answeredWrite returns a sentence to append to a reason if one of the operations is a
// Write with an Output, which Registers can never explain. Otherwise it returns "".
func (m Model) answeredWrite(ops ...sim.Operation) string {
	for _, o := range ops {
		if _, write := o.Input.(Write); write && !o.Pending && o.Output != nil && m.registers() {
			return fmt.Sprintf(" A Write must answer nil, but client %d's write returned %#v: set its Output to nil.", o.Client, o.Output)
		}
	}
	return ""
}

// cannot says why the model cannot judge the history, if it cannot.
func (m Model) cannot(property string, history []sim.Operation) (Verdict, bool) {
	if m.Apply == nil {
		return unknown(property, "The model has no Apply: give one that says what each operation answers."), true
	}
	return malformed(property, history, m.registers())
}

// malformed is a verdict on what is no history, or not one of registers where
// it has to be.
func malformed(property string, history []sim.Operation, registers bool) (Verdict, bool) {
	for i, o := range history {
		_, read := o.Input.(Read)
		_, write := o.Input.(Write)
		switch {
		case !o.Pending && o.Returned < o.Invoked:
			return unknown(property, "Operation %d returned at %v, before it began at %v: the history is not valid.", i, o.Returned, o.Invoked), true
		case registers && !read && !write:
			return unknown(property, "The input of operation %d is a %T, but only Read and Write can be checked: "+
				"replace it with one of those, or give Linearizable a Model of your own.", i, o.Input), true
		}
	}
	return Verdict{}, false
}

// prepare leaves out what tells nothing, and tells objects apart.
func (m Model) prepare(history []sim.Operation) []*operation {
	var ops []*operation
	objects := map[string]int{}
	all := operations(history)
	for i := range all {
		o := &all[i]
		if o.Pending && m.Reads != nil && m.Reads(o.Input) {
			continue
		}
		key := ""
		if m.Key != nil {
			key = m.Key(o.Input)
		}
		if _, known := objects[key]; !known {
			objects[key] = len(objects)
		}
		o.object = objects[key]
		ops = append(ops, o)
	}
	return ops
}

func (m Model) states() int { return cmp.Or(max(m.States, 0), 1_000_000) }

func (m Model) gaveUp(property string) Verdict {
	return unknown(property, "The search reached its limit of %d states without finding an order or ruling one out: raise the model's States.", m.states())
}

// fits says whether the object, in that state, could have answered so; any
// answer fits an operation that is pending.
func (m Model) fits(state any, o *operation) (next any, ok bool) {
	next, output := m.Apply(state, o.Input)
	return next, o.Pending || same(output, o.Output)
}
