package sim

import (
	"cmp"
	"math"
	"slices"
	"time"
)

// agenda is what a Config plans of one kind, faults or requests: some by time,
// some by step. Equal moments keep the order of the list.
//
// What one does with it are functions, as for table: the compiler makes the
// methods of a generic type again in each package that names a World, such as
// every notebook's cell.
type agenda[T any] struct {
	when           func(T) When
	timed, stepped []T
}

func newAgenda[T any](list []T, when func(T) When) agenda[T] {
	a := agenda[T]{when: when}
	for _, item := range list {
		if when(item).Step > 0 {
			a.stepped = append(a.stepped, item)
		} else {
			a.timed = append(a.timed, item)
		}
	}
	slices.SortStableFunc(a.timed, func(x, y T) int { return cmp.Compare(when(x).At, when(y).At) })
	slices.SortStableFunc(a.stepped, func(x, y T) int { return cmp.Compare(when(x).Step, when(y).Step) })
	return a
}

// soon adds an item that has a step, after the others of that step.
func soon[T any](a *agenda[T], item T) {
	i := 0
	for i < len(a.stepped) && a.when(a.stepped[i]).Step <= a.when(item).Step {
		i++
	}
	a.stepped = slices.Insert(a.stepped, i, item)
}

// rest is everything still to come.
func rest[T any](a *agenda[T]) []T { return slices.Concat(a.stepped, a.timed) }

// due is a planned thing that comes before the next event.
type due[T any] struct {
	list *[]T // it is the first of this list; nil: nothing is due
	at   time.Duration
	step uint64
}

// dueMoment is when, or forever.
func dueMoment[T any](d due[T]) time.Duration {
	if d.list == nil {
		return forever
	}
	return d.at
}

func takeDue[T any](d due[T]) T {
	item := (*d.list)[0]
	*d.list = (*d.list)[1:]
	return item
}

// firstDue is what is due first; next is the time of the next event, if any is
// pending. A step that never comes is due when nothing else can happen.
func firstDue[T any](a *agenda[T], w *World, next time.Duration, pending bool) (d due[T]) {
	if len(a.stepped) > 0 {
		if when := a.when(a.stepped[0]); when.Step <= w.steps+1 || !pending {
			d = due[T]{&a.stepped, w.dueAt(when, next), when.Step}
		}
	}
	if len(a.timed) > 0 {
		when := a.when(a.timed[0])
		if at := w.dueAt(when, next); when.At <= next && (d.list == nil || at < d.at) {
			d = due[T]{&a.timed, at, 0}
		}
	}
	return d
}

// dueAt is when something that is due happens: at its own time, but never in
// the past, and not later than the event that its step comes before.
func (w *World) dueAt(moment When, next time.Duration) time.Duration {
	return max(min(moment.At, next), w.Now())
}

// before says whether a request comes before a fault, both being due: if it is
// earlier, in time or else by their steps.
func before(request due[Request], fault due[Fault]) bool {
	if request.at != fault.at {
		return request.at < fault.at
	}
	return request.step > 0 && request.step < fault.step
}

// planned bounds what the agendas hold: nothing of them is due before that
// time and that step, so that most events need not ask them.
type planned struct {
	at   int64
	step uint64
}

func (w *World) replan() {
	w.planned = planned{math.MaxInt64, math.MaxUint64}
	bound(&w.faults, &w.planned)
	bound(&w.inputs, &w.planned)
}

func bound[T any](a *agenda[T], p *planned) {
	if len(a.timed) > 0 {
		p.at = min(p.at, int64(a.when(a.timed[0]).At))
	}
	if len(a.stepped) > 0 {
		p.step = min(p.step, a.when(a.stepped[0]).Step)
	}
}
