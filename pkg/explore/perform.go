package explore

import (
	"fmt"
	"slices"

	"github.com/faultline-go/faultline/pkg/internal/viewer/lines"
	"github.com/faultline-go/faultline/pkg/sim"
)

// otherSeeds is how often an event that uses Env.Rand is repeated, to see whether its
// outcome depends on the numbers. Each state and cause has seeds of its own.
const otherSeeds = 8

// perform finds out what comes of a cause. It changes nothing in the machine.
func (m *machine) perform(l *local, by uint32) (list []outcome, err error) {
	c := &m.causes[by]
	if c.kind == crash {
		next, err := m.afterCrash(l, l.disk, c.kept, nil)
		return []outcome{{next: next}}, err
	}
	for picks := []pick(nil); ; {
		if len(list) == mostOutcomes {
			return nil, fmt.Errorf("%s, in %s, %s", m.name(l.id), m.describe(l, c), tooManyOutcomes)
		}
		o, err := m.try(l, by, picks, 1)
		if err != nil {
			return nil, err
		}
		for i := uint64(0); o.used&usesRand != 0 && i < otherSeeds; i++ {
			again, err := m.try(l, by, o.next.picks, l.digest+c.digest()+i)
			if err != nil {
				return nil, err
			}
			if m.signature(o) != m.signature(again) {
				return nil, fmt.Errorf("%s, in %s, depends on the result of Env.Rand: use Env.Choose, so that every outcome is searched; a random number may only set the length of a timer", m.name(l.id), m.describe(l, c))
			}
		}
		list = append(list, o)
		picks = slices.Clone(o.next.picks)
		for len(picks) > 0 && picks[len(picks)-1].chosen+1 == picks[len(picks)-1].of {
			picks = picks[:len(picks)-1]
		}
		if len(picks) == 0 {
			return list, nil
		}
		picks[len(picks)-1].chosen++
	}
}

// try lets a cause happen, with what Choose is to pick and the seed of Rand.
func (m *machine) try(l *local, by uint32, picks []pick, seed uint64) (o outcome, err error) {
	node, e, err := m.revive(l, by)
	if err != nil {
		return o, err
	}
	c := &m.causes[by]
	broken, err := m.happen(l, node, e, c, attempt{picks: picks, seed: seed, track: m.crash})
	if err != nil {
		return o, err
	}
	if broken == nil && len(e.soon) > 0 && c.kind != queued && m.loops(l, by, e.picks) {
		broken = fmt.Errorf("%s, in %s, loops for ever, sending messages to itself or setting timers to 0", m.name(l.id), m.describe(l, c))
	}
	if c.kind == arrival {
		same := c.letter
		if err := m.seal(&same); err != nil || same.digest != c.letter.digest {
			return o, fmt.Errorf("%s changed a message that it received, %s: copy it first, since other processes share it", m.name(l.id), m.describe(l, c))
		}
	}
	next := &local{id: l.id, node: node, disk: e.disk, timers: e.timers, soon: append([]instant(nil), e.soon...), before: m.localOf[l.digest], by: by, picks: e.picks[:e.asked], broken: broken}
	next.outputs = append(slices.Clip(l.outputs), e.outputs...)
	o = outcome{next: next, sent: e.sent, used: e.used}
	for i := range e.sent {
		if err := m.seal(&e.sent[i]); err != nil {
			return o, err
		}
		if e.sent[i].refers {
			o.used |= usesReferences
		}
	}
	if slices.ContainsFunc(e.outputs, m.hasReferences) {
		o.used |= usesReferences
	}
	if err = m.recognise(next); err == nil && m.crash && broken == nil {
		o.cuts, err = m.cuts(l, c, e)
	}
	return o, err
}

// loops says whether a cause makes a process queue instants for itself without end. A
// World would fail on that, but to a search it is only a cycle of states.
func (m *machine) loops(l *local, by uint32, picks []pick) bool {
	node, e, err := m.revive(l, by)
	if err != nil {
		return false
	}
	broken, err := m.happen(l, node, e, &m.causes[by], attempt{picks: picks, seed: 1})
	for most := 10_000; broken == nil && err == nil && len(e.soon) > 0; most-- {
		if most == 0 {
			return len(e.picks) == len(picks) // else another choice may end it
		}
		broken, err = m.call(l, node, e, &m.causes[m.queued])
	}
	return false
}

// revive makes a node that is in the given state, by repeating what has happened
// to it since it started; a fresh one if it is about to start. The env holds what the
// node has queued for itself, which may share memory with it.
func (m *machine) revive(l *local, next uint32) (sim.Node, *env, error) {
	var past []*local
	for at := l; m.causes[next].kind != start; at = m.locals[at.before] {
		past, next = append(past, at), at.by
	}
	node, e := m.newNode(l.id), &env{id: l.id, peers: m.peers(l.id)}
	if node == nil {
		return nil, nil, fmt.Errorf("newNode(%d) returned nil: return a node", l.id)
	}
	for _, p := range slices.Backward(past) {
		_, _ = m.happen(m.locals[p.before], node, e, &m.causes[p.by], attempt{picks: p.picks, seed: 1})
	}
	if len(past) > 0 {
		var d digest
		if _, err := m.recogniseNode(&d, node, l); err != nil || d.sum() != l.memory {
			return nil, nil, fmt.Errorf("%s reached a different state when the same events were replayed: %s", m.name(l.id), notDeterministic)
		}
	}
	return node, e, nil
}

// happen runs an event of a node that is in state l. Broken is the node's own fault;
// err is what a search cannot follow.
func (m *machine) happen(l *local, node sim.Node, e *env, c *cause, a attempt) (broken, err error) {
	e.begin(l, a)
	before := e.rand
	if broken, err = m.call(l, node, e, c); e.rand != before {
		e.used |= usesRand // perhaps through a pointer from an earlier event
	}
	return broken, err
}

// call calls the node's handler for a cause.
func (m *machine) call(l *local, node sim.Node, e *env, c *cause) (broken, err error) {
	defer func() {
		switch r := recover().(type) {
		case nil:
		case refusal:
			err = fmt.Errorf("%s, in %s, %s", m.name(e.id), m.describe(l, c), string(r))
		case misuse:
			broken = fmt.Errorf("%s, in %s, %s", m.name(e.id), m.describe(l, c), string(r))
		default:
			stack := lines.PanicStack("explore.(*machine).call", "explore.(*env).next")
			broken = fmt.Errorf("%s panicked in %s: %v%s", m.name(e.id), m.describe(l, c), r, stack)
		}
	}()
	switch c.kind {
	case start:
		node.Start(e)
	case arrival:
		node.Receive(e, c.letter.from, c.letter.value)
	case timer:
		e.disarm(c.timer)
		node.Timer(e, c.timer)
	case queued:
		e.next(node)
	}
	return nil, nil
}
