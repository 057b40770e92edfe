package realnode

import (
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io/fs"
	"os"

	"github.com/gofrs/flock"

	"github.com/faultline-go/faultline/pkg/internal/atomicfile"
	"github.com/faultline-go/faultline/pkg/sim"
)

// journal holds the synced writes of a disk.
type journal interface {
	load() ([]write, error)
	// commit adds writes atomically. To save space, it may store the disk's whole contents
	// in place of all writes so far.
	commit(writes []write, contents func() []write) error
	close()
}

// memoryJournal survives a panic of the node, but not the end of the process.
type memoryJournal struct {
	writes    []write
	compacted int // the length after the last compaction
}

func (j *memoryJournal) load() ([]write, error) { return j.writes, nil }
func (j *memoryJournal) close()                 {}

func (j *memoryJournal) commit(writes []write, contents func() []write) error {
	if j.writes = append(j.writes, writes...); len(j.writes) > 2*j.compacted+100 {
		j.writes = contents()
		j.compacted = len(j.writes)
	}
	return nil
}

// fileJournal is a write-ahead log. Each record has a header with the length of its
// payload, the payload's checksum, and a checksum of these two numbers.
type fileJournal struct {
	path            string
	lock            *flock.Flock
	file            *os.File
	size, compacted int // the file's length now, and after the last compaction
}

const (
	headerSize = 12
	slack      = 1 << 20 // a file is compacted when it has doubled and grown by this much more
)

func lockJournal(path string) (*fileJournal, error) {
	j := &fileJournal{path: path, lock: flock.New(path + ".lock")}
	locked, err := j.lock.TryLock()
	if err == nil && !locked {
		err = fmt.Errorf("another process is using %s: stop it, or choose another folder", path)
	}
	return j, err
}

func (j *fileJournal) close() {
	j.file.Close()
	j.lock.Unlock()
}

// load reads the file and rewrites it as one record. A bad record at the end is a torn
// write, whose Sync never returned, and is dropped. Anywhere else it is an error. That
// includes the first record, which is always written atomically.
func (j *fileJournal) load() (all []write, err error) {
	data, err := os.ReadFile(j.path)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	for at := 0; at < len(data); {
		payload, ok := readRecord(data[at:])
		if !ok && at > 0 && !containsRecord(data[at+1:]) {
			break
		}
		var writes []write
		if !ok || unpack(payload, &writes) != nil {
			return nil, fmt.Errorf("%s is damaged at byte %d: restore it, or delete it to start this node with an empty disk", j.path, at)
		}
		all = append(all, writes...)
		at += headerSize + len(payload)
	}
	return all, j.replace(all)
}

func (j *fileJournal) commit(writes []write, contents func() []write) error {
	if j.size > 2*j.compacted+slack {
		return j.replace(contents())
	}
	n, err := j.file.Write(record(writes))
	j.size += n
	return cmp.Or(err, atomicfile.Fsync(j.file))
}

func (j *fileJournal) replace(writes []write) (err error) {
	j.file.Close() // Windows cannot replace an open file
	data := record(writes)
	if err := atomicfile.Write(j.path, data, 0o600); err != nil {
		return err
	}
	j.size, j.compacted = len(data), len(data)
	j.file, err = os.OpenFile(j.path, os.O_WRONLY|os.O_APPEND, 0)
	return err
}

func record(writes []write) []byte {
	packed, _ := sim.Pack(writes) // numbers and strings can always be encoded
	b := binary.BigEndian.AppendUint32(nil, uint32(len(packed.Data)))
	b = binary.BigEndian.AppendUint32(b, crc32.ChecksumIEEE(packed.Data))
	b = binary.BigEndian.AppendUint32(b, crc32.ChecksumIEEE(b))
	return append(b, packed.Data...)
}

func readRecord(data []byte) (payload []byte, ok bool) {
	if len(data) < headerSize || crc32.ChecksumIEEE(data[:8]) != binary.BigEndian.Uint32(data[8:]) {
		return nil, false
	}
	end := headerSize + int64(binary.BigEndian.Uint32(data))
	if end > int64(len(data)) {
		return nil, false
	}
	payload = data[headerSize:end]
	return payload, crc32.ChecksumIEEE(payload) == binary.BigEndian.Uint32(data[4:])
}

func containsRecord(data []byte) bool {
	for i := range data {
		if _, ok := readRecord(data[i:]); ok {
			return true
		}
	}
	return false
}
