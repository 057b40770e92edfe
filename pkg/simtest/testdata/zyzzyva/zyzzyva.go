// Package zyzzyva decides one slot with four replicas, in the manner of Zyzzyva. The leader
// collects the votes in place of the client. Four votes decide at once. Three votes make a
// certificate, and three acknowledgements of it decide.
//
// The published bug (Abraham et al. 2017): a new leader prefers any certificate to the votes
// of a later view, although those votes may have decided.
package zyzzyva

import (
	"fmt"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/simtest"
)

const Views = 4 // each replica leads once

// Ballot is a value in a view. Views count from 1, so the zero Ballot means none.
type Ballot struct {
	View  int
	Value string
}
type (
	Propose Ballot
	Vote    Ballot
	Cert    Ballot
	Ack     Ballot
	Decided string
	Change  struct {
		View        int
		Voted, Cert Ballot
	}
)

type Replica struct {
	Fixed       bool
	Input       string
	view        int
	voted, cert Ballot
	mine        Ballot
	votes, acks [4]bool
	changes     [4]Change
}

func leader(view int) sim.ID { return sim.ID((view - 1) % 4) }
func count(set [4]bool) (n int) {
	for _, in := range set {
		if in {
			n++
		}
	}
	return n
}
func all(env sim.Env, m any) { env.Send(env.ID(), m); sim.Broadcast(env, m) }

func (r *Replica) Start(env sim.Env) {
	r.enter(env, 1)
	if env.ID() == leader(1) {
		r.mine = Ballot{1, r.Input}
		all(env, Propose(r.mine))
	}
}

func (r *Replica) enter(env sim.Env, view int) {
	r.view = view
	env.Status(fmt.Sprint("view ", view))
	env.CancelTimer("view")
	if view < Views {
		env.SetTimer("view", 500*time.Millisecond)
	}
}

func (r *Replica) Timer(env sim.Env, name string) {
	if name == "slow" {
		all(env, Cert(r.mine))
		return
	}
	r.enter(env, r.view+1)
	env.Send(leader(r.view), Change{r.view, r.voted, r.cert})
}

func (r *Replica) Receive(env sim.Env, from sim.ID, message any) {
	switch m := message.(type) {
	case Propose:
		if from == leader(m.View) && m.View >= r.view && m.View > r.voted.View {
			if m.View > r.view {
				r.enter(env, m.View)
			}
			r.voted = Ballot(m)
			env.Send(from, Vote(m))
		}
	case Vote:
		if Ballot(m) == r.mine && !r.votes[from] {
			r.votes[from] = true
			if n := count(r.votes); n == 3 {
				env.SetTimer("slow", 50*time.Millisecond)
			} else if n == 4 {
				env.CancelTimer("slow")
				env.Output(Decided(m.Value))
			}
		}
	case Cert:
		if m.View == r.view {
			r.cert = Ballot(m)
			env.Send(from, Ack(m))
		}
	case Ack:
		if Ballot(m) == r.mine && !r.acks[from] {
			if r.acks[from] = true; count(r.acks) == 3 {
				env.Output(Decided(m.Value))
			}
		}
	case Change:
		if r.mine.View != 0 || r.changes[from].View != 0 {
			return
		}
		r.changes[from] = m
		var quorum []Change
		for _, c := range r.changes {
			if c.View != 0 {
				quorum = append(quorum, c)
			}
		}
		if len(quorum) == 3 {
			r.mine = Ballot{m.View, r.pick(quorum)}
			all(env, Propose(r.mine))
		}
	}
}

func (r *Replica) pick(quorum []Change) string {
	var cert, fast Ballot // the latest certificate, and the latest value with two votes
	for i, a := range quorum {
		if a.Cert.View > cert.View {
			cert = a.Cert
		}
		for _, b := range quorum[:i] {
			if view := min(a.Voted.View, b.Voted.View); a.Voted.Value == b.Voted.Value && view > fast.View {
				fast = Ballot{view, a.Voted.Value}
			}
		}
	}
	switch {
	case cert.View > 0 && (!r.Fixed || cert.View >= fast.View):
		return cert.Value
	case fast.View > 0:
		return fast.Value
	}
	return r.Input
}

// Agreement requires all decisions to be equal.
func Agreement(s simtest.State) error {
	for _, o := range s.Outputs() {
		if first := s.Outputs()[0]; o.Value != first.Value {
			return fmt.Errorf("n%d decided %v, but n%d decided %v", first.Node, first.Value, o.Node, o.Value)
		}
	}
	return nil
}

// Spec makes the first leader Byzantine.
func Spec(fixed bool) simtest.Spec {
	return simtest.Spec{
		Nodes:     4,
		New:       func(id sim.ID) sim.Node { return &Replica{Fixed: fixed, Input: string(rune('w' + id))} },
		Twin:      func(sim.ID) sim.Node { return &Replica{Fixed: fixed, Input: "b"} },
		Faults:    simtest.Faults{Byzantine: sim.Group{0}, Partitions: 3, Loss: 0.2, Reordering: 0.2},
		Invariant: Agreement,
	}
}
