package chained

import (
	"fmt"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/simtest"
)

// lateVotes is a replica that handles each vote 300 ms after its arrival.
type lateVotes struct {
	*Replica
	held map[string]sim.Received // by the name of a timer
}

func (n lateVotes) Receive(env sim.Env, from sim.ID, message any) {
	if _, isVote := message.(Vote); !isVote {
		n.Replica.Receive(env, from, message)
		return
	}
	name := fmt.Sprint("vote ", len(n.held))
	n.held[name] = sim.Received{From: from, Message: message}
	env.SetTimer(name, 300*time.Millisecond)
}

func (n lateVotes) Timer(env sim.Env, name string) {
	if vote, isHeld := n.held[name]; isHeld {
		n.Replica.Receive(env, vote.From, vote.Message)
		return
	}
	n.Replica.Timer(env, name)
}

// WithLateVotes is a Spec in which nobody lies and nothing is lost, but every vote is late.
func WithLateVotes(bug bool) simtest.Spec {
	return simtest.Spec{
		Nodes: 4, Runs: 20, Invariant: agreement,
		New: func(sim.ID) sim.Node { return lateVotes{&Replica{bug: bug, payload: 'x'}, map[string]sim.Received{}} },
	}
}
