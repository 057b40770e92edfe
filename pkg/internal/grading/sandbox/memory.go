package sandbox

import "github.com/tetratelabs/wazero/experimental"

// pooledMemory is the capacity of a buffer that is used again, in bytes. A usual
// guest grows to 10 MB before it collects garbage.
const pooledMemory = 12 << 20

// memoryPool hands the buffers of closed instances to new ones, which saves the
// system most page faults, and a growing guest the copying.
type memoryPool struct{ free [][]byte }

func (p *memoryPool) Allocate(_, _ uint64) experimental.LinearMemory {
	last := len(p.free) - 1
	if last < 0 {
		return &linearMemory{p, make([]byte, 0, pooledMemory)}
	}
	m := &linearMemory{p, p.free[last]}
	p.free = p.free[:last]
	return m
}

type linearMemory struct {
	pool  *memoryPool
	bytes []byte
}

// Reallocate zeroes what it adds, so that a guest sees nothing of an earlier one.
func (m *linearMemory) Reallocate(size uint64) []byte {
	m.bytes = append(m.bytes, make([]byte, int(size)-len(m.bytes))...)
	return m.bytes
}

func (m *linearMemory) Free() {
	if cap(m.bytes) == pooledMemory {
		m.pool.free = append(m.pool.free, m.bytes[:0])
	}
	m.bytes = nil
}
