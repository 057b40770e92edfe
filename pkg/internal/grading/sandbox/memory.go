package sandbox

import "github.com/tetratelabs/wazero/api"

// pooledMemory is the capacity of a buffer that is used again, in bytes. A usual
// guest grows to 10 MB before it collects garbage.
const pooledMemory = 12 << 20

// memoryPool hands the buffers of closed instances to new ones, which saves the
// system most page faults, and a growing guest the copying.
type memoryPool struct{ free [][]byte }

func (p *memoryPool) allocate() *linearMemory {
	last := len(p.free) - 1
	if last < 0 {
		return &linearMemory{pool: p, bytes: make([]byte, 0, pooledMemory)}
	}
	m := &linearMemory{pool: p, bytes: p.free[last]}
	p.free = p.free[:last]
	return m
}

type linearMemory struct {
	pool      *memoryPool
	bytes     []byte
	shrinking bool
}

// Reallocate zeroes what it adds, so that a guest sees nothing of an earlier one.
func (m *linearMemory) Reallocate(size uint64) []byte {
	if !m.shrinking {
		m.bytes = append(m.bytes, make([]byte, int(size)-len(m.bytes))...)
	}
	return m.bytes
}

// shrink cuts the guest's memory, which m backs, to size bytes, unless it has outgrown its pooled
// buffer. WebAssembly cannot shrink a memory, but wazero takes its size from the buffer that
// Reallocate returns. That is not documented, so the caller must check the size.
func (m *linearMemory) shrink(guest api.Memory, size int) {
	if cap(m.bytes) != pooledMemory {
		return
	}
	m.bytes, m.shrinking = m.bytes[:size], true
	guest.Grow(1)
	m.shrinking = false
}

func (m *linearMemory) Free() {
	if cap(m.bytes) == pooledMemory {
		m.pool.free = append(m.pool.free, m.bytes[:0])
	}
	m.bytes = nil
}
