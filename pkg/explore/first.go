package explore

import (
	"context"
	"slices"

	"github.com/faultline-go/faultline/pkg/sim"
)

// begin returns a search that knows how each process starts.
func (p problem) begin(d detail) (*breadth, error) {
	s := &breadth{machine: newMachine(p, d), space: p.space, dependent: map[uint32]bool{}}
	if d.asymmetric {
		s.space.Symmetric = nil
	}
	s.space.Reduce = s.space.Reduce && !d.messages
	s.limits, _ = s.space.limits() // both were checked by validate
	s.symmetry, _ = newSymmetry(s.space.Symmetric, s.processes())
	s.general = s.space.Reduce || len(s.symmetry.swaps) > 0 || s.fifo || d.order != noOrder || d.messages
	if s.head = s.processes() + 1; d.order != noOrder {
		s.head, s.orders = s.head+1, newOrders(&s.symmetry)
	}
	for name := range s.space.Sometimes {
		s.goals = append(s.goals, name)
	}
	slices.Sort(s.goals)
	s.findShared()
	return s, s.boot()
}

// boot numbers the requests, and learns how each process starts.
func (s *breadth) boot() error {
	for _, r := range s.config.Requests {
		l := letter{from: sim.Outside, to: r.To, value: r.Message}
		if err := s.seal(&l); err != nil {
			return err
		}
		s.asked = append(s.asked, s.arrival(l))
	}
	var pairs []uint64
	for id := range s.processes() {
		off := &local{id: sim.ID(id)}
		if err := s.recognise(off); err != nil {
			return err
		}
		s.off = append(s.off, s.number(off))
		pairs = append(pairs, pairOf(s.off[id], s.start))
	}
	if err := s.mirrorStart(); err != nil {
		return err
	}
	return s.learnAll(context.Background(), pairs)
}

// launch is a state in which some processes have started, or crashed while starting.
type launch struct {
	row   []uint32
	state uint64
	steps []uint32
}

// launches returns every way in which all processes can start.
func (s *breadth) launches() []launch {
	n := s.processes()
	list := []launch{{row: append(make([]uint32, s.head), s.asked...)}}
	for _, c := range s.asked {
		list[0].state += s.causes[c].letter.digest
	}
	for id, off := range s.off {
		var longer []launch
		add := func(l launch, at uint32) {
			step := &s.steps[at]
			l = launch{slices.Concat(l.row, step.inOrder), l.state + step.delta, append(slices.Clip(l.steps), at)}
			if l.row[id] = step.next; step.crash != nil {
				l.row[n], l.state = l.row[n]+s.limits.one(crashes), l.state+s.limits.digest(crashes)
			}
			longer = append(longer, l)
		}
		for _, l := range list {
			for at := s.stepOf[pairOf(off, s.start)]; at != 0; at = s.steps[at].more {
				add(l, at)
				for _, cut := range s.steps[at].cuts {
					if s.limits.left(l.row[n], crashes) && s.mayBeDown(l.row[:id], sim.ID(id)) {
						add(l, cut)
					}
				}
			}
		}
		list = longer
	}
	return list
}

// first makes the level of the first states, in which all processes have started.
func (s *breadth) first() error {
	s.frontier = frontier{looked: map[uint64]struct{}{}, starts: map[uint64]launch{}}
	n, b := s.processes(), &batch{}
	looked := map[uint64]struct{}{}
	for _, l := range s.launches() {
		openings, err := s.openings(l.steps)
		if err != nil {
			return err
		}
		s.sortMessages(l.row[s.head:])
		for _, o := range openings {
			row, state := slices.Clone(l.row), max(l.state, 1)
			if s.order != noOrder {
				row[n+1] = o.order
			}
			if s.general {
				state = s.fingerprint(row, row[n])
			}
			if s.moves++; !s.seen[state>>58].add(state, 0) {
				continue
			}
			if len(b.ends) == piece {
				s.level, b = append(s.level, b), &batch{wrong: b.wrong, reached: b.reached}
			}
			b.rows = append(b.rows, row...)
			b.ends, b.states = append(b.ends, len(b.rows)), append(b.states, state)
			s.starts[state] = launch{row, state, o.steps}
			s.look(b, row, state, looked)
		}
	}
	s.level, s.states, s.wrong, s.reached = append(s.level, b), len(s.starts), b.wrong, b.reached
	return nil
}
