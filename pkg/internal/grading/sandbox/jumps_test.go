package sandbox

import (
	"bytes"
	"encoding/binary"
	"slices"
	"testing"

	"github.com/tetratelabs/wazero"

	"github.com/faultline-go/faultline/pkg/sim"
)

// randomCode returns a code section with one function in the form that Go's compiler gives. Each
// basic block adds its number to a checksum, and may jump to any block until 50 have run.
func randomCode(r *sim.Rand) []byte {
	const sum, count = 1, 2 // the locals after the parameter
	blocks := 1 + r.IntN(200)
	code := []byte{1, 2, 0x7f, opLoop, noResult}
	code = append(code, bytes.Repeat([]byte{opBlock, noResult}, blocks)...)
	code = append(code, opLocalGet, 0, opBrTable, 40)
	for range 41 {
		code = binary.AppendUvarint(code, uint64(r.IntN(blocks)))
	}
	for open := blocks - 1; open >= 0; open-- {
		code = append(code, opEnd)
		code = append(code, opLocalGet, sum, opI32Const, 31, 0x6c, opI32Const, byte(open%64), 0x6a, opLocalSet, sum) // mul, add
		code = append(code, 0x44, opEnd, opBlock, opI32Const, 1, opLocalSet, 0, opBr, 0, 0x1a)                       // a float that resembles code; drop
		code = append(code, opLocalGet, count, opI32Const, 1, 0x6a, 0x22, count, opI32Const, 50, 0x49)               // add, tee, lt_u
		code = append(code, opLocalGet, sum, opI32Const, byte(r.IntN(2)), 0x71, 0x71, opIf, noResult)                // and, and
		code = append(code, opI32Const, byte(r.IntN(128)), opLocalSet, 0, opBr)                                      // may be negative
		code = append(binary.AppendUvarint(code, uint64(1+open)), opEnd)
	}
	code = append(code, opEnd, opLocalGet, sum, opEnd)
	return append(binary.AppendUvarint([]byte{1}, uint64(len(code))), code...)
}

// results calls the function of a code section with the arguments from 0 to 44.
func results(t *testing.T, r wazero.Runtime, section []byte) (list []uint64) {
	const head = "\x00asm\x01\x00\x00\x00\x01\x06\x01\x60\x01\x7f\x01\x7f\x03\x02\x01\x00\x07\x05\x01\x01f\x00\x00\x0a"
	module, err := r.Instantiate(t.Context(), append(binary.AppendUvarint([]byte(head), uint64(len(section))), section...))
	if err != nil {
		t.Fatal(err)
	}
	for argument := range uint64(45) {
		result, err := module.ExportedFunction("f").Call(t.Context(), argument)
		if err != nil {
			t.Fatal(err)
		}
		list = append(list, result...)
	}
	return list
}

func TestShortenedJumpsComputeTheSame(t *testing.T) {
	runtime := wazero.NewRuntimeWithConfig(t.Context(), wazero.NewRuntimeConfigInterpreter())
	defer runtime.Close(t.Context())
	changed := 0
	for seed := range uint64(100) {
		code := randomCode(sim.NewRand(seed))
		short := shortenJumps(code)
		if want, got := results(t, runtime, code), results(t, runtime, short); !slices.Equal(got, want) {
			t.Fatalf("seed %d: the results are %v, want %v", seed, got, want)
		}
		if !bytes.Equal(code, short) {
			changed++
		}
		shortenJumps(code[:len(code)/2]) // a damaged section must not panic
	}
	if changed < 90 {
		t.Errorf("only %d of 100 functions have changed", changed)
	}
}
