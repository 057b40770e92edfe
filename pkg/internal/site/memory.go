package site

import (
	"encoding/binary"
	"slices"

	"github.com/faultline-go/faultline/pkg/internal/grading/sandbox"
)

// importMemory makes a WebAssembly module that Go has linked import its memory,
// as gojs.memory, in place of defining it. The page gives the same memory to each
// run of the compiler and the linker: to get fresh memory from the system takes
// longer than to link.
func importMemory(module []byte) ([]byte, error) {
	const importSection, memorySection = 2, 5
	const entry = "\x04gojs\x06memory\x02\x00\x00" // a memory of any size
	imported, dropped := false, false
	changed, err := sandbox.RewriteModule(module, func(id byte, body []byte) ([]byte, error) {
		if id == memorySection && imported {
			dropped = true
			return nil, sandbox.ErrDropSection
		}
		if count, n := binary.Uvarint(body); id == importSection && n > 0 {
			body, imported = slices.Concat(binary.AppendUvarint(nil, count+1), body[n:], []byte(entry)), true
		}
		return body, nil
	})
	if err != nil || !dropped {
		return nil, unknownForm("WebAssembly")
	}
	return changed, nil
}
