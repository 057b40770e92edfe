package sandbox

import (
	"bytes"
	"encoding/binary"
)

// leb reads WebAssembly's variable-length numbers.
type leb struct {
	data []byte
	err  error
}

func (l *leb) byte() byte {
	if len(l.data) == 0 {
		l.err = errModule
	}
	if l.err != nil {
		return 0
	}
	b := l.data[0]
	l.data = l.data[1:]
	return b
}

func (l *leb) unsigned() uint64 {
	n, size := binary.Uvarint(l.data)
	if size <= 0 || n > 1<<32 {
		l.err = errModule
	}
	if l.err != nil {
		return 0
	}
	l.data = l.data[size:]
	return n
}

func (l *leb) signed() int64 {
	var n int64
	for shift := 0; shift < 70; shift += 7 {
		b := l.byte()
		n |= int64(b&0x7f) << shift
		if b&0x80 == 0 {
			if b&0x40 != 0 {
				n |= -1 << (shift + 7)
			}
			return n
		}
	}
	l.err = errModule
	return 0
}

// bytes reads a length, and that many bytes.
func (l *leb) bytes() []byte { return l.take(l.unsigned()) }

// skip reads these bytes if they come next, and reports whether they did.
func (l *leb) skip(next ...byte) (found bool) {
	l.data, found = bytes.CutPrefix(l.data, next)
	return found
}

func (l *leb) take(n uint64) []byte {
	if n > uint64(len(l.data)) {
		l.err = errModule
	}
	if l.err != nil {
		return nil
	}
	b := l.data[:n]
	l.data = l.data[n:]
	return b
}
