package longestchain

import "testing"

func TestBlocksThatNameEachOtherFormNoCycle(t *testing.T) {
	a, b := &vertex{Block: Block{ID: 1, Parent: 2}}, &vertex{Block: Block{ID: 2, Parent: 1}}
	a.attach(b)
	b.attach(a)
	if a.parent != b || b.parent != nil {
		t.Errorf("the parents are %p and %p, want %p and none", a.parent, b.parent, b)
	}
}
