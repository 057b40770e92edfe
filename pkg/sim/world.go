package sim

import (
	"fmt"
	"reflect"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/text/show"
	"github.com/faultline-go/faultline/pkg/internal/viewer/lines"
)

// World is one run. It is not safe for concurrent use; different worlds are
// independent of each other.
type World struct {
	config    Config
	newNode   func(ID) Node
	processes []process
	ring      []ID // the servers twice, so that each one's Peers is a slice

	now   int64  // true time
	steps uint64 // events begun
	seq   uint64
	queue queue
	slots []slot
	free  []int32
	spare int32    // the slot released last, or none: its cache line is still near
	grown struct { // what an event adds
		step uint64
		by   int
	}
	vain int // effects after a failure

	network    network
	asynchrony *asynchrony            // nil: another timing model
	signed     map[Signature]struct{} // every signature made in this run
	faults     agenda[Fault]          // to come
	done       []Fault                // those that happened
	asked      []Request
	inputs     agenda[Request] // to come
	planned    planned         // when the agendas have to be asked
	choices    []Choice        // to come

	forged uint32 // while Forge sends: in whose name, + 1

	eventLimit uint64 // Budget.Events
	checking   bool   // Config.Check
	delivered  delivered

	checksum uint64
	stats    Stats
	outputs  []Out
	recorder recorder
	failure  error
	acting   ID     // the node whose event is being handled, or nobody
	swift    ID     // the same if its effects happen at once and are not counted
	handling int32  // the slot of that event
	timer    string // its timer's name
	statuses interned
	status   []int32 // of each process, an index of statuses; made when first needed
	sendable sendable
	log      *lines.Log // nil unless the run is recorded for the debugger
}

// nobody is no process.
const nobody ID = -2

// Purposes of random streams; see derive.
const (
	streamNetwork = iota + 1
	streamClock
	streamDisk
	streamNode
	streamChoice
	streamWrite
	streamLie
	streamOrder
)

// Out is a value that a node passed to Env.Output.
type Out struct {
	Step  uint64
	At    time.Duration // true time
	Node  ID
	Value any
}

// Reason says why a run stopped.
type Reason uint8

// The reasons of a Stop.
const (
	Met         Reason = iota + 1 // the condition holds
	Quiet                         // nothing is left to happen
	TimeUp                        // the requested time has passed
	BudgetSpent                   // Config.Budget is used up
	Failed                        // a node panicked or used the API wrongly; see Err
)

var reasonNames = [...]string{"?", "condition met", "nothing left to happen", "time is up", "budget spent", "failed"}

// String describes the reason.
func (r Reason) String() string { return reasonNames[min(int(r), len(reasonNames)-1)] }

// Stop is how a run ended. Err is set if and only if Why is Failed or
// BudgetSpent.
type Stop struct {
	Why Reason
	Err error
}

// New returns a new world. It calls newNode for each process in order of ID, and later
// again at each restart; newNode must return a fresh Node every time. If the Config is
// invalid, the error names the field.
func New(c Config, newNode func(ID) Node) (*World, error) {
	if newNode == nil {
		return nil, fmt.Errorf("sim.New: newNode is nil: give a function that makes a node")
	}
	if err := c.validate(); err != nil {
		return nil, fmt.Errorf("sim.Config: %w", err)
	}
	n := c.Nodes + c.Clients
	w := &World{
		config:    c,
		newNode:   newNode,
		processes: make([]process, n),
		ring:      make([]ID, 2*c.Nodes),
		queue:     newQueue(n + 8),
		slots:     make([]slot, 0, n+8),
		signed:    map[Signature]struct{}{},
		recorder:  recorder{limit: int(c.Record)},
		checksum:  c.Seed,
		statuses:  interned{names: []string{""}},
		choices:   slices.Clone(c.Choices),
		spare:     none,
		acting:    nobody,
		swift:     nobody,

		eventLimit: c.Budget.Events,
		checking:   c.Check,
	}
	if w.eventLimit == 0 {
		w.eventLimit = defaultEvents
	}
	for i := range w.ring {
		w.ring[i] = ID(i % c.Nodes)
	}
	graph, err := c.Graph.draw(c.Nodes, c.Seed)
	if err == nil {
		err = c.decidable(graph)
	}
	if err != nil {
		return nil, fmt.Errorf("sim.Config: %w", err)
	}
	w.network = newNetwork(&w.config, graph)
	if c.Timing.Model == Asynchronous {
		w.asynchrony = &asynchrony{seen: newTable[uint64](n, w.network.graph)}
	}
	w.faults = newAgenda(c.Faults, func(f Fault) When { return f.When })
	w.inputs = newAgenda(c.Requests, func(r Request) When { return r.When })
	w.replan()
	for i := range w.processes {
		p := &w.processes[i]
		p.w, p.id = w, ID(i)
		r := NewRand(derive(c.Seed, streamClock, uint64(i)))
		p.clock = newClock(w.clockLaw(p.id), r)
		w.bootUp(p)
	}
	return w, w.failure
}

