package sim

import (
	"fmt"
	"math"
	"slices"
	"time"
)

const (
	defaultEvents = 10_000_000
	forever       = time.Duration(math.MaxInt64)

	// horizon is the end of virtual time, after 73 years: up to there no sum
	// or product of times and clock rates can overflow.
	horizon = time.Duration(1) << 61
)

// progress is what came of trying to go on.
type progress uint8

const (
	went  progress = iota
	quiet          // nothing is left to happen
	later          // the next thing is beyond the end that was given
)

// Step processes the next fault or event. It returns false if none is left, or if the run
// has failed.
func (w *World) Step() bool {
	return w.failure == nil && (w.burst(forever, w.steps+1) || w.step(forever) == went)
}

// step lets the next thing happen unless it is later than end.
func (w *World) step(end time.Duration) progress {
	defer w.rescue()
	if w.asynchrony != nil {
		if w.consult(); w.failure != nil {
			return went
		}
	}
	head, pending := w.settle()
	return w.stepByPlan(end, head, pending)
}

// stepByPlan is step where a fault or a request may come first.
func (w *World) stepByPlan(end time.Duration, head entry, pending bool) progress {
	next := forever
	if pending {
		next = time.Duration(head.at)
	}
	fault, request := firstDue(&w.faults, w, next, pending), firstDue(&w.inputs, w, next, pending)
	switch moment := min(dueMoment(fault), dueMoment(request), next); {
	case moment == forever:
		return quiet
	case moment > end:
		return later
	case fault.list != nil && !(request.list != nil && before(request, fault)):
		w.now = int64(fault.at)
		f := takeDue(fault)
		w.replan()
		w.happen(f)
	case request.list != nil:
		w.now = int64(request.at)
		r := takeDue(request)
		w.replan()
		w.ask(r.To, r.Message)
	default:
		w.queue.take()
		w.dispatch(head)
	}
	return went
}

// nextMoment is when the next thing happens, or forever.
func (w *World) nextMoment() time.Duration {
	next := forever
	if w.asynchrony != nil {
		w.consult()
	}
	head, pending := w.settle()
	if pending {
		next = time.Duration(head.at)
	}
	fault, request := firstDue(&w.faults, w, next, pending), firstDue(&w.inputs, w, next, pending)
	return min(dueMoment(fault), dueMoment(request), next)
}

// dispatch lets an event happen that has just left the queue.
func (w *World) dispatch(e entry) {
	i := e.slot()
	s := &w.slots[i]
	w.begins(e, s)
	p := &w.processes[s.to]
	switch s.kind {
	case slotMessage:
		w.arrive(p, i)
	case slotTimer, slotStart:
		if s.boot != p.boot {
			w.release(i)
			return
		}
		w.offer(p, i)
	default:
		late, kind := s.boot != p.boot, s.kind
		what, _ := s.message.(effect)
		w.release(i)
		if !late {
			w.belated(p, kind, what)
		}
	}
}

// belated is what a busy node left for later.
func (w *World) belated(p *process, kind slotKind, what effect) {
	switch kind {
	case slotWake:
		p.set(waking, false)
		w.wake(p)
	case slotCrash:
		w.crash(p, p.more.cutKept)
	case slotEffect:
		p.more.later--
		p.hold()
		what.happen(p)
	}
}

// offer lets the node handle the event, or puts it in line if it cannot yet.
func (w *World) offer(p *process, i int32) {
	switch {
	case !p.is(lined) && p.cursor <= w.now:
		w.handle(p, i)
	case w.slots[i].kind != slotStart:
		w.line(p, i, false)
	case p.is(paused) || p.cursor > w.now:
		w.line(p, i, true)
	default:
		w.handle(p, i)
	}
}

// line makes the event wait for its node: a Start before all others.
func (w *World) line(p *process, i int32, start bool) {
	s := &w.slots[i]
	s.lined = true
	if s.kind == slotTimer {
		p.timer(s.n).up = never.at
	}
	more := p.rarely()
	if start {
		more.waiting = slices.Insert(more.waiting, 0, i)
	} else {
		more.waiting = append(more.waiting, i)
	}
	p.set(lined, true)
	w.wakeLater(p)
}

func (w *World) wakeLater(p *process) {
	if !p.is(paused|waking) && p.more != nil && len(p.more.waiting) > 0 {
		p.set(waking, true)
		w.schedule(max(p.cursor, w.now), slot{kind: slotWake, to: p.id, boot: p.boot})
	}
}

