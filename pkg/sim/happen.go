package sim

import (
	"slices"
	"sort"
)

// Apply adds a fault to the run. If its time or its Step is in the future, it happens then,
// like one in Config.Faults. Any other fault, such as one with the time 0, happens now. The
// fault is recorded, so that Schedule replays it.
func (w *World) Apply(f Fault) error {
	if err := first(w.idle("Apply"), w.config.validateFault(f), w.config.Timing.allows(f, max(f.At, w.Now()))); err != nil {
		return err
	}
	switch {
	case f.Step > w.steps+1:
		soon(&w.faults, f)
		w.replan()
	case f.At > w.Now():
		w.planFault(f)
	default:
		w.happen(f)
	}
	return nil
}

// planFault plans a fault for its time, after those that are already planned for that time.
func (w *World) planFault(f Fault) {
	f.Step = 0
	timed := w.faults.timed
	place := sort.Search(len(timed), func(i int) bool { return timed[i].At > f.At })
	w.faults.timed = slices.Insert(timed, place, f)
	w.replan()
}

// Request delivers a message from Outside now. It becomes the next event, but faults that
// are applied before that event come first.
func (w *World) Request(to ID, message any) error {
	r := Request{When{w.Now(), w.steps + 1}, to, message}
	if err := first(w.idle("Request"), w.config.validateRequest(r)); err != nil {
		return err
	}
	soon(&w.inputs, r)
	w.replan()
	return nil
}

// idle refuses what would change the world in the middle of an event.
func (w *World) idle(method string) error {
	if w.acting != nobody {
		return wrong("World.%s was called during an event of %s: call it between steps", method, w.name(w.acting))
	}
	return nil
}

// happen carries out a fault at the present moment. One that has nothing to
// do, such as a crash of a crashed node, does nothing and is recorded as such.
func (w *World) happen(f Fault) {
	f.When = When{w.Now(), w.steps + 1}
	w.done = append(w.done, f)
	w.note(uint64(f.Kind)<<40|uint64(w.now)<<8, uint64(uint32(f.Node))<<32|uint64(f.Effects))
	p := &process{}
	if w.known(f.Node) {
		p = &w.processes[f.Node]
	}
	switch f.Kind {
	case FaultCrash:
		if f.Effects > 0 && p.node != nil {
			more := p.rarely()
			more.cutAfter, more.cutKept = f.Effects, f.Kept
			p.set(counted, true)
		} else if p.node != nil {
			w.crash(p, f.Kept)
		}
	case FaultRestart:
		w.restart(p)
	case FaultPause:
		w.pause(p)
	case FaultResume:
		w.resume(p)
	case FaultClockStep, FaultClockRate:
		w.changeClock(p, f)
	case FaultSlow:
		w.slowDown(p, f)
	case FaultDisk:
		w.setDisk(p, f)
	case FaultFire:
		p.fireNow(f.Timer)
	default:
		w.changeNetwork(f)
	}
}

// crash takes the node's memory, timers and line; its synced disk stays.
func (w *World) crash(p *process, kept *int) {
	w.stats.Crashes++
	event := w.recorder.count()
	w.record(Event{Kind: EventCrash, Node: p.id})
	more, undone := p.rarely(), 0
	switch {
	case w.log.Spares(int(p.id)):
		more.disk.sync(more.disk.written())
	case kept != nil:
		undone = more.disk.cut(min(*kept, more.disk.made(w.now)))
	default:
		undone = more.disk.crash(w.now, chanceOf(p.diskLaw().Torn), &more.diskRand)
	}
	if w.log != nil {
		w.log.Crashed(int(p.id), event, w.Now(), undone)
	}
	p.disarmAll()
	for _, i := range more.waiting {
		if w.slots[i].kind == slotMessage {
			w.drop(i, DropHeld)
		} else {
			w.release(i)
		}
	}
	p.boot++
	more.before, more.choices, more.waiting, more.later = p.node, nil, nil, 0
	more.seed(p)
	p.node, p.cursor = nil, w.now
	p.state &= slowed
	w.enter(p.id, "")
}

// crashAtCursor ends an event that a crash has cut: what it did before the cut
// happens first, even if the node was busy meanwhile.
func (w *World) crashAtCursor(p *process) {
	if p.cursor <= w.now {
		w.crash(p, p.more.cutKept)
		return
	}
	p.rarely().later++
	p.hold()
	w.schedule(p.cursor, slot{kind: slotCrash, to: p.id, boot: p.boot})
}

func (w *World) restart(p *process) {
	if p.node == nil {
		p.cursor = w.now
		w.bootUp(p)
	}
}

func (w *World) pause(p *process) {
	if p.node != nil && !p.is(paused) {
		p.set(paused|lined, true)
		w.record(Event{Kind: EventPause, Node: p.id})
	}
}

func (w *World) resume(p *process) {
	if p.is(paused) {
		p.set(paused, false)
		p.hold()
		w.record(Event{Kind: EventResume, Node: p.id})
		w.wakeLater(p)
	}
}

func (w *World) changeClock(p *process, f Fault) {
	if f.Kind == FaultClockStep {
		p.ticking().offset += int64(f.By)
	} else {
		p.ticking().setRate(w.now, int64(f.Rate))
		p.retime()
	}
	w.record(Event{Kind: EventClock, Node: p.id, Text: f.String()})
}

func (w *World) changeNetwork(f Fault) {
	n := &w.network
	switch f.Kind {
	case FaultPartition, FaultOneWay:
		n.cuts = append(n.cuts, cut{a: newSet(f.A), b: newSet(f.B), oneWay: f.Kind == FaultOneWay})
	case FaultHeal:
		n.heal(f)
	case FaultOmitSend, FaultOmitReceive:
		n.omit(f)
	case FaultLink:
		n.addRule(rule{LinkRule{Link: *f.Link}, newSet(f.A), newSet(f.B)})
	}
	n.troubled = n.troubled || len(n.cuts) > 0 || n.omits != nil
	n.simplify()
	if w.recorder.wants(EventFault) {
		w.record(Event{Kind: EventFault, Node: Outside, Text: f.String()})
	}
}
