package explore

import (
	"fmt"
	"slices"

	"github.com/faultline-go/faultline/pkg/sim"
)

// otherSeeds is how often an event that uses Env.Rand is repeated, to see whether its
// outcome depends on the numbers. Each state and cause has seeds of its own.
const otherSeeds = 8

// perform finds out what comes of a cause. It changes nothing in the machine.
func (m *machine) perform(l *local, by uint32) (list []outcome, err error) {
	c := &m.causes[by]
	if c.kind == crash {
		next := &local{id: l.id, outputs: l.outputs, disk: disk{image: l.disk.image}}
		if c.kept < len(l.disk.unsynced) {
			next.disk.image = l.disk.unsynced[c.kept]
		}
		return []outcome{{next: next}}, m.recognise(next)
	}
	for picks := []pick(nil); ; {
		if len(list) == mostOutcomes {
			return nil, fmt.Errorf("%s, in %s, %s", m.name(l.id), m.describe(l, c), tooManyOutcomes)
		}
		o, err := m.try(l, by, picks, 1)
		if err != nil {
			return nil, err
		}
		for i := uint64(0); o.used.rand && i < otherSeeds; i++ {
			again, err := m.try(l, by, o.next.picks, l.digest+c.digest()+i)
			if err != nil {
				return nil, err
			}
			if !o.same(again) {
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
	node, soon, err := m.revive(l, by)
	if err != nil {
		return o, err
	}
	c, e := &m.causes[by], m.env(l, soon, picks, seed)
	broken, err := m.happen(l, node, e, c)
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
	next := &local{id: l.id, node: node, disk: e.disk, timers: e.timers, soon: append([]instant(nil), e.soon...), before: m.localOf[l.digest], by: by, picks: e.picks, broken: broken}
	next.outputs = append(slices.Clip(l.outputs), e.outputs...)
	for i := range e.sent {
		if err := m.seal(&e.sent[i]); err != nil {
			return o, err
		}
	}
	return outcome{next, e.sent, e.late, e.posted, e.used}, m.recognise(next)
}

// loops says whether a cause makes a process queue instants for itself without end. A
// World would fail on that, but to a search it is only a cycle of states.
func (m *machine) loops(l *local, by uint32, picks []pick) bool {
	node, soon, err := m.revive(l, by)
	e := m.env(l, soon, picks, 1)
	for c, most := by, 10_000; err == nil && most > 0; c, most = m.queued, most-1 {
		var broken error
		if broken, err = m.happen(l, node, e, &m.causes[c]); broken != nil || len(e.soon) == 0 {
			return false
		}
	}
	return err == nil && len(e.picks) == len(picks) // else another choice may end it
}

func (m *machine) env(l *local, soon []instant, picks []pick, seed uint64) *env {
	return &env{id: l.id, peers: m.peers(l.id), disk: l.disk, timers: l.timers, soon: soon, picks: slices.Clip(picks), rand: sim.NewRand(seed)}
}

// revive makes a node that is in the given state, by repeating what has happened
// to it since it started; a fresh one if it is about to start. Soon is what it has
// queued for itself, which may share memory with it.
func (m *machine) revive(l *local, next uint32) (node sim.Node, soon []instant, err error) {
	var past []*local
	for at := l; m.causes[next].kind != start; at = m.locals[at.before] {
		past, next = append(past, at), at.by
	}
	if node = m.newNode(l.id); node == nil {
		return nil, nil, fmt.Errorf("newNode(%d) returned nil: return a node", l.id)
	}
	for _, p := range slices.Backward(past) {
		before := m.locals[p.before]
		e := m.env(before, soon, p.picks, 1)
		_, _ = m.happen(before, node, e, &m.causes[p.by])
		soon = e.soon
	}
	if len(past) > 0 {
		var d digest
		if err := m.recogniseNode(&d, node, l); err != nil || d.sum() != l.memory {
			return nil, nil, fmt.Errorf("%s reached a different state when the same events were replayed: it is not deterministic, or it keeps state outside the node; sim.Deterministic finds the cause", m.name(l.id))
		}
	}
	return node, soon, nil
}

// happen calls the node, which is in state l. Broken is its own fault; err is what a
// search cannot follow.
func (m *machine) happen(l *local, node sim.Node, e *env, c *cause) (broken, err error) {
	defer func() {
		switch r := recover().(type) {
		case nil:
		case refusal:
			err = fmt.Errorf("%s, in %s, %s", m.name(e.id), m.describe(l, c), string(r))
		case misuse:
			broken = fmt.Errorf("%s, in %s, %s", m.name(e.id), m.describe(l, c), string(r))
		default:
			broken = fmt.Errorf("%s panicked in %s: %v", m.name(e.id), m.describe(l, c), r)
		}
	}()
	switch c.kind {
	case start:
		node.Start(e)
	case arrival:
		node.Receive(e, c.letter.from, c.letter.value)
	case timer:
		e.CancelTimer(c.timer)
		node.Timer(e, c.timer)
	case queued:
		e.next(node)
	}
	return nil, nil
}
