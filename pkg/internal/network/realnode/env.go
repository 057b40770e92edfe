package realnode

import (
	"fmt"
	"reflect"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/text/show"
	"github.com/faultline-go/faultline/pkg/sim"
)

// env is the sim.Env of one boot. Where the simulator would fail the run, it panics.
type env struct {
	host    *Host
	rand    *sim.Rand
	active  bool          // an event is being handled
	elapsed time.Duration // when that event began
	status  string
	cursor  time.Duration // the same, plus the time for which that event has been Busy

	// Timers and messages to the node itself form one queue, as in the simulator.
	timers map[string]ownEvent
	toSelf []ownEvent
	queued uint64 // how many of both there have been
}

// ownEvent is a timer, or a message to the node itself. It is due at a reading of the
// monotonic clock, and order breaks ties.
type ownEvent struct {
	due       time.Duration
	order     uint64
	immediate bool // it has no delay
	timer     string
	message   any // nil for a timer
}

func (e *env) newEvent(after time.Duration) ownEvent {
	if e.queued++; after == 0 {
		return ownEvent{due: e.cursor, order: e.queued, immediate: true}
	}
	return ownEvent{due: e.host.clock.elapsed() + min(after, longest), order: e.queued}
}

// longest limits a timer's duration, so that its deadline cannot overflow.
const longest = 100 * 365 * 24 * time.Hour

func misuse(format string, args ...any) { panic(fmt.Sprintf(format, args...)) }

func (e *env) legal(method string) {
	if !e.active {
		misuse("Env.%s was used outside its own event: use an Env only during the call that it was given to", method)
	}
}

func (e *env) ID() sim.ID             { return e.host.ID }
func (e *env) Peers() []sim.ID        { return e.host.Peers }
func (e *env) Now() time.Duration     { e.legal("Now"); return e.host.clock.now(e.elapsed) }
func (e *env) Elapsed() time.Duration { e.legal("Elapsed"); return e.elapsed }
func (e *env) Rand() *sim.Rand        { e.legal("Rand"); return e.rand }
func (e *env) Disk() sim.Disk         { e.legal("Disk"); return e.host.disk }

func (e *env) Adjust(by, over time.Duration) {
	if e.legal("Adjust"); over < 0 {
		misuse("called Adjust over %v: use 0 for a step, or a positive time", over)
	}
	e.host.clock.adjust(e.elapsed, by, over)
}

func (e *env) Choose(n int) int {
	if e.legal("Choose"); n < 1 {
		misuse("called Choose(%d): there must be something to choose from", n)
	}
	return e.rand.IntN(n)
}

func (e *env) Send(to sim.ID, message any) {
	if e.legal("Send"); to == sim.Outside {
		e.Output(message)
		return
	}
	if to < 0 || int(to) >= e.host.Processes {
		misuse("sent to %d, which does not exist: IDs go from 0 to %d", to, e.host.Processes-1)
	}
	encoded, err := Encode(message)
	switch {
	case err != nil:
		misuse("sent to %s: %v", Name(to), err)
	case to == e.host.ID:
		own := e.newEvent(0)
		own.message = message
		e.toSelf = append(e.toSelf, own)
	default:
		e.host.Send(to, encoded)
	}
}

func (e *env) SetTimer(name string, after time.Duration) {
	if e.legal("SetTimer"); after < 0 {
		misuse("set timer %q to %v: a timer cannot fire in the past, and a duration that overflows can become negative", name, after)
	}
	own := e.newEvent(after)
	own.timer = name
	e.timers[name] = own
}

func (e *env) CancelTimer(name string) { e.legal("CancelTimer"); delete(e.timers, name) }

// next returns the first event in the node's own queue, if there is one.
func (e *env) next() (first ownEvent, ok bool) {
	if ok = len(e.toSelf) > 0; ok {
		first = e.toSelf[0]
	}
	for _, t := range e.timers {
		if !ok || t.due < first.due || t.due == first.due && t.order < first.order {
			first, ok = t, true
		}
	}
	return first, ok
}

func (e *env) Busy(d time.Duration) {
	if e.legal("Busy"); d < 0 {
		misuse("called Busy(%v): work cannot take less than no time", d)
	}
	time.Sleep(d)
	e.cursor += d
}

func (e *env) Sign(content any) sim.Signature {
	e.legal("Sign")
	signature, err := sign(e.host.ID, e.host.Keys.Private, content)
	if err != nil {
		misuse("signed %T: %v", content, err)
	}
	return signature
}

func (e *env) Output(value any) { e.legal("Output"); e.host.report(Output, describe(value), value) }

func (e *env) Status(state string) {
	if e.legal("Status"); state != e.status {
		e.status = state
		e.host.report(Status, state, nil)
	}
}

func (e *env) Note(format string, args ...any) {
	e.legal("Note")
	e.host.report(Note, fmt.Sprintf(format, args...), nil)
}

// describe is like sim.Show, but also names the types of nested values, and leaves text alone.
func describe(value any) string {
	if _, isText := value.(string); isText || reflect.ValueOf(value).Kind() == reflect.Struct {
		return show.Named(value)
	}
	return sim.Show(value)
}

// clock is the machine's monotonic clock, with the node's own corrections.
type clock struct {
	started time.Time
	before  time.Duration // from the epoch until started

	offset                     time.Duration
	slewFrom, slewBy, slewOver time.Duration
}

func newClock(epoch time.Time) clock {
	now := time.Now()
	return clock{started: now, before: max(0, now.Sub(epoch))}
}

func (c *clock) elapsed() time.Duration { return c.before + time.Since(c.started) }

func (c *clock) now(elapsed time.Duration) time.Duration {
	slewed := c.slewBy
	if passed := elapsed - c.slewFrom; passed < c.slewOver {
		slewed = time.Duration(float64(c.slewBy) * float64(passed) / float64(c.slewOver))
	}
	return elapsed + c.offset + slewed
}

func (c *clock) adjust(elapsed, by, over time.Duration) {
	c.offset = c.now(elapsed) - elapsed
	c.slewFrom, c.slewBy, c.slewOver = elapsed, by, over
}
