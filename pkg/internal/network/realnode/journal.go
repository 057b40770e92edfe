package realnode

import (
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"github.com/gofrs/flock"

	"github.com/faultline-go/faultline/pkg/internal/system/atomicfile"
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
	synced          syncedMark
	size, compacted int // the file's length now, and after the last compaction
	dropped         int // the length of the torn write that load has found
}

const (
	headerSize = 12
	slack      = 1 << 20 // a file is compacted when it has doubled and grown by this much more
)

func lockJournal(path string) (*fileJournal, error) {
	j := &fileJournal{path: path, lock: flock.New(path + ".lock"), synced: syncedMark{path: path + ".synced"}}
	locked, err := j.lock.TryLock()
	if err == nil && !locked {
		err = fmt.Errorf("another process is using %s: stop it, or choose another folder", path)
	}
	return j, err
}

func (j *fileJournal) close() {
	j.file.Close()
	j.synced.file.Close()
	j.lock.Unlock()
}

// load reads the file and rewrites it as one record. A torn write at the end, whose Sync
// never returned, is dropped. Any other damage is an error.
func (j *fileJournal) load() ([]write, error) {
	data, err := os.ReadFile(j.path)
	if errors.Is(err, fs.ErrNotExist) {
		if _, err := os.Stat(j.synced.path); err == nil {
			return nil, j.lost("is missing")
		}
		return nil, j.replace(nil)
	} else if err != nil {
		return nil, err
	}
	writes, end := readRecords(data)
	// The first record is always written atomically, so even an empty file is damaged.
	if end == 0 || end < j.synced.read(data) || !isTorn(data[end:]) {
		return nil, j.lost(fmt.Sprint("is damaged at byte ", end))
	}
	j.dropped = len(data) - end
	return writes, j.replace(writes)
}

// lost returns the error for a journal that no longer has everything that was synced.
func (j *fileJournal) lost(how string) error {
	return fmt.Errorf("%s %s, and synced writes are lost: restore it together with %s, or delete both to start this node with an empty disk, "+
		"which may make the cluster lose acknowledged writes", j.path, how, filepath.Base(j.synced.path))
}

// readRecords returns the writes of the intact records at the start of a journal, and where these end.
func readRecords(data []byte) (all []write, end int) {
	for {
		var writes []write
		payload, ok := readRecord(data[end:])
		if !ok || unpack(payload, &writes) != nil {
			return all, end
		}
		all, end = append(all, writes...), end+headerSize+len(payload)
	}
}

// isTorn reports whether the rest of a journal can be a part of a single record.
func isTorn(rest []byte) bool {
	if length, ok := recordLength(rest); ok && length < int64(len(rest)) {
		return false
	}
	return !containsRecord(rest)
}

// StoredTypes returns the names of the types of the values on a disk, without changing its file.
func StoredTypes(path string) (names []string) {
	data, _ := os.ReadFile(path) // its node reports a file that cannot be read
	writes, _ := readRecords(data)
	for _, w := range writes {
		if !slices.Contains(names, w.Type) {
			names = append(names, w.Type)
		}
	}
	return names
}

func (j *fileJournal) commit(writes []write, contents func() []write) error {
	if j.size > 2*j.compacted+slack {
		return j.replace(contents())
	}
	n, err := j.file.Write(record(writes))
	j.size += n
	if err := cmp.Or(err, atomicfile.Fsync(j.file)); err != nil {
		return err
	}
	return j.synced.write(j.size)
}

func (j *fileJournal) replace(writes []write) (err error) {
	j.file.Close() // Windows cannot replace an open file
	data := record(writes)
	if err := j.synced.remove(); err != nil {
		return err
	}
	if err := atomicfile.Write(j.path, data, 0o600); err != nil {
		return err
	}
	j.size, j.compacted = len(data), len(data)
	j.file, err = os.OpenFile(j.path, os.O_WRONLY|os.O_APPEND, 0)
	return cmp.Or(err, j.synced.create(data))
}

func record(writes []write) []byte {
	packed, _ := sim.Pack(writes) // numbers and strings can always be encoded
	b := binary.BigEndian.AppendUint32(nil, uint32(len(packed.Data)))
	b = binary.BigEndian.AppendUint32(b, crc32.ChecksumIEEE(packed.Data))
	b = binary.BigEndian.AppendUint32(b, crc32.ChecksumIEEE(b))
	return append(b, packed.Data...)
}

// recordLength returns the length that an intact header gives its record.
func recordLength(data []byte) (length int64, ok bool) {
	if len(data) < headerSize || crc32.ChecksumIEEE(data[:8]) != binary.BigEndian.Uint32(data[8:]) {
		return 0, false
	}
	return headerSize + int64(binary.BigEndian.Uint32(data)), true
}

func readRecord(data []byte) (payload []byte, ok bool) {
	end, ok := recordLength(data)
	if !ok || end > int64(len(data)) {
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
