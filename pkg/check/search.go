package check

import (
	"cmp"
	"math"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

// moment is a point in a history. Only the order of moments has a meaning.
type moment int64

// never is when a pending operation returns.
const never moment = math.MaxInt64

// operation is one of a history.
type operation struct {
	sim.Operation
	begin, end moment
	index      int // in the history
	object     int // which of the model's objects it is on
	chain      int // of the search
}

// operations returns the operations of a history with their moments. These are the times,
// unless a world has ordered equal times. In that case they are numbered instead.
func operations(history []sim.Operation) []operation {
	ops, ranked := make([]operation, len(history)), false
	for i, o := range history {
		ops[i] = operation{Operation: o, begin: moment(o.Invoked), end: moment(o.Returned), index: i}
		if o.Pending {
			ops[i].end = never
		}
		invoked, returned := o.Ranks()
		ranked = ranked || invoked+returned > 0
	}
	if ranked {
		renumber(ops)
	}
	return ops
}

// renumber gives the operations moments that follow both their times and their ranks.
func renumber(ops []operation) {
	type point struct {
		at     time.Duration
		rank   int
		moment *moment
	}
	points := make([]point, 0, 2*len(ops))
	for i := range ops {
		o := &ops[i]
		invoked, returned := o.Ranks()
		if points = append(points, point{o.Invoked, invoked, &o.begin}); o.Pending {
			continue
		}
		if o.Returned == o.Invoked { // the caller may have rounded the times
			returned = max(returned, invoked)
		}
		points = append(points, point{o.Returned, returned, &o.end})
	}
	compare := func(a, b point) int { return cmp.Or(cmp.Compare(a.at, b.at), cmp.Compare(a.rank, b.rank)) }
	slices.SortFunc(points, compare)
	var now moment
	for i, p := range points {
		if i > 0 && compare(points[i-1], p) < 0 {
			now++
		}
		*p.moment = now
	}
}

func byReturn(a, b *operation) int {
	return cmp.Or(cmp.Compare(a.end, b.end), cmp.Compare(a.index, b.index))
}

// search looks for an order in which the operations on all objects could have happened
// one by one, under any partial order. It never searches twice from the same place.
type search struct {
	model  Model
	before func(a, b *operation) bool // whether a must come before b, unless it is pending
	states int                        // how many it may still look at

	chains [][]*operation // in each, one must come before the next
	done   []int          // how many of each chain have happened
	order  []int          // what has happened, as indices
	seen   visited
	most   int        // the longest order
	stuck  *operation // of those that could come next then, the first to return
}

// find orders the operations. Pending ones may come last.
func (s *search) find(ops []*operation) ([]int, Outcome) {
	s.chains, s.order, s.seen, s.most = nil, nil, visited{}, 0
	objects := []any{s.model.Initial}
	for _, o := range ops {
		o.chain = slices.IndexFunc(s.chains, func(c []*operation) bool { return s.precedes(c[len(c)-1], o) })
		if o.chain < 0 {
			o.chain, s.chains = len(s.chains), append(s.chains, nil)
		}
		s.chains[o.chain] = append(s.chains[o.chain], o)
		for len(objects) <= o.object {
			objects = append(objects, s.model.Initial)
		}
	}
	s.done = make([]int, len(s.chains))
	switch {
	case s.from(objects, opSet{}):
		return s.order, Holds
	case s.states < 0:
		return nil, Unknown
	}
	return nil, Violated
}

func (s *search) precedes(a, b *operation) bool { return !a.Pending && s.before(a, b) }

// from lets what is left happen, given the objects' states.
func (s *search) from(objects []any, done opSet) bool {
	if s.states < 0 || s.known(objects, done) {
		return false
	}
	next := s.next()
	if !slices.ContainsFunc(next, func(o *operation) bool { return !o.Pending }) {
		for _, o := range next {
			s.order = append(s.order, o.index)
		}
		return true
	}
	if len(s.order) >= s.most {
		s.most, s.stuck = len(s.order), slices.MinFunc(next, byReturn)
	}
	for _, o := range next {
		state, ok := s.model.fits(objects[o.object], o)
		if !ok {
			continue
		}
		after := slices.Clone(objects)
		after[o.object] = state
		s.order = append(s.order, o.index)
		s.done[o.chain]++
		if s.from(after, done.with(o.index)) {
			return true
		}
		s.done[o.chain]--
		s.order = s.order[:len(s.order)-1]
	}
	return false
}

// known says whether the search has been here, or may not go on; it remembers
// the place.
func (s *search) known(objects []any, done opSet) bool {
	if !s.seen.add(done, 0, objects) {
		return true
	}
	s.states--
	return s.states < 0
}

// next are the operations that may happen now, the earliest first.
func (s *search) next() []*operation {
	var heads []*operation
	for i, n := range s.done {
		if n < len(s.chains[i]) {
			heads = append(heads, s.chains[i][n])
		}
	}
	next := slices.DeleteFunc(slices.Clone(heads), func(o *operation) bool {
		return slices.ContainsFunc(heads, func(h *operation) bool { return s.precedes(h, o) })
	})
	slices.SortFunc(next, func(a, b *operation) int {
		return cmp.Or(cmp.Compare(a.begin, b.begin), cmp.Compare(a.index, b.index))
	})
	return next
}