// bootUp gives the process a fresh node, whose Start is then first in line:
// a message of the same moment waits behind it.
func (w *World) bootUp(p *process) {
	if p.node = w.fresh(p); p.node == nil {
		w.fail("newNode(%d) returned nil: return a node", p.id)
		return
	}
	if p.more != nil && sameMemory(p.node, p.more.before) {
		w.fail("newNode(%d) returned the node from before the crash: make a fresh one, since a crash erases its memory", p.id)
		return
	}
	if p.more != nil {
		p.more.before = nil
	}
	p.set(starting|lined, true)
	w.schedule(w.now, slot{kind: slotStart, to: p.id, boot: p.boot})
}

// sameMemory says whether two nodes are one and the same thing in memory.
func sameMemory(a, b Node) bool {
	x, y := reflect.ValueOf(a), reflect.ValueOf(b)
	return x.Kind() == reflect.Pointer && y.Kind() == reflect.Pointer && x.Type().Elem().Size() > 0 && x.Pointer() == y.Pointer()
}

func (w *World) known(id ID) bool { return id >= 0 && int(id) < len(w.processes) }

func (w *World) peers(id ID) []ID {
	if n := w.config.Nodes; int(id) < n {
		if g := w.network.graph; g != nil {
			return g.peers(id)
		}
		return w.ring[int(id)+1 : int(id)+n : int(id)+n]
	}
	return w.ring[:w.config.Nodes:w.config.Nodes]
}

func (w *World) name(id ID) string { return nameOf(&w.config, id) }

func nameOf(c *Config, id ID) string {
	switch {
	case id == Outside:
		return "outside"
	case int(id) < len(c.Names):
		return c.Names[id]
	case int(id) >= c.Nodes:
		return fmt.Sprintf("c%d", int(id)-c.Nodes)
	}
	return fmt.Sprintf("n%d", id)
}

// fail stops the run; the first reason counts.
func (w *World) fail(format string, args ...any) {
	w.swift = nobody
	if w.failure != nil {
		w.goesOn()
		return
	}
	w.failure = &show.RunError{Cause: fmt.Errorf(format, args...), Seed: w.config.Seed, At: time.Duration(w.now), Event: w.steps}
}

// goesOn notes that a node still acts in the event in which the run has failed.
// If it does so for long it may never end, and is stopped by a panic.
func (w *World) goesOn() {
	if w.vain++; w.vain > 10_000 && w.acting != nobody {
		panic(w.failure)
	}
}

// note folds two words into the running checksum.
func (w *World) note(a, b uint64) { w.checksum = fold(w.checksum, a, b) }

func mark64(kind slotKind, id ID) uint64 { return uint64(kind)<<32 | uint64(uint32(id)) }

// Now returns the true time, which no node can see.
func (w *World) Now() time.Duration { return time.Duration(w.now) }

// Steps returns how many events have begun.
func (w *World) Steps() uint64 { return w.steps }

// Checksum returns a fingerprint of the run so far. It covers the order of events,
// messages, deliveries, drops, timers, faults, writes and outputs. It does not cover the
// contents of messages and outputs; Deterministic compares those. The same Config and code
// give the same checksum on every machine.
func (w *World) Checksum() uint64 { return w.checksum }

// Outputs returns all outputs so far, in order. Do not modify the slice.
func (w *World) Outputs() []Out { return w.outputs }

// Up reports whether the node is running.
func (w *World) Up(id ID) bool { return w.processes[id].node != nil }

// Started reports whether the node is running and has had its Start. A node that is Up has not
// started yet at the beginning of a run, and for one step after a restart.
func (w *World) Started(id ID) bool { return w.Up(id) && !w.processes[id].is(starting) }

// Node returns the Node of a process, for white-box tests. It returns nil while the
// process is crashed.
func (w *World) Node(id ID) Node {
	if s, spied := w.processes[id].node.(*spy); spied {
		return s.node
	}
	return w.processes[id].node
}

// Disk returns the contents of the node's disk, including unsynced writes.
func (w *World) Disk(id ID) Stored { return &w.processes[id].rarely().disk }

// ClockOf returns the current time on the node's own clock.
func (w *World) ClockOf(id ID) time.Duration { return w.clockOf(&w.processes[id]) }

// sendable remembers types of messages, since asking a type whether it can be
// one takes longer than sending it.
type sendable struct {
	known [4]any // each a reflect.Type, whose many methods a cell would compile; see agenda
	next  int    // the one to forget
}

// knows says whether a message of the same type has been sent lately.
func (s *sendable) knows(message any) bool {
	t := any(reflect.TypeOf(message))
	return t != nil && (t == s.known[0] || t == s.known[1] || t == s.known[2] || t == s.known[3])
}

func (s *sendable) check(message any) error {
	if s.knows(message) {
		return nil
	}
	t := reflect.TypeOf(message)
	if err := messageType(t); err != nil {
		return err
	}
	s.known[s.next] = t
	s.next = (s.next + 1) % len(s.known)
	return nil
}
