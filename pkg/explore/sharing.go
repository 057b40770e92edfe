package explore

import (
	"cmp"
	"errors"
	"reflect"
	"slices"

	"github.com/faultline-go/faultline/pkg/sim"
)

// Two nodes with equal contents still behave differently if, in one of them, two
// pointers, slices or maps lead to the same memory: a write through one changes the
// other. So the digest of a node also says which of them overlap, and how.

// span is the memory that a pointer, slice or map refers to.
type span struct {
	from, size uintptr
	place      uint64 // where in the node the reference is; the same for equal contents
}

// place names the present position in a value, by all that was read before it.
func (m *memory) place(d *digest) uint64 {
	here := *d
	here.add(m.within)
	return here.sum()
}

// refers notes that v refers to so many bytes.
func (m *memory) refers(d *digest, v reflect.Value, size uintptr) {
	if size > 0 {
		m.spans = append(m.spans, span{v.Pointer(), size, m.place(d)})
	}
}

// recogniseNode adds the content of a node in state l, and which of its parts share
// memory. The messages that it has received do not count for that: no node may change
// them, and equal ones share memory by an accident of the search.
func (m *machine) recogniseNode(d *digest, node sim.Node, l *local) (*memory, error) {
	own, received := &memory{inspector: m.inspector}, memory{inspector: m.inspector}
	if err := own.add(d, node); err != nil || overlaps(own.spans) == 0 {
		return own, err
	}
	for at := l; at.by != m.start; at = m.locals[at.before] {
		_ = received.add(new(digest), m.causes[at.by].letter.value) // it was sealed
	}
	spans := slices.DeleteFunc(own.spans, func(s span) bool {
		return slices.ContainsFunc(received.spans, func(r span) bool { return r.from <= s.from && s.from < r.from+r.size })
	})
	shared := overlaps(spans)
	if shared != 0 {
		d.add(shared)
	}
	if len(own.ambiguous) > 0 && shared != overlaps(slices.DeleteFunc(spans, func(s span) bool { return slices.Contains(own.ambiguous, s.place) })) {
		return own, errEqualEntries
	}
	return own, nil
}

var errEqualEntries = errors.New("a map has pointers as keys, and entries with equal contents that share memory with other parts of the node: use numbers or names as keys")

// overlaps is a fingerprint of the groups of spans that overlap; 0 if there are none.
// It depends neither on addresses nor on the order of the spans.
func overlaps(spans []span) (all uint64) {
	slices.SortFunc(spans, func(a, b span) int { return cmp.Compare(a.from, b.from) })
	for len(spans) > 0 {
		base, end := spans[0].from, spans[0].from+1
		n, group := 0, uint64(0)
		for ; n < len(spans) && spans[n].from < end; n++ {
			s := spans[n]
			end = max(end, s.from+s.size)
			d := digest(s.place)
			d.add(uint64(s.from - base))
			d.add(uint64(s.size))
			group += d.sum()
		}
		if n > 1 {
			all += digest(group).sum()
		}
		spans = spans[n:]
	}
	return all
}
