package explore

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/faultline-go/faultline/pkg/internal/system/parallel"
)

// The search goes level by level: all states that k events lead to, then those
// that one more does. A state is a row of numbers: that of each process's local
// state, what of the budgets is used up, the order of outputs if that is remembered,
// and the messages in flight, sorted. In the simplest case its fingerprint is the sum
// of those of its parts, so that a move's is known before the row is.
//
// Nothing here depends on how many cores there are: pieces of work are cut by
// number, and their results taken in that order.

const (
	shards = 64   // of the states seen, by the leading bits of their fingerprints
	piece  = 2048 // states that one core does at a time
	stride = 128  // pieces of a level that are done before their moves are forgotten
)

// breadth is a search under way.
type breadth struct {
	*machine
	space  Space
	limits limits
	// eager leaves out the runs in which something comes before an instant.
	eager bool
	// general says that a fingerprint has to be computed from the whole row.
	general bool
	head    int // where the messages of a row begin
	orders  *orders
	goals   []string      // the names in Space.Sometimes, sorted
	ended   atomic.Bool   // Space.Owed has judged a state in which every process is up
	sight   atomic.Uint32 // what the properties have looked at
	passed  sync.Map      // the properties and histories for which judge need not ask again

	symmetry  symmetry
	dependent map[uint32]bool // arrivals that are ignored in one state, but not in a later one

	off   []uint32 // the processes before they start
	asked []uint32 // the requests from outside
	frontier
}

// frontier is how far a search has come since it last started.
type frontier struct {
	starts  map[uint64]launch // the first states
	reached []string          // of Space.Sometimes
	level   []*batch
	seen    [shards]seen
	looked  map[uint64]struct{} // what the processes were when Holds was asked
	depth   int
	states  int
	moves   int
	wrong   *finding
}

// batch is a piece of a level.
type batch struct {
	rows   []uint32
	ends   []int // of each row
	states []uint64

	again   []int    // rows that need steps which nobody knows yet
	unknown []uint64 // these steps, by pairOf
	found   [shards][]move
	moves   int
	looked  []uint64
	reached []string
	wrong   *finding
}

func (b *batch) row(i int) []uint32 {
	if i == 0 {
		return b.rows[:b.ends[0]]
	}
	return b.rows[b.ends[i-1]:b.ends[i]]
}

// each does a piece of work with every number below total, on all cores.
func each(ctx context.Context, total int, do func(i int)) error {
	_, err := parallel.Each(ctx, 0, total, nil, func(i int) error { do(i); return nil })
	return cmp.Or(err, ctx.Err())
}

// deepen replaces the level by the next one.
func (s *breadth) deepen(ctx context.Context) error {
	var next []*batch
	for part := range slices.Chunk(s.level, stride) {
		if err := s.expand(ctx, part); err != nil {
			return err
		}
		list, err := s.advance(ctx, part)
		if err != nil {
			return err
		}
		next = append(next, list...)
		clear(part)
		if s.full() && len(next) > 0 {
			break
		}
	}
	switch {
	case s.wrong != nil:
		s.depth++
	case !s.full() || len(next) == 0:
		s.level, s.depth = next, s.depth+1
	}
	return nil
}

func (s *breadth) full() bool { return s.states >= s.space.States }

// expand finds all moves from the states of a part of the level.
func (s *breadth) expand(ctx context.Context, part []*batch) error {
	for first := true; ; first = false {
		err := each(ctx, len(part), func(i int) { s.expandBatch(part[i], first) })
		if err != nil {
			return err
		}
		var pairs []uint64
		for _, b := range part {
			pairs = append(pairs, b.unknown...)
			b.unknown = nil
		}
		if len(pairs) == 0 {
			return nil
		}
		if err := s.learnAll(ctx, pairs); err != nil {
			return err
		}
	}
}

// learnAll runs the nodes' code for those pairs, and their images, that are new.
func (s *breadth) learnAll(ctx context.Context, pairs []uint64) error {
	pairs = slices.DeleteFunc(s.symmetry.withImages(pairs), func(p uint64) bool { return s.stepOf[p] != 0 })
	outcomes, errs := make([][]outcome, len(pairs)), make([]error, len(pairs))
	err := each(ctx, len(pairs), func(i int) {
		outcomes[i], errs[i] = s.perform(s.locals[pairs[i]>>32], uint32(pairs[i]))
	})
	if err != nil {
		return err
	}
	for i, pair := range pairs {
		if errs[i] != nil {
			return errs[i]
		}
		s.learn(pair, outcomes[i])
	}
	if err := s.repeat(ctx, pairs, s.repeatsOf); err != nil || !s.general {
		return err
	}
	return s.mirror(pairs)
}

func (s *breadth) expandBatch(b *batch, first bool) {
	rows := b.again
	if first {
		rows = make([]int, len(b.ends))
		for i := range rows {
			rows[i] = i
		}
	}
	b.again = nil
	var moves []move
	for _, i := range rows {
		before := len(b.unknown)
		moves = s.movesFrom(b, i, moves[:0])
		if len(b.unknown) > before {
			b.again = append(b.again, i)
			continue
		}
		b.moves += len(moves)
		for _, m := range moves {
			if shard := m.state >> 58; !s.seen[shard].has(m.state) {
				b.found[shard] = append(b.found[shard], m)
			}
		}
	}
}

// segment is a run of moves from the states of one batch.
type segment struct {
	from  *batch
	moves []move
}

// advance makes a part of the next level, of the states that are new.
func (s *breadth) advance(ctx context.Context, part []*batch) ([]*batch, error) {
	err := each(ctx, shards, func(shard int) {
		for _, b := range part {
			b.found[shard] = slices.DeleteFunc(b.found[shard], func(m move) bool { return !s.seen[shard].add(m.state, b.states[m.row]) })
		}
	})
	if err != nil {
		return nil, err
	}
	work, fresh := pieces(part)
	next := make([]*batch, len(work))
	if err := each(ctx, len(work), func(i int) { next[i] = s.settle(work[i]) }); err != nil {
		return nil, err
	}
	s.states += fresh
	for _, b := range part {
		s.moves += b.moves
	}
	for _, b := range next {
		for _, l := range b.looked {
			s.looked[l] = struct{}{}
		}
		for _, name := range b.reached {
			if !slices.Contains(s.reached, name) {
				s.reached = append(s.reached, name)
			}
		}
		if b.looked = nil; s.wrong == nil {
			s.wrong = b.wrong
		}
	}
	return next, nil
}

// pieces cuts the moves to new states into pieces of work, and counts them.
func pieces(part []*batch) (work [][]segment, fresh int) {
	for _, b := range part {
		for _, moves := range b.found {
			for len(moves) > 0 {
				if fresh%piece == 0 {
					work = append(work, nil)
				}
				n := min(len(moves), piece-fresh%piece)
				last := len(work) - 1
				work[last] = append(work[last], segment{b, moves[:n]})
				moves, fresh = moves[n:], fresh+n
			}
		}
	}
	return work, fresh
}

// settle writes down the states that moves lead to, and looks at them.
func (s *breadth) settle(work []segment) *batch {
	b := &batch{}
	looked := map[uint64]struct{}{}
	for _, part := range work {
		for _, m := range part.moves {
			begin := len(b.rows)
			b.rows = s.successor(b, b.rows, part.from.row(int(m.row)), m)
			b.ends, b.states = append(b.ends, len(b.rows)), append(b.states, m.state)
			s.look(b, b.rows[begin:], m.state, looked)
		}
	}
	return b
}
