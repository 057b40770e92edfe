package site

import (
	"encoding/binary"
	"errors"
	"slices"
)

// importMemory makes a WebAssembly module that Go has linked import its memory,
// as gojs.memory, in place of defining it. The page gives the same memory to each
// run of the compiler and the linker: to get fresh memory from the system takes
// longer than to link.
func importMemory(module []byte) ([]byte, error) {
	const header, importSection, memorySection = 8, 2, 5
	const entry = "\x04gojs\x06memory\x02\x00\x00" // a memory of any size
	at := min(header, len(module))
	changed, imported := slices.Clone(module[:at]), false
	for rest := module[at:]; len(rest) > 0; {
		id := rest[0]
		size, n := binary.Uvarint(rest[1:])
		if n <= 0 || size > uint64(len(rest)-1-n) {
			break
		}
		body := rest[1+n:][:size]
		rest = rest[1+n+len(body):]
		if id == memorySection && imported {
			return append(changed, rest...), nil
		}
		if count, n := binary.Uvarint(body); id == importSection && n > 0 {
			body, imported = slices.Concat(binary.AppendUvarint(nil, count+1), body[n:], []byte(entry)), true
		}
		changed = append(binary.AppendUvarint(append(changed, id), uint64(len(body))), body...)
	}
	return nil, errors.New("this Go writes WebAssembly in a form that is not known here: use Go 1.26")
}
