package explore

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

// State is a view of all processes at one moment. *sim.World implements it, so the same
// property function works for a single run and for an exhaustive search. [InFlight]
// returns its messages. Unlike a search, a World also shows a node between its restart and its
// Start; see World.Started. Package simtest hides that difference.
//
// In a search, outputs are a millisecond apart, and a property may use their order or
// compare their times. If it accepts these times, but rejects the same outputs when they are
// simultaneous or spaced differently, the search returns an error instead of Holds. It tries
// five such spacings, so it can miss a property that forbids only a narrow range of durations.
//
// A property that reads outputs is shown every order of them that the state stands for. If
// its answers differ, or there are too many orders, the search starts again with states that
// also record the order.
type State interface {
	Up(id sim.ID) bool
	Node(id sim.ID) sim.Node // read only; nil while it is crashed
	Disk(id sim.ID) sim.Stored
	Outputs() []sim.Out
}

// InFlight returns the messages that are in flight in a state, sorted by sender and
// receiver. Those on a FIFO link are in the order of sending, and the others in no
// particular order. A duplicated message is listed once, and Config.Requests are not
// listed. The state must be a *sim.World, or one that States gave to a property.
//
// A search whose property calls InFlight does without Space.Reduce.
func InFlight(s State) []sim.Envelope {
	network, has := s.(interface{ InFlight() []sim.Envelope })
	if !has {
		panic(fmt.Sprintf("explore.InFlight: a %T has no messages: pass a *sim.World, or the State that the property was given", s))
	}
	return network.InFlight()
}

// view is the State of a row. It notes what a property looks at.
type view struct {
	search   *breadth
	locals   []uint32
	messages []uint32
	order    order

	sequence []sim.Out // the outputs, once the property has asked for them
	gap      spacing
	probed   bool // the property has called Outputs
	beyond   bool // it has looked at something other than outputs
}

func (v *view) local(id sim.ID) *local {
	v.beyond = true
	return v.search.locals[v.locals[id]]
}

func (v *view) Up(id sim.ID) bool         { return v.local(id).node != nil }
func (v *view) Node(id sim.ID) sim.Node   { return v.local(id).node }
func (v *view) Disk(id sim.ID) sim.Stored { return &v.local(id).disk }

func (v *view) Outputs() []sim.Out {
	if !v.probed {
		v.probed, v.sequence = true, v.OutputsInAnyOrder()
		if len(v.sequence) > 0 {
			v.search.notice(sawOutputs)
		}
		if slices.ContainsFunc(v.sequence, func(o sim.Out) bool { return o.Node != v.sequence[0].Node }) {
			v.search.notice(sawWriters)
		}
	}
	return stamp(slices.Clone(v.sequence), v.gap)
}

// OutputsInAnyOrder is Outputs for package trial, whose properties are known to depend only
// on which operations overlap. The search does not try other orders or times for them.
func (v *view) OutputsInAnyOrder() []sim.Out {
	v.search.notice(sawHistory)
	for v.sequence = range interleavings(v.byProcess()) {
		break
	}
	return stamp(v.sequence, usualGap)
}

func (v *view) byProcess() (lists [][]output) {
	s := v.search
	for _, number := range v.locals {
		if l := s.locals[number]; len(l.outputs) > 0 {
			if lists = append(lists, v.order.place(l, s.order)); l.returned {
				s.notice(sawOperations)
			}
		}
	}
	return lists
}

// stamp gives outputs their steps and times.
func stamp(list []sim.Out, gap spacing) []sim.Out {
	var at time.Duration
	for i := range list {
		at += gap(i)
		list[i].Step, list[i].At = uint64(i+1), at
	}
	return list
}

func (v *view) InFlight() (list []sim.Envelope) {
	v.beyond = true
	v.search.notice(sawMessages)
	for _, c := range v.messages {
		if l := &v.search.causes[c].letter; l.from != sim.Outside {
			list = append(list, sim.Envelope{From: l.from, To: l.to, Message: l.value})
		}
	}
	for id := range sim.ID(len(v.locals)) {
		for _, i := range v.local(id).soon {
			if i.message != nil {
				list = append(list, sim.Envelope{From: id, To: id, Message: i.message})
			}
		}
	}
	slices.SortStableFunc(list, func(a, b sim.Envelope) int { return cmp.Or(cmp.Compare(a.From, b.From), cmp.Compare(a.To, b.To)) })
	return list
}

// A state stands for all orders of its outputs that it does not remember, so a property is
// shown each of them. If they are too many, or its answers differ, the search starts again
// and remembers the whole order. A property that reads only outputs is allowed more orders,
// because it is asked only once for the same outputs.
const (
	mostOrders              = 24
	mostOrdersOfOutputsOnly = 2000
)

// spacing returns the time between an output and the one before it, given the output's index.
type spacing func(i int) time.Duration

func even(gap time.Duration) spacing { return func(int) time.Duration { return gap } }

var usualGap = even(time.Millisecond)

// otherGaps are the spacings that a property must also accept. The last two grow and shrink
// by a factor of 16, which reveals a property that compares two durations.
var otherGaps = []spacing{even(0), even(1), even(1000 * time.Hour),
	func(i int) time.Duration { return time.Millisecond << (4 * (i % 6)) },
	func(i int) time.Duration { return time.Millisecond << (4 * (5 - i%6)) },
}

// probe notices whether a property that has just judged the view depends on the order of
// the outputs, or on their times.
func (v *view) probe(p property, failed bool) {
	s := v.search
	differs := func() (differs bool) {
		defer func() { differs = recover() != nil || differs }()
		return (p.judge(v) != nil) != failed
	}
	orders := 0
	for v.sequence = range interleavings(v.byProcess()) {
		v.gap = usualGap
		if orders++; orders > mostOrdersOfOutputsOnly || v.beyond && orders > mostOrders || orders > 1 && differs() {
			s.notice(sawOrderMatter)
			return
		}
		for _, v.gap = range otherGaps {
			if !failed && p.number <= owed && len(v.sequence) > 0 && differs() {
				s.notice(sawTimesMatter)
			}
		}
	}
}

// history returns a fingerprint of the outputs, and of what the state remembers of their order.
func (v *view) history() uint64 {
	d := digest(v.order.digest())
	for _, l := range v.locals {
		d.add(v.search.locals[l].history)
	}
	return d.sum()
}
