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
//
// A node gets the same env in all its events, as it does in a World, so a callback
// that has kept the Env of an earlier event still works.
type env struct {
	id    sim.ID
	peers []sim.ID
	soon  []instant // what the process has queued for itself, in order
	event
}

// event is the part of an env that is reset for each event.
type event struct {
	attempt
	disk   disk
	timers []string // armed, in alphabetical order
	rand   sim.Rand

	sent    []letter
	late    time.Duration // how long it has worked: of interest to a replay alone
	outputs []any
	posted  []time.Duration // how late each message to itself was sent in this event
	asked   int             // calls of Choose
	used    usage

	effects  int
	progress []progress // after each effect, if attempt.track is set
}

// attempt says how an event is run.
type attempt struct {
	picks    []pick // what Choose has returned, and is to return
	seed     uint64 // of Rand
	track    bool   // record the progress, so that crashes can be placed in the event
	crash    int    // drop all effects after this many, as sim.CrashAfter does; 0: none
	stepwise bool   // outputs take time, as with sim.Timing.Stepwise
}

// instant is a message to oneself, or a timer that was set to 0. Instants happen in
// order, and only a crash loses them. Other events may come first: in a World, those
// that are already waiting do.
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

// mostOutcomes bounds the work for one event, which no context can interrupt.
const mostOutcomes = 10_000

const tooManyOutcomes refusal = "has more than 10,000 outcomes of Env.Choose: choose among fewer, and not in a loop that may go on for ever"

// begin prepares the env for an event in state l.
func (e *env) begin(l *local, a attempt) {
	a.picks = slices.Clip(a.picks)
	e.event = event{attempt: a, disk: l.disk, timers: l.timers, rand: *sim.NewRand(a.seed)}
}

func (e *env) crashed() bool { return e.crash > 0 && e.effects == e.crash }

// effect performs and counts one of the things that sim.CrashAfter counts.
func (e *env) effect(do func()) {
	if e.crashed() {
		return
	}
	do()
	if e.effects++; e.track {
		e.progress = append(e.progress, progress{e.effects, len(e.sent), len(e.outputs), e.disk})
	}
}

func (e *env) ID() sim.ID             { return e.id }
func (e *env) Peers() []sim.ID        { return e.peers }
func (e *env) Elapsed() time.Duration { return e.Now() }
func (e *env) Status(string)          {}
func (e *env) Note(string, ...any)    {}
func (e *env) Disk() sim.Disk         { return (*envDisk)(e) }

func (e *env) Busy(d time.Duration) {
	if d < 0 {
		panic(misuse(fmt.Sprintf("called Busy(%v): work cannot take less than no time", d)))
	}
	if d > 0 && !e.crashed() {
		e.late, e.used = e.late+d, e.used|usesBusy
	}
}

func (e *env) Output(value any) {
	e.effect(func() {
		if e.outputs = append(e.outputs, value); e.stepwise {
			e.late++
		}
	})
}

func (e *env) Now() time.Duration {
	e.used |= usesClock
	return 0
}

func (e *env) Adjust(by, over time.Duration) {
	panic(refusal("sets its clock with Env.Adjust, but time stands still in a search of all runs"))
}

func (e *env) Rand() *sim.Rand {
	e.used |= usesRand
	return &e.rand
}

func (e *env) Choose(n int) int {
	if n < 1 {
		panic(misuse(fmt.Sprintf("called Choose(%d): there must be something to choose from", n)))
	}
	if n > mostOutcomes || e.asked == mostOutcomes {
		panic(tooManyOutcomes)
	}
	if e.asked == len(e.picks) || e.picks[e.asked].of != n { // after a crash, the code may go another way
		e.picks = append(e.picks[:e.asked:e.asked], pick{0, n})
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
		e.effect(func() {
			e.soon, e.posted = append(e.soon, instant{message: message}), append(e.posted, e.late)
			e.used |= usesSelf
		})
	default:
		e.effect(func() { e.sent = append(e.sent, letter{from: e.id, to: to, value: message, late: e.late}) })
	}
}

func (e *env) SetTimer(name string, after time.Duration) {
	if after < 0 {
		panic(misuse(fmt.Sprintf("set timer %q to %v: a timer cannot fire in the past, and a duration that overflows can become negative", name, after)))
	}
	e.effect(func() {
		e.disarm(name)
		if after == 0 {
			e.soon, e.used = append(e.soon, instant{timer: name}), e.used|usesZeroTimer
			return
		}
		i, _ := slices.BinarySearch(e.timers, name)
		e.timers = slices.Insert(slices.Clip(e.timers), i, name)
	})
}

func (e *env) CancelTimer(name string) { e.effect(func() { e.disarm(name) }) }

func (e *env) disarm(name string) {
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

// envDisk is an env as its node's Disk.
type envDisk env

func (d *envDisk) write(do func()) {
	d.used |= usesDisk
	(*env)(d).effect(do)
}

func (d *envDisk) Put(key string, value any)           { d.write(func() { d.disk.Put(key, value) }) }
func (d *envDisk) Append(log string, record any)       { d.write(func() { d.disk.Append(log, record) }) }
func (d *envDisk) Keep(log string, from, to int)       { d.write(func() { d.disk.Keep(log, from, to) }) }
func (d *envDisk) Sync()                               { d.write(d.disk.Sync) }
func (d *envDisk) Get(key string, into any) bool       { return d.disk.Get(key, into) }
func (d *envDisk) Bounds(log string) (first, end int)  { return d.disk.Bounds(log) }
func (d *envDisk) At(log string, i int, into any) bool { return d.disk.At(log, i, into) }
