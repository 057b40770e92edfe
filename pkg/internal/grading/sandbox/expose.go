package sandbox

import (
	"encoding/binary"
	"strconv"
)

var errModule = errMalformedModule

const (
	customSection = 0
	globalSection = 6
	exportSection = 7
	codeSection   = 10
	dataSection   = 11
	globalName    = "global " // and a number
)

// expose exports a module's mutable globals, so that an instance can be made a
// copy of another one. Go's linker exports none. It also joins the data segments.
func expose(wasm []byte) ([]byte, error) {
	var mutable []uint64
	return RewriteModule(wasm, func(id byte, body []byte) (_ []byte, err error) {
		switch id {
		case globalSection:
			mutable, err = mutableGlobals(body)
		case exportSection:
			body = addExports(body, mutable)
		case dataSection:
			body = joinSegments(body)
		}
		return body, err
	})
}

func mutableGlobals(body []byte) ([]uint64, error) {
	in := &leb{data: body}
	var list []uint64
	for n, count := uint64(0), in.unsigned(); n < count && in.err == nil; n++ {
		_, mutable, op := in.byte(), in.byte(), in.byte()
		in.signed()
		if end := in.byte(); op != 0x41 && op != 0x42 || end != 0x0b { // i32.const, i64.const, end
			return nil, errModule
		}
		if mutable == 1 {
			list = append(list, n)
		}
	}
	return list, in.err
}

func addExports(body []byte, globals []uint64) []byte {
	in := &leb{data: body}
	out := binary.AppendUvarint(nil, in.unsigned()+uint64(len(globals)))
	out = append(out, in.data...)
	for n, g := range globals {
		name := globalName + strconv.Itoa(n)
		out = append(binary.AppendUvarint(out, uint64(len(name))), name...)
		out = binary.AppendUvarint(append(out, 3), g) // 3: a global
	}
	return out
}

// joinSegments makes one data segment of the tens of thousands that Go's linker writes
// to leave out zeros: each costs time whenever an instance is made. It leaves an
// unusual section as it is.
func joinSegments(body []byte) []byte {
	in := &leb{data: body}
	var image []byte
	for count := in.unsigned(); count > 0; count-- {
		mode, op, at, end, data := in.byte(), in.byte(), in.signed(), in.byte(), in.bytes()
		if in.err != nil || mode != 0 || op != 0x41 || end != 0x0b || at < 0 || at > memoryPages<<16 {
			return body
		}
		image = append(image, make([]byte, max(0, int(at)+len(data)-len(image)))...)
		copy(image[at:], data)
	}
	out := []byte{1, 0, 0x41, 0, 0x0b} // one active segment, at i32.const 0
	return append(binary.AppendUvarint(out, uint64(len(image))), image...)
}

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

func (l *leb) bytes() []byte {
	n := l.unsigned()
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
