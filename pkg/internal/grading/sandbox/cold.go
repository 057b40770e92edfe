package sandbox

import (
	"bytes"
	"embed"
	"encoding/binary"
	"errors"
	"slices"
	"strings"
)

// Most of a grading goes into compiling Go's runtime to machine code, and much of the
// runtime never runs: its tracer, its threads, its reports of fatal errors. So a
// submission is first judged with a trap in place of each such cold function. If a
// guest then fails to return, that check and the rest are judged with the whole
// program. The list decides how long a grading takes, not what a guest computes.

// coldLists has the lists for each release of Go.
//
//go:embed cold
var coldLists embed.FS

// coldFile is the path of the list for the release of Go that built the module.
// TestColdFunctions writes it.
func coldFile(wasm []byte) string { return "cold/" + builtBy(wasm) + ".txt" }

// coldNames returns the cold functions of a module. A release without a list has none:
// another release's list would trap on functions that it needs, and every submission
// would be compiled twice.
func coldNames(wasm []byte) []string {
	list, _ := coldLists.ReadFile(coldFile(wasm))
	return strings.Fields(string(list))
}

// unusedFile is the path of the lists of further functions that single exercises do not need,
// such as the garbage collector. TestSolutionsNeedNoColdFunction writes it. Each paragraph has a
// line with the numbers of some exercises, and then a function on each line.
func unusedFile(wasm []byte) string { return "cold/" + builtBy(wasm) + "-exercises.txt" }

// unusedIn returns the further functions that an exercise does not need.
func unusedIn(wasm []byte, exercise string) (names []string) {
	lists, _ := coldLists.ReadFile(unusedFile(wasm))
	for paragraph := range strings.SplitSeq(string(lists), "\n\n") {
		exercises, functions, _ := strings.Cut(paragraph, "\n")
		if slices.Contains(strings.Fields(exercises), numberOf(exercise)) {
			names = append(names, strings.Fields(functions)...)
		}
	}
	return names
}

func numberOf(exercise string) string {
	number, _, _ := strings.Cut(exercise, "-")
	return number
}

var errCold = errors.New("the whole program is needed")

// withoutCold replaces the bodies of cold functions by traps, and also those that the exercise
// does not need. Its name may be empty.
func withoutCold(wasm []byte, exercise string) []byte {
	return withTraps(wasm, append(coldNames(wasm), unusedIn(wasm, exercise)...))
}

// withTraps replaces the bodies of the functions in the list cold. It leaves an unusual
// module as it is.
func withTraps(wasm []byte, cold []string) []byte {
	cold = slices.Sorted(slices.Values(cold))
	names := functionNames(wasm)
	lean, err := RewriteModule(wasm, func(id byte, body []byte) ([]byte, error) {
		if id != codeSection {
			return body, nil
		}
		in := &leb{data: body}
		if in.unsigned() != uint64(len(names)) {
			return nil, errModule
		}
		out := binary.AppendUvarint(nil, uint64(len(names)))
		for _, name := range names {
			code := in.bytes()
			if _, found := slices.BinarySearch(cold, name); found {
				code = []byte{0, 0x00, 0x0b} // no locals, unreachable, end
			}
			out = append(binary.AppendUvarint(out, uint64(len(code))), code...)
		}
		return out, in.err
	})
	if err != nil {
		return wasm
	}
	return lean
}

// functionNames are those that Go's linker writes, in the order of the code section.
func functionNames(wasm []byte) (names []string) {
	_, _ = RewriteModule(wasm, func(id byte, body []byte) ([]byte, error) {
		if rest, ok := bytes.CutPrefix(body, []byte("\x04name\x01")); ok && id == customSection {
			in := &leb{data: (&leb{data: rest}).bytes()}
			for count := in.unsigned(); count > 0 && in.err == nil; count-- {
				in.unsigned() // the function's index
				names = append(names, string(in.bytes()))
			}
		}
		return nil, nil
	})
	return names
}
