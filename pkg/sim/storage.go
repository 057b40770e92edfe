package sim

import (
	"cmp"
	"fmt"
	"reflect"
	"strings"
)

// diskLaw is the law that the node's disk obeys now.
func (p *process) diskLaw() *DiskLaw {
	if p.more != nil && p.more.law != nil {
		return p.more.law
	}
	return &p.w.config.Disk
}

// setDisk changes the law of a node's disk.
func (w *World) setDisk(p *process, f Fault) {
	p.rarely().law = f.Disk
	w.record(Event{Kind: EventFault, Node: p.id, Text: f.String()})
}

func (l DiskLaw) validate() error {
	if err := l.Write.Validate(); err != nil {
		return wrong("Write: %w", err)
	}
	if err := l.Sync.Validate(); err != nil {
		return wrong("Sync: %w", err)
	}
	return first(probability("Torn", l.Torn), probability("Lie", l.Lie))
}

func (f Fault) validateDisk() error {
	if f.Disk == nil {
		return wrong("Disk is nil: use sim.SetDisk")
	}
	return f.Disk.validate()
}

// nodeDisk is the process as its node's Disk.
type nodeDisk process

func (d *nodeDisk) Get(key string, into any) bool {
	(*process)(d).legal("Disk.Get")
	return (*process)(d).rarely().disk.Get(key, into)
}

func (d *nodeDisk) Bounds(log string) (first, end int) {
	(*process)(d).legal("Disk.Bounds")
	return (*process)(d).rarely().disk.Bounds(log)
}

func (d *nodeDisk) At(log string, i int, into any) bool {
	(*process)(d).legal("Disk.At")
	return (*process)(d).rarely().disk.At(log, i, into)
}

func (d *nodeDisk) Put(key string, value any) {
	if p := (*process)(d); p.mayWrite("Disk.Put", key) {
		p.wrote(key, value, p.beforeWrite().put(p.cursor, key, value))
	}
}

func (d *nodeDisk) Append(log string, record any) {
	if p := (*process)(d); p.mayWrite("Disk.Append", log) {
		p.wrote(log, record, p.beforeWrite().append(p.cursor, log, record))
	}
}

func (d *nodeDisk) Keep(log string, from, to int) {
	if p := (*process)(d); p.mayWrite("Disk.Keep", log) {
		var removed any
		if p.w.recorder.wants(EventWrite) {
			first, end := p.rarely().disk.Bounds(log)
			removed = truncation(first, end, from, to)
		}
		p.wrote(log, removed, p.beforeWrite().keep(p.cursor, log, from, to))
	}
}

// truncation says what Keep(from, to) removes from a log with the records from first up to end.
func truncation(first, end, from, to int) Shown {
	var parts []string
	for _, span := range [][2]int{{first, min(from, end)}, {to, end}} {
		if span[1]-span[0] == 1 {
			parts = append(parts, fmt.Sprint("record ", span[0]))
		} else if span[1] > span[0] {
			parts = append(parts, fmt.Sprintf("records %d to %d", span[0], span[1]-1))
		}
	}
	return Shown{Type: "sim.Keep", Text: "removes " + cmp.Or(strings.Join(parts, " and "), "nothing")}
}

// beforeWrite lets the time pass that a write takes.
func (p *process) beforeWrite() *disk {
	more := p.rarely()
	p.work(p.diskLaw().Write.draw(&more.writeRand))
	return &more.disk
}

// Sync takes effect when it has ended: a crash before that undoes it.
func (d *nodeDisk) Sync() {
	p := (*process)(d)
	if !p.effect("Disk.Sync") {
		return
	}
	more, law := p.rarely(), p.diskLaw()
	p.work(law.Sync.draw(&more.diskRand))
	lie := chanceOf(law.Lie).hit(more.lieRand.Uint64())
	do(p, syncing{more.disk.written(), lie})
}

func (p *process) wrote(what string, value any, err error) {
	if err != nil {
		p.w.fail("%s wrote %s: %v", p.w.name(p.id), what, err)
		return
	}
	p.w.note(mark64(slotEffect, p.id), hashString(0, what))
	if p.w.recorder.wants(EventWrite) {
		value = snapshot(value)
	}
	do(p, writing{what, value})
}

// snapshot returns a copy of a stored value for the trace, if the node could still change it.
func snapshot(value any) any {
	switch value.(type) {
	case nil, Opaque, Shown:
		return value
	}
	t := reflect.TypeOf(value)
	if t.Comparable() { // it has no map or slice
		return value
	}
	copied := reflect.New(t)
	if packed, err := Pack(value); err != nil || packed.Unpack(copied.Interface()) != nil {
		return value
	}
	return copied.Elem().Interface()
}
