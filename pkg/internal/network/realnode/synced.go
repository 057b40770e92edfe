package realnode

import (
	"bytes"
	"encoding/binary"
	"errors"
	"hash/crc32"
	"io/fs"
	"os"
)

// syncedMark is a small file beside a journal that says how many of its bytes have been
// synced. Without it, a journal that has lost its end looks like one with a torn write. The
// mark is written after each sync and is not synced itself, so it may be too low or missing,
// but never too high. It names its journal by the header of the first record.
type syncedMark struct {
	path  string
	file  *os.File
	first []byte
}

// read returns the synced length of the journal with this content, or 0 if it is unknown.
func (m *syncedMark) read(journal []byte) int {
	const size = headerSize + 8 + 4
	data, _ := os.ReadFile(m.path)
	if len(data) != size || crc32.ChecksumIEEE(data[:size-4]) != binary.BigEndian.Uint32(data[size-4:]) || !bytes.HasPrefix(journal, data[:headerSize]) {
		return 0
	}
	return int(binary.BigEndian.Uint64(data[headerSize:]))
}

// remove must be called before the journal is replaced.
func (m *syncedMark) remove() error {
	m.file.Close()
	if err := os.Remove(m.path); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}

// create begins the mark of a new journal with this content.
func (m *syncedMark) create(journal []byte) (err error) {
	m.first = bytes.Clone(journal[:headerSize])
	m.file, err = os.OpenFile(m.path, os.O_WRONLY|os.O_CREATE, 0o600)
	return err
}

func (m *syncedMark) write(length int) error {
	data := binary.BigEndian.AppendUint64(bytes.Clone(m.first), uint64(length))
	_, err := m.file.WriteAt(binary.BigEndian.AppendUint32(data, crc32.ChecksumIEEE(data)), 0)
	return err
}
