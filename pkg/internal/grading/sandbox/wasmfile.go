package sandbox

import (
	"encoding/binary"
	"errors"
)

// errMalformedModule reports a module that does not have the form that Go's linker writes.
var errMalformedModule = errors.New("unusual module")

// ErrDropSection is returned by the function passed to Rewrite to remove a section.
var ErrDropSection = errors.New("drop this section")

// RewriteModule returns a copy of the module in which the body of each section is
// replaced by what change returns for it.
func RewriteModule(module []byte, change func(id byte, body []byte) ([]byte, error)) ([]byte, error) {
	const header = 8
	if len(module) < header {
		return nil, errMalformedModule
	}
	out := append([]byte(nil), module[:header]...)
	for rest := module[header:]; len(rest) > 0; {
		id := rest[0]
		size, n := binary.Uvarint(rest[1:])
		if n <= 0 || size > uint64(len(rest)-1-n) {
			return nil, errMalformedModule
		}
		rest = rest[1+n:]
		body, err := change(id, rest[:size:size])
		rest = rest[size:]
		if errors.Is(err, ErrDropSection) {
			continue
		}
		if err != nil {
			return nil, err
		}
		out = append(binary.AppendUvarint(append(out, id), uint64(len(body))), body...)
	}
	return out, nil
}
