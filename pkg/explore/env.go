package explore

import (
	"fmt"
	"reflect"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

// env is what a node may do and see while all runs are searched. There is no
// time: clocks stand still at 0, work takes none, and a timer may fire at any
// moment after it was set.
type env struct {
	id     sim.ID
	peers  []sim.ID
	disk   disk
	timers []string // armed, in alphabetical order
	rand   *sim.Rand

	sent    []letter
	late    time.Duration // how long it has worked: of interest to a replay alone
	outputs []any
	soon    []instant // what happens before anything else does

	picks []pick // what Choose has returned, and is to return
	asked int
	drew  bool // the node has used Rand
}

// instant is a message to oneself, or a timer that was set to 0.
type instant struct {
	message any // nil: it is the timer
	timer   string
}

// pick is one of the outcomes of a Choose.
type pick struct{ chosen, of int }

// misuse is panicked with when a node does what an Env does not allow.
type misuse string

// refusal is panicked with when a node does what a search cannot follow.
type refusal string

func (e *env) ID() sim.ID             { return e.id }
func (e *env) Peers() []sim.ID        { return e.peers }
func (e *env) Now() time.Duration     { return 0 }
func (e *env) Elapsed() time.Duration { return 0 }
func (e *env) Busy(d time.Duration)   { e.late += max(d, 0) }
func (e *env) Status(string)          {}
func (e *env) Note(string, ...any)    {}
func (e *env) Disk() sim.Disk         { return &e.disk }
func (e *env) Output(value any)       { e.outputs = append(e.outputs, value) }

func (e *env) Adjust(by, over time.Duration) {
	panic(refusal("sets its clock with Env.Adjust, but time stands still in a search of all runs"))
}

func (e *env) Rand() *sim.Rand {
	e.drew = true
	return e.rand
}

func (e *env) Choose(n int) int {
	if n < 1 {
		panic(misuse(fmt.Sprintf("called Choose(%d): there must be something to choose from", n)))
	}
	if e.asked == len(e.picks) {
		e.picks = append(e.picks, pick{0, n})
	}
	e.asked++
	return e.picks[e.asked-1].chosen
}

func (e *env) Send(to sim.ID, message any) {
	switch {
	case to == sim.Outside:
		e.Output(message)
	case message == nil || reflect.TypeOf(message).Kind() == reflect.Pointer || reflect.TypeOf(message).Name() == "":
		panic(misuse(fmt.Sprintf("sent a %T: send a value of a named type", message)))
	case to == e.id:
		e.soon = append(e.soon, instant{message: message})
	default:
		e.sent = append(e.sent, letter{from: e.id, to: to, value: message, late: e.late})
	}
}

func (e *env) SetTimer(name string, after time.Duration) {
	if after < 0 {
		panic(misuse(fmt.Sprintf("set timer %q to %v: a timer cannot fire in the past", name, after)))
	}
	e.CancelTimer(name)
	if after == 0 {
		e.soon = append(e.soon, instant{timer: name})
		return
	}
	i, _ := slices.BinarySearch(e.timers, name)
	e.timers = slices.Insert(slices.Clip(e.timers), i, name)
}

func (e *env) CancelTimer(name string) {
	e.soon = slices.DeleteFunc(e.soon, func(i instant) bool { return i.message == nil && i.timer == name })
	if i, armed := slices.BinarySearch(e.timers, name); armed {
		e.timers = slices.Concat(e.timers[:i], e.timers[i+1:]) // nil if none is left, as at first
	}
}

// settle lets everything happen that takes no time.
func (e *env) settle(node sim.Node) {
	for most := 10_000; len(e.soon) > 0; most-- {
		if most == 0 {
			panic(misuse("loops for ever, sending messages to itself or setting timers to 0"))
		}
		next := e.soon[0]
		e.soon = e.soon[1:]
		if next.message != nil {
			node.Receive(e, e.id, next.message)
		} else {
			node.Timer(e, next.timer)
		}
	}
}
