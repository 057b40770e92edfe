package check

import (
	"cmp"
	"slices"
)

// linearizer searches for a linearization of the operations on one object, depth first
// (Wing & Gong 1993) and never twice from the same place (Lowe 2017). It can be
// suspended, so that several objects take turns.
//
// It takes a read as soon as the read fits, because that never rules out an order, and
// it tries pending operations last. A short history is first searched without these
// shortcuts, so that its order follows the invocations as far as possible.
type linearizer struct {
	model *Model
	ops   []*operation // by invocation
	plain bool         // without the shortcuts

	entries   []entry // one for each operation, and then the head of each list
	completed int     // operations that must still take effect
	stack     []frame
	seen      visited

	outcome Outcome
	// furthest is the latest operation such that all that returned before it have been
	// linearized; nil if that is not known.
	furthest *operation
	// rejected is the last operation to return that would have changed a state, but was not
	// taken because of its answer; nil if there is none.
	rejected *operation
	// rejections are such steps of operations that returned after furthest, and trail has the
	// way to each frame so far; see failsWhenCut.
	rejections []rejection
	trail      []link
	order      []int // if the outcome is Holds
}

// The plain search is used for up to so many operations, and given up after so many states.
const plainOperations, plainStates = 32, 1000

// The operations that have not taken effect are in linked lists, which are tried in this order.
const (
	reads = iota
	others
	pendings
	lists
)

type entry struct {
	*operation
	before, after int
	bit           uint64 // of a pending operation; 0 if the 64 bits are taken
	comparable    bool   // == compares the contents of its output
}

// frame is a place on the way, and how far its successors have been tried.
type frame struct {
	state any
	done  opSet
	used  uint64 // the bits of the pending operations that have taken effect
	taken int    // the entry that led here
	link  int32  // its index in the trail

	first *operation // of those that are left, the first to return: no later one can be next
	list  int
	at    int // the entry that was tried last
}

func newLinearizer(m *Model, ops []*operation) *linearizer {
	if m.registers() {
		if order, outcome := byValue(m.Initial, ops); outcome != Unknown {
			return &linearizer{order: order, outcome: outcome}
		}
	}
	ops = slices.Clone(ops)
	slices.SortFunc(ops, func(a, b *operation) int {
		return cmp.Or(cmp.Compare(a.begin, b.begin), cmp.Compare(a.index, b.index))
	})
	return &linearizer{model: m, ops: ops, plain: len(ops) <= plainOperations}
}

// begin makes the lists and the first frame.
func (l *linearizer) begin() {
	n := len(l.ops)
	l.entries, l.stack, l.seen, l.completed = make([]entry, n+lists), make([]frame, 0, n+1), visited{}, 0
	for head := n; head < n+lists; head++ {
		l.entries[head] = entry{before: head, after: head}
	}
	bit := uint64(1)
	for i, o := range l.ops {
		e, head := entry{operation: o, comparable: plain(o.Output)}, n+others
		switch {
		case l.plain:
		case o.Pending:
			e.bit, bit, head = bit, bit<<1, n+pendings
		case l.model.Reads != nil && l.model.Reads(o.Input):
			head = n + reads
		}
		e.before, e.after = l.entries[head].before, head
		l.entries[i] = e
		l.link(i)
	}
	l.seen.add(opSet{}, 0, l.model.Initial)
	l.rejections, l.trail = nil, make([]link, 1, n+1)
	l.push(frame{state: l.model.Initial})
}

func (l *linearizer) link(i int) {
	e := &l.entries[i]
	if l.entries[e.before].after, l.entries[e.after].before = i, i; !e.Pending {
		l.completed++
	}
}

func (l *linearizer) unlink(i int) {
	e := &l.entries[i]
	if l.entries[e.before].after, l.entries[e.after].before = e.after, e.before; !e.Pending {
		l.completed--
	}
}

func (l *linearizer) push(f frame) {
	n, deadline := len(l.ops), never
	for head := n + reads; head <= n+others; head++ {
		for i := l.entries[head].after; i < n && l.entries[i].begin <= deadline; i = l.entries[i].after {
			if o := l.entries[i].operation; o.end < deadline || f.first == nil || o.end == deadline && o.index < f.first.index {
				f.first, deadline = o, o.end
			}
		}
	}
	f.at = n
	if l.stack = append(l.stack, f); l.completed == 0 {
		l.finish()
	} else if l.furthest == nil || byReturn(f.first, l.furthest) > 0 {
		l.furthest = f.first
		if l.rejected != nil && byReturn(l.rejected, l.furthest) <= 0 {
			l.rejections = l.rejections[:0]
		}
	}
}

// finish writes down the order. The pending operations that are left come last.
func (l *linearizer) finish() {
	l.outcome = Holds
	for _, f := range l.stack[1:] {
		l.order = append(l.order, l.ops[f.taken].index)
	}
	for head := len(l.ops); head < len(l.entries); head++ {
		for i := l.entries[head].after; i != head; i = l.entries[i].after {
			l.order = append(l.order, l.ops[i].index)
		}
	}
}

// advance looks at up to that many new states, and returns how many it has looked at.
func (l *linearizer) advance(states int) (spent int) {
	for l.outcome == Unknown && spent < states {
		switch {
		case l.entries == nil || l.plain && len(l.seen.places) > plainStates:
			l.plain = l.plain && l.entries == nil
			l.begin()
			spent++
		case l.descend():
			spent++
		case len(l.stack) == 1:
			l.outcome = Violated
		default:
			l.link(l.stack[len(l.stack)-1].taken)
			l.stack = l.stack[:len(l.stack)-1]
		}
	}
	if l.outcome != Unknown {
		l.entries, l.stack, l.seen = nil, nil, visited{}
	}
	return spent
}

// descend goes to the next new successor of the last frame, if there is one.
func (l *linearizer) descend() bool {
	f, n := &l.stack[len(l.stack)-1], len(l.ops)
	for deadline := f.first.end; f.list < lists; {
		if f.at = l.entries[f.at].after; f.at >= n || l.entries[f.at].begin > deadline {
			f.list++
			f.at = n + f.list
			continue
		}
		e := &l.entries[f.at]
		state, output := l.model.Apply(f.state, e.Input)
		if !e.Pending && (e.comparable && output != e.Output || !e.comparable && !same(output, e.Output)) {
			if byReturn(e.operation, l.furthest) > 0 && !same(state, f.state) {
				l.reject(e.operation, rejection{link{f.link, int32(f.at)}, state})
			}
			continue
		}
		next := frame{state: state, done: f.done, used: f.used | e.bit, taken: f.at}
		if e.bit == 0 {
			next.done = f.done.with(f.at)
		}
		if f.list == reads {
			f.list = lists
		}
		if l.seen.add(next.done, next.used, state) {
			next.link = int32(len(l.trail))
			l.trail = append(l.trail, link{f.link, int32(f.at)})
			l.unlink(next.taken)
			l.push(next)
			return true
		}
	}
	return false
}

func (l *linearizer) reject(o *operation, r rejection) {
	if l.rejected == nil || byReturn(o, l.rejected) > 0 {
		l.rejected = o
	}
	l.rejections = append(l.rejections, r)
}
