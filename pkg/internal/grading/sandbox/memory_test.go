package sandbox

import (
	"bytes"
	"testing"
)

func TestPooledMemoryIsZero(t *testing.T) {
	var pool memoryPool
	first := pool.allocate()
	used := first.Reallocate(8)
	copy(used, "a secret")
	first.Free()
	first.Free()
	second, third := pool.allocate(), pool.allocate()
	copy(second.Reallocate(4), "me")
	copy(third.Reallocate(8), "a fellow")
	if grown := second.Reallocate(8); &grown[0] != &used[0] || string(grown) != "me\x00\x00\x00\x00\x00\x00" {
		t.Errorf("the next instance has %q at %p; the first was at %p", grown, grown, used)
	}
}

func TestJoinSegments(t *testing.T) {
	two := []byte{2, 0, 0x41, 4, 0x0b, 1, 'c', 0, 0x41, 1, 0x0b, 2, 'a', 'b'} // Go's are not in order, either
	if got, want := joinSegments(two), []byte{1, 0, 0x41, 0, 0x0b, 5, 0, 'a', 'b', 0, 'c'}; !bytes.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
	for name, body := range map[string][]byte{
		"cut short":         two[:9],
		"negative address":  {1, 0, 0x41, 0x7f, 0x0b, 1, 'a'},
		"beyond the memory": {1, 0, 0x41, 0x80, 0x80, 0x80, 0x80, 0x04, 0x0b, 1, 'a'},
	} {
		if !bytes.Equal(joinSegments(body), body) {
			t.Errorf("%s: the section was changed", name)
		}
	}
}
