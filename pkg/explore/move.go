package explore

import (
	"slices"

	"github.com/faultline-go/faultline/pkg/sim"
)

// move leads from a state to another.
type move struct {
	state uint64 // the other one
	row   uint16 // of the first, in its batch
	kind  moveKind
	step  uint32 // if a message vanishes: its place in the row
}

type moveKind uint16

const (
	happens  moveKind = iota // the cause happens
	repeated                 // the message arrives, and will arrive again
	lost                     // the message is lost
	dropped                  // the same, since its receiver is down: no budget pays for that
)

// vanishes says whether the message never arrives.
func (k moveKind) vanishes() bool { return k == lost || k == dropped }

// movesFrom lists the moves from a state.
func (s *breadth) movesFrom(b *batch, i int, moves []move) []move {
	row, state, n := b.row(i), b.states[i], s.processes()
	used := row[n]
	mayCrash := s.limits.left(used, crashes)
	add := func(local, cause uint32, kind moveKind, more uint64) {
		first, known := s.stepOf[pairOf(local, cause)]
		if !known {
			b.unknown = append(b.unknown, pairOf(local, cause))
		}
		for at := first; at != 0; at = s.steps[at].more {
			moves = append(moves, move{state + s.steps[at].delta + more, uint16(i), kind, at})
			if !mayCrash || !s.mayBeDown(row[:n], s.locals[local].id) {
				continue
			}
			for _, cut := range s.steps[at].cuts {
				if s.steps[cut].crash.effects > 0 { // else it is a restart that has no effect
					moves = append(moves, move{state + s.steps[cut].delta + more + s.limits.digest(crashes), uint16(i), kind, cut})
				}
			}
		}
	}
	hurried := s.hurried(row)
	for _, l := range row[:n] {
		local := s.locals[l]
		if len(local.soon) > 0 {
			add(l, s.queued, happens, 0)
		}
		switch {
		case hurried:
		case local.node == nil && s.limits.left(used, restarts):
			add(l, s.start, happens, s.limits.digest(restarts))
		case local.node != nil:
			for _, alarm := range local.alarms {
				if s.causes[alarm].free {
					add(l, alarm, happens, 0)
				} else if s.limits.left(used, timers) {
					add(l, alarm, happens, s.limits.digest(timers))
				}
			}
			if mayCrash && s.mayBeDown(row[:n], local.id) {
				for _, crash := range local.crashes {
					add(l, crash, happens, s.limits.digest(crashes))
				}
			}
		}
	}
	// A message to a process that is down may as well stay in flight, unless that can be seen.
	mayDrop := s.messages || (s.space.Owed != nil || s.fifo) && s.limits.left(used, restarts)
	for j := s.head; j < len(row) && !hurried; j++ {
		m, waits := row[j], j > s.head && s.queuedBehind(row[j-1], row[j])
		if j > s.head && row[j-1] == m {
			continue
		}
		letter := &s.causes[m].letter
		switch to := row[letter.to]; {
		case waits:
		case s.locals[to].node != nil:
			add(to, m, happens, 0)
			if s.limits.left(used, duplicates) {
				add(to, m, repeated, letter.digest+s.limits.digest(duplicates))
			}
		case mayDrop:
			moves = append(moves, move{state - letter.digest, uint16(i), dropped, uint32(j)})
		}
		if s.limits.left(used, losses) && (!waits || s.messages) {
			moves = append(moves, move{state - letter.digest + s.limits.digest(losses), uint16(i), lost, uint32(j)})
		}
	}
	for j := range moves {
		moves[j].state = max(moves[j].state, 1) // 0 marks an empty place
	}
	if s.general {
		s.reduce(b, row, moves)
	}
	return moves
}

// mayBeDown reports whether the rules let a process crash while the others are in these states.
func (s *breadth) mayBeDown(locals []uint32, id sim.ID) bool {
	if s.rules.ReliableClients && int(id) >= s.config.Nodes || s.rules.Spares(id) {
		return false
	}
	down := 0
	for _, l := range locals {
		if s.locals[l].node == nil && s.locals[l].id != id {
			down++
		}
	}
	return s.rules.MostDown == 0 || down < s.rules.MostDown
}

// hurried says whether an eager search lets only instants happen in a state.
func (s *breadth) hurried(row []uint32) bool {
	return s.eager && slices.ContainsFunc(row[:s.processes()], func(l uint32) bool { return len(s.locals[l].soon) > 0 })
}

// follow appends the row of the state that a move leads to.
func (s *breadth) follow(rows, row []uint32, m move) []uint32 {
	n, begin := s.processes(), len(rows)
	if m.kind.vanishes() {
		rows = append(append(rows, row[:m.step]...), row[m.step+1:]...)
		rows[begin+n] += s.limits.cost(&s.causes[row[m.step]], m.kind)
		return rows
	}
	step := &s.steps[m.step]
	c, sent := &s.causes[step.by], step.sent
	rows = append(rows, row[:s.head]...)
	rows[begin+int(s.locals[step.next].id)] = step.next
	if rows[begin+n] += s.limits.cost(c, m.kind); step.crash != nil {
		rows[begin+n] += s.limits.one(crashes)
	}
	if step.marks != "" {
		rows[begin+n+1] = s.orderAfter(row[n+1], step)
	}
	if s.fifo {
		sent = nil
	}
	gone := c.kind == arrival && m.kind != repeated
	for _, l := range row[s.head:] {
		if gone && l == step.by {
			gone = false
			continue
		}
		for len(sent) > 0 && sent[0] <= l {
			rows, sent = append(rows, sent[0]), sent[1:]
		}
		rows = append(rows, l)
	}
	if s.fifo {
		rows = append(rows, step.inOrder...)
		s.sortMessages(rows[begin+s.head:])
	}
	return append(rows, sent...)
}
