package explore

import (
	"fmt"
	"iter"
	"slices"
	"sync"

	"github.com/faultline-go/faultline/pkg/sim"
)

// ordering is how much a state remembers of the order of outputs across processes.
type ordering uint8

const (
	noOrder        ordering = iota
	operationOrder          // which operations had returned when each one began
	outputOrder             // the order of all outputs
)

// mark is what an output means for an order.
type mark byte

const (
	unmarked mark = iota
	invocation
	response
	anyOutput
)

func (o ordering) mark(output any) mark {
	if o == outputOrder {
		return anyOutput
	}
	if _, is := output.(sim.Invoke); is && o == operationOrder {
		return invocation
	}
	if _, is := output.(sim.Return); is && o == operationOrder {
		return response
	}
	return unmarked
}

// marks returns the marks of those outputs that have one.
func (o ordering) marks(outputs []any) string {
	var marks []byte
	for _, output := range outputs {
		if m := o.mark(output); m != unmarked {
			marks = append(marks, byte(m))
		}
	}
	return string(marks)
}

// order is a sequence of blocks. A block is a run of invocations, a run of responses,
// or a single output. The order within a run is forgotten, since no operation can tell.
type order []block

type block struct {
	mark   mark
	counts []int // of the outputs of each process
}

// then returns the order after a process has made outputs with these marks.
func (o order) then(id sim.ID, marks string, processes int) order {
	o = slices.Clone(o)
	for _, m := range []byte(marks) {
		if len(o) == 0 || mark(m) == anyOutput || o[len(o)-1].mark != mark(m) {
			o = append(o, block{mark(m), make([]int, processes)})
		}
		last := &o[len(o)-1]
		last.counts = slices.Clone(last.counts)
		last.counts[id]++
	}
	return o
}

func (o order) digest() uint64 {
	var d digest
	for _, b := range o {
		d.add(uint64(b.mark))
		for _, n := range b.counts {
			d.add(uint64(n))
		}
	}
	return d.sum()
}

// order is the image of an order.
func (w *swap) order(o order) order {
	image := slices.Clone(o)
	for i, b := range o {
		image[i].counts = slices.Clone(b.counts)
		image[i].counts[w.a], image[i].counts[w.b] = b.counts[w.b], b.counts[w.a]
	}
	return image
}

// output is an output of a process, and what a state remembers of its place.
type output struct {
	sim.Out
	marked bool
	after  int // how many marked outputs are in earlier blocks
}

// place returns the outputs of a process.
func (o order) place(l *local, by ordering) []output {
	list := make([]output, len(l.outputs))
	b, taken, earlier := 0, 0, 0
	for i, value := range l.outputs {
		list[i].Out = sim.Out{Node: l.id, Value: value}
		if by.mark(value) == unmarked {
			continue
		}
		for ; taken == o[b].counts[l.id]; b, taken = b+1, 0 {
			for _, n := range o[b].counts {
				earlier += n
			}
		}
		list[i].marked, list[i].after = true, earlier
		taken++
	}
	return list
}

// interleavings yields every sequence of the processes' outputs that agrees with what the
// state remembers. The sequences share their memory.
func interleavings(byProcess [][]output) iter.Seq[[]sim.Out] {
	return func(yield func([]sim.Out) bool) {
		rest, total := slices.Clone(byProcess), 0
		for _, list := range rest {
			total += len(list)
		}
		var extend func(sequence []sim.Out, marked int) bool
		extend = func(sequence []sim.Out, marked int) bool {
			if len(sequence) == total {
				return yield(sequence)
			}
			for i, list := range rest {
				if len(list) == 0 || list[0].after > marked {
					continue
				}
				next := marked
				if rest[i] = list[1:]; list[0].marked {
					next++
				}
				if !extend(append(sequence, list[0].Out), next) {
					return false
				}
				rest[i] = list
			}
			return true
		}
		extend(make([]sim.Out, 0, total), 0)
	}
}

// orders numbers the orders of a search, so that a row holds one as a number. Workers
// number them as they go; nothing depends on which order gets which number.
type orders struct {
	lock     sync.RWMutex
	list     []numbered
	numberOf map[uint64]uint32
	after    map[extension]uint32
}

// numbered is an order, with its images and their digests by permutation.
type numbered struct {
	images  []order
	digests []uint64
}

type extension struct {
	order uint32
	id    sim.ID
	marks string
}

func newOrders(y *symmetry) *orders {
	o := &orders{numberOf: map[uint64]uint32{}, after: map[extension]uint32{}}
	o.number(y, nil)
	return o
}

func (t *orders) number(y *symmetry, o order) uint32 {
	n, known := t.numberOf[o.digest()]
	if !known {
		entry := numbered{images: orbit(y, o, (*swap).order)}
		for _, image := range entry.images {
			entry.digests = append(entry.digests, image.digest())
		}
		n = uint32(len(t.list))
		t.list, t.numberOf[o.digest()] = append(t.list, entry), n
	}
	return n
}

func (t *orders) get(n uint32) numbered {
	t.lock.RLock()
	defer t.lock.RUnlock()
	return t.list[n]
}

// orderAfter returns the number of the order that a step leads to.
func (s *breadth) orderAfter(before uint32, step *step) uint32 {
	if step.marks == "" {
		return before
	}
	t, e := s.orders, extension{before, s.locals[step.next].id, step.marks}
	t.lock.RLock()
	n, known := t.after[e]
	t.lock.RUnlock()
	if !known {
		t.lock.Lock()
		defer t.lock.Unlock()
		n = t.number(&s.symmetry, t.list[before].images[0].then(e.id, e.marks, s.processes()))
		t.after[e] = n
	}
	return n
}

// opening is an order in which the processes start.
type opening struct {
	order uint32
	steps []uint32
}

// openings returns the orders of the processes' Start steps that give different orders
// of outputs.
func (s *breadth) openings(steps []uint32) ([]opening, error) {
	marked := slices.DeleteFunc(slices.Clone(steps), func(at uint32) bool { return s.steps[at].marks == "" })
	list := []opening{{steps: slices.DeleteFunc(slices.Clone(steps), func(at uint32) bool { return s.steps[at].marks != "" })}}
	commute := !slices.ContainsFunc(marked, func(at uint32) bool {
		return slices.ContainsFunc([]byte(s.steps[at].marks), func(m byte) bool { return mark(m) != invocation })
	})
	for i := range marked {
		var longer []opening
		for _, o := range list {
			for j, at := range marked {
				if !slices.Contains(o.steps, at) && (i == j || !commute) {
					longer = append(longer, opening{s.orderAfter(o.order, &s.steps[at]), append(slices.Clip(o.steps), at)})
				}
			}
		}
		if list = longer; len(list) > 50_000 {
			return nil, fmt.Errorf("the property depends on the order of the outputs that %d processes make in Start, and there are too many orders: use at most 8 such processes", len(marked))
		}
	}
	return list, nil
}
