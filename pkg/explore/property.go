package explore

import (
	"errors"
	"fmt"
	"slices"

	"github.com/faultline-go/faultline/pkg/internal/system/convert"
	"github.com/faultline-go/faultline/pkg/internal/viewer/lines"
)

// finding is a state in which something is wrong.
type finding struct {
	state uint64
	err   error
	node  bool // a node has panicked, or misused its Env
	owed  bool // Space.Owed has found it
	panic bool // the property has panicked, so nothing is known of the protocol
	image bool // it is wrong only after a permutation
}

// property is one of the functions of a Space.
type property struct {
	number int
	judge  func(State) error
}

// The numbers of the properties.
const (
	holds = iota
	owed
	firstGoal
)

// look asks whether all is well in a state. Holds and Sometimes are not asked if all
// that they can see has been the same before.
func (s *breadth) look(b *batch, row []uint32, state uint64, looked map[uint64]struct{}) {
	if b.wrong != nil {
		return
	}
	sum := uint64(0)
	for _, l := range row[:s.processes()] {
		if sum += s.locals[l].digest; s.locals[l].broken != nil {
			b.wrong = &finding{state: state, err: s.locals[l].broken, node: true}
			return
		}
	}
	if s.hurried(row) { // no schedule ends here
		return
	}
	if s.messages {
		sum = s.fingerprint(row, 0)
	} else if s.general {
		sum = s.fingerprint(row[:s.head], 0)
	}
	_, known := s.looked[sum]
	if !known {
		_, known = looked[sum]
	}
	if !known && (s.space.Holds != nil || len(s.goals) > 0) {
		looked[sum] = struct{}{}
		b.looked = append(b.looked, sum)
		if b.wrong = s.lookForGoals(b, row, state); b.wrong == nil && s.space.Holds != nil {
			b.wrong = s.judge(property{holds, s.space.Holds}, row, state)
		}
	}
	if b.wrong == nil && s.space.Owed != nil && s.stuck(row) {
		if !slices.ContainsFunc(row[:s.processes()], func(l uint32) bool { return s.locals[l].node == nil }) {
			s.ended.Store(true)
		}
		if b.wrong = s.judge(property{owed, s.space.Owed}, row, state); b.wrong != nil && !b.wrong.panic {
			b.wrong.owed, b.wrong.err = true, fmt.Errorf("nothing can happen any more, and %w", b.wrong.err)
		}
	}
}

var errReached = errors.New("reached")

// lookForGoals notes which conditions of Space.Sometimes the state is the first to
// satisfy. It returns a finding if one of them panics.
func (s *breadth) lookForGoals(b *batch, row []uint32, state uint64) *finding {
	for i, name := range s.goals {
		if slices.Contains(s.reached, name) || slices.Contains(b.reached, name) {
			continue
		}
		f := s.judge(property{firstGoal + i, func(state State) error {
			if s.space.Sometimes[name](state) {
				return errReached
			}
			return nil
		}}, row, state)
		if f != nil && f.panic {
			return f
		} else if f != nil {
			b.reached = append(b.reached, name)
		}
	}
	return nil
}

// judge applies a property to a state, and to all its images.
func (s *breadth) judge(p property, row []uint32, state uint64) (f *finding) {
	n := s.processes()
	defer func() { // on a worker, where the caller of States could not recover
		if r := recover(); r != nil {
			advice := "fix the property"
			if slices.ContainsFunc(row[:n], func(l uint32) bool { return s.locals[l].node == nil }) {
				advice = "State.Node is nil for a crashed process, so ask State.Up first"
			}
			f = &finding{state: state, err: fmt.Errorf("a property of Space panicked (%v)%s: %s", r, lines.PanicPlace(), advice), panic: true}
		}
	}()
	var messages [][]uint32
	if s.messages {
		messages = orbit(&s.symmetry, row[s.head:], func(w *swap, list []uint32) []uint32 { return convert.All(list, w.cause) })
	}
	for k, locals := range orbit(&s.symmetry, row[:n], (*swap).row) {
		v := &view{search: s, locals: locals, gap: usualGap}
		if s.messages {
			v.messages = messages[k]
		}
		if s.order != noOrder {
			v.order = s.orders.get(row[n+1]).images[k]
		}
		if s.saw(sawHistory) {
			if _, known := s.passed.Load(hashPair(uint64(p.number), v.history())); known {
				continue
			}
		}
		err := p.judge(v)
		if v.probed {
			v.probe(p, err != nil)
		}
		if err != nil {
			return &finding{state: state, err: err, image: k > 0}
		}
		if v.sequence != nil && !v.beyond {
			s.passed.Store(hashPair(uint64(p.number), v.history()), nil)
		}
	}
	return nil
}

// changedItsMind says whether Holds now rejects the first state of a counterexample, which it
// has accepted before.
func (s *breadth) changedItsMind() bool {
	path := s.path(s.wrong.state)
	first := s.starts[path[0]]
	s.passed.Clear()
	return len(path) > 1 && s.space.Holds != nil && !s.hurried(first.row) && s.judge(property{holds, s.space.Holds}, first.row, first.state) != nil
}

// stuck says whether nothing can happen unless something fails or restarts. A timer
// beyond the budget could fire, too.
func (s *breadth) stuck(row []uint32) bool {
	return !slices.ContainsFunc(row[:s.processes()], func(l uint32) bool { return len(s.locals[l].alarms)+len(s.locals[l].soon) > 0 }) &&
		!slices.ContainsFunc(row[s.head:], func(c uint32) bool { return s.locals[row[s.causes[c].letter.to]].running() })
}
