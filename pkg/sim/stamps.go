package sim

import (
	"errors"
	"fmt"
	"iter"
	"slices"
)

// Stamp is an event's logical time, both as a Lamport timestamp and as a vector clock
// (Fidge and Mattern).
type Stamp struct {
	// Lamport is greater than the Lamport timestamp of every event that happened before this
	// one.
	Lamport uint64
	// Vector counts, for each process, its events that happened before this one, including
	// this event itself. It is indexed by ID, with a last element for Outside.
	Vector []uint64
}

// Before reports whether the event of s happened before that of other in Lamport's sense,
// that is, whether it could have caused it. If neither happened before the other, they are
// concurrent.
func (s Stamp) Before(other Stamp) bool {
	less := false
	if len(s.Vector) != len(other.Vector) {
		return false
	}
	for i, n := range s.Vector {
		if n > other.Vector[i] {
			return false
		}
		less = less || n < other.Vector[i]
	}
	return less
}

// Concurrent reports whether the stamps belong to different events, neither of which
// happened before the other.
func (s Stamp) Concurrent(other Stamp) bool {
	return !s.Before(other) && !other.Before(s) && !slices.Equal(s.Vector, other.Vector)
}

var errSelected = errors.New("stamps need every event: take them before you select")

// Stamps returns an iterator over the index and the logical time of each event. It
// computes the stamps lazily, with time and memory proportional to the number of events
// times the number of processes; [Trace.LamportStamps] needs far less. Do not modify the vectors.
//
// A duplication, corruption or drop has the stamp of the message's send event, and a
// network fault has an empty Vector. If the beginning of the trace was not kept, the
// stamps order the remaining events. A trace returned by Select has no stamps.
func (t *Trace) Stamps() (iter.Seq2[int, Stamp], error) { return t.stamps(true) }

// LamportStamps is like [Trace.Stamps], but yields only the Lamport timestamps. Its time and
// memory are proportional to the number of events, however many processes there are.
func (t *Trace) LamportStamps() (iter.Seq2[int, uint64], error) {
	stamps, err := t.stamps(false)
	if err != nil {
		return nil, err
	}
	return func(yield func(int, uint64) bool) {
		stamps(func(i int, s Stamp) bool { return yield(i, s.Lamport) })
	}, nil
}

func (t *Trace) stamps(vectors bool) (iter.Seq2[int, Stamp], error) {
	if t.Selected {
		return nil, errSelected
	}
	for i, e := range t.Events {
		if err := t.fits(e); err != nil {
			return nil, fmt.Errorf("event %d: %w", i, err)
		}
	}
	return func(yield func(int, Stamp) bool) {
		stamps := make([]Stamp, len(t.Events))
		for i, causes := range t.Causes() {
			if e := t.Events[i]; !e.OfNetwork() {
				stamps[i] = t.stamp(e.Node, causes, stamps, vectors)
			} else if len(causes) > 0 {
				stamps[i] = stamps[causes[0]]
			}
			if !yield(i, stamps[i]) {
				return
			}
		}
	}, nil
}

// stamp is that of a process's event with these causes.
func (t *Trace) stamp(node ID, causes []int, stamps []Stamp, vectors bool) (s Stamp) {
	if vectors {
		s.Vector = make([]uint64, len(t.Names)+1)
	}
	for _, cause := range causes {
		s.learn(stamps[cause])
	}
	s.Lamport++
	if !vectors {
		return s
	}
	if node == Outside {
		node = ID(len(t.Names))
	}
	s.Vector[node]++
	return s
}

func (s *Stamp) learn(other Stamp) {
	s.Lamport = max(s.Lamport, other.Lamport)
	for i, n := range other.Vector {
		s.Vector[i] = max(s.Vector[i], n)
	}
}
