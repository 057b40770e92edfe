// Package wasmfile walks the sections of a WebAssembly module.
package wasmfile

import (
	"encoding/binary"
	"errors"
)

// ErrMalformed reports a module that does not have the form that Go's linker writes.
var ErrMalformed = errors.New("unusual module")

// ErrDrop is returned by the function passed to Rewrite to remove a section.
var ErrDrop = errors.New("drop this section")

// Rewrite returns a copy of the module in which the body of each section is
// replaced by what change returns for it.
func Rewrite(module []byte, change func(id byte, body []byte) ([]byte, error)) ([]byte, error) {
	const header = 8
	if len(module) < header {
		return nil, ErrMalformed
	}
	out := append([]byte(nil), module[:header]...)
	for rest := module[header:]; len(rest) > 0; {
		id := rest[0]
		size, n := binary.Uvarint(rest[1:])
		if n <= 0 || size > uint64(len(rest)-1-n) {
			return nil, ErrMalformed
		}
		rest = rest[1+n:]
		body, err := change(id, rest[:size:size])
		rest = rest[size:]
		if errors.Is(err, ErrDrop) {
			continue
		}
		if err != nil {
			return nil, err
		}
		out = append(binary.AppendUvarint(append(out, id), uint64(len(body))), body...)
	}
	return out, nil
}
