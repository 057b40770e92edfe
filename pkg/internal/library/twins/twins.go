// Package twins runs Byzantine nodes that cooperate. Each is two copies of a correct node, A and
// B, as in sim.Twins. Between Byzantine nodes, A talks only to A and B only to B, so that together
// they can tell two consistent stories.
package twins

import (
	"reflect"
	"slices"

	"github.com/faultline-go/faultline/pkg/sim"
)

// Audiences is a request that says whom the twins talk to from now on. A twin hears its own
// messages only if its node is in its audience. Since this is a request, a schedule records
// the attack, and shrinking simplifies it like any other fault.
type Audiences struct {
	A, B sim.Group
	// InTurn gives other requests to the twins alternately. Otherwise both get each one.
	InTurn bool
	// Withhold is the percentage of its messages to honest processes that a twin does not send.
	// Seed chooses them.
	Withhold int
	Seed     uint64
}

// Between carries a message from a twin to its counterpart in another Byzantine node.
type Between struct {
	Side    int
	Message any
}

func init() { sim.Messages(Audiences{}, Between{}) }

// Node is a Byzantine node. It does nothing until it has Audiences.
type Node struct {
	A, B      sim.Node
	Audiences Audiences

	// The rest is behind a function, so that the debugger shows only the twins.
	inner func() *state
}

type state struct {
	coalition sim.Group
	copies    [2]sim.Node // A and B, with timers, disks and random numbers of their own
	started   bool
	requests  int
	rand      *sim.Rand
	log       Log
}

// New returns a node of the coalition, in a world with that many processes.
func New(a, b sim.Node, coalition sim.Group, processes int) *Node {
	all := make(sim.Group, processes)
	for i := range all {
		all[i] = sim.ID(i)
	}
	s := &state{coalition: coalition, rand: sim.NewRand(0)}
	s.copies = [2]sim.Node{sim.Twins(a, idle{}, all, nil), sim.Twins(idle{}, b, nil, all)}
	return &Node{A: a, B: b, inner: func() *state { return s }}
}

// Byzantine marks the node for pictures.
func (*Node) Byzantine() {}

// Start starts the twins, as soon as one of them has an audience.
func (n *Node) Start(env sim.Env) {
	s := n.inner()
	if s.started || len(n.Audiences.A)+len(n.Audiences.B) == 0 {
		return
	}
	s.started = true
	for side, twin := range s.copies {
		twin.Start(&twinEnv{env, n, side})
	}
}

// Timer calls the twin that has set the timer.
func (n *Node) Timer(env sim.Env, name string) {
	for side, twin := range n.inner().copies {
		twin.Timer(&twinEnv{env, n, side}, name)
	}
}

// Receive passes a message to the twins that listen to its sender.
func (n *Node) Receive(env sim.Env, from sim.ID, message any) {
	s := n.inner()
	hears := n.listeners(from, message)
	s.log.Heard = append(s.log.Heard, hears)
	switch m := message.(type) {
	case Audiences:
		n.Audiences, s.rand = m, sim.NewRand(m.Seed)
		n.Start(env)
		return
	case Between:
		message = m.Message
	}
	for side, twin := range s.copies {
		if hears[side] {
			twin.Receive(&twinEnv{env, n, side}, from, message)
		}
	}
}

func (n *Node) listeners(from sim.ID, message any) [2]bool {
	s := n.inner()
	if _, directs := message.(Audiences); directs || !s.started {
		return [2]bool{}
	}
	if m, is := message.(Between); is {
		return [2]bool{m.Side == 0, m.Side == 1}
	}
	if from != sim.Outside {
		return [2]bool{n.talksTo(0, from), n.talksTo(1, from)}
	}
	s.requests++
	return [2]bool{!n.Audiences.InTurn || s.requests%2 == 1, !n.Audiences.InTurn || s.requests%2 == 0}
}

func (n *Node) talksTo(side int, id sim.ID) bool {
	return slices.Contains([]sim.Group{n.Audiences.A, n.Audiences.B}[side], id)
}

// twinEnv is the Env of one twin.
type twinEnv struct {
	sim.Env
	node *Node
	side int
}

// Unwrap lets sim.Forge find the Env below.
func (e *twinEnv) Unwrap() sim.Env { return e.Env }

// Output drops the value, because no property may rely on what a Byzantine node claims.
func (*twinEnv) Output(any) {}

func (e *twinEnv) Send(to sim.ID, message any) {
	s := e.node.inner()
	talks, allied := e.node.talksTo(e.side, to), slices.Contains(s.coalition, to)
	if !allied {
		if talks && e.withholds() {
			talks, s.log.Withheld = false, append(s.log.Withheld, Withheld{e.side, to, message})
		}
		s.log.said[e.side] = append(s.log.said[e.side], statement{message, talks})
	}
	if !talks {
		return
	}
	if allied {
		message = Between{e.side, message}
	}
	s.log.Senders = append(s.log.Senders, e.side)
	e.Env.Send(to, message)
}

// withholds uses random numbers of its own, so that the twins' numbers do not depend on it.
func (e *twinEnv) withholds() bool {
	return e.node.inner().rand.IntN(100) < e.node.Audiences.Withhold
}

type idle struct{}

func (idle) Start(sim.Env)                {}
func (idle) Receive(sim.Env, sim.ID, any) {}
func (idle) Timer(sim.Env, string)        {}

var plainTwins = reflect.TypeOf(sim.Twins(idle{}, idle{}, nil, nil))

// Are reports whether a node was made by New or by sim.Twins.
func Are(node sim.Node) bool {
	_, ours := node.(*Node)
	return ours || reflect.TypeOf(node) == plainTwins
}

// Content returns a message without the wrappers in which twins send it to each other and to themselves.
func Content(message any) any {
	if m, is := message.(Between); is {
		message = m.Message
	}
	// The name of this private type cannot change, because files contain it.
	if v := reflect.ValueOf(message); v.IsValid() && v.Type().String() == "sim.toItself" {
		return v.FieldByName("Message").Interface()
	}
	return message
}
