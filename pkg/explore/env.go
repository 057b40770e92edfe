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
	soon    []instant       // what the process has queued for itself, in order
	posted  []time.Duration // how late each message to itself was sent in this event

	picks []pick // what Choose has returned, and is to return
	asked int
	used  unsearched
}

// instant is a message to oneself, or a timer that was set to 0. Instants happen in
// order, and only a crash loses them. Other events may come first: in a World, those
// that are already waiting do.
type instant struct {
	message any // nil: it is the timer
	timer   string
}

// unsearched says which inputs a node has used whose values a search does not vary
// in full. A verdict names them.
type unsearched struct{ rand, clock bool }

// pick is one of the outcomes of a Choose.
type pick struct{ chosen, of int }

// misuse is panicked with when a node does what an Env does not allow.
type misuse string

// refusal is panicked with when a node does what a search cannot follow.
type refusal string

// mostOutcomes bounds the work for one event, which no context can interrupt.
const mostOutcomes = 10_000

const tooManyOutcomes refusal = "has more than 10,000 outcomes of Env.Choose: choose among fewer, and not in a loop that may go on for ever"

func (e *env) ID() sim.ID             { return e.id }
func (e *env) Peers() []sim.ID        { return e.peers }
func (e *env) Elapsed() time.Duration { return e.Now() }
func (e *env) Busy(d time.Duration)   { e.late += max(d, 0) }
func (e *env) Status(string)          {}
func (e *env) Note(string, ...any)    {}
func (e *env) Disk() sim.Disk         { return &e.disk }
func (e *env) Output(value any)       { e.outputs = append(e.outputs, value) }

func (e *env) Now() time.Duration {
	e.used.clock = true
	return 0
}

func (e *env) Adjust(by, over time.Duration) {
	panic(refusal("sets its clock with Env.Adjust, but time stands still in a search of all runs"))
}

func (e *env) Rand() *sim.Rand {
	e.used.rand = true
	return e.rand
}

func (e *env) Choose(n int) int {
	if n < 1 {
		panic(misuse(fmt.Sprintf("called Choose(%d): there must be something to choose from", n)))
	}
	if n > mostOutcomes || e.asked == mostOutcomes {
		panic(tooManyOutcomes)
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
		e.soon, e.posted = append(e.soon, instant{message: message}), append(e.posted, e.late)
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

// next lets the first instant happen.
func (e *env) next(node sim.Node) {
	first := e.soon[0]
	e.soon = e.soon[1:]
	if first.message != nil {
		node.Receive(e, e.id, first.message)
	} else {
		node.Timer(e, first.timer)
	}
}
