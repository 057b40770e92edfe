package realnode

import (
	"fmt"
	"math"
	"slices"

	"github.com/faultline-go/faultline/pkg/sim"
)

// disk is a sim.Disk. Reads are answered from memory. Writes stay in memory until Sync
// appends them to the journal as one record, so a killed process really loses them.
type disk struct {
	values  map[string]sim.Opaque
	logs    map[string]logFile
	pending []write
	size    int // of the pending writes, roughly, in bytes
	journal journal
}

type logFile struct {
	first   int
	records []sim.Opaque
}

func (l logFile) end() int { return l.first + len(l.records) }

// write is one call of Put, Append or Keep. Its encoding is the format of the journal.
type write struct {
	Op              uint8
	Key, Type, Data string
	From, To        int
}

const (
	opPut = iota
	opAppend
	opKeep
)

// maxPending bounds the memory of a node that never syncs. As on any disk, unsynced
// writes may reach the file early.
const maxPending = 16 << 20

// diskError is a failure of the file system. It ends the process, because after a failed
// sync nobody knows what the file contains.
type diskError struct{ error }

func openDisk(path string) (*disk, error) {
	d := &disk{journal: new(memoryJournal)}
	if path != "" {
		file, err := lockJournal(path)
		if err != nil {
			return nil, err
		}
		d.journal = file
	}
	if err := d.crash(); err != nil {
		d.close()
		return nil, err
	}
	return d, nil
}

func (d *disk) close() { d.journal.close() }

// crash forgets everything that is not in the journal.
func (d *disk) crash() error {
	*d = disk{values: map[string]sim.Opaque{}, logs: map[string]logFile{}, journal: d.journal}
	writes, err := d.journal.load()
	for _, w := range writes {
		d.apply(w)
	}
	return err
}

func (d *disk) apply(w write) {
	value, l := sim.Opaque{Type: w.Type, Data: []byte(w.Data)}, d.logs[w.Key]
	switch w.Op {
	case opPut:
		d.values[w.Key] = value
	case opAppend:
		d.logs[w.Key] = logFile{l.first, append(l.records, value)}
	case opKeep:
		d.logs[w.Key] = logFile{w.From, slices.Clone(l.records[min(w.From, l.end())-l.first : min(w.To, l.end())-l.first])}
	}
}

func (d *disk) write(w write) {
	d.apply(w)
	d.pending = append(d.pending, w)
	if d.size += 64 + len(w.Key) + len(w.Data); d.size > maxPending {
		d.Sync()
	}
}

func (d *disk) store(op uint8, key string, value any) {
	packed, err := sim.Pack(value)
	if err != nil {
		misuse("wrote %s: %v", key, err)
	}
	d.write(write{Op: op, Key: key, Type: packed.Type, Data: string(packed.Data)})
}

func (d *disk) Put(key string, value any)     { d.store(opPut, key, value) }
func (d *disk) Append(log string, record any) { d.store(opAppend, log, record) }

func (d *disk) Keep(log string, from, to int) {
	if first, end := d.Bounds(log); from < first || to > max(from, end) || from > to || from > math.MaxInt/2 {
		misuse("called Keep(%q, %d, %d): the log holds %d to %d", log, from, to, first, end)
	}
	d.write(write{Op: opKeep, Key: log, From: from, To: to})
}

func (d *disk) Sync() {
	if len(d.pending) == 0 {
		return
	}
	if err := d.journal.commit(d.pending, d.contents); err != nil {
		panic(diskError{fmt.Errorf("the disk failed: %w", err)})
	}
	d.pending, d.size = nil, 0
}

// contents returns writes that turn an empty disk into this one.
func (d *disk) contents() (writes []write) {
	for key, v := range d.values {
		writes = append(writes, write{Op: opPut, Key: key, Type: v.Type, Data: string(v.Data)})
	}
	for key, l := range d.logs {
		writes = append(writes, write{Op: opKeep, Key: key, From: l.first, To: l.first})
		for _, v := range l.records {
			writes = append(writes, write{Op: opAppend, Key: key, Type: v.Type, Data: string(v.Data)})
		}
	}
	return writes
}

func (d *disk) Get(key string, into any) bool {
	value, ok := d.values[key]
	return ok && load(value, into)
}

func (d *disk) Bounds(log string) (first, end int) { return d.logs[log].first, d.logs[log].end() }

func (d *disk) At(log string, i int, into any) bool {
	l := d.logs[log]
	return l.first <= i && i < l.end() && load(l.records[i-l.first], into)
}

func load(value sim.Opaque, into any) bool {
	if err := value.Unpack(into); err != nil {
		misuse("disk: %v", err)
	}
	return true
}
