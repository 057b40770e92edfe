package sandbox

import "bytes"

// Go's compiler turns a function into one loop around a table of its basic blocks, so that a
// goroutine can resume in any of them:
//
//	loop
//	  block … block  local.get 0  br_table …  end
//	  first basic block  end
//	  …
//	end
//
// A jump sets local 0 and branches to the loop, which looks the target up. The machine code then
// merges all variables at the loop's head for each jump, which is slow to compile and to run.

// The opcodes that this file needs, from the WebAssembly specification's section 5.4.
const (
	opBlock    = 0x02
	opLoop     = 0x03
	opIf       = 0x04
	opEnd      = 0x0b
	opBr       = 0x0c
	opBrTable  = 0x0e
	opLocalGet = 0x20
	opLocalSet = 0x21
	opI32Const = 0x41
	noResult   = 0x40 // the type of a block
)

// shortenJumps returns a code section in which forward jumps branch directly to the block that the
// table would choose. The program computes the same. Whatever has another form stays as it is.
func shortenJumps(section []byte) []byte {
	section = bytes.Clone(section)
	in := &leb{data: section}
	for count := in.unsigned(); count > 0 && in.err == nil; count-- {
		shortenIn(&leb{data: in.bytes()})
	}
	return section
}

// shortenIn changes a function's body in place.
func shortenIn(code *leb) {
	table, blocks := readDispatch(code)
	if table == nil {
		return
	}
	depth := blocks // of the labels inside the loop
	open := blocks  // how many of those are the table's
	for depth >= 0 && code.err == nil {
		switch op := code.byte(); op {
		case opBlock, opLoop, opIf:
			code.signed()
			depth++
		case opEnd:
			depth--
			open = min(open, depth)
		case opI32Const:
			index := min(uint64(uint32(code.signed())), uint64(len(table)-1))
			if !code.skip(opLocalSet, 0, opBr) {
				continue
			}
			label := code.data
			toLoop := code.unsigned() == uint64(depth)
			target := blocks - int(table[index]) // the depth inside the target's block
			if toLoop && 0 < target && target <= open {
				overwrite(label[:len(label)-len(code.data)], depth-target)
			}
		default:
			skipImmediates(code, op)
		}
	}
}

// readDispatch reads a function up to the end of its br_table. It returns the table's labels, the
// default last, and the number of blocks around it. The table is nil if the function has no loop.
func readDispatch(code *leb) (table []uint64, blocks int) {
	for groups := code.unsigned(); groups > 0 && code.err == nil; groups-- { // of locals
		code.unsigned()
		code.byte()
	}
	code.skip(opBlock, noResult) // for leaving the function when its goroutine stops
	if !code.skip(opLoop, noResult) {
		return nil, 0
	}
	for code.skip(opBlock, noResult) {
		blocks++
	}
	if !code.skip(opLocalGet, 0, opBrTable) {
		return nil, 0
	}
	return readLabels(code), blocks
}

func readLabels(code *leb) (labels []uint64) {
	for count := code.unsigned() + 1; count > 0 && code.err == nil; count-- {
		labels = append(labels, code.unsigned())
	}
	return labels
}

// overwrite replaces a number by one that is no larger, in as many bytes.
func overwrite(number []byte, value int) {
	for i := range number {
		number[i] = byte(value>>(7*i)) | 0x80
	}
	number[len(number)-1] &^= 0x80
}

// skipImmediates reads the rest of an instruction. An instruction that Go does not emit is an error.
func skipImmediates(code *leb, op byte) {
	switch {
	case op == 0x00, op == 0x01, op == 0x05, op == 0x0f, op == 0x1a, op == 0x1b: // unreachable, nop, else, return, drop, select
	case 0x45 <= op && op <= 0xc4: // arithmetic
	case op == opBr, op == 0x0d, op == 0x10, op == 0x3f, op == 0x40: // br_if, call, memory.size, memory.grow
		code.unsigned()
	case opLocalGet <= op && op <= 0x24: // variables
		code.unsigned()
	case op == 0x11, 0x28 <= op && op <= 0x3e: // call_indirect, loads and stores
		code.unsigned()
		code.unsigned()
	case op == opBrTable:
		readLabels(code)
	case op == 0x42: // i64.const
		code.signed()
	case op == 0x43: // f32.const
		code.take(4)
	case op == 0x44: // f64.const
		code.take(8)
	case op == 0xfc && (code.skip(10, 0, 0) || code.skip(11, 0)): // memory.copy, memory.fill
	case op == 0xfc && code.unsigned() < 8: // saturating conversions
	default:
		code.err = errModule
	}
}
