package explore

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

// local is a state of one process: all that decides what it will do next.
type local struct {
	id      sim.ID
	node    sim.Node // nil: it is down
	disk    disk
	timers  []string
	alarms  []uint32  // the causes that these timers are
	crashes []uint32  // and those that its crashes are: one for each number of writes that survive
	soon    []instant // for comparing and describing; revive makes its own
	outputs []any
	digest  uint64
	memory  uint64 // the digest of node alone
	broken  error  // it panicked, or misused its Env: it does nothing any more

	history  uint64 // the digest of outputs alone
	returned bool   // a sim.Return is among the outputs
	keys     int    // of the largest map in node
	closure  string // a field of node that holds one; see closure.go
	visible  uint64 // the digest without the history that a closure adds
	age      int    // how many events that history has

	before uint32 // the state in which by happened
	by     uint32 // a cause
	picks  []pick
}

// running says whether the process can receive a message.
func (l *local) running() bool { return l.node != nil && l.broken == nil }

// letter is a message from one process to another.
type letter struct {
	from, to sim.ID
	value    any
	digest   uint64
	late     time.Duration // from the event to the Send
	keys     int           // of the largest map in value
	refers   bool          // value has a slice, map or pointer
}

// cause is something that happens to a process.
type cause struct {
	kind   causeKind
	letter letter // of arrival
	timer  string
	free   bool // of timer: no budget pays for it
	kept   int  // of crash: how many of the unsynced writes survive
}

type causeKind uint8

const (
	start causeKind = iota
	arrival
	timer
	crash
	queued // the first of local.soon
)

func (c *cause) digest() uint64 {
	var d digest
	d.add(uint64(c.kind))
	d.add(c.letter.digest)
	d.text(c.timer)
	d.add(uint64(c.kept))
	if c.free {
		d.add(1)
	}
	return d.sum()
}

// outcome is what comes of a cause in a state: the next state, and what is sent.
type outcome struct {
	next *local
	sent []letter
	cuts []cut
	used usage
}

// machine knows the processes: which states they have been in, and what comes
// of each cause in each of them. A node's code runs once for each such pair.
type machine struct {
	*inspector
	detail
	config  sim.Config
	rules   Rules
	names   []string
	newNode func(sim.ID) sim.Node
	crash   bool // so that unsynced writes matter
	fifo    bool
	// everyCut says that a message that was never sent can be told from one that never
	// arrives, and that no loss can stand in for it; see cut.go.
	everyCut bool

	closure string // a field of some state that holds one
	repetitions

	locals  []*local
	localOf map[uint64]uint32
	causes  []cause
	causeOf map[uint64]uint32
	start   uint32 // the cause
	queued  uint32 // the cause
	used    usage  // by any step
	steps   []step
	stepOf  map[uint64]uint32 // by pairOf; the first of several
}

// step is an outcome in numbers.
type step struct {
	next    uint32
	by      uint32   // the cause
	sent    []uint32 // sorted
	inOrder []uint32 // the same, as they were sent
	delta   uint64   // what it adds to the fingerprint of a state
	picks   []pick
	more    uint32 // the next outcome of the same cause, in which Choose picked something else; 0: none

	signature uint64   // of the outcome
	marks     string   // of its outputs, if states remember their order
	cuts      []uint32 // the steps in which a crash cuts this one short
	crash     *cut     // nil unless this is such a step
}

func pairOf(local, cause uint32) uint64 { return uint64(local)<<32 | uint64(cause) }

func newMachine(p problem, d detail) *machine {
	m := &machine{
		inspector: &inspector{ignore: p.space.Ignore, names: map[string]uint64{}}, detail: d,
		config: p.config, rules: p.rules, names: p.names, newNode: p.newNode,
		crash: p.space.Crashes > 0 || p.space.Crashes == Any, fifo: p.config.Link.FIFO,
		repetitions: repetitions{repeated: map[eventKind]bool{}}, localOf: map[uint64]uint32{}, causeOf: map[uint64]uint32{}, stepOf: map[uint64]uint32{}, steps: make([]step, 1),
	}
	m.everyCut = (m.fifo || d.messages || p.space.Owed != nil) && p.space.Losses != Any
	m.start, m.queued = m.cause(cause{kind: start}), m.cause(cause{kind: queued})
	return m
}

func (m *machine) seal(l *letter) error {
	if l.to < 0 || int(l.to) >= m.processes() {
		return fmt.Errorf("%s sent to %d, which does not exist: IDs go from 0 to %d", m.name(l.from), l.to, m.processes()-1)
	}
	var d digest
	d.add(uint64(l.from))
	d.add(uint64(l.to))
	content := memory{inspector: m.inspector}
	err := content.addData(&d, l.value)
	l.digest, l.keys, l.refers = d.sum(), content.keys, len(content.spans) > 0
	if err != nil {
		return fmt.Errorf("%s sent a message that cannot be compared with other messages: %w", m.name(l.from), err)
	}
	return nil
}

