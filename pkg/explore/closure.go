package explore

import (
	"errors"
	"fmt"
	"reflect"
	"runtime"
	"strings"
	"unsafe"

	"github.com/faultline-go/faultline/pkg/sim"
)

// Go cannot show what a closure has captured. But nodes are deterministic, so the same
// events leave the same values behind. If a search in which closures count as their code
// finds nothing, States therefore searches again, and tells the states of a node that
// holds a closure apart by the events that led to them.

// The second search is given up at these limits. It never ends if such a node can have
// any number of events.
const (
	mostClosureEvents = 200
	mostClosureStates = 50_000
)

var errClosure = errors.New("what a closure captures cannot be inspected, so its states are told apart by the events that led to them, and there are too many")

// anchor is a variable, so the linker puts it after all code and constant data.
var anchor int

// funcValue returns the memory that an addressable function value points to: the
// address of its code, followed by what it has captured.
func funcValue(v reflect.Value) unsafe.Pointer { return *(*unsafe.Pointer)(v.Addr().UnsafePointer()) }

// capturesNothing says whether a function value is part of the executable. Only those
// that capture something are made at run time.
func capturesNothing(v reflect.Value) bool {
	at := uintptr(funcValue(v))
	return at < uintptr(unsafe.Pointer(&anchor)) && (runtime.GOARCH == "wasm" || at > v.Pointer())
}

// Each kind of function value adds a different number of words, so a tag comes first.
const (
	staticFunction = iota
	sharedClosure
	boundMethod
	ownClosure
)

// function adds a function by its name, and notes whether it hides state.
func (m *memory) function(d *digest, v reflect.Value) {
	if v.IsNil() {
		d.add(0)
		return
	}
	v = addressable(v)
	name := runtime.FuncForPC(v.Pointer()).Name()
	d.text(name)
	number, shared := m.shared[funcValue(v)]
	switch {
	case capturesNothing(v):
		d.add(staticFunction)
		if strings.Contains(name, "[...]") { // all instances of a generic function have one name
			d.add(uint64(uintptr(unsafe.Pointer(&anchor)) - uintptr(funcValue(v))))
		}
	case shared:
		d.add(sharedClosure)
		d.add(number)
	case m.boundToEnclosing(d, name, funcValue(v)):
	default:
		d.add(ownClosure)
		m.closures = append(m.closures, closure{funcValue(v), m.place(d), m.field})
	}
}

// closure is a function value that may hide state.
type closure struct {
	value unsafe.Pointer
	place uint64
	field string
}

// boundToEnclosing says whether a function is a method value such as n.follow, whose
// receiver points into a struct that leads to it and so is compared anyway.
func (m *memory) boundToEnclosing(d *digest, name string, value unsafe.Pointer) bool {
	if !strings.HasSuffix(name, "-fm") || !strings.Contains(name, ".(*") || strings.Contains(name, "[...]") {
		return false
	}
	receiver := (*[2]uintptr)(value)[1]
	for i, p := range m.above {
		if receiver >= p.at && receiver < p.at+p.kind.Elem().Size() {
			d.add(boundMethod)
			d.add(uint64(len(m.above) - i))
			d.add(uint64(receiver - p.at))
			return true
		}
	}
	return false
}

// findShared numbers the closures that newNode does not make anew for each node. Like
// package variables, they are not part of a node's state.
func (m *machine) findShared() {
	shared := map[unsafe.Pointer]uint64{}
	for id := range sim.ID(m.processes()) {
		first, second := memory{inspector: m.inspector}, memory{inspector: m.inspector}
		_ = first.add(new(digest), m.newNode(id)) // the search reports what cannot be compared
		_ = second.add(new(digest), m.newNode(id))
		for _, a := range first.closures {
			for _, b := range second.closures {
				if a.value == b.value {
					shared[a.value] += hashPair(a.place, uint64(id))
				}
			}
		}
	}
	m.shared = shared
}

// addHistory makes the digest of a state with a closure depend on how it was reached.
func (m *machine) addHistory(l *local) error {
	before := m.locals[l.before]
	if l.age = before.age + 1; l.age > mostClosureEvents || len(m.locals) > mostClosureStates {
		return fmt.Errorf("%s holds a closure in %s: %w. Keep the state in fields, or limit Space.Timers; "+
			"if nothing that the closure captures ever changes, tag the field `explore:\"-\"` or add %q to Space.Ignore", m.name(l.id), l.closure, errClosure, l.closure)
	}
	d := digest(l.visible)
	d.add(before.digest)
	d.add(m.causes[l.by].digest())
	for _, p := range l.picks {
		d.add(uint64(p.chosen))
	}
	l.digest = d.sum()
	return nil
}

// closuresMatter says whether two states that look the same have behaved differently.
func (m *machine) closuresMatter() bool {
	results := map[[2]uint64]uint64{}
	for pair, at := range m.stepOf {
		var d digest
		for ; at != 0; at = m.steps[at].more {
			for _, i := range append([]uint32{at}, m.steps[at].cuts...) {
				d.add(m.locals[m.steps[i].next].visible)
				for _, c := range m.steps[i].inOrder {
					d.add(uint64(c))
				}
			}
		}
		key := [2]uint64{m.locals[pair>>32].visible, uint64(uint32(pair))}
		if old, known := results[key]; known && old != d.sum() {
			return true
		}
		results[key] = d.sum()
	}
	return false
}
