package explore

import (
	"fmt"
	"slices"
)

// finding is a state in which something is wrong.
type finding struct {
	state uint64
	err   error
	owed  bool // Space.Owed has found it
	panic bool // the property has panicked, so nothing is known of the protocol
	image bool // it is wrong only after a permutation
}

// look asks whether all is well in a state. Holds is not asked if the processes
// have been in the same states before.
func (s *breadth) look(b *batch, row []uint32, state uint64, looked map[uint64]struct{}) {
	if b.wrong != nil {
		return
	}
	locals, sum := row[:s.processes()], uint64(0)
	for _, l := range locals {
		if sum += s.locals[l].digest; s.locals[l].broken != nil {
			b.wrong = &finding{state: state, err: s.locals[l].broken}
			return
		}
	}
	if s.hurried(row) { // no schedule ends here
		return
	}
	if s.reduced() {
		sum = s.symmetry.fingerprint(locals, 0, nil)
	}
	_, known := s.looked[sum]
	if !known {
		_, known = looked[sum]
	}
	if !known && s.space.Holds != nil {
		looked[sum] = struct{}{}
		b.looked = append(b.looked, sum)
		b.wrong = s.judge(s.space.Holds, locals, state)
	}
	if b.wrong == nil && s.space.Owed != nil && s.stuck(row) {
		if b.wrong = s.judge(s.space.Owed, locals, state); b.wrong != nil && !b.wrong.panic {
			b.wrong.owed, b.wrong.err = true, fmt.Errorf("nothing can happen any more, and %w", b.wrong.err)
		}
	}
}

// judge applies a property to the processes' states, and to all their images.
func (s *breadth) judge(property func(State) error, locals []uint32, state uint64) (f *finding) {
	defer func() { // on a worker, where the caller of States could not recover
		if r := recover(); r != nil {
			cure := "mend it"
			if slices.ContainsFunc(locals, func(l uint32) bool { return s.locals[l].node == nil }) {
				cure = "State.Node is nil for a crashed process, so ask State.Up first"
			}
			f = &finding{state: state, err: fmt.Errorf("a property of Space panicked (%v): %s", r, cure), panic: true}
		}
	}()
	for k, image := range orbit(&s.symmetry, locals, (*swap).row) {
		if err := property(s.view(image)); err != nil {
			return &finding{state: state, err: err, image: k > 0}
		}
	}
	return nil
}

// stuck says whether nothing can happen unless something fails or restarts. A timer
// beyond the budget could fire, too.
func (s *breadth) stuck(row []uint32) bool {
	n := s.processes()
	return !slices.ContainsFunc(row[:n], func(l uint32) bool { return len(s.locals[l].alarms)+len(s.locals[l].soon) > 0 }) &&
		!slices.ContainsFunc(row[n+1:], func(c uint32) bool { return s.locals[row[s.causes[c].letter.to]].running() })
}