// recognise gives a state its digest.
func (m *machine) recognise(l *local) error {
	var all, own digest
	var err error
	if l.node != nil {
		var found *memory
		found, err = m.recogniseNode(&own, l.node, l)
		l.keys = found.keys
		for _, c := range found.closures {
			l.closure = max(l.closure, c.field)
		}
	}
	l.memory = own.sum()
	all.add(uint64(l.id))
	all.add(l.memory)
	add := func(v any) { err = errors.Join(err, (&memory{inspector: m.inspector}).addData(&all, v)) }
	add(l.disk.image)
	add(l.timers)
	add(l.outputs)
	if len(l.soon) > 0 {
		add(l.soon)
	}
	if m.crash {
		add(l.disk.unsynced)
	}
	if l.broken != nil {
		all.text(l.broken.Error())
	}
	l.digest, l.visible = all.sum(), all.sum()
	if err != nil {
		return fmt.Errorf("a state of %s cannot be compared with other states: %w", m.name(l.id), err)
	}
	if m.histories && l.closure != "" {
		return m.addHistory(l)
	}
	return nil
}

// number gives a state its number, the old one if it has been there before.
func (m *machine) number(l *local) uint32 {
	n, known := m.localOf[l.digest]
	if !known {
		n = uint32(len(m.locals))
		m.locals, m.localOf[l.digest] = append(m.locals, l), n
		m.closure = cmp.Or(m.closure, l.closure)
		var history digest
		_ = (&memory{inspector: m.inspector}).add(&history, l.outputs) // recognise has reported any error
		l.history = history.sum()
		l.returned = slices.ContainsFunc(l.outputs, func(v any) bool { return operationOrder.mark(v) == response })
		for _, name := range l.timers {
			free := name != "" && name == m.rules.FreeTimer && int(l.id) >= m.config.Nodes
			l.alarms = append(l.alarms, m.cause(cause{kind: timer, timer: name, free: free}))
		}
		for kept := 0; m.crash && l.node != nil && kept <= len(l.disk.unsynced); kept++ {
			l.crashes = append(l.crashes, m.cause(cause{kind: crash, kept: kept}))
		}
	}
	return n
}

func (m *machine) cause(c cause) uint32 {
	d := c.digest()
	n, known := m.causeOf[d]
	if !known {
		n = uint32(len(m.causes))
		m.causes, m.causeOf[d] = append(m.causes, c), n
	}
	return n
}

func (m *machine) arrival(l letter) uint32 { return m.cause(cause{kind: arrival, letter: l}) }

// learn remembers what comes of a cause.
func (m *machine) learn(pair uint64, list []outcome) {
	for _, o := range slices.Backward(list) {
		m.used |= o.used
		s := m.newStep(pair, o.next, o.sent, o.next.picks)
		s.more, s.signature = m.stepOf[pair], m.signature(o)
		for _, c := range o.cuts {
			short := m.newStep(pair, c.next, c.sent, o.next.picks)
			short.crash = &cut{effects: c.effects, kept: c.kept}
			s.cuts, m.steps = append(s.cuts, uint32(len(m.steps))), append(m.steps, short)
		}
		m.stepOf[pair] = uint32(len(m.steps))
		m.steps = append(m.steps, s)
	}
}

func (m *machine) newStep(pair uint64, next *local, sent []letter, picks []pick) step {
	before := m.locals[pair>>32]
	s := step{next: m.number(next), by: uint32(pair), picks: picks, marks: m.order.marks(next.outputs[len(before.outputs):])}
	s.delta = next.digest - before.digest - m.causes[s.by].letter.digest
	for _, l := range sent {
		s.inOrder = append(s.inOrder, m.arrival(l))
		s.delta += l.digest
	}
	s.sent = slices.Sorted(slices.Values(s.inOrder))
	return s
}

func (m *machine) processes() int { return m.config.Nodes + m.config.Clients }

// peers are the servers other than this one, in the order that a World gives.
func (m *machine) peers(id sim.ID) (list []sim.ID) {
	for i := range m.config.Nodes {
		if peer := sim.ID((int(id) + 1 + i) % m.config.Nodes); int(id) >= m.config.Nodes {
			list = append(list, sim.ID(i))
		} else if peer != id {
			list = append(list, peer)
		}
	}
	return list
}

func (m *machine) name(id sim.ID) string {
	if id == sim.Outside {
		return "outside"
	}
	return m.names[id]
}

// describe names the call that a cause leads to in state l.
func (m *machine) describe(l *local, c *cause) string {
	if c.kind == queued && len(l.soon) > 0 {
		first := l.soon[0]
		c = &cause{kind: timer, timer: first.timer}
		if first.message != nil {
			c = &cause{kind: arrival, letter: letter{from: l.id, value: first.message}}
		}
	}
	switch c.kind {
	case arrival:
		return fmt.Sprintf("Receive(%s from %s)", sim.Show(c.letter.value), m.name(c.letter.from))
	case timer:
		return fmt.Sprintf("Timer(%q)", c.timer)
	case crash:
		return "a crash"
	}
	return "Start"
}
