package reported

import (
	"errors"
	"fmt"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/simtest"
)

type (
	Prepare  struct{ Ballot int }
	Promise  struct{ Ballot, Had, Value int }
	Accept   struct{ Ballot, Value int }
	Accepted struct{ Ballot int }
	Stable   struct{ Ballot, Promised, Had, Value int }
)

// Paxos proposes its own value until it sees one chosen. It is correct if bug is empty.
type Paxos struct {
	bug           string
	s             Stable
	best          Promise
	promises, oks map[sim.ID]bool
	done          bool
}

func (p *Paxos) Start(env sim.Env) {
	env.Disk().Get("s", &p.s)
	env.SetTimer("try", time.Duration(env.Rand().IntN(100))*ms)
}

func (p *Paxos) save(env sim.Env) {
	env.Disk().Put("s", p.s)
	env.Disk().Sync()
}

func (p *Paxos) Timer(env sim.Env, _ string) {
	p.s.Ballot = (max(p.s.Ballot, p.s.Promised)/10+1)*10 + int(env.ID())
	p.save(env)
	p.best, p.promises, p.oks = Promise{Value: 100 + int(env.ID())}, map[sim.ID]bool{}, nil
	sendToAll(env, Prepare{p.s.Ballot})
	env.SetTimer("try", time.Duration(100+env.Rand().IntN(100))*ms)
}

func (p *Paxos) Receive(env sim.Env, from sim.ID, message any) {
	switch m := message.(type) {
	case Prepare:
		if m.Ballot > p.s.Promised {
			p.s.Promised = m.Ballot
			p.save(env)
			env.Send(from, Promise{m.Ballot, p.s.Had, p.s.Value})
		}
	case Promise:
		if p.promises == nil || m.Ballot != p.s.Ballot && p.bug != "stale-promise" {
			return
		}
		if m.Had > p.best.Had {
			p.best = m
		}
		if p.promises[from] = true; len(p.promises) == majority(env) {
			p.promises, p.oks = nil, map[sim.ID]bool{}
			sendToAll(env, Accept{p.s.Ballot, p.best.Value})
		}
	case Accept:
		if m.Ballot >= p.s.Promised {
			if p.bug != "accept-without-promise" {
				p.s.Promised = m.Ballot
			}
			p.s.Had, p.s.Value = m.Ballot, m.Value
			p.save(env)
			env.Send(from, Accepted{m.Ballot})
		}
	case Accepted:
		if p.oks == nil || m.Ballot != p.s.Ballot {
			return
		}
		if p.oks[from] = true; len(p.oks) == majority(env) {
			p.oks, p.done = nil, true
			env.CancelTimer("try")
			env.Output(p.best.Value)
		}
	}
}

// paxosSpec checks that a value is chosen, and only one.
func paxosSpec(bug string, nodes int) simtest.Spec {
	return simtest.Spec{
		Nodes: nodes, New: func(sim.ID) sim.Node { return &Paxos{bug: bug} }, Faults: everything,
		Invariant: func(s simtest.State) error {
			for _, out := range s.Outputs() {
				if first := s.Outputs()[0].Value; out.Value != first {
					return fmt.Errorf("both %v and %v are chosen", first, out.Value)
				}
			}
			return nil
		},
		Eventually: func(s simtest.State) error {
			if len(s.Outputs()) == 0 {
				return errors.New("nothing is chosen")
			}
			return nil
		},
	}
}
