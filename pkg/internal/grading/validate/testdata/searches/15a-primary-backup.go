// Refutes: forgets-view postponed-resend no-retry

package main

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/failover"
	"github.com/faultline-go/faultline/pkg/lesson"
	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/simtest"
)

const (
	masterID   sim.ID = 3
	faultsLast        = 600 * time.Millisecond
)

// observed is a Server that tells the master in which view it has answered a query.
type observed struct {
	Server
	view uint64 // the highest that it has received since its restart
}

type answered struct{ View uint64 }

type observer struct {
	sim.Env
	view uint64
}

func (o observer) Output(value any) {
	o.Env.Output(value)
	if _, ok := value.(failover.Result); ok {
		o.Send(masterID, answered{o.view})
	}
}

func (o *observed) Receive(env sim.Env, from sim.ID, message any) {
	if view, ok := message.(failover.View); ok {
		o.view = max(o.view, view.Number)
	}
	o.Server.Receive(observer{env, o.view}, from, message)
}

// asked is the master's output when it sends a query.
type asked struct{ ID uint64 }

// master announces views by the rule in the text, over the network. It is also the client.
type master struct {
	lesson.Idle
	gap, term time.Duration // between requests, and between views; without a term, view 1 stays
	view      failover.View
	heirs     []sim.ID // the servers that may become the primary
	requests  uint64
}

func (m *master) Start(env sim.Env) {
	m.heirs = []sim.ID{0, 1, 2}
	m.announce(env)
	m.ask(env)
}

func (m *master) Timer(env sim.Env, name string) {
	if name == "view" {
		m.announce(env)
	} else {
		m.ask(env)
	}
}

func (m *master) announce(env sim.Env) {
	members := []sim.ID{m.heirs[env.Rand().IntN(len(m.heirs))]}
	for id := range masterID {
		if id != members[0] && env.Rand().IntN(4) > 0 {
			members = append(members, id)
		}
	}
	m.view = failover.View{Number: m.view.Number + 1, Members: members}
	m.heirs = slices.DeleteFunc(m.heirs, func(id sim.ID) bool { return !slices.Contains(members, id) })
	if m.term > 0 {
		env.SetTimer("view", m.term)
	}
}

// ask repeats the view, and sends a query, a new update or an earlier one, mostly to the primary.
func (m *master) ask(env sim.Env) {
	env.SetTimer("ask", m.gap)
	r := env.Rand()
	env.Send(m.view.Members[r.IntN(len(m.view.Members))], m.view)
	to := lesson.If(r.IntN(5) > 0, m.view.Members[0], sim.ID(r.IntN(3)))
	m.requests++
	switch r.IntN(5) {
	case 0, 1:
		env.Output(asked{m.requests})
		env.Send(to, failover.Query{ID: m.requests})
	case 2:
		env.Send(to, failover.Update{ID: m.requests - min(m.requests, 3)})
	default:
		env.Send(to, failover.Update{ID: m.requests})
	}
}

func (m *master) Receive(_ sim.Env, _ sim.ID, message any) {
	if message == (answered{m.view.Number}) {
		m.heirs = slices.Clone(m.view.Members)
	}
}

// oneLog compares the Results of the latest event with all earlier answers.
func oneLog(s simtest.State) error {
	outs := s.Outputs()
	for i := len(outs) - 1; i >= 0 && outs[i].Step == outs[len(outs)-1].Step; i-- {
		if r, ok := outs[i].Value.(failover.Result); ok {
			if err := extends(r, outs[:i]); err != nil {
				return err
			}
		}
	}
	return nil
}

// extends requires a log to have each update once, and all that was answered before its query was sent.
func extends(r failover.Result, earlier []sim.Out) error {
	for i, u := range r.Log {
		if slices.Contains(r.Log[:i], u) {
			return fmt.Errorf("query %d shows update %d twice", r.ID, u.ID)
		}
	}
	before := true
	for _, out := range earlier {
		switch was := out.Value.(type) {
		case asked:
			before = before && was.ID != r.ID
		case failover.Done:
			if before && !slices.Contains(r.Log, failover.Update{ID: was.ID}) {
				return fmt.Errorf("update %d was done, but query %d lacks it", was.ID, r.ID)
			}
		case failover.Result:
			n := min(len(r.Log), len(was.Log))
			if !slices.Equal(r.Log[:n], was.Log[:n]) || before && n < len(was.Log) {
				return fmt.Errorf("query %d lacks an update that query %d has shown", r.ID, was.ID)
			}
		}
	}
	return nil
}

// goesOn requires an answer to a query that was sent after the faults.
func goesOn(s simtest.State) error {
	for out, query := range lesson.Outputs[asked](s) {
		if out.At > faultsLast {
			for _, r := range lesson.Outputs[failover.Result](s) {
				if r.ID >= query.ID {
					return nil
				}
			}
			break
		}
	}
	return errors.New("no query since the faults has been answered")
}

func hasAnswer(s simtest.State) error {
	return lesson.If(len(s.Outputs()) > 0, nil, errors.New("the update has not been answered"))
}

func attacks() []attack {
	network := simtest.Faults{Partitions: 2, Loss: 0.2, Duplication: 0.3, Reordering: 0.3}
	restarts := network
	restarts.Crashes, restarts.Exempt = 6, sim.Group{masterID}
	withMaster := func(gap, term time.Duration, faults simtest.Faults, runs int) simtest.Spec {
		newNode := func(id sim.ID) sim.Node {
			if id == masterID {
				return &master{gap: gap, term: term}
			}
			return new(observed)
		}
		return simtest.Spec{Nodes: 4, New: newNode, Faults: faults, Invariant: oneLog, Eventually: goesOn, Duration: faultsLast, Runs: runs}
	}
	return []attack{
		{"views and restarts", withMaster(15*time.Millisecond, 150*time.Millisecond, restarts, 2000)},
		{"steady load", withMaster(4*time.Millisecond, 0, network, 100)},
		{"one update", simtest.Spec{
			Nodes: 3,
			New:   func(sim.ID) sim.Node { return new(Server) },
			Requests: slices.Concat(
				lesson.Requests(0, failover.View{Number: 1, Members: []sim.ID{0, 1, 2}}, 0, 1, 2),
				lesson.Requests(100*time.Millisecond, failover.Update{ID: 1}, 0),
			),
			Faults:     network,
			Eventually: hasAnswer,
			Duration:   faultsLast,
			Runs:       200,
		}},
	}
}