// wake handles the first event in line that is still wanted.
func (w *World) wake(p *process) {
	more := p.rarely()
	for len(more.waiting) > 0 && !p.is(paused) && p.cursor <= w.now {
		if w.config.AnyOrder {
			w.reorder(more)
		}
		i := more.waiting[0]
		more.waiting = more.waiting[1:]
		p.hold()
		if w.slots[i].kind == slotDead {
			w.release(i)
			continue
		}
		w.handle(p, i)
		break
	}
	w.wakeLater(p)
}

// handle calls the node.
func (w *World) handle(p *process, i int32) {
	s := &w.slots[i]
	if p.cursor < w.now {
		p.cursor = w.now
	}
	if p.is(slowed) {
		p.cursor += int64(p.more.slow.extra)
	}
	w.stats.Events++
	w.handling, w.acting = i, p.id
	if w.log != nil {
		w.log.Begin(w.recorder.count())
	} else if p.cursor <= w.now && p.state&(uncommon&^lined) == 0 && !w.config.Check && !w.config.Timing.Stepwise {
		w.swift = p.id
	}
	switch s.kind {
	case slotMessage:
		w.receive(p, s)
	case slotTimer:
		w.fire(p, s)
	case slotStart:
		p.set(starting, false)
		p.hold()
		w.record(Event{Kind: EventStart, Node: p.id})
		p.node.Start(p)
	}
	w.log.End()
	w.acting, w.swift = nobody, nobody
	w.release(i)
	if p.is(severed) {
		w.crashAtCursor(p)
	}
}

// rescue makes a node's panic the failure of the run, unless the node had already
// crashed in the middle of that event: its later writes were dropped, so it may have
// read what it can never read in a real run.
func (w *World) rescue() {
	if w.acting != nobody {
		p := &w.processes[w.acting]
		if r := recover(); r != nil {
			w.log.End()
			w.acting, w.swift = nobody, nobody
			if p.is(severed) && w.failure == nil {
				w.release(w.handling)
				w.crashAtCursor(p)
				return
			}
			w.panicked(p, w.describe(p, &w.slots[w.handling]), r)
		}
	}
}

// Run advances virtual time by d.
func (w *World) Run(d time.Duration) Stop { return w.RunWithin(d, nil) }

// RunWithin is like RunUntil, but advances virtual time by at most d.
func (w *World) RunWithin(d time.Duration, met func(*World) bool) Stop {
	if d < 0 {
		w.fail("Run(%v): time does not run backwards", d)
	}
	end := forever
	if d <= horizon-w.Now() {
		end = w.Now() + d
	}
	stop := w.run(end, met)
	if stop.Why == TimeUp {
		w.now = max(w.now, int64(end))
	}
	return stop
}

// RunUntil runs until the condition holds. It evaluates the condition before the first
// event and after each event. A nil condition never holds.
func (w *World) RunUntil(met func(*World) bool) Stop { return w.run(forever, met) }

func (w *World) run(end time.Duration, met func(*World) bool) Stop {
	stop := w.drive(end, met)
	if w.recheckAll(); w.failure != nil {
		return Stop{Failed, w.failure}
	}
	return stop
}

func (w *World) drive(end time.Duration, met func(*World) bool) Stop {
	last := end
	if bound := w.config.Budget.Time; bound > 0 {
		last = min(end, bound)
	}
	for {
		switch {
		case w.failure != nil:
			return Stop{Failed, w.failure}
		case met != nil && met(w):
			return Stop{Why: Met}
		case w.steps >= w.eventLimit && w.nextMoment() <= last:
			return Stop{BudgetSpent, fmt.Errorf("budget spent after %d events at t = %v", w.steps, w.Now())}
		}
		limit := w.eventLimit
		if met != nil {
			limit = min(limit, w.steps+1)
		}
		if w.burst(last, limit) {
			continue
		}
		switch w.step(last) {
		case later:
			if last < end && w.nextMoment() <= end {
				return Stop{BudgetSpent, fmt.Errorf("budget spent: %v of virtual time, after %d events", last, w.steps)}
			}
			return Stop{Why: TimeUp}
		case quiet:
			if end == forever {
				return Stop{Why: Quiet}
			}
			return Stop{Why: TimeUp}
		}
	}
}
