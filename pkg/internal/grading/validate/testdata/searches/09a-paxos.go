// Refutes: puts-before-value-promised resumes-its-number repeats-for-ever

package main

import (
	"fmt"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/synod"
	"github.com/faultline-go/faultline/pkg/lesson"
	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/simtest"
)

const annID, benID sim.ID = synod.Acceptors, synod.Acceptors + 1

// observed is a node that also outputs its messages, each request only for the first acceptor.
// A proposer gets the same Propose again and again.
type observed struct {
	sim.Node
	every  time.Duration
	chosen bool // since its last start
}

// afterChosen is something that a proposer has sent or output after Chosen.
type afterChosen struct{ What string }

type observer struct {
	sim.Env
	node *observed
}

func (o observer) Send(to sim.ID, message any) {
	if to == 0 || to >= annID {
		o.Output(message)
	}
	o.Env.Send(to, message)
}

func (o observer) Output(value any) {
	if o.node.chosen {
		value = afterChosen{sim.Show(value)}
	}
	o.Env.Output(value)
	if _, ok := value.(synod.Chosen); ok {
		o.node.chosen = true
	}
}

func (o *observed) Start(env sim.Env) {
	o.Node.Start(observer{env, o})
	if env.ID() >= annID {
		env.SetTimer("load", o.every)
	}
}

func (o *observed) Timer(env sim.Env, name string) {
	if name != "load" {
		o.Node.Timer(observer{env, o}, name)
		return
	}
	env.SetTimer("load", o.every)
	o.Receive(env, sim.Outside, synod.Propose{Value: lesson.If(env.ID() == annID, "red", "blue")})
}

func (o *observed) Receive(env sim.Env, from sim.ID, message any) {
	o.Node.Receive(observer{env, o}, from, message)
}

func proposingEvery(interval time.Duration) func(sim.ID) sim.Node {
	return func(id sim.ID) sim.Node {
		if id < annID {
			return &observed{Node: new(Acceptor)}
		}
		return &observed{Node: new(Proposer), every: interval}
	}
}

// keepsItsWord judges all that the nodes have said.
func keepsItsWord(s simtest.State) error {
	if outputs := s.Outputs(); len(outputs) == 0 || outputs[len(outputs)-1].At < simtest.Now(s) {
		return nil // nothing is new
	}
	var promised, accepted, tried [benID + 1]uint64
	owners, values, chosen := map[uint64]sim.ID{}, map[uint64]string{}, ""
	for _, out := range s.Outputs() {
		id, right := out.Node, true
		switch m := out.Value.(type) {
		case synod.Prepare:
			right = m.N > tried[id] && owners[m.N] == 0
			tried[id], owners[m.N] = m.N, id
		case synod.Promise:
			right = m.N >= promised[id] && m.Before >= accepted[id] && m.Value == values[m.Before]
			promised[id], accepted[id] = m.N, m.Before
		case synod.Accept:
			right = (m.Value == "red" || m.Value == "blue") && (values[m.N] == "" || values[m.N] == m.Value)
			values[m.N] = m.Value
		case synod.Accepted:
			right = m.N >= promised[id]
			promised[id], accepted[id] = m.N, m.N
		case synod.Chosen:
			right = m.Value != "" && (chosen == "" || chosen == m.Value)
			chosen = m.Value
		case afterChosen:
			right = false
		}
		if !right {
			return fmt.Errorf("process %d must not say %s", id, sim.Show(out.Value))
		}
	}
	return nil
}

func bothLearn(s simtest.State) error {
	learned := map[sim.ID]bool{}
	for out := range lesson.Outputs[synod.Chosen](s) {
		learned[out.Node] = true
	}
	if len(learned) < 2 {
		return fmt.Errorf("%d of the two proposers have learned a value", len(learned))
	}
	return nil
}

func attacks() []attack {
	faulty := simtest.Spec{
		Nodes:      synod.Acceptors + 2,
		New:        proposingEvery(60 * time.Millisecond),
		Faults:     simtest.Faults{Crashes: 12, Partitions: 2, Loss: 0.3, Duplication: 0.3, Reordering: 0.3},
		Invariant:  keepsItsWord,
		Eventually: bothLearn,
		Duration:   600 * time.Millisecond,
		Runs:       8000,
	}
	busy := faulty
	busy.New, busy.Runs = proposingEvery(2*time.Millisecond), 300
	return []attack{{"one value is chosen", faulty}, {"under steady load", busy}}
}
