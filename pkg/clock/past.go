package clock

import (
	"errors"

	"github.com/faultline-go/faultline/pkg/sim"
)

// Past is the happened-before relation of a run (Lamport 1978): its transitive
// closure as one set per event, found by following processes and messages, and
// without any clock. It takes memory with the square of the events.
type Past struct{ before []set }

// set is a set of small numbers, one bit each.
type set []uint64

func (s set) has(i int) bool { return i/64 < len(s) && s[i/64]>>(i%64)&1 == 1 }
func (s set) add(i int)      { s[i/64] |= 1 << (i % 64) }
func (s set) join(other set) {
	for i, word := range other {
		s[i] |= word
	}
}

var errPartial = errors.New("the past of an event needs every event before it: record the whole run, and do not filter its events")

// PastOf computes the relation between the events of a trace. A trace of which
// events were left out is refused.
func PastOf(t *sim.Trace) (*Past, error) {
	if t.Selected || t.Dropped > 0 {
		return nil, errPartial
	}
	p := &Past{make([]set, len(t.Events))}
	for i, causes := range t.Causes() {
		p.before[i] = make(set, i/64+1)
		for _, cause := range causes {
			p.before[i].join(p.before[cause])
			p.before[i].add(cause)
		}
	}
	return p, nil
}

// Before says whether the trace's event number a happened before number b.
func (p *Past) Before(a, b int) bool { return p.before[b].has(a) }

// Order says how events number a and b stand to each other.
func (p *Past) Order(a, b int) Order {
	switch {
	case a == b:
		return Equal
	case p.Before(a, b):
		return Before
	case p.Before(b, a):
		return After
	}
	return Concurrent
}
