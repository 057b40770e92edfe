package explore

import "slices"

// A crash can fall between two effects of an event. What it leaves behind is a prefix
// of the event's messages and outputs, and a prefix of the unsynced writes. The search
// leaves out such a crash if a crash before or after the event leaves the same.
//
// Often it is enough to search the crashes that leave the most messages behind, because
// a message that never arrives looks like one that was never sent. machine.everyCut
// says when that is not so.

// progress is how far an event has come after some of its effects.
type progress struct {
	effects, sent, outputs int
	disk                   disk
}

// cut is a crash in the middle of an event.
type cut struct {
	effects int // that come before it; 0 only in Start, which then never happens
	kept    int // how many of the unsynced writes survive
	next    *local
	sent    []letter
}

// afterCrash returns the state of a process that crashes with that disk and those outputs.
func (m *machine) afterCrash(l *local, d disk, kept int, outputs []any) (*local, error) {
	next := &local{id: l.id, outputs: append(slices.Clip(l.outputs), outputs...), disk: disk{image: d.image}}
	if kept < len(d.unsynced) {
		next.disk.image = d.unsynced[kept]
	}
	return next, m.recognise(next)
}

// cuts returns the crashes in the event that e has just run in state l.
func (m *machine) cuts(l *local, c *cause, e *env) ([]cut, error) {
	if e.effects == 0 || e.effects == 1 && c.kind != start {
		return nil, nil
	}
	var all []cut
	for _, p := range slices.Insert(e.progress, 0, progress{disk: l.disk}) {
		for kept := range len(p.disk.unsynced) + 1 {
			next, err := m.afterCrash(l, p.disk, kept, e.outputs[:p.outputs])
			if err != nil {
				return nil, err
			}
			all = append(all, cut{p.effects, kept, next, e.sent[:p.sent]})
		}
	}
	return m.distinct(all, e.effects, c.kind == start), nil
}

// distinct keeps the last of the cuts that have the same result, unless a crash after
// the event or, except in Start, before it also has that result.
func (m *machine) distinct(all []cut, effects int, starting bool) (list []cut) {
	type result struct {
		state uint64
		sent  int
	}
	place, before := map[result]int{}, map[uint64]bool{}
	for _, c := range all {
		r := result{state: c.next.digest}
		if m.everyCut {
			r.sent = len(c.sent)
		}
		if c.effects == 0 && !starting {
			before[r.state] = true
		}
		if i, known := place[r]; known {
			list[i] = c
		} else {
			place[r], list = len(list), append(list, c)
		}
	}
	return slices.DeleteFunc(list, func(c cut) bool {
		return c.effects == effects || len(c.sent) == 0 && before[c.next.digest]
	})
}
